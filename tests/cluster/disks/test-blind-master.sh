#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=57 cpu=22
#
# The master sees no disk of a group: a member that sees them becomes master, and the group is enabled (T14, R19).
#	- the master loses its paths
#	- the cluster starts with a node that sees none
# tests/lifesim/scripts/cases/master-choice.life has the cases in which the successor is leaving, or lacks disks too.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

paths() {	# paths disk-fail|disk-heal NODE
	local d
	for d in d1 d2 d3; do
		lab "$1" "$2" $d || return 1
	done
}

writes() {	# writes NODE: and reads it back
	on "$1" sh -ec "dd if=/dev/urandom of=/tmp/block bs=64k count=4 2>/dev/null
		dd if=/tmp/block of=$DEVICE bs=64k oflag=direct conv=notrunc 2>/dev/null
		dd if=$DEVICE bs=64k count=4 iflag=direct 2>/dev/null | cmp - /tmp/block"
}

other_master() {	# other_master NODE: than that one
	settled 3 a b c && [ "$(master_node)" != "$1" ]
}

lab_start 3 --pacemaker --disks 4
story_need volume
master=$(master_node)
b=$(slave_nodes | head -n 1) c=$(slave_nodes | tail -n 1)

echo "# the master is blind"
check "the volume is open on a slave" on "$b" sh -c "exec 9<>$DEVICE; sleep 600 >/dev/null 2>&1 & echo \$! >/tmp/opener"
check "$master loses its paths to the disks" paths disk-fail "$master"
check "it looks at them" on "$master" vxdisk scandisks
wait_for 40 "another node is master, though nothing is read or written there" other_master "$master"
wait_for 20 "the group is enabled on all nodes" group_enabled
check "a change is made" change "$c" "seen by another master"
for n in "$b" "$c"; do
	check "$n writes and reads" writes "$n"
done
check "$master sees them again" paths disk-heal "$master"
wait_for 40 "it uses them" writes "$master"
# shellcheck disable=SC2016 # in the node's shell
check "the volume is closed" on "$b" sh -c 'kill "$(cat /tmp/opener)"'

echo "# the cluster starts with a node that sees none"
check "a group on the fourth disk" on a sh -c "vxdisk setup d4 && vxdg -s init other d4=d4"
check "vxha is stopped on all nodes" on a pcs resource disable vxclust --wait=120
check "a loses its paths" paths disk-fail a
check "the others wait" on a sh -c 'pcs resource ban vxclust-clone b && pcs resource ban vxclust-clone c'
check "a starts" set_target_role a vxclust Started
wait_for 60 "it runs alone" runs_with 1 a
check "the others may" on a pcs resource clear vxclust-clone
wait_for 120 "another node is master, and a, which never had the configuration, is out" runs_with 2 b c
wait_for 20 "the group is enabled on the others" group_enabled b c
check "a sees its disks again" paths disk-heal a
wait_for 200 "it joins by itself" all_members
wait_for 20 "the group is enabled on all nodes" group_enabled
wait_for 20 "the device is there on all nodes" device_there
check "a change is made" change a "as before"
check "the configuration is the same everywhere" same_config
for n in $NODES; do
	check "no daemon of $n met an impossible state" on "$n" sh -c '! ls /var/lib/vxha/*.blackbox'
done
