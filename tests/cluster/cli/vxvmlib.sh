# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# vxvmlib.sh - the functions that the files in vxvm/ use
#
#	right 'LINE' 'CHECK'		LINE succeeds, and CHECK proves its effect or output
#	refused 'LINE' 'REGEX'		LINE fails with that reason, and changes no record
#	also 'LINE' 'CHECK'		as right, for a line that is not counted
#	also_refused 'LINE' 'REGEX'	as refused, for a line that is not counted
#	given 'COMMANDS'		prepares the next line; every command must succeed
#	fixture				destroys all groups, and makes dg1 again
#
# LINE and COMMANDS run in bash on node $NODE (a, the master, unless "NODE=b right ..." names the other). The word TASKID
# in LINE stands for $TASKID. CHECK runs in this shell with "set -e". There, $OUT and $ERR are what LINE
# printed, each vx utility runs on $NODE, and "on b COMMAND" runs any command on a node.
#
# With GO_ON=1 a line that fails does not end the test.
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b" NODE=a GROUP=dg1
OUT='' ERR='' STATUS=0
declare -A right_lines=() refused_lines=()

for utility in vxassist vxclustadm vxconfigbackup vxdctl vxdg vxdisk vxdmpadm vxedit vxinfo vxmake vxmend vxplex vxprint \
	vxrecover vxsd vxsnap vxstat vxtask vxvol; do
	eval "$utility() { on \"\$NODE\" $utility \"\$@\"; }"
done

node_start() {	# node_start NODE
	on "$1" sh -ec "mkdir -p /etc/vxha; printf 'disks = /dev/vxdisk/*\nfencing = unsafe-none\n' >/etc/vxha/vxha.conf
		vxiod; vxconfigd; vxclustd; vxclustadm startnode"
}

# The shared group dg1 has disk01 to disk04 on d1 to d4. d5 is set up and free, and d6 is blank.
#	vol1	20m on disk01			m2	10m, mirrored on disk02 and disk03
#	big	32m on disk02			mvol	10m, mirrored on disk02 and disk03, with a log
fixture_make() {
	# shellcheck disable=SC2016 # for the node's shell
	on b bash -ec 'for group in $(vxdg -q list | grep -v shared | cut -d" " -f1); do vxdg destroy "$group"; done' &&
		on a bash -ec '
		for group in $(vxdg -q list | cut -d" " -f1); do vxdg destroy "$group"; done
		dd if=/dev/zero of=/dev/vxdisk/d6 bs=1M count=1 oflag=direct conv=notrunc status=none
		vxdisk scandisks
		vxdisk -f setup d1 d2 d3 d4 d5 privlen=1m
		vxdg -s init dg1 disk01=d1 disk02=d2 disk03=d3 disk04=d4 newvolumes=shared
		vxassist -g dg1 make vol1 20m disk01
		vxassist -g dg1 make m2 10m layout=mirror,nolog init=active disk02 disk03
		vxassist -g dg1 make mvol 10m layout=mirror,log init=active disk02 disk03
		vxassist -g dg1 make big 32m disk02' && on b vxdisk scandisks
}

fixture() {
	check "the group dg1 is made" fixture_make
}

given() {
	check "given: ${1%%$'\n'*}" on "$NODE" bash -ec "$1"
}

# ---- for CHECK ----

has() {	# has REGEX...: each matches a line of $OUT, in which runs of blanks are squeezed
	local regex
	for regex in "$@"; do
		tr -s ' \t' ' ' <<<"$OUT" | grep -Eq -e "$regex" || { echo "no line matches: $regex"; return 1; }
	done
}

lacks() {	# lacks REGEX: matches no line of $OUT
	! tr -s ' \t' ' ' <<<"$OUT" | grep -E -e "$1"
}

is() {	# is TEXT: all of $OUT
	[ "$OUT" = "$1" ]
}

shows() {	# shows REGEX COMMAND...: as has, of what the command prints
	local OUT
	OUT=$("${@:2}") && echo "$OUT" && has "$1"
}

record() {	# record REGEX...: each matches a line of "vxprint -g dg1 -ht" on node b
	local OUT
	OUT=$(on b vxprint -g "$GROUP" -ht) && echo "$OUT" && has "$@"
}

no_record() {	# no_record REGEX
	local OUT
	OUT=$(on b vxprint -g "$GROUP" -ht) && lacks "$1"
}

soon() {	# soon COMMAND...: it succeeds within 30 s
	poll 30 - "$@"
}

# ---- running a line ----

line_run() {	# line_run LINE
	STATUS=0
	OUT=$(on "$NODE" timeout 120 bash -c "${1//TASKID/${TASKID:-}}" \
		2>"$WORK/stderr" </dev/null) || STATUS=$?
	ERR=$(<"$WORK/stderr")
	printf 'exit status %s\n%s\n%s\n' "$STATUS" "$OUT" "$ERR"
}

line_report() {	# line_report STATUS WHAT
	if [ "$1" != 0 ] && [ -n "${GO_ON:-}" ]; then
		(report 1 "$2") || failed=$((failed + 1))
	else
		report "$1" "$2"
	fi
}

# The shell ignores "set -e" inside a condition, so the status of the subshell is read in a command of its own.
also() {
	local status=1

	line_run "$1" >"$TEST_OUTPUT"
	if [ "$STATUS" = 0 ]; then
		echo "check: ${2:?a line needs a check}" >>"$TEST_OUTPUT"
		set +e
		(set -e; eval "$2") >>"$TEST_OUTPUT" 2>&1
		status=$?
		set -e
	fi
	line_report "$status" "${LINE_KIND:-also}: $1"
}

record_names() {
	on a vxprint -ht 2>&1 | awk '{ print $1, $2 }'
}

also_refused() {
	local status=1 before

	before=$(record_names)
	line_run "$1" >"$TEST_OUTPUT"
	echo "wanted: a failure that matches $2, and the same records" >>"$TEST_OUTPUT"
	if [ "$STATUS" != 0 ] && grep -Eq -e "${2:?a refusal needs a reason}" <<<"$ERR" && [ "$(record_names)" = "$before" ]; then
		status=0
	fi
	line_report "$status" "${LINE_KIND:-also refused}: $1"
}

right() {
	LINE_KIND=right also "$@"
	right_lines[$1]=1
}

refused() {
	LINE_KIND=refused also_refused "$@"
	refused_lines[$1]=1
}

lines_count() {	# prints the number of lines that are right, and of all lines
	echo "${#right_lines[@]} $((${#right_lines[@]} + ${#refused_lines[@]}))"
}
