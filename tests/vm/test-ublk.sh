#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Volumes as ublk devices on one node (V70 to V73): the device's properties, data, udev, a leave while the device has a
# user, and a killed vxiod. test-ublk-failover.sh has the loss of a node.
#
#	n1 == d1 d2 d3
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/alone.sh
. "$VM_DIR/lib/alone.sh"

FS=/dev/vx/dsk/data/fs RAW=/dev/vx/dsk/data/raw STRIPED=/dev/vx/dsk/data/striped
UNCACHED=/dev/vx/rdsk/data/raw

# queue DEVICE ATTRIBUTE...: prints the values on one line.
queue() {
	on n1 "cd /sys/dev/block/\$(stat -c %Hr:%Lr $1)/queue; echo \$(cat ${*:2})"
}

ublk_devices() {
	on n1 'ls /sys/class/ublk-char | wc -l'
}

no_ublk_device() {
	[ "$(ublk_devices)" = 0 ] && on n1 '! ls /dev/vx/.ublk* 2>/dev/null'
}

rejoin() {
	alone_start && alone_activate data raw && alone_activate data fs
}

# background NAME COMMAND: runs it on n1, and writes its exit status to /run/NAME.status.
background() {
	on n1 "rm -f /run/$1.status; setsid bash -c '$2; echo \$? >/run/$1.status' \
		>/run/$1.out 2>&1 </dev/null &"
}

# hold PROGRAM: returns when that copy of sleep has the raw volume open.
hold() {
	on n1 "udevadm settle; exec 3<$RAW; setsid $1 900 <&3 >/dev/null 2>&1 & echo \$! >/run/holder.pid"
}

test_properties() {
	check "vxiod has loaded the module and chosen ublk" output_has '^ublkb' kernel_name n1 $RAW
	check_is "the device has the volume's size" $((16 << 20)) "$(on n1 blockdev --getsize64 $RAW)"
	check_is "it has a write cache and FUA" "write back 1" "$(queue $RAW write_cache fua)"
	check_is "its I/O sizes are those of the stripe" "65536 131072" "$(queue $STRIPED minimum_io_size optimal_io_size)"
	check_is "its block sizes are those of the disks" "$(on n1 "echo \$(blockdev --getss --getpbsz $(lun 1))")" \
		"$(queue $RAW logical_block_size physical_block_size)"
	wait_for 60 "udev has switched the I/O scheduler off" output_has '\[none\]' queue $RAW scheduler
}

test_data() {
	check "fio verifies requests of mixed sizes at depth 300" on n1 "cd /tmp; fio --name v --filename $RAW --direct 1 \
		--ioengine libaio --iodepth 300 --rw randwrite --bsrange 512-64k --verify crc32c"
	check "large writes with FUA reach the volume" on n1 "head -c 4M /dev/urandom >/tmp/data
		dd if=/tmp/data of=$RAW bs=1M oflag=direct,dsync; cmp -n 4M /tmp/data $UNCACHED"
	check "zeroes with unaligned ends change only their range" on n1 "blkdiscard -f -z -o 512 -l 1049600 $RAW
		dd if=/dev/zero of=/tmp/data bs=512 seek=1 count=2050 conv=notrunc; cmp -n 4M /tmp/data $UNCACHED"
	check "a punched hole reads as zeroes" on n1 "fallocate -p -o 2M -l 1M $RAW
		dd if=/dev/zero of=/tmp/data bs=1M seek=2 count=1 conv=notrunc; cmp -n 4M /tmp/data $UNCACHED"
	check "a discard leaves the data before it" on n1 "blkdiscard -f -o 4M $RAW; cmp -n 4M /tmp/data $UNCACHED"
	check "the mirrors are equal on the LUNs" plexes_equal data raw
}

