#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=40 cpu=12
#
# While node a uses a volume with the default settings, each kind of write fails on node b, and works again after that use.
# A file system that moves is never mounted read-only. MOVES=N sets the number of those moves.
# Rules: V47, V230, V231, V232, V233, V234, V235, V236, V237.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

# The commands know the volume as $v, and its devices as $dsk, $rdsk, $nbd and $own, which is like a container's.
# Its last block begins at $kib KiB.
at() {	# at NODE VOLUME COMMANDS
	on "$1" sh -ec "v=$2 dsk=/dev/vx/dsk/data/$2 rdsk=/dev/vx/rdsk/data/$2 own=/tmp/$2
		nbd='nbd+unix:///data/$2?socket=/run/vxha/nbd.sock'
		kib=\$((\$(stat -c %s \$rdsk) / 1024 - 4))
		stay() { setsid -f sleep 600 >/dev/null 2>&1; }
		$3"
}

# the volume | the use | how it begins | how it ends
USES=(
	'sole|a mount|mount $dsk /mnt|umount /mnt'
	'sole|a read-only mount|mount -r $dsk /mnt|umount /mnt'
	'sole|a mount of the file|'"$TEST_DIR"'/loop-mount $rdsk /mnt|umount /mnt'
	'sole|a mount in another namespace|unshare -m sh -c "mount $dsk /mnt && setsid -f sleep 600 >/dev/null 2>&1"|pkill -x sleep'
	'sole|a mount that was detached lazily|mount $dsk /mnt; (cd /mnt; stay); sleep 1; umount -l /mnt|pkill -x sleep'
	'sole|an open block device|stay <$dsk|pkill -x sleep'
	'sole|a container|exec 3<$own; dd bs=4k count=1 of=/dev/null <&3; stay|pkill -x sleep'
	'sole|an open file|stay <$rdsk|pkill -x sleep'
	'sole|a hold|vxvol -g data hold $v|vxvol -g data release $v'
	'journal|an external journal|mount -o journal_path=$dsk ${dsk}ed /mnt|umount /mnt'
)
if command -v mkfs.btrfs >/dev/null && grep -qw btrfs /proc/filesystems; then
	BTRFS='mount -o device=$dsk ${dsk%/*}/first /mnt'
	USES+=(
		"second|the second device of a btrfs|$BTRFS|umount /mnt"
		"second|such a btrfs, detached lazily|$BTRFS; (cd /mnt; stay); sleep 1; umount -l /mnt|pkill -x sleep"
	)
else
	skip_part "a btrfs on two volumes: it needs mkfs.btrfs, and btrfs in the kernel"
