#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=30 cpu=8
#
# While node a uses a volume alone, each kind of write fails on node b, and works again after that use. A file system that
# moves is never mounted read-only. MOVES=N sets the number of those moves.
# Rules: V47, V230, V231, V232, V233, V234.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

# The commands know the volume as $v, and its devices as $dsk, $rdsk, $nbd and $own, which is like a container's.
at() {	# at NODE VOLUME COMMANDS
	on "$1" sh -ec "v=$2 dsk=/dev/vx/dsk/data/$2 rdsk=/dev/vx/rdsk/data/$2 own=/tmp/$2
		nbd='nbd+unix:///data/$2?socket=/run/vxha/nbd.sock'
		stay() { setsid -f sleep 600 >/dev/null 2>&1; }
		$3"
}

# volumes | the use | how it begins | how it ends
USES=(
	'plain sole|a mount|mount $dsk /mnt|umount /mnt'
	'plain sole|a mount of the file|'"$TEST_DIR"'/loop-mount $rdsk /mnt|umount /mnt'
	'plain sole|a mount in another namespace|unshare -m sh -c "mount $dsk /mnt && setsid -f sleep 600 >/dev/null 2>&1"|pkill -x sleep'
	'plain sole|a mount that was detached lazily|mount $dsk /mnt; (cd /mnt; stay); sleep 1; umount -l /mnt|pkill -x sleep'
	'sole|an open block device|stay <$dsk|pkill -x sleep'
	'sole|a container|exec 3<$own; dd bs=4k count=1 of=/dev/null <&3; stay|pkill -x sleep'
	'sole|an open file|stay <$rdsk|pkill -x sleep'
	'sole|a hold|vxvol -g data hold $v|vxvol -g data release $v'
)
# The last block is behind the file system.
WRITES=(
	'a buffered write|dd if=/tmp/block of=$dsk bs=4k seek=2047'
	'a direct write|dd if=/tmp/block of=$dsk bs=4k seek=2047 oflag=direct'
	'a write of a container|dd if=/tmp/block of=$own bs=4k seek=2047'
	'a write to the file|dd if=/tmp/block of=$rdsk bs=4k seek=2047 conv=notrunc'
	'a write by NBD|qemu-io -f raw -c "write 8188k 4k" "$nbd"'
	'a discard|blkdiscard -f -o 8188k $dsk'
	'a writable mount|mount -w $dsk /mnt; umount /mnt'
)

is_read_only() {
	[ "$(at b "$1" 'cat /sys/dev/block/$(stat -c %Hr:%Lr $dsk)/ro')" = 1 ]
}

writes_end_with() {	# writes_end_with VOLUME STATUS: 0 or 1
	local row status

	for row in "${WRITES[@]}"; do
		status=0
		at b "$1" "${row#*|}" || status=1
		[ $status = "$2" ] || { echo "the status of ${row%%|*} is not $2"; return 1; }
	done
}

# With its type, mount does not open the device first.
moves() {	# moves VOLUME
	local move node=a

	for ((move = 0; move < ${MOVES:-20}; move++)); do
		at $node "$1" 'mount -t ext4 $dsk /mnt; echo >>/mnt/moves; umount /mnt' || return
		node=$([ $node = a ] && echo b || echo a)
	done
}

lab_start 2 --disks 1 --size 64
check "both nodes join" start_all
check "two volumes get file systems" on a sh -ec "vxdisk setup d1 privlen=1m; vxdg -s init data d1
	vxassist -g data make plain 8m; vxassist -g data make sole 8m exclusive=on
	for v in plain sole; do mkfs.ext4 -q /dev/vx/dsk/data/\$v 7m; done"
for node in a b; do
	for volume in plain sole; do
		wait_for 20 "$node makes a device node of its own for $volume" at $node $volume \
			'test -b $dsk; mknod $own b $(stat -c "%Hr %Lr" $dsk); head -c 4k /dev/urandom >/tmp/block'
	done
done

for row in "${USES[@]}"; do
	IFS='|' read -r volumes use begin end <<<"$row"
	for volume in $volumes; do
		wait_for 20 "$volume: node a has $use" at a "$volume" "$begin"
		wait_for 20 "... the device of b becomes read-only" is_read_only "$volume"
		wait_for 20 "... and all writes fail there" writes_end_with "$volume" 1
		[ "$volume" = sole ] || check "... but reads work" at b "$volume" 'head -c 4k $dsk $rdsk >/dev/null'
		check "... the use ends" at a "$volume" "$end"
		wait_for 20 "... the device becomes writable by itself" not is_read_only "$volume"
		wait_for 20 "... and all writes work" writes_end_with "$volume" 0
	done
done

check "a read-only mount, and a program that has the device open," at a plain 'mount -r $dsk /mnt; stay <$dsk'
check "... keep no other node from writing" writes_end_with plain 0
check "both end" at a plain 'umount /mnt; pkill -x sleep'

check "node b mounts a volume read-only" at b plain 'mount -r $dsk /mnt'
check "node a changes its file system" at a plain 'mount -w $dsk /mnt; echo >/mnt/new'
wait_for 20 "... as its holder" is_read_only plain
check "... and unmounts it" at a plain 'umount /mnt'
wait_for 20 "the mount of b is out of date" daemon_logged b vxiod 'vol=plain stays read-only here until it is unmounted'
check "... and cannot become writable" not at b plain 'mount -o remount,rw /mnt'
check "it ends" at b plain 'umount /mnt'
wait_for 20 "... and all writes work" writes_end_with plain 0

for removal in 'rm $dsk' 'mv $dsk /dev/moved' 'stay <$dsk; rm $dsk' 'rm $dsk; pkill -x sleep'; do
	check "a device node goes: $removal" at b plain "$removal"
	wait_for 20 "... and comes back" at b plain 'test -b $dsk'
done
check "a file takes its place" at b plain 'echo >/dev/file; mv /dev/file $dsk'
wait_for 20 "... which vxinfo reports" at b plain 'vxinfo -g data $v 2>&1 | grep "a file is in the way"'
check "the file is removed" at b plain 'rm $dsk'
wait_for 20 "... and the device node comes back" at b plain 'test -b $dsk'

for volume in plain sole; do
	check "$volume is writable after each move" moves $volume
	check "... and is intact" at a $volume 'e2fsck -fn $dsk'
done

check "node a holds a volume" at a sole 'vxvol -g data hold $v'
check "a probe of b reads its first block" at b sole 'dd if=$rdsk of=/dev/null bs=4k count=1 iflag=direct,nonblock'
check "... but no other" not at b sole 'dd if=$rdsk of=/dev/null bs=4k count=2 iflag=direct,nonblock'
check "gzip does not pass for one" not at b sole 'gzip -c $rdsk >/dev/null'
check "a probe reads on, and waits" at b plain 'setsid -f sh -c "dd if=$rdsk bs=64k iflag=direct,nonblock | sleep 600" >/dev/null 2>&1'
wait_for 20 "... as a user" fails_with 'is open.*dd' a vxvol -g data -n stop plain
