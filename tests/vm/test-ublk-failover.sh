#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Two nodes write to a mirrored volume through ublk devices, and n1 has an exclusive volume mounted. n1 loses power.
#
#	n1, n2 == d1 d2
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/alone.sh
. "$VM_DIR/lib/alone.sh"

FS=/dev/vx/dsk/data/fs

vm_start 2 --luns 2 --size 512
cluster_start
check "a shared group is made" make_group data 1 2
check "a mirrored volume is made" make_volume data vol1 16m
check "an exclusive volume is made" on n1 vxassist -g data make fs 320m exclusive=on
for node in $NODES; do
	wait_for 120 "$node has ublk devices" output_has '^ublkb' kernel_name "$node" $FS
done
wait_for 120 "n1 makes a file system" on n1 mkfs.xfs -f -K $FS
wait_for 120 "n1 mounts it" on n1 mount $FS /mnt
check "n1 writes a file" on n1 'seq 100000 >/mnt/file; sync /mnt/file'
check "n2 cannot mount it" not on n2 mount $FS /mnt
check "both nodes write" each_node writer_start data vol1

vm off n1
NODES=n2
wait_for 300 "n2 goes on alone" members_are n2 n2
check_is "n1 was fenced first" 1 "$(fence_count)"
check "n2 writes again" writer_advances n2 vol1
check "n2 mounts the file system" on n2 mount $FS /mnt
check "the file is whole" on n2 'seq 100000 | cmp - /mnt/file; umount /mnt'
wait_for 300 "the dirty regions are resynchronized" volume_in_sync data vol1
check "n2 saw no I/O error" writer_stop n2 vol1
note "$(writer_summary n2 vol1)"
check "no acknowledged write of either node is lost" writes_intact n2 data vol1
check "the mirrors are equal on the LUNs" plexes_equal data vol1
