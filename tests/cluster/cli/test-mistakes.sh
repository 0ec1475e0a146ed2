#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=shared seconds=120 cpu=36
#
# Every verb of every utility with every kind of mistake: each is an error of the right number and exit code, in the
# form of the messages, shows no control byte, and changes nothing. Of the mistakes that test-usage.sh tries without a
# daemon, this test repeats one for each utility and message.
#
#	node b, a slave: the utilities     volume vol1: plexes vol1-01, -02, logs; disks d1 d2 d3 in the group, d4 set up
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/cluster/cli/mistakelib.sh
. "$TREE/tests/cluster/cli/mistakelib.sh"

state_here() {
	vxprint -ht
	vxdg list "$1"
	vxdisk list
	vxinfo -p
	vxdctl -c mode
}

tool_refuses() {	# tool_refuses TABLE [VARIABLE=VALUE]
	on b env "${@:2}" bash -c "$(declare -f words state_here mistaken all_mistaken); all_mistaken $GROUP" <"$WORK/$1"
}

everywhere() {
	local n
	for n in $NODES; do
		on "$n" bash -c "$(declare -f state_here); state_here $GROUP"
	done
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
check "d4 is set up" on a vxdisk setup d4
[ "$(role_of b)" = SLAVE ] || check "a becomes master" on a vxclustadm setmaster a
wait_for 20 "b is a slave" role_is b SLAVE
before=$(everywhere)
for tool in $UTILITIES; do
	"table_$tool" | awk -v usage="$USAGE_ROWS" '$0 !~ usage || !seen[$2]++' >"$WORK/$tool"
	check "$tool: $(wc -l <"$WORK/$tool") mistakes are refused, change nothing" tool_refuses $tool
done
check "vxclustadm: no node has that name" output_has "V-80-2-2022 node nosuch: the cluster has no node" \
	on b sh -c '! vxclustadm fenced a nosuch 2>&1'
check "... and these were never fenced" output_has "^3: last fenced: never" on b vxclustadm fenced a 3
check "vxclustadm: what a terminal would obey is shown" output_has 'V-80-2-2022 node \\x1b\[31m: ' \
	on b sh -c '! vxclustadm fenced "$(printf "\033[31m")" 2>&1'
check "vxclustadm: a full disk" output_has "V-80-2-2023 cannot write the output" \
	on b sh -c '! vxclustadm nidmap 2>&1 >/dev/full'
for daemon in vxclustd vxconfigd vxiod; do
	check "$daemon cannot write its help: said, and an error" output_has "^$daemon: cannot write the output: No space left on device\$" \
		on b sh -c "! $daemon --help 2>&1 >/dev/full"
done
check "vxclustadm: who may not ask is told" output_has "V-80-2-2003 permission denied" \
	on b sh -c '! setpriv --reuid=65534 --regid=65534 --clear-groups vxclustadm nodestate 2>&1'
member="setpriv --reuid=65534 --regid=65534 --groups=$(on b getent group vxha | cut -d: -f3)"
check "a member of group vxha may ask, if it is not its own group, too" on b sh -c "$member vxdg list && $member vxclustadm nodestate"
check "... and reaches the NBD socket" on b $member nbdinfo --size "nbd+unix:///$GROUP/$VOLUME?socket=/run/vxha/nbd.sock"
check "vxclustadm: an empty word" output_has "V-80-2-2001 setmaster: an operand is empty" on b sh -c "! vxclustadm setmaster '' 2>&1"
check "nothing was changed on any node" test "$(everywhere)" = "$before"
check "no log line obeys what was typed" not on b grep -q $'\e' /var/log/vxha/vxconfigd.log
