#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=37 cpu=8
#
# test-iod-disks.sh - how vxiod treats its disks: claims, identity, sector sizes, caches, discards, a full pool, its own death
#
#	node a: iodctl -> vxiod -> d1, d2, d3, and loop devices of the test
# shellcheck source=tests/lab/iodlib.sh
. "$(dirname "$0")/../../lab/iodlib.sh"

test_cleanup() {
	lab cont a hangdisk >/dev/null 2>&1
	[ -z "${uncounted:-}" ] || echo 1 >"/sys/block/$uncounted/queue/iostats"
	detach_loops
}

is_free() {
	on python3 -c 'import os, sys; os.open(sys.argv[1], os.O_RDONLY | os.O_EXCL)' "$1"
}

is_claimed() {
	fails_with "Device or resource busy" sh_on "python3 -c 'import os; os.open(\"$1\", os.O_RDONLY | os.O_EXCL)'"
}

put() { # put WORD: into the first block of the volume
	sh_on "yes $1 | dd of=$FILE bs=4k count=1 iflag=fullblock oflag=direct conv=notrunc,fsync"
}

disk_has() { # disk_has DISK WORD
	output_has "^$2\$" sh_on "dd if=$1 bs=4k skip=$((DATA_OFFSET / 4096)) count=1 iflag=direct status=none | head -n 1"
}

flushes() { # of the loop device that was attached last
	awk '{ print $16 }' "/sys/block/$loop/stat"
}

takes_at_most() { # takes_at_most KIB FILE
	[ "$(on du -k "$2" | tee /dev/stderr | cut -f 1)" -le "$1" ]
}

write_is_queued() {
	on sh -c 'grep -q "^State:.*stopped" /proc/$(pgrep -x hangdisk)/status'
}

lab_start 1 --disks 3 --size 32
check "vxiod starts" on vxiod

echo "# claims (V59)"
check "a file, and a second name of d1" sh_on "truncate -s 16M /var/tmp/file && ln -s $D1 /dev/link"
check "two names of a disk and a file are no failure" ctl claim --disk $D1 --disk /dev/link --disk /var/tmp/file
check "mke2fs refuses the disk" fails_with "in use" sh_on "mke2fs -q $D1 </dev/null"
check "a volume works on it" load_volume --disk $D1
check "... and can punch holes" on fallocate -p -l 1M $FILE
check "the volume goes" ctl unload
check "one name leaves the list" ctl claim --disk /dev/link
check "... and the disk stays claimed" is_claimed $D1
check "the name leads to d2 now" on ln -sf $D2 /dev/link
check "the same list again" ctl claim --disk /dev/link
check "... claims d2" is_claimed $D2
check "... and releases d1" is_free $D1
check "d3 is mounted" sh_on "mke2fs -q -F $D3 && mount $D3 /mnt"
check "the reply names it" fails_with "cannot claim $D3: it is mounted" ctl claim --disk $D3 --disk $D1
check "... and the other disk is claimed" is_claimed $D1
check "d3 is unmounted" on umount /mnt
check "the next list tries again" ctl claim --disk $D3 --disk $D1
check "... with success" is_claimed $D3
check "an empty list" ctl claim
check "... releases all" is_free $D3

