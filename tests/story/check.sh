# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# check.sh - runs a step of the story as a lab test: the words of story.sh in the form of testlib.sh
#
#	. tests/lab/testlib.sh; . tests/story/check.sh; story_test 6
#
# With LAB_REUSE the lab of an earlier step serves this one, and what it made is used.
# shellcheck source=tests/story/story.sh
. "$(dirname "${BASH_SOURCE[0]}")/story.sh"
# shellcheck source=tests/story/helpers.sh
. "$STORY_DIR/helpers.sh"

# setting KEY VALUE: the test departs from the shipped settings. Call it before the daemons start, and say why.
setting() {
	CONFIGURE+=" && sed -i '/^$1 =/d' /etc/vxha/vxha.conf && echo '$1 = $2' >>/etc/vxha/vxha.conf"
}

# Without Pacemaker, whose fencing is then nobody's.
daemons_start() {
	on "$1" sh -c "$CONFIGURE && echo 'fencing = unsafe-none' >>/etc/vxha/vxha.conf && vxiod && vxconfigd && vxclustd"
}

fails_with() {	# fails_with REGEX NODE COMMAND...: the command fails with such a message
	local said
	! said=$(on "${@:2}" 2>&1) && tee /dev/stderr <<<"$said" | grep -Eq -e "$1"
}

no_marks() {	# no_marks "NODE..." VOLUME: none of them has a region of it marked as dirty, or a change that is not saved
	local n
	for n in $1; do
		on "$n" "$IODCTL" query | tee /dev/stderr | grep -q "^vol $GROUP/$2 .* dirty=0 .* saving=0 " || return 1
	done
}

say() {
	:
}

show() {
	[ -z "$2" ] || printf '# %s\n' "$1"
}

picture() {
	printf '# times: %s\n' "$*"
}

typed() {
	local node=$1
	OUT=''
	check "$node# $2" story_capture "$node" "$2"
	# shellcheck disable=SC2034
	OUT=$(cat "$TEST_OUTPUT")
}

story_capture() {
	lab run "$1" sh -c "$2"
}

refused() {
	local node=$1
	check "$node# $2 (must be refused)" not story_capture "$node" "$2"
	# shellcheck disable=SC2034
	OUT=$(cat "$TEST_OUTPUT")
}

prove() {
	check "$@"
}

await() {
	wait_for "$@"
}

test_cleanup() {
	local pid
	for pid in $(jobs -pr); do
		kill "$pid" 2>/dev/null
	done
	rm -rf "$WORK"
}

story_test() {	# story_test STEP [WHAT COMES BEFORE]
	local title=story_${1}_title
	# shellcheck disable=SC2046 # two words
	lab_start 3 --pacemaker $(story_lab_options 4) --size 512
	echo "# step $1: ${!title}"
	"${2:-:}"
	"story_$1"
}
