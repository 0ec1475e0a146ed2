#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=20 cpu=4
#
# Replicas replace the disks of a group, and one node still sees a replaced disk but not its replica.
# That node learns from the other one that its disk is out of date (D26).
#
#	a (master), b	d4 d5 d6: group data, with a volume on d4	d1 d2 d3: their replicas
#
# Without Pacemaker (fencing = unsafe-none).
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b"

stop() {
	on "$1" sh -c 'vxclustadm stopnode && vxclustadm daemons --stop'
}

start() {
	daemons_start "$1" && on "$1" vxclustadm startnode
}

replicate() {
	on a sh -ec 'for pair in 4:1 5:2 6:3; do
		dd if=/dev/vxdisk/d${pair%:*} of=/dev/vxdisk/d${pair#*:} bs=1M count=16 iflag=direct oflag=direct status=none
	done'
}

# Puts d4 and what b remembers of the disks back as they were while the group ran on d4.
set_back_b() {
	on b sh -ec 'rm -f /var/lib/vxha/disks*; cp /tmp/disks* /var/lib/vxha
		dd if=/tmp/d4 of=/dev/vxdisk/d4 bs=1M oflag=direct status=none'
}

lab_start 2 --disks 6 --size 48
check "a joins" start a
check "b joins" start b
check "a volume on d4" on a sh -ec "vxdisk setup d4 d5 d6 privlen=1m; vxdg -s init data m1=d4 m2=d5 m3=d6
	vxassist -g data make vol1 4m m1"
wait_for 20 "both have the device" device_there
check "the label of d4 is saved" on b dd if=/dev/vxdisk/d4 of=/tmp/d4 bs=1M count=1 iflag=direct status=none
check "the group is deported" on a vxdg deport data
check "its disks are replicated" replicate
check "b stops" stop b
check "its memory of the disks is saved" on b sh -c 'cp /var/lib/vxha/disks* /tmp'

echo "# b is a member while a promotes the replicas"
NODES=a check "a loses the disks" lab_everywhere disk-fail d4 d5 d6
check "b lacks the replica of d4" lab disk-fail b d1
check "b joins" start b
check "b refuses the import" fails_with 'device d4 is a copy of disk m1' a vxdg -s -o useclonedev=on import data

echo "# b was down during the promotion"
check "b stops" stop b
check "b has not heard of the promotion" set_back_b
wait_for 20 "a imports the group" on a sh -c 'vxdg -q list | grep -q "^data.*enabled" || vxdg -s import data'
NODES=a wait_for 20 "a has the device" device_there
check "a writes" on a dd if=/dev/urandom of="$DEVICE" bs=1M count=2 iflag=fullblock oflag=direct conv=notrunc,fsync status=none
current=$(checksum_of a "$DEVICE" 2)
check "the daemons of b start" daemons_start b
check "b stays out" fails_with 'cannot find disk on slave node.*disk m1' b vxclustadm startnode
check "... and marks the replaced disk" output_has '^d4 .*clone_disk' on b vxdisk list
check "b gets the replica" lab disk-heal b d1
check "the daemons of b stop" on b vxclustadm daemons --stop
check "b joins" start b
wait_for 20 "both have the device" device_there
check_is "b reads what a wrote" "$current" "$(checksum_of b "$DEVICE" 2)"