test_udev() {
	local name

	check "mkfs.xfs takes the device" on n1 mkfs.xfs -K -L onublk $FS
	name=$(kernel_name n1 $FS)
	wait_for 120 "udev links the new file system" on n1 "[ \$(realpath /dev/disk/by-label/onublk) = /dev/$name ]
		test -b /dev/disk/by-uuid/\$(blkid -p -s UUID -o value $FS)"
	check "lsblk shows it" output_has 'xfs.*onublk' on n1 lsblk -f "/dev/$name"
	check "df shows the volume's name" output_has "^$FS " on n1 "mount $FS /mnt; cp /tmp/data /mnt; df /mnt"
	check "the file system unmounts" on n1 umount /mnt

	name=$(kernel_name n1 $STRIPED)
	check "a volume becomes an md member" on n1 "mdadm -C /dev/md9 -R -l1 -n2 -e1.2 $STRIPED missing
		udevadm settle; mdadm -S /dev/md9; udevadm trigger --settle -c add /dev/$name"
	check "udev knows the volume and its content" output_has $'VXHA_VOLUME=1' on n1 \
		"udevadm info /dev/$name | grep ID_FS_TYPE=linux_raid_member; udevadm info /dev/$name"
	check "udev does not assemble the array" not on n1 grep "$name" /proc/mdstat
	check "the scan for disks leaves volumes out" on n1 'vxdisk scandisks; vxdisk list >/tmp/disks; ! grep ublk /tmp/disks'
	check "a volume gets a partition table" on n1 "wipefs -a $STRIPED; echo , | sfdisk -q --no-tell-kernel $STRIPED"
}

test_growth() {
	check "an unused volume grows" on n1 vxassist -g data growto raw 20m
	wait_for 120 "its device has the new size" on n1 "[ \$(blockdev --getsize64 $RAW) = $((20 << 20)) ]"
	hold sleep
	check "a volume in use grows" on n1 vxassist -g data growto raw 24m
	note "the device in use shows $(on n1 "echo \$((\$(blockdev --getsize64 $RAW) >> 20)) of 24 MiB on \$(uname -r)")"
	check "the user's device still works" on n1 'cmp -n 4M /tmp/data /proc/$(cat /run/holder.pid)/fd/0'
	on n1 'kill $(cat /run/holder.pid)'
	wait_for 120 "the device has the new size after the last close" \
		on n1 "[ \$(blockdev --getsize64 $RAW) = $((24 << 20)) ]"
}

# size_of PATH: the blocks of the file system there.
size_of() {
	on n1 stat -fc %b "$1"
}

# The guest's kernel cannot grow a ublk device in use.
test_resize_refused() {
	local before

	before=$(on n1 vxprint -g data -ht fs)
	check "the file system is mounted" on n1 mount $FS /mnt
	check "vxresize refuses to grow it" output_has 'before Linux 6.16' not on n1 'vxresize -g data fs +16m 2>&1'
	check_is "the refusal has changed nothing" "$before" "$(on n1 vxprint -g data -ht fs)"
	check "the file system unmounts" on n1 umount /mnt
}

# V47: only a claim of the device finds this user.
test_swap() {
	check "a volume is used as swap" on n1 "mkswap -f $STRIPED; swapon $STRIPED"
	check "it cannot be removed" output_has 'its block device is in use' not on n1 'vxassist -g data remove volume striped 2>&1'
	check "the swap is switched off" on n1 swapoff $STRIPED
}

test_resize_on_loop() {
	local before

	wait_for 120 "the node leaves" on n1 vxclustadm daemons --stop
	check "it joins with loop devices" alone_start loop
	check "the group is activated" alone_activate data raw
	check "the choice holds" output_has '^loop' kernel_name n1 $RAW
	check "ext4 is mounted" on n1 "mkfs.ext4 -qF $RAW; mount $RAW /mnt; cp /tmp/data /mnt"
	before=$(size_of /mnt)
	check "vxresize grows it while it is mounted" on n1 vxresize -g data raw +16m
	check "the file system is larger" test "$(size_of /mnt)" -gt "$before"
	check "it is intact" on n1 "umount /mnt; e2fsck -fn $RAW; mount $RAW /mnt; cmp /tmp/data /mnt/data; umount /mnt"
}

