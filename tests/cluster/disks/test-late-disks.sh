#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=61 cpu=19
#
# All power is lost; two of three nodes start without the shared disks, which are attached while the cluster runs. They name
# the third node as a member, and nothing says that it is off: the import waits for its fencing (T17), and nobody else's is needed.
# Then most configuration copies appear late. tests/lifesim/scripts/cases/late-copies.life has the cases in which a command follows.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

disks() {	# disks VERB NODE...: of all disks
	local verb=$1 n d
	shift
	for n in "$@"; do
		for d in d1 d2 d3 d4; do
			lab "$verb" "$n" "$d" || return 1
		done
	done
}

asked_for_proof() {
	grep -h "requesting a reconfiguration: disk group $GROUP: its disks record node $1 as a member" <(on a cat /var/log/vxha/vxconfigd.log) \
		<(on b cat /var/log/vxha/vxconfigd.log)
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
lab autoboot off
for n in $NODES; do
	check "node $n loses power" lab crash "$n"
done
check "a and b do not see the disks" disks disk-fail a b
for n in a b; do
	check "node $n is switched on" lab boot "$n"
done
wait_for 120 "they run a view without c" runs_with 2 a b
check "the group is not there" not on a sh -c "vxdg list | grep -q '^$GROUP '"
before=$(epoch_of a)
fences=$(fenced_count a c)

check "the disks are attached" disks disk-heal a b
check "vxdg --dry-run import changes nothing, and says for whom an import waits" \
	output_has "record node c as a member, and its fencing has not been confirmed; the import starts a reconfiguration" \
	on b sh -c "! vxdg --dry-run -s import $GROUP 2>&1"
check_is "no view came of it" "$before" "$(epoch_of a)"
typed b "vxdg -s import $GROUP"
check "it asked for a view" asked_for_proof c
check "c was fenced for it" fenced_more_than a c "$fences"
wait_for 30 "the group is enabled" on a sh -c "vxdg list | grep -q '^$GROUP *enabled,shared'"
wait_for 60 "its volume is there" on b test -e "$DEVICE"

check "the third node is switched on" lab boot c
wait_for 150 "all nodes are members again" all_back

# ---- two of the three copies of the configuration come later than the nodes ----

late_copies() {	# late_copies COMMAND: which brings the group back
	local n
	wait_for 30 "each disk holds a copy" copies_online "$GROUP" 3 # the master may have looked when one was not back yet
	for n in $NODES; do
		check "node $n loses power" lab crash "$n"
	done
	for n in $NODES; do
		check "node $n will not see two disks" eval "lab disk-fail $n d2 && lab disk-fail $n d3"
	done
	for n in $NODES; do
		check "node $n is switched on" lab boot "$n"
	done
	wait_for 150 "all are members" settled 3 a b c
	wait_for 30 "the group is disabled" on b sh -c "vxdg list | grep -q '^$GROUP *disabled'"
	check "an import is refused, with the number of copies" \
		output_has "1 of 3 configuration copies can be used" on b sh -c "! vxdg -s import $GROUP 2>&1"
	for n in $(slave_nodes) $(master_node); do # the master last: it looks for disks every ten seconds, and may be first
		check "node $n sees the disks" eval "lab disk-heal $n d2 && lab disk-heal $n d3"
	done
	check "b# $1" eval "on b $1 || group_enabled b"
	wait_for 30 "the group is enabled everywhere" group_enabled
	wait_for 60 "its volume is there" device_there
}

check "the map of a slot that nobody has is spoiled: it stands for all marks (V14)" on a sh -c "vxprint -g $GROUP -ht |
	awk '\$1 == \"sd\" && \$7 == \"LOG\" { print \$4, (65536 + \$5) / 8 + 33 }' | while read -r disk block; do
		dd if=/dev/urandom of=/dev/vxdisk/\$disk bs=4k seek=\$block count=1 oflag=direct; done"
late_copies true # nobody types anything
check "the cold view could not fold that map, the first use does (V28)" \
	on "$(master_node)" grep "800 of 800 regions need recovery" /var/log/vxha/vxiod.log
