#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=15 cpu=4
#
# The discards of a loop device cost no cache (V131), its zeroes still arrive, and discards free space again after the
# snapshot. The user of a partition counts as a user of the volume.
#
#	a		data: vol on d1, and the cache of its snapshot on d2
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"

VOL=/dev/vx/dsk/data/vol

on_a() {
	lab run a bash -ec "$1"
}

discard_frees_space() {
	local before

	on_a "dd if=/tmp/data of=$VOL bs=1M oflag=direct conv=fsync status=none" || return 1
	before=$(lab disk-used d1)
	on_a "blkdiscard -f $VOL" && [ $((before - $(lab disk-used d1))) -ge 4096 ]
}

lab_start 1 --disks 2 --size 128
check "a has a volume" on_a 'printf "disks = /dev/vxdisk/*\nfencing = unsafe-none\ncompat = 2\nblock_driver = loop\n" >/etc/vxha/vxha.conf
	vxiod; vxconfigd; vxclustd; vxclustadm startnode; head -c 8M /dev/urandom >/tmp/data
	vxdisk setup d1 d2; vxdg -s init data d1 d2; vxassist -g data make vol 32m d1'
wait_for 20 "... with a block device" on_a "test -b $VOL"
check "a discard frees space" discard_frees_space

echo "# under a snapshot whose cache holds 2 MiB"
check "ext4 is mounted with -o discard, and has 12 MiB of files" on_a "mkfs.ext4 -q -b 4096 -E lazy_itable_init=0 $VOL
	mount -o discard $VOL /mnt; for i in {1..12}; do head -c 1M /tmp/data >/mnt/\$i; done; sync -f /mnt"
check "the snapshot is taken" on_a 'vxsnap -g data make source=vol/newvol=snap/cachesize=2m/autogrow=no/alloc=d2'
wait_for 20 "... and read" on_a 'cat /dev/vx/rdsk/data/snap >/tmp/snap'
check "the files are removed, and fstrim runs as its timer does" on_a 'for i in {1..12}; do rm /mnt/$i; sync -f /mnt; done
	fstrim --quiet-unsupported /mnt; umount /mnt'
check "a zeroing arrives" on_a "dd if=/tmp/data of=$VOL bs=64k count=1 oflag=direct status=none
	blkdiscard -f -z -l 64k $VOL; cmp -n 65536 /dev/vx/rdsk/data/vol /dev/zero"
check "the snapshot is unchanged" on_a 'cmp /dev/vx/rdsk/data/snap /tmp/snap'

echo "# after the snapshot"
wait_for 20 "it is removed" on_a 'vxedit -g data -rf rm snap'
wait_for 20 "a discard frees space again" discard_frees_space
check_is "the device has kept its block size" 512 "$(on_a "blockdev --getss $VOL")"

echo "# a snapshot of a volume that stays mounted"
check "fstrim runs under it" on_a "mkfs.ext4 -qF -b 4096 $VOL; mount $VOL /mnt
	vxsnap -g data make source=vol/newvol=snap/cachesize=8m/alloc=d2; fstrim --quiet-unsupported /mnt"
wait_for 20 "it is removed" on_a 'vxedit -g data -rf rm snap'
wait_for 20 "fstrim works, or vxstatus says that it does not" on_a 'fstrim /mnt || { vxstatus --json || true; } | grep -q volume.discards'
# Remedy: volume.discards: Unmount it
check "it is unmounted" on_a 'umount /mnt'
wait_for 20 "a discard frees space again" discard_frees_space
wait_for 20 "... and vxstatus no longer warns" on_a 'vxstatus --json | jq -e ".volumes[0].discards_lost == false"'

echo "# a partition"
check "it is mounted" on_a "echo 2048,32768 | sfdisk -q --no-reread --no-tell-kernel --wipe always $VOL; partx -a $VOL
	mknod /dev/part b \$(tr : ' ' </sys/dev/block/\$(stat -c %Hr:%Lr $VOL)/*p1/dev); mkfs.ext4 -q /dev/part; mount /dev/part /mnt"
check "the volume has that user" output_has '^data/vol .*mounted at /mnt' lab run a vxclustadm volumes
check "it is unmounted" on_a 'umount /mnt'
