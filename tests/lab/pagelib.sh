# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# pagelib.sh - types the commands of a Markdown page in the lab, and compares their output with the page
#
#	. "$(dirname "$0")/../../lab/testlib.sh"
#	. "$TEST_DIR/pagelib.sh"
#	page_run docs/tasks.md		# types the page
#	page_run_section docs/moving-in.md 'From LVM'	# types one section, also below the mark "not run below"
#	page_lint docs/tasks.md		# needs no lab: each code block is either typed or marked
#
# A code block is a run of lines that are indented by four spaces. Its lines are:
#
#	a# COMMAND		is typed on node a, and must exit with 0; "all#" means each node
#	# tests/lab/lab ...	is typed on the host
#	any other line		is output of the command above it: standard output first, then standard error
#
# If a page shows no output, any output will do. Otherwise the output must be the same, line by line, except for white
# space, ids, dates and times. "..." stands for any text, also for whole lines. A message counts only up to its number.
#
# HTML comments, each on a line of its own, hold what only the lab needs:
#
#	<!-- test: CODE -->		The test's shell runs CODE, which must succeed. See "Words for the pages" below.
#	<!-- not run: REASON -->	The next code block is not typed.
#	<!-- not run below: REASON -->	No code block of the rest of the page is typed.

PAGE_TREE=${TEST_DIR%/tests/lab}
PAGE_NODES='a b c'
PAGE_WAIT_S=180 # the limit of one command, and of one wait
PAGE_PROMPT='^(all|[a-c]|)# (.+)$'

# ---- Reading a page ----

page_run() {
	check "$1: each code block is typed or marked" page_lint "$1"
	page_reset
	page_walk "$1" page_type_block page_obey page_type_row
}

# page_run_section PAGE HEADING [SED-SCRIPT]: the section ends at the next heading. The script may blank some of its lines.
page_run_section() {
	local lines

	lines=$(HEADING=$2 awk '/^#+ / { inside = substr($0, length($1) + 2) == ENVIRON["HEADING"] } { print inside ? $0 : "" }' \
		"$PAGE_TREE/$1" | sed -e "${3:-}")
	check "$1 has commands under \"$2\"" grep -E "^    ${PAGE_PROMPT#^}" <<<"$lines"
	page_text=$lines page_run "$1"
}

page_lint() {
	local page_faults=0

	page_walk "$1" page_lint_block : :
	[ "$page_faults" = 0 ]
}

page_lint_block() {
	[[ ! $2 =~ $PAGE_PROMPT ]] || return 0
	echo "$1: this code block has no prompt, and no mark \"<!-- not run: REASON -->\""
	page_faults=$((page_faults + 1))
}

