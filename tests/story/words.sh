# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# words.sh - how the checks of story.sh are made: for `make demo`, and for `make check-faults`, which shows that they can fail
#
# Who sources it says how they are told:
#	begins WORD NODE COMMAND	before each check; NODE and COMMAND for typed and refused only
#	passes "what" [MS]		after a check that holds; "" for a command, which was shown
#	fails "what" "why"		must not return
#	show "command" "output" [NOTE]
#	PATIENCE			seconds that await waits at most; 0: as long as the story says

typed() {
	local status=0
	begins typed "$@"
	OUT=$(on "$1" sh -c "${2/ make / ${MAKE_OPTION:-}make }" 2>&1) || status=$?
	OUT=$(sed '/^Warning: Unable to detect init system/d' <<<"$OUT") # pcs: a lab node has none
	show "$1# $2" "$OUT"
	[ "$status" = 0 ] || fails "this command must succeed" "exit status $status"
	passes ''
}

refused() {
	local status=0
	begins refused "$@"
	OUT=$(on "$1" sh -c "$2" 2>&1) || status=$?
	show "$1# $2" "$OUT" "(exit $status)"
	[ "$status" != 0 ] || fails "this command must be refused" "exit status 0"
	passes ''
}

prove() {
	local what=$1 out
	begins prove
	shift
	out=$("$@" 2>&1) || fails "$what" "$out"
	passes "$what"
}

await() {
	local limit=$1 what=$2 from deadline out
	begins await
	shift 2
	# A lab with another token (LAB_TOKEN) needs longer.
	limit=$((limit + $(. "$TREE/tests/lab/lib/common.sh" && slack_of "$TREE/build/lab/$LAB")))
	if [ "$PATIENCE" != 0 ] && [ "$limit" -gt "$PATIENCE" ]; then
		limit=$PATIENCE
	fi
	from=$(now_ms)
	deadline=$((SECONDS + limit))
	until out=$("$@" 2>&1); do
		[ "$SECONDS" -lt "$deadline" ] || fails "$what (waited $limit s)" "$out"
		sleep 0.1
	done
	passes "$what" "$(($(now_ms) - from))"
}