echo "# identity (V60)"
check "a LUN" sh_on "truncate -s 16M /var/tmp/lun /var/tmp/snapshot && ln -sf /var/tmp/lun /dev/link && python3 -c '
import os
for name in (\"lun\", \"snapshot\"): os.setxattr(\"/var/tmp/\" + name, \"user.vxha.wwid\", name.encode())'"
check "it is loaded under its identity" load_volume --disk /dev/link --udid wwid:lun
check "... and written" put one
check "its snapshot takes its name" on ln -sf /var/tmp/snapshot /dev/link
check "the next load" load_volume --disk /dev/link --udid wwid:lun
check "... keeps the open device" put two
check "... which has the write" disk_has /var/tmp/lun two
check "the volume goes" ctl unload
check "a load that finds the snapshot" load_volume --disk /dev/link --udid wwid:lun
check "... treats the disk as absent" fails_with "Input/output error" put three
check "... and says why" logged "/dev/link is the device wwid:snapshot, not wwid:lun"
check "the snapshot is untouched" on cmp -n 16M /var/tmp/snapshot /dev/zero
check "a load asks for the snapshot" load_volume --disk /dev/link --udid wwid:snapshot
check "the LUN gets its name back" on ln -sf /var/tmp/lun /dev/link
check "the same path with another identity" load_volume --disk /dev/link --udid wwid:lun
check "... is another device" put four
check "... which has the write" disk_has /var/tmp/lun four
check "the volume goes" ctl unload

echo "# sector size (V64)"
check "a disk with sectors of 4 KiB" attach_loop /dev/4kn /var/tmp/file --sector-size 4096
check "a volume with sectors of 512 bytes" load_volume --disk $D1 --sector 512
check "... gets no mirror there" fails_with "sectors of 512 bytes and cannot use disk d2, whose sectors have 4096" \
	load_volume --disk $D1 --disk /dev/4kn --sector 512
check "... and keeps its sectors" sh_on "dd if=/dev/zero of=$FILE bs=512 count=1 oflag=direct conv=notrunc"
check "the volume goes" ctl unload
check "a volume with sectors of 4 KiB, on a disk with smaller ones" load_volume --disk $D1 --sector 4096 --block
wait_for 10 "... has them as a block device" output_has '^4096$' on blockdev --getss $BLOCK
check "... and as a file" output_has '^4096$' on stat -f -c %S $FILE
check "the volume goes" ctl unload

echo "# a write cache that is switched on later (V63)"
echo "write through" >"/sys/block/$loop/queue/write_cache"
check "a volume on a disk without a cache" load_volume --disk /dev/4kn
echo "write back" >"/sys/block/$loop/queue/write_cache"
before=$(flushes)
check "fsync" put one
check "... flushes the cache" test "$(flushes)" -gt "$before"
before=$(flushes)
check "O_DSYNC" sh_on "dd if=/dev/zero of=$FILE bs=4k count=1 oflag=direct,dsync conv=notrunc"
check "... flushes it too" test "$(flushes)" -gt "$before"
check "the volume goes" ctl unload

echo "# a thin pool (V62)"
check "a pool of 2 MiB" sh_on "mount -t tmpfs -o size=2M pool /mnt && truncate -s 16M /mnt/thin"
if sh_on "dd if=/mnt/thin of=/dev/null count=1 iflag=direct" >/dev/null; then
	check "a mirror with one plex in it" load_volume --disk $D1 --disk /mnt/thin
	sh_on "dd if=/dev/urandom of=$FILE bs=1M count=4 oflag=direct conv=notrunc" >/dev/null &
	writer=$!
	wait_for 10 "the log names the full pool" logged "disk /mnt/thin has no space left: its thin pool is full"
	check "vxiod asks for no detach" not output_has "write=1" ctl watch 1
	check "the pool grows" on mount -o remount,size=16M /mnt
	check "the write ends well" wait "$writer"
	check "... on both plexes" on cmp -n 4M -i $DATA_OFFSET $D1 /mnt/thin
	check "the volume goes" ctl unload
else
	skip_part "tmpfs has no direct I/O before Linux 6.6"
fi

echo "# discards (V9)"
check "a thin disk" sh_on "truncate -s 16M /var/tmp/thin"
check "... as a block device" attach_loop /dev/thin /var/tmp/thin
check "a volume with data on it" load_volume --disk /dev/thin --block
check "..." sh_on "dd if=/dev/urandom of=$FILE bs=1M count=8 oflag=direct"
wait_for 10 "its block device is there" on test -b $BLOCK
check "a discard that starts within a page" on blkdiscard -o 512 $BLOCK
check "... frees the space" takes_at_most 16 /var/tmp/thin
check "the volume goes" ctl unload
check "the thin disk behind a path that offers holes and refuses them" sh_on "mknod /dev/path b 7 ${loop#loop} && $TOOLS/hangdisk /dev/path"
check "..." attach_loop /dev/slow /dev/path
check "d1 is as empty" on dd if=/dev/zero of=$D1 bs=1M count=10 oflag=direct
check "a mirror with one plex there" load_volume --disk $D1 --disk /dev/slow --block
wait_for 10 "its block device is there" on test -b $BLOCK
check "data in its second MiB" sh_on "yes | dd of=$FILE bs=1M seek=1 count=1 iflag=fullblock oflag=direct conv=notrunc"
check "NBD: a trim of all of it" on qemu-io -f raw -d unmap -c "discard 0 8M" "$URI"
check "the first plex alone has data in the third MiB" sh_on "head -c 8k /dev/urandom | dd of=$D1 bs=4k seek=1100 iflag=fullblock oflag=direct"
check "FUSE: a short hole over data and free space" on fallocate -p -o 2000001 -l 1M $FILE
check "... is zeroes, to the byte" sh_on "cmp -n 1M -i 2000001 $FILE /dev/zero && cmp -n $((2000001 - 1048576)) -i 1M:0 $FILE <(yes)"
check "... on both plexes" sh_on "dd if=$D1 bs=4k skip=1100 count=2 iflag=direct | cmp -n 8k - /dev/zero"
on blkdiscard $BLOCK >/dev/null 2>&1 || true # the kernel may pass the refusal on
check "the block device has left the data of a long discard" sh_on "cmp -n 4k -i 1M:0 $FILE <(yes)"
check "FUSE: a long hole" sh_on "fallocate -p -o 1792K -l 6M $FILE && cmp -n 6M -i 1792K $FILE /dev/zero"
check "no discard has taken space" takes_at_most 1100 /var/tmp/thin
check "the plexes are equal" sh_on "cmp -n 1M <(dd if=$D1 bs=1M skip=3 iflag=direct) <(dd if=/var/tmp/thin bs=1M skip=3 iflag=direct)"
check "NBD: zeroes that may be a hole" on qemu-io -f raw -d unmap -c "write -z -u 1M 512k" -c "read -P 0 1M 512k" "$URI"
check "block device: zeroes" on blkdiscard -z -o 1536K -l 512K $BLOCK
check "... are zeroes on the disk" sh_on "dd if=/var/tmp/thin bs=1M skip=3 count=1 iflag=direct | cmp -n 1M - /dev/zero"
check "the volume goes" ctl unload

echo "# the last close of a claimed device hangs (V59)"
check "the slow disk is claimed" ctl claim --disk /dev/slow
check "it has a dirty page" sh_on "dd if=/dev/zero of=/dev/slow bs=4k count=1"
check "its path will hang" lab kill a hangdisk USR1
check "a list without it is answered" on timeout 5 "$IODCTL" claim --disk $D2
check "... although the close hangs" write_is_queued
check "... and the other disk is claimed" is_claimed $D2
check "a load is not held up" load_volume --disk $D2
check "the volume goes" ctl unload
check "the path works again" lab cont a hangdisk
wait_for 5 "the slow disk is released" is_free /dev/slow

echo "# vxiod is killed while a write waits where the kernel does not count it (V29)"
uncounted=$loop
echo 0 >"/sys/block/$uncounted/queue/iostats"
check "the run directory is read-only" sh_on "mount --bind /run/vxha /run/vxha && mount -o remount,bind,ro /run/vxha"
check "the slow disk gets a name" on ln -sf /dev/slow /dev/link
check "a volume is loaded all the same" load_volume --disk /dev/link
check "its path will hang" lab kill a hangdisk USR1
put late >/dev/null &
wait_for 10 "a write is queued" write_is_queued
unsettled=124	# Without io_uring the exit waits for the write, so the process still exists and --settle refuses.
vxiod_has_io_uring a || unsettled=1
check "vxiod is killed" lab kill a vxiod
check "the name of the disk leads elsewhere" on ln -sf $D2 /dev/link
wait_for 5 "vxiod is dead" not ctl query
check_is "--settle does not succeed" $unsettled "$(on timeout 1 vxiod --settle >&2 || echo $?)"
check "the path works again" lab cont a hangdisk
[ $unsettled = 124 ] || wait_for 10 "the process ends" not on pgrep -w '^vxiod'
check "--settle ends" on timeout 10 vxiod --settle
check "... after the write has landed" disk_has /dev/slow late
check "the list of a vxiod that took no locks" sh_on "umount /run/vxha && echo $D1 >/run/vxha/vxiod.disks"
check "... proves nothing" fails_with "$D1: that vxiod held no lock" sh_on "vxiod --settle"
check "the list goes" on rm /run/vxha/vxiod.disks

echo "# what vxiod reads and sets in sysfs (V9); a node's own is read-only and has no SCSI disk"
check "a sysfs in which d1, and each loop device that vxiod may add, is a SCSI disk that zeroes without UNMAP" sh_on "mkdir -p /run/sys && cd /run/sys &&
	mkdir -p dev/block disk/queue disk/device/scsi_disk/0:0:0:0 && echo writesame >disk/device/scsi_disk/0:0:0:0/zeroing_mode &&
	touch disk/queue/discard_max_bytes && echo 4294966784 >disk/queue/discard_max_hw_bytes &&
	ln -s /run/sys/disk dev/block/\$(stat -Lc %Hr:%Lr $D1) &&
	python3 -c 'import os; [os.symlink(\"/run/sys/disk\", f\"dev/block/7:{n}\") for n in range(100000, 500000)]' &&
	mount --bind dev/block /sys/dev/block"
check "vxiod starts with it" on vxiod
check "a volume" load_volume --disk $D1 --block
wait_for 10 "... with a block device" on test -b $BLOCK
check_is "... whose discards are short" 4194304 "$(on cat /run/sys/disk/queue/discard_max_bytes)"
check "the volume has data" put five
check "a trim" on qemu-io -f raw -d unmap -c "discard 0 4M" "$URI"
check "... punches no hole into such a disk" disk_has $D1 five
check "the volume goes" ctl unload
wait_for 5 "... and its loop device has the full limit again" on grep -x 4294966784 /run/sys/disk/queue/discard_max_bytes