# page_walk PAGE ON-BLOCK ON-COMMENT ON-ROW: each callback gets PAGE:LINE, and then the lines of a code block that is
# not marked, the code of a test comment, or a row of a table. A fenced block is passed with its fence as first line.
page_walk() {
	local page=$1 on_block=$2 on_comment=$3 on_row=$4
	local line lines block=() number=0 first=0 marked='' fenced=''

	if [ -n "${page_text:-}" ]; then
		mapfile -t lines <<<"$page_text"
	else
		mapfile -t lines <"$(cd "$PAGE_TREE" && realpath "$page")" || exit 1
	fi
	for line in "${lines[@]}" ''; do
		number=$((number + 1))
		if [[ -n $fenced || $line == '    '* || $line == $'\t'* || $line =~ ^\ *(\`\`\`|~~~) ]]; then
			[[ ! $line =~ ^\ *(\`\`\`|~~~) ]] || if [ -n "$fenced" ]; then fenced=''; else fenced=1; fi
			[ ${#block[@]} != 0 ] || first=$number
			block+=("${line#    }")
			[ "$number" -gt ${#lines[@]} ] || continue
		fi
		if [ ${#block[@]} != 0 ]; then
			[ -n "$marked" ] || "$on_block" "$page:$first" "${block[@]}"
			[ "$marked" = rest ] || marked=''
			block=()
		fi
		case $line in
		'<!-- not run: '?*' -->') marked=${marked:-next} ;;
		'<!-- not run below: '?*' -->') marked=rest ;;
		'<!-- test: '?*' -->') "$on_comment" "$page:$number" "${line:11:-4}" ;;
		'|'*) "$on_row" "$page:$number" "$line" ;;
		'#'*) page_column='' ;;
		esac
	done
}

# ---- Typing ----

page_reset() {
	page_retry='' page_status=0 page_numbers='' page_column=''
}

page_obey() {
	check "$1: ($2)" eval "$2"
}

page_type_block() {
	local place=$1 prompt command shown status
	shift

	while [ $# -gt 0 ]; do
		[[ $1 =~ $PAGE_PROMPT ]]
		prompt=${BASH_REMATCH[1]} command=${BASH_REMATCH[2]} shown='' status=0
		shift
		while [[ $# -gt 0 && ! $1 =~ $PAGE_PROMPT ]]; do
			shown+=$1$'\n'
			shift
		done
		[ $# != 0 ] || status=$page_status
		page_type "$place: $prompt# $command" "$prompt" "$command" "$shown" "$status"
	done
	page_reset
}

# page_type TITLE PROMPT COMMAND SHOWN STATUS
page_type() {
	local title=$1 prompt=$2 command=$3 shown=$4 status=$5 node

	case $prompt:$command in
	:'tests/lab/lab up '*) eval "lab_start ${command#* up }" ;;
	:'tests/lab/lab down') check "$title (when the test ends)" lab status ;;
	:'tests/lab/lab '*) check "$title" eval "lab ${command#* }" ;;
	:*) check "$title: the host only types commands of the lab" false ;;
	*)
		for node in ${prompt/all/$PAGE_NODES}; do
			if [ -n "$page_retry" ] && [ -n "$shown" ]; then
				wait_for "$PAGE_WAIT_S" "$title" page_command_agrees "$node" "$command" "$shown" "$status"
			else
				check "$title" page_command_agrees "$node" "$command" "$shown" "$status"
			fi
		done
		;;
	esac
}

# Types the code spans of the chosen column that are commands of vxha.
page_type_row() {
	local cells rest span="\`(vx[a-z]+ [^\`]+)\`(.*)" command

	[ -n "$page_column" ] || return 0
	IFS='|' read -ra cells <<<"$2"
	rest=${cells[page_column]}
	while [[ $rest =~ $span ]]; do
		command=${BASH_REMATCH[1]} rest=${BASH_REMATCH[2]}
		check "$1: a# $command" at a "$command"
		check "... and its tasks end" tasks_ended
	done
}

# page_command_agrees NODE COMMAND SHOWN STATUS. The output goes to files, which a background process may keep open.
page_command_agrees() {
	local node=$1 command=$2 shown=$3 wanted=$4 status=0 output errors text

	output=$(mktemp) errors=$(mktemp)
	page_shell "$node" "cd /var/tmp; $command" </dev/null >"$output" 2>"$errors" || status=$?
	text=$(cat "$output" "$errors")
	rm "$output" "$errors"
	printf '%s\n(exit status %s on node %s, expected %s)\n' "$text" "$status" "$node" "$wanted"
	[ "$status" = "$wanted" ] || return 1
	[ -z "$shown" ] || page_output_agrees "$shown" "$text"
}

# page_shell NODE TEXT. A test whose nodes have other names, or are guests, replaces this and PAGE_PROMPT.
page_shell() {
	LAB=$LAB timeout "$PAGE_WAIT_S" "$TEST_DIR/lab" run "$1" sh -ec "$2"
}

# page_output_agrees SHOWN OUTPUT
page_output_agrees() {
	local pattern

	# Every line ends with "|", so that a line "..." can also stand for no line.
	pattern=$(page_normalize <<<"$1" | sed -E 's/[^[:alnum:]. ]/\\&/g; s/^\.\.\.\\\|$/*/; s/ ?\.\.\. ?/*/g' | tr -d '\n')
	# shellcheck disable=SC2053 # it is a pattern
	[[ $(page_normalize <<<"$2" | tr -d '\n') == $pattern ]]
}

page_normalize() {
	sed -E -e 's/(V-[0-9]+-[0-9]+-[0-9]+) .*/\1/' \
		-e 's/[0-9a-f]{32}|[0-9]{10}\.[0-9]+\.[a-z]+/ID/g' \
		-e 's/[0-9]{4}-[0-9]{2}-[0-9]{2} [0-9:]{8}/TIME/g' \
		-e "${page_numbers:+s/(^|[^[:alnum:]-])(0x[0-9a-f]+|[0-9]+)/\\1N/g}" \
		-e 's/[[:space:]]+/ /g; s/^ | $//g; /^$/d; s/$/|/'
}

# ---- Words for the pages: how the next code block or table is typed ----

# Each command that shows output is repeated until the output agrees. For queries only.
retry() {
	page_retry=1
}

# exits STATUS: the exit status of the block's last command.
exits() {
	page_status=$1
}

# Numbers need not agree, except within names.
any_numbers() {
	page_numbers=1
}

# table COLUMN: up to the next heading, the vxha commands in that column of each table are typed on node a.
table() {
	page_column=$1
}

# ---- Words for the pages: the lab. 'lab' and all else of testlib.sh work too. ----

# at NODE COMMAND
at() {
	page_command_agrees "$1" "$2" '' 0
}

# eventually NODE COMMAND: repeats the command until it succeeds.
eventually() {
	poll $((PAGE_WAIT_S + $(lab_slack))) - at "$1" "$2" >/dev/null || at "$1" "$2"
}

# No resync, attach or change is under way or due.
tasks_ended() {
	# shellcheck disable=SC2016 # the node expands it
	eventually a 'tasks=$(vxtask -q list); records=$(vxprint -ht); test -z "$tasks"
		! echo "$records" | grep -E " (SYNC|TEMPRMSD) | WO$"'
}

# All nodes are members, Pacemaker has nothing left to do, and node a is the master.
all_joined() {
	eventually a "test \$(vxclustadm nidmap | grep -c Joined) = $(wc -w <<<"$PAGE_NODES"); crm_resource --wait --timeout 10s" &&
		lab run a vxclustadm setmaster a && tasks_ended
}

# luns fail|heal LUN...: on all nodes. The master's vxconfigd rests meanwhile, so that it meets all changes at once.
luns() {
	local verb=disk-$1
	shift

	NODES='b c' lab_everywhere "$verb" "${@/lun/d}" && lab pause a vxconfigd &&
		NODES=a lab_everywhere "$verb" "${@/lun/d}" && lab cont a vxconfigd
}

# The cluster of the manual: nodes a, b and c are members, and see the empty disks lun1 to lun6.
# The arguments are further options of lab up.
# shellcheck disable=SC2120
page_cluster_start() {
	local node

	lab_start 3 --pacemaker --disks 6 --size 256 "$@"
	for node in $PAGE_NODES; do
		# shellcheck disable=SC2016 # the node expands it
		check "node $node has the disks lun1 to lun6" at "$node" 'mkdir -p /etc/vxha /etc/luns
			for i in 1 2 3 4 5 6; do ln -s /dev/vxdisk/d$i /etc/luns/lun$i; done
			printf "disks = /etc/luns/*\n" >/etc/vxha/vxha.conf'
	done
	check "Pacemaker starts vxha" at a "sh $PAGE_TREE/crm-examples/10-vxclust-demo.pcs.sh"
	check "all nodes are members" all_joined
}