# V72
test_leave() {
	local name

	name=$(kernel_name n1 $FS)
	check "the file system is mounted" on n1 mount $FS /mnt
	check "a leave waits for the mount" output_has 'mounted at /mnt' not on n1 vxclustadm stopnode --timeout 15
	check "the file system works meanwhile" on n1 'echo during >/mnt/leave; sync /mnt/leave'
	check "the leave is cancelled" on n1 vxclustadm stopnode --cancel
	wait_for 120 "the same device is back" output_has "^$name\$" kernel_name n1 $FS
	wait_for 120 "the unused ones are back too" on n1 test -b $RAW -a -b $STRIPED
	check "the kernel has read no partition table (V73)" not on n1 'ls /sys/class/block | grep "ublkb.*p"'
	check "the file system unmounts" on n1 umount /mnt

	check "a loop device is set up on a volume" on n1 losetup /dev/loop7 $RAW
	check "a leave waits for it" output_has 'loop7' not on n1 vxclustadm stopnode --timeout 15
	check "the leave is cancelled" on n1 'vxclustadm stopnode --cancel; losetup -d /dev/loop7'
	wait_for 120 "the devices are back" on n1 test -b $RAW -a -b $FS

	# The holder has the name of a udev worker. While it has the device open, no close writes the dirty pages.
	on n1 'cp /bin/sleep /tmp/systemd-udevd'
	hold /tmp/systemd-udevd
	# A writeback that the kernel has scheduled already may still take the first write.
	wait_for 60 "a write stays in the page cache" on n1 "sysctl -q vm.dirty_writeback_centisecs=0
		head -c 1M /dev/urandom >/tmp/cached
		dd if=/tmp/cached of=$RAW bs=1M; ! cmp -n 1M /tmp/cached $UNCACHED"
	check "udev's open does not hold the leave up" alone_stop
	on n1 'kill $(cat /run/holder.pid); sysctl -q vm.dirty_writeback_centisecs=500'
	wait_for 60 "no ublk device is left" no_ublk_device
	check "the node joins again" rejoin
	check "the cached write is on the volume" on n1 cmp -n 1M /tmp/cached $UNCACHED
}

test_read_only() {
	check "the group is activated for reading" alone_activate data raw sr
	wait_for 120 "the device is read-only" output_has '^1$' on n1 blockdev --getro $RAW
	check "a write fails" not on n1 dd if=/dev/zero of=$RAW count=1 oflag=direct
	check "the group is activated for writing" alone_activate data raw
	wait_for 120 "the device is writable" output_has '^0$' on n1 blockdev --getro $RAW
}

# V71
test_killed_vxiod() {
	check "the volume is cleared" on n1 blkdiscard -f -z $RAW
	check "the stamped writer runs" writer_start n1 data raw
	wait_for 120 "the file system is mounted" on n1 mount $FS /mnt
	check "vxiod is killed" on n1 'echo before >/mnt/kill; sync /mnt/kill; kill -KILL $(pidof vxiod)'
	wait_for 120 "the writer ends" on n1 '[ ! -e /proc/$(cat /run/writer.raw)/fd/0 ]'
	check "it got an I/O error" grep -E 'Input/output error|No space left' "$STATE/share/raw.n1.out"
	check "the file system gives errors" not on n1 'echo after >/mnt/late && sync /mnt/late'
	check "vxiod --settle does not wait for the mount" on n1 timeout 120 vxiod --settle
	check "the file system unmounts" on n1 umount /mnt
	wait_for 60 "no ublk device is left" no_ublk_device
	wait_for 300 "the node joins again" rejoin
	wait_for 300 "the dirty regions are resynchronized" volume_in_sync data raw
	check "no acknowledged write is lost" writes_intact n1 data raw
	check "the mirrors are equal on the LUNs" plexes_equal data raw
	check_is "the file system has its files" "during before" \
		"$(on n1 "mount $FS /mnt; cmp /tmp/data /mnt/data; echo \$(cat /mnt/leave /mnt/kill); umount /mnt")"
}

test_killed_with_full_queue() {
	local sysfs

	sysfs=/sys/block/$(kernel_name n1 $RAW)
	# The disks hang first, because the kernel wakes a writer that waits for a tag only when several tags are free.
	vm cut n1 san1
	background deep "fio --name deep --filename $RAW --direct 1 --ioengine libaio --iodepth 512 --rw randwrite \
		--time_based --runtime 900"
	wait_for 50 "the queue is full, because the disks hang" on n1 \
		"[ \$(awk '{ print \$1 + \$2 }' $sysfs/inflight) = \$(cat $sysfs/queue/nr_requests) ]"
	check "vxiod is killed" on n1 'kill -KILL $(pidof vxiod)'
	vm heal n1 san1
	wait_for 120 "fio ends with an error" output_has '^[1-9]' on n1 cat /run/deep.status
	wait_for 300 "the next vxiod cleans up, and the node joins" rejoin
	wait_for 120 "only its own devices exist" output_has '^3$' ublk_devices
	wait_for 300 "the dirty regions are resynchronized" volume_in_sync data raw
	check "the mirrors are equal on the LUNs" plexes_equal data raw
}