fi
# The last block is behind the file system.
WRITES=(
	'a buffered write|dd if=/tmp/block of=$dsk bs=4k seek=$((kib / 4))'
	'a direct write|dd if=/tmp/block of=$dsk bs=4k seek=$((kib / 4)) oflag=direct'
	'a write of a container|dd if=/tmp/block of=$own bs=4k seek=$((kib / 4))'
	'a write to the file|dd if=/tmp/block of=$rdsk bs=4k seek=$((kib / 4)) conv=notrunc'
	'a write by NBD|qemu-io -f raw -c "write ${kib}k 4k" "$nbd"'
	'a discard|blkdiscard -f -o ${kib}k $dsk'
	'a mount, or a read|if [ $v = sole ]; then mount $dsk /mnt; umount /mnt; else head -c 1 $dsk >/dev/null; fi'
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

# Node b tries until it succeeds, while node a unmounts.
retried_mounts() {
	local move mounter

	for ((move = 0; move < ${MOVES:-20} / 2; move++)); do
		at a sole 'mount -t ext4 $dsk /mnt' && poll 20 - is_read_only sole || return
		at b sole 'rm -f /tmp/tried; until mount -t ext4 $dsk /mnt 2>/dev/null; do : >/tmp/tried; done
			trap "umount /mnt" EXIT; echo >>/mnt/moves' &
		mounter=$!
		poll 20 - on b test -e /tmp/tried && on a umount /mnt && wait $mounter || return
	done
}

lab_start 2 --disks 1 --size 192
check "both nodes join" start_all
check "the volumes get file systems" on a sh -ec "vxdisk setup d1 privlen=1m; vxdg -s init data d1
	for v in sole journal journaled; do vxassist -g data make \$v 8m; done; vxassist -g data make plain 8m exclusive=off
	cd /dev/vx/dsk/data; mkfs.ext4 -q sole 7m; mkfs.ext4 -q plain 7m
	mkfs.ext4 -q -O journal_dev -b 4096 journal 7m; mkfs.ext4 -q -b 4096 -J device=\$PWD/journal journaled"
[ -z "${BTRFS:-}" ] || check "... and two get a btrfs" on a sh -ec "for v in first second; do vxassist -g data make \$v 65m; done
	mkfs.btrfs -q -M -b 64m -d single -m single /dev/vx/dsk/data/first /dev/vx/dsk/data/second"
for node in a b; do
	for volume in plain sole journal ${BTRFS:+second}; do
		wait_for 20 "$node makes a device node of its own for $volume" at $node "$volume" \
			'test -b $dsk; mknod $own b $(stat -c "%Hr %Lr" $dsk); head -c 4k /dev/urandom >/tmp/block'
	done
done

for row in "${USES[@]}"; do
	IFS='|' read -r volume use begin end <<<"$row"
	wait_for 20 "node a has $use" at a "$volume" "$begin"
	wait_for 20 "... the device of b becomes read-only" is_read_only "$volume"
	check "... and all writes fail there" writes_end_with "$volume" 1
	check "... the use ends" at a "$volume" "$end"
	wait_for 20 "... the device becomes writable by itself" not is_read_only "$volume"
	wait_for 20 "... and all writes work" writes_end_with "$volume" 0
done

check "a volume that was declared shared is mounted and open" at a plain 'mount -r $dsk /mnt; stay <$dsk'
check "... which keeps no other node from writing" writes_end_with plain 0
check "node b opens it too" at b plain 'stay <$dsk'
check "... so it cannot become exclusive" fails_with 'another node uses it too' b vxvol -g data set exclusive=on plain
check "node b closes it" at b plain 'pkill -x sleep'
wait_for 20 "... and makes it exclusive beside the mount of a" on b vxvol -g data set exclusive=on plain
wait_for 20 "... so the device of b becomes read-only" is_read_only plain
check "... and all writes fail there" writes_end_with plain 1
check "... with a refusal that names the node and the way to share" \
	fails_with 'node a: .*vxvol -g data set exclusive=off plain' b vxvol -g data hold plain
check "the mount goes on" at a plain 'mount -o remount,rw /mnt; echo >/mnt/new; sync /mnt/new'
check "the volume is shared again" on b vxvol -g data set exclusive=off plain
wait_for 20 "... and all writes work" writes_end_with plain 0
check "the uses end" at a plain 'umount /mnt; pkill -x sleep'

for removal in 'rm $dsk' 'mv $dsk /dev/moved' 'stay <$dsk; rm $dsk' 'rm $dsk; pkill -x sleep'; do
	check "a device node goes: $removal" at b plain "$removal"
	wait_for 20 "... and comes back" at b plain 'test -b $dsk'
done
check "a file takes its place" at b plain 'echo >/dev/file; mv /dev/file $dsk'
wait_for 20 "... which vxinfo reports" at b plain 'vxinfo -g data $v 2>&1 | grep "a file is in the way"'
check "the file is removed" at b plain 'rm $dsk'
wait_for 20 "... and the device node comes back" at b plain 'test -b $dsk'

check "a file system is writable after each move" moves sole
check "... also if the other node has been trying to mount it" retried_mounts
check "... and is intact" at a sole 'e2fsck -fn $dsk'

check "node a holds a volume" at a sole 'vxvol -g data hold $v'
check "a probe of b reads its first block" at b sole 'dd if=$rdsk of=/dev/null bs=4k count=1 iflag=direct,nonblock'
check "... but no other" not at b sole 'dd if=$rdsk of=/dev/null bs=4k count=2 iflag=direct,nonblock'
check "gzip does not pass for one" not at b sole 'gzip -c $rdsk >/dev/null'
check "a probe reads on, and waits" at b plain 'setsid -f sh -c "dd if=$rdsk bs=64k iflag=direct,nonblock | sleep 600" >/dev/null 2>&1'
wait_for 20 "... as a user" fails_with 'is open.*dd' a vxvol -g data -n stop plain
