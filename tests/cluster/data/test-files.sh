#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=51 cpu=16
#
# A file system on a volume, through a loop device as one needs it for a mount: a node writes files, each with fsync, and
# loses power in the middle. Another node mounts it: every file that was on stable storage is there, and fsck finds nothing.
# Rules: V6, V15.
# shellcheck disable=SC2046  # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/files.sh
. "$TEST_DIR/files.sh"

# Loop devices are the machine's, which has other labs: by this name the test knows its own.
VOLUME=files$$
DEVICE=/dev/vx/rdsk/$GROUP/$VOLUME
MOUNT=/mnt

# A node's /dev has only its own disks, and the free loop device may have any number. Another lab may take or remove it
# first, or leave it read-only. It goes with the mount.
mounted() {	# mounted NODE TYPE
	on "$1" sh -es "$DEVICE" "$2" "$MOUNT" <<'END'
test -e /dev/loop-control || mknod /dev/loop-control c 10 237
for try in 1 2 3 4 5; do
	ls -l "$1"
	loop=$(losetup -f) && loop=${loop%% *}
	test -e "$loop" || mknod "$loop" b 7 "${loop#/dev/loop}"
	losetup "$loop" "$1" && break
	[ "$try" != 5 ]
done
exec 9<"$loop"
losetup -d "$loop"
blockdev --setrw "$loop"
mount -t "$2" "$loop" "$3"
END
}

longer() {
	local n
	for n in $NODES; do
		[ "$(on "$n" stat -c %s $DEVICE)" = $((400 << 20)) ] || return 1
	done
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
for type in ext4 xfs; do
	case $type in
	ext4) make="mke2fs -q -F -t ext4" fsck="e2fsck -fn" ;;
	xfs)
		make="mkfs.xfs -q -f" fsck="xfs_repair -n -f"
		check "the volume becomes as long as xfs needs" on a vxassist -g "$GROUP" growto "$VOLUME" 400m
		within 5 "... for everybody" longer
		;;
	esac
	victim=$(slave_nodes | head -n 1)
	check "$type is made on the device" on "$victim" $make $DEVICE
	check "$victim mounts it" mounted "$victim" $type
	files_start "$victim"
	wait_for 60 "some files are on stable storage" files_told 20
	lab autoboot off
	check "$victim loses power" lab crash "$victim"
	files_wait
	wait_for 60 "the others go on without it" view_without "$victim"
	other=$(slave_nodes | head -n 1)
	check "$other mounts it" mounted "$other" $type
	echo "# $(wc -l <"$WORK/files") files"
	check "every file that was on stable storage is there" files_there "$other"
	check "it is unmounted" on "$other" umount $MOUNT
	check "fsck finds nothing" on "$other" $fsck $DEVICE
	story_all_back
	wait_for 60 "no resync is running" volume_synced
	check "both plexes are equal on the disks" plexes_equal
done
check_is "no loop device is left on the volume but that of each vxiod" 3 "$(cat /sys/block/loop*/loop/backing_file | grep -cx "$DEVICE")"