# Each change suspends the volume, while its dirty pages are all that the kernel could reclaim.
test_memory_pressure() {
	check "a file in memory leaves little of it" on n1 'mkdir /run/hog; mount -t tmpfs -o size=100% hog /run/hog
		sysctl -q vm.dirty_ratio=60 vm.dirty_background_ratio=50
		fallocate -l $(($(awk "/^MemAvailable/ { print \$2 }" /proc/meminfo) - 150000))K /run/hog/file'
	check "the file system is mounted" on n1 mount $FS /mnt
	background dirty 'until [ -e /run/dirty.stop ]; do dd if=/dev/zero of=/mnt/dirty bs=1M count=220 || exit; done'
	wait_for 120 "dirty pages pile up" on n1 '[ $(awk "/^(Dirty|Writeback):/ { sum += \$2 } END { print sum }" /proc/meminfo) -gt 20000 ]'
	check "ten changes end" on n1 'for round in 1 2 3 4 5; do
		timeout 120 vxassist -g data -b mirror fs d1; timeout 120 vxassist -g data remove mirror fs \!d1; done'
	on n1 touch /run/dirty.stop
	wait_for 300 "the writer saw no error" output_has '^0' on n1 cat /run/dirty.status
	check "the memory is freed" on n1 'umount /run/hog; rm /mnt/dirty; umount /mnt; sysctl -q vm.dirty_ratio=20 vm.dirty_background_ratio=10'
}

test_abort() {
	check "the file system is mounted" on n1 "mount $FS /mnt; echo dirty >/mnt/abort"
	check "an abort does not wait for it" on n1 timeout 120 vxclustadm abortnode
	check "the file system unmounts" on n1 timeout 120 umount /mnt
	wait_for 60 "no ublk device is left" no_ublk_device
	check "the kernel has no complaint" not on n1 'dmesg | grep -E "WARNING:|BUG:|blocked for more"'
}

# On Linux 6.12 a loop device takes the length that FUSE has stored, which a write can keep out of date.
test_growth_under_writes() {
	local mib

	background load "fio --name load --filename $RAW --direct 1 --ioengine libaio --iodepth 16 --rw randwrite --size 1m \
		--time_based --runtime 900"
	wait_for 120 "fio writes to a loop device" on n1 "[ \$(awk '{ print \$2 }' /sys/block/$(kernel_name n1 $RAW)/inflight) -gt 0 ]"
	for mib in 41 42 43 44 45; do
		check "the volume grows to $mib MiB" on n1 vxassist -g data -b growto raw "${mib}m"
		wait_for 30 "... and so does its device" output_has "^$((mib << 20))\$" on n1 blockdev --getsize64 $RAW
	done
}

vm_start 1 --luns 3 --size 512
check "the node is prepared" alone_prepare '/dev/disk/by-id/wwn-* /dev/ublkb*'
check "the node joins" alone_start
check "the volumes are made" on n1 "vxdisk setup $(lun 1) $(lun 2) $(lun 3)
	vxdg -s init data d1=$(lun 1) d2=$(lun 2) d3=$(lun 3) newvolumes=shared; vxdg -g data set activation=sw
	vxassist -g data make raw 16m layout=mirror nmirror=2 logtype=drl
	vxassist -g data make fs 320m d3
	vxassist -g data make striped 16m layout=stripe ncol=2 stripeunit=64k"
wait_for 300 "the mirrors are in sync" volume_in_sync data raw
wait_for 120 "they are block devices" on n1 test -b $RAW -a -b $FS -a -b $STRIPED
test_properties
test_data
test_udev
test_growth
test_resize_refused
test_leave
test_swap
test_read_only
test_killed_vxiod
test_killed_with_full_queue
test_memory_pressure
test_abort
test_resize_on_loop
test_growth_under_writes
