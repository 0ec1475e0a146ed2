#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=240
#
# The master sees no disk of a group: a member that sees them becomes master, and the group is enabled (T14, R19).
#	- the master loses its paths
#	- ... and its vxconfigd, but no member sees more of all groups: this one is disabled, its volumes work, and everybody is told
#	  who sees it
#	- it dies, and the next in line lacks one disk
#	- the cluster starts with a node that sees none
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

paths() {	# paths disk-fail|disk-heal NODE
	local d
	for d in d1 d2 d3; do
		lab "$1" "$2" $d || return 1
	done
}

group_disabled() {	# on every node, and it is told who is blind and what helps, which -f does not
	local n told
	told="node $(master_node), the master, sees no disk of it; node . does \(vxclustadm setmaster .\)"
	for n in $NODES; do
		group_is disabled "$n" &&
			output_has "$told\$" on "$n" sh -c "vxdg -s import $GROUP 2>&1 || true" || return 1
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

echo "# the next in line waits until it can leave"
master=$(master_node)
leaver=$(slave_nodes | head -n 1)
check "a volume is open on $leaver" on "$leaver" sh -c "exec 9<>$DEVICE; sleep 600 >/dev/null 2>&1 & echo \$! >/tmp/second"
check "Pacemaker looks away" set_maintenance a true
check "$leaver is to leave" on "$leaver" sh -c "vxclustadm stopnode >/tmp/stop 2>&1 & true"
wait_for 20 "it waits" output_has "leav" on "$leaver" vxclustadm nodestate
check "$master loses its paths to the disks" paths disk-fail "$master"
check "it writes in vain" not on "$master" dd if=/dev/zero of="$DEVICE" bs=64k count=1 oflag=direct conv=notrunc
wait_for 30 "the third node is master" eval '[ "$(master_node)" != "$master" ] && [ "$(master_node)" != "$leaver" ]'
wait_for 20 "the group is enabled" group_enabled
check "$master sees them again" paths disk-heal "$master"
check "$leaver stays after all" on "$leaver" vxclustadm stopnode --cancel
# shellcheck disable=SC2016 # in the node's shell
check "its volume is closed" on "$leaver" sh -c 'kill "$(cat /tmp/second)"'
check "Pacemaker looks again" set_maintenance a false
wait_for 60 "all are members" settled 3 a b c
wait_for 40 "all nodes write" writes "$master"

echo "# the master sees one group, the others another one"
master=$(master_node)
check "a group on the fourth disk" on a sh -c "vxdisk setup d4 && vxdg -s init other d4=d4"
for n in $NODES; do
	[ "$n" = "$master" ] || check "$n loses its path to that" lab disk-fail "$n" d4
done
check "$master loses its paths to the others" paths disk-fail "$master"
check "its vxconfigd is killed" lab kill "$master" vxconfigd
wait_for 20 "the group is disabled on all nodes, which say why" group_disabled
check_is "the master is the same" "$master" "$(master_node)"
for n in $NODES; do
	[ "$n" = "$master" ] || check "$n still writes and reads" writes "$n"
done
check "$master sees them again" paths disk-heal "$master"
wait_for 40 "the group is enabled on all nodes" group_enabled
for n in $NODES; do
	[ "$n" = "$master" ] || check "$n sees the fourth disk again" lab disk-heal "$n" d4
done
wait_for 20 "the device is there on all nodes" device_there
# shellcheck disable=SC2016 # in the node's shell
check "the volume is closed" on "$b" sh -c 'kill "$(cat /tmp/opener)"'
check "a change is made" change "$c" "seen again"

echo "# the master dies, and the next in line lacks one disk"
master=$(master_node)
read -r heir third <<<"$(on a vxclustadm nodestate --json |
	jq -r --arg master "$master" '.members | sort_by(.joined_epoch, .nodeid) | map(.name) - [$master] | join(" ")')"
check "$heir loses its path to d2" lab disk-fail "$heir" d2
check "the lab does not boot anybody" lab autoboot off
check "$master loses power" lab crash "$master"
wait_for 60 "$third, which sees all, is master" eval 'settled 2 "$heir" "$third" && [ "$(master_node)" = "$third" ]'
check "... after $heir" on "$heir" grep -q 'role=master .*members=2' /var/log/vxha/vxconfigd.log
story_boot_all
wait_for 120 "$master is back" all_members
check "nothing was detached" not output_has DETACHED on "$third" vxprint -g "$GROUP" -ht
check "$heir sees d2 again" lab disk-heal "$heir" d2
wait_for 60 "all is well" all_back

echo "# the cluster starts with a node that sees none"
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
