#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=39 cpu=15
#
# The README's commands are typed as they stand there, and print what it shows. Each code block of the other user pages
# is typed by a test or marked. The runner of the pages (pagelib.sh) notices each kind of mistake in a page.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"
sample=$(mktemp)

test_cleanup() {
	rm -f "$sample"
}

# A page with a code block that is not marked must be named in a page_run.
is_covered() {
	page_lint "$1" || return 1
	[ -z "$(page_walk "$1" echo : :)" ] || grep -x "page_run $1" "$PAGE_TREE"/tests/cluster/*/test-*.sh
}

# passes LINE...: a page of these lines. The subshell keeps its verdict from ending this test.
passes() {
	printf '%s\n' "$@" >"$sample"
	(TEST_OUTPUT=$sample.out && trap 'rm -f "$TEST_OUTPUT"' EXIT && page_run "$sample")
}

readme_section() {
	sed -n "/^## $1\$/,/^## /p" "$PAGE_TREE/README.md"
}

# Each check that the first screen quotes is one of the demo's step 6, in which node c is the victim.
demo_is_quoted() {
	local quotes quote

	quotes=$(head -n 30 "$PAGE_TREE/README.md" | sed -n 's/ ([0-9]* ms)$//; s/^ *✔ //p')
	while read -r quote; do
		# shellcheck disable=SC2016 # these are the names in that file
		sed 's/\$victim\|\$1\b/c/g' "$PAGE_TREE/tests/story/step-6.sh" | grep -F " \"${quote:-a quote}\" " || return 1
	done <<<"$quotes"
}

# The tour calls this when it has made the disk group. It types those lines of "On a cluster" that the tour lacks.
cluster_lines_work() {
	local command

	while read -r command; do
		at a "$command" || return 1
	done < <(readme_section 'On a cluster' | grep -vxFf <(readme_section 'A tour in five minutes') | sed -n 's/^    a# //p')
	# shellcheck disable=SC2016 # the node expands it
	eventually a 'crm_resource --wait --timeout 10s; test "$(crm_resource -r vxdg-data-clone --locate | grep -c "running on")" = 3' &&
		at a '! crm_mon -1 | grep -A 9 "Failed Resource Actions"'
}

for page in $(cd "$PAGE_TREE" && ls docs/*.md crm-examples/README.md); do
	case ${page##*/} in
	CONTRIBUTING.md | CHANGELOG.md | glossary.md | performance.md) ;; # not for administrators
	*) check "$page: each code block is typed by a test, or marked" is_covered "$page" ;;
	esac
done

check "the README's first screen quotes checks that the demo makes" demo_is_quoted
page_run README.md
check "Pacemaker's library wrote nothing to the log for vxclustd" not lab run a grep -q stonith_api_time /var/log/syslog

typo='    a# vxassist -g data make odd 12zz'
check "a right page passes" passes '    a# vxdg list' '    ...' '    data  enabled,shared  ...'
check "a wrong command fails" not passes '    a# vxdg lust'
check "wrong output fails" not passes '    a# vxdg list' '    ...' '    data  disabled  ...'
check "a line that the page leaves out fails" not passes '    a# vxdg list' '    NAME STATE ID'
check "a wrong number fails" not passes '    a# stat -c %s /dev/vx/rdsk/data/vol1' '    209715201'
check "an error passes with any wording" passes '<!-- test: exits 2 -->' "$typo" '    vxha vxassist ERROR V-80-1-1020 no'
check "... not with another number" not passes '<!-- test: exits 2 -->' "$typo" '    vxha vxassist ERROR V-80-1-1021 no'
check "... nor exit status" not passes '<!-- test: exits 1 -->' "$typo" '    vxha vxassist ERROR V-80-1-1020 no'
check "a comment whose code fails, fails" not passes '<!-- test: at a false -->'
check "a wrong command in a table fails" not passes '<!-- test: table 2 -->' "| \`vgs\` | \`vxdg lust\` |"
check "a block without a prompt fails" not passes '    apt-get update'
check "... also a fenced one" not passes '```' 'a# vxdg list' '```'
check "a marked block is not typed" passes '<!-- not run: a sample -->' '    a# false'
check "... but the next one is" not passes '<!-- not run: a sample -->' '    a# true' '' '    a# false'
