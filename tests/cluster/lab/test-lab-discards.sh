#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The lab's disks still free their memory after a zeroing, a mkfs and a failed path (tests/lab/image.h).
#
#	a --- b     disk d1, first without the array and then with it
#
# test: tier=ci lab=own seconds=37 cpu=6
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"

DISK=/dev/vxdisk/d1

fill() {
	lab run a sh -c "yes | dd of=$DISK bs=1M count=4 iflag=fullblock oflag=direct status=none"
}

# Prints the number of bytes that are not zero, as the other node reads them.
data_bytes() {
	lab run b dd if=$DISK bs=1M iflag=direct status=none | tr -d '\0' | wc -c
}

# frees COMMAND...: the kernel may report success for a discard that it has dropped, so the memory decides.
frees() {
	fill && lab run a "$@" $DISK && output_has '^0$' lab disk-used d1 && output_has '^0$' data_bytes
}

check_discards() {
	check "$1, a discard frees the disk" frees blkdiscard -f
	check "... and so does a punched hole, which vxiod uses" frees fallocate --punch-hole --length 16M
}

for array in '' --array; do
	[ -z "$array" ] || check "lab down" lab down
	lab_start 2 --disks 1 --size 16 $array
	check_discards "at first"

	check "a writes 4 MiB" fill
	check "a zeroes 2 MiB, from the last sector of that data on" lab run a blkdiscard -f -z -o $(((4 << 20) - 512)) -l 2M $DISK
	check_is "the other sectors keep their data" $(((4 << 20) - 512)) "$(data_bytes)"
	check_is "the zeroes are allocated" 6144 "$(lab disk-used d1)"
	check_discards "after the zeroing"

	check "a makes a file system" lab run a mkfs.ext4 -qF -E nodiscard,lazy_itable_init=0 $DISK
	check_discards "after mkfs"

	for fault in disk-fail disk-readonly; do
		lab $fault a d1
		check "$fault refuses a zeroing" not lab run a blkdiscard -f -z $DISK
		check "... and a discard" not lab run a blkdiscard -f $DISK
		lab disk-heal a d1
		check_discards "after disk-heal"
	done
done
