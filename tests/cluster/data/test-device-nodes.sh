#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=30 cpu=8
#
# The devices of a volume on three nodes.
#	- where the block device and the file are, and what the mount table shows (V69)
#	- the file refuses a writer while a file system is mounted from the volume (V69)
#	- owner, group and mode (V67)
#	- an exclusive block device (V68)
#	- what a killed vxiod leaves
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
DSK=/dev/vx/dsk/$GROUP RDSK=/dev/vx/rdsk/$GROUP BLK=/dev/vx/blk/$GROUP
NOBODY=(setpriv --reuid nobody --regid nogroup --clear-groups)

stat_is() {	# stat_is NODE FORMAT WANTED PATH...
	[ "$(on "$1" stat -L -c "$2" "${@:4}" | tee /dev/stderr | sort -u)" = "$3" ]
}

permissions_are() {	# permissions_are "USER GROUP MODE": of every device of volume fs
	stat_is a '%U %G %a' "$1" "$DSK/fs" "$RDSK/fs" && stat_is b '%U %G %a' "$1" "$DSK/fs" "$RDSK/fs" &&
		stat_is c '%U %G %a' "$1" "$DSK/fs" "$RDSK/fs"
}

write_is_refused() {	# write_is_refused NODE PATH
	fails_with 'Text file busy' "$1" dd if=/dev/zero of="$2" bs=4k count=1 conv=notrunc
}

mount_is_refused() {	# mount_is_refused NODE PATH: by an error, not by a time-out
	local status=0

	on "$1" timeout 20 mount "$2" /mnt || status=$?
	[ "$status" = 32 ]
}

lab_start 3 --disks 2 --size 512
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
	check "$node joins" on "$node" vxclustadm startnode
done
wait_for 60 "all are members" all_members
check "a group with two volumes is made" on c sh -c "vxdisk setup d1 d2 && vxdg -s init $GROUP d1=d1 d2=d2 &&
	vxassist -g $GROUP make fs 64m layout=mirror logtype=drl init=active exclusive=off &&
	vxassist -g $GROUP make one 64m layout=stripe ncol=2 exclusive=on"

echo "# paths"
wait_for 20 "dsk has block devices" stat_is a %F 'block special file' "$DSK/fs" "$DSK/one" "$BLK/one"
check "... and rdsk files" stat_is a %F 'regular file' "$RDSK/fs" "$RDSK/one"
check "blk is another name of dsk" on a test "$BLK/fs" -ef "$DSK/fs"
check "vxinfo names the block device and its driver" json_is \
	"[.. | objects | select(.block? == \"$DSK/fs\" and .block_driver == \"loop\")] | length == 1" <<<"$(on a vxinfo -g "$GROUP" --json)"
check "a file system is made and mounted" on a sh -c "mkfs.ext4 -q $DSK/fs && mount $DSK/fs /mnt && echo first >/mnt/file"
check "df shows the volume's name" output_has "^$DSK/fs " on a df /mnt
check "rdsk refuses a writer" write_is_refused a "$RDSK/fs"
check "... and the log says why" daemon_logged a vxiod "$RDSK/fs: .*mounted at /mnt"
check "... but not a reader" on a dd if="$RDSK/fs" of=/dev/null bs=4k count=1
check "it is unmounted lazily, while a process is in it" on a sh -c \
	"cd /mnt && { setsid sleep 600 >/dev/null 2>&1 </dev/null & echo \$! >/run/lazy.pid; } && cd / && umount -l /mnt"
check "... and rdsk still refuses a writer" write_is_refused a "$RDSK/fs"
check "... and the volume cannot be stopped" fails_with 'node a: volume fs is open: its block device is in use' \
	b vxvol -g "$GROUP" stop fs
check "the process ends" on a sh -c "kill \$(cat /run/lazy.pid)"
wait_for 10 "writers that open rdsk at the same time do not refuse each other" on a sh -c \
	"seq 64 | xargs -P 16 -I {} dd if=/dev/null of=$RDSK/fs conv=notrunc status=none"
check "the group is activated for reading" on b vxdg -g "$GROUP" set activation=sr
wait_for 10 "... and mounted" on b sh -c "[ \$(blockdev --getro $DSK/fs) = 1 ] && mount -o ro $DSK/fs /mnt"
check "it is activated for writing" on b vxdg -g "$GROUP" set activation=sw
check "... and the mounted device keeps its name" on b test -b "$DSK/fs"
check "it is unmounted" on b umount /mnt
wait_for 10 "... and becomes writable" output_has '^0$' on b blockdev --getro "$DSK/fs"
wait_for 10 "another node mounts the file" on c "$TEST_DIR/loop-mount" "$RDSK/fs" /mnt
check "... and finds the data" on c sh -c "grep -x first /mnt/file && echo second >/mnt/file"
check "... which refuses a writer" write_is_refused c "$RDSK/fs"
check "it is unmounted" on c umount /mnt
# Like most FUSE file systems, the third names its device and does not claim it.
for mount in "mount -w $DSK/fs" "$TEST_DIR/loop-mount $RDSK/fs" "mount -w -t tmpfs $DSK/fs"; do
	wait_for 10 "${mount#"$TEST_DIR/"} in another namespace refuses a writer, and the log names it" on c sh -ec "mkdir -p /run/private
		: >/run/refusal; grep -c 'mounted at /run/private' /var/log/vxha/vxiod.log >/run/refusals || true
		unshare -m sh -ec '$mount /run/private; ! dd if=/dev/null of=$RDSK/fs conv=notrunc 2>/run/refusal'
		grep 'Text file busy' /run/refusal; [ \$(grep -c 'mounted at /run/private' /var/log/vxha/vxiod.log) -gt \$(cat /run/refusals) ]"
done
check "the first node has nothing stale in its cache" on a sh -c "mount $DSK/fs /mnt && grep -x second /mnt/file && umount /mnt"
check "without a mount rdsk takes a write" on a dd if=/dev/zero of="$RDSK/fs" bs=4k count=1 conv=notrunc

echo "# owners"
check "only root may use a new volume" permissions_are 'root root 600'
check "... so nobody is refused" not on b "${NOBODY[@]}" dd if="$RDSK/fs" of=/dev/null count=1
check "the volume is given away" on b vxedit -g "$GROUP" set user=nobody group=nogroup mode=0660 fs
wait_for 10 "all its devices follow, on all nodes" permissions_are 'nobody nogroup 660'
for path in "$DSK/fs" "$RDSK/fs"; do
	for n in a c; do
		check "nobody writes $path on $n" on "$n" "${NOBODY[@]}" dd if=/dev/zero of="$path" bs=4k count=1 conv=notrunc,fsync
	done
done
check "a chown by hand works" on a sh -c "chown daemon $DSK/fs $RDSK/fs $BLK/one && chmod 666 $DSK/fs $RDSK/fs $BLK/one"
check "... and holds" stat_is a '%U %a' 'daemon 666' "$DSK/fs" "$RDSK/fs" "$BLK/one"
check "the volumes are stopped" on a vxvol -g "$GROUP" stop fs one
wait_for 10 "no device is left" output_has '^0$' on a sh -c 'find /dev/vx ! -type d ! -path /dev/vx/blk | wc -l'
check "they are started" on a vxvol -g "$GROUP" start fs one
wait_for 10 "the record holds again" permissions_are 'nobody nogroup 660'
check "a user exists on one node" on a useradd -M -N -u 4711 dba
check "... and gets the volume" on a vxedit -g "$GROUP" set user=dba fs
check "it is his there" stat_is a %u 4711 "$DSK/fs" "$RDSK/fs"
wait_for 10 "another node says that it does not know him" daemon_logged b vxiod 'does not know user dba'
wait_for 10 "... and gives it to root" stat_is b %u 0 "$DSK/fs" "$RDSK/fs"
check "he is created there, with another number" on b useradd -M -N -u 4712 dba
wait_for 20 "then it is his there, too" stat_is b %u 4712 "$DSK/fs" "$RDSK/fs"

echo "# an exclusive block device"
check "node a makes a file system and mounts it" on a sh -c "mkfs.ext4 -q $DSK/one && mount $DSK/one /mnt && echo a >/mnt/file && sync /mnt/file"
check "the mount on b fails" mount_is_refused b "$DSK/one"
check "... and its log names the holder" daemon_logged b vxiod "node a: $GROUP/one: mounted at /mnt"
check "the mount by the name in blk fails" mount_is_refused c "$BLK/one"
check "a write to the device fails" not on b dd if=/dev/zero of="$DSK/one" bs=4k count=1 oflag=direct
check "the file is refused" fails_with busy b dd if="$RDSK/one" of=/dev/null count=1
check "a probe is not" on b dd if="$RDSK/one" of=/dev/null count=1 bs=4k iflag=direct,nonblock
check "node a unmounts lazily, with a file open" on a sh -c 'sleep 600 </mnt/file >/dev/null 2>&1 & echo $! >/run/holder; sleep 0.2; umount -l /mnt'
check "that still keeps b out" mount_is_refused b "$DSK/one"
check "the file is closed" on a sh -c 'kill "$(cat /run/holder)"'
# V237: a mount that begins just before the device is writable again fails, and does not come up read-only.
wait_for 10 "then b mounts it" on b mount "$DSK/one" /mnt
check "... and finds the data" on b sh -c 'grep -x a /mnt/file && echo b >/mnt/file && sync /mnt/file'
check "now a is kept out" mount_is_refused a "$DSK/one"
inject "the holder dies" lab crash b
wait_for 60 "the others go on" runs_with 2 a c
check "node a mounts it at once, with the holder's data" on a sh -c "mount $DSK/one /mnt && grep -x b /mnt/file && umount /mnt"
check "a node that only reads for a moment, as udev does" on c dd if="$BLK/one" of=/dev/null bs=4k count=1
check "... keeps nobody out" on a sh -c "mount $DSK/one /mnt && umount /mnt"
for round in 1 2 3 4 5; do
	on a mount "$DSK/one" /mnt 2>/dev/null &
	on c mount "$BLK/one" /mnt 2>/dev/null || true
	wait $! || true
	mounted=0
	for n in a c; do
		! on "$n" umount /mnt 2>/dev/null || mounted=$((mounted + 1))
	done
	check "of two mounts at one time at most one succeeds (round $round: $mounted)" [ "$mounted" -le 1 ]
done
check "the file system is whole" on a e2fsck -fy "$DSK/one"

echo "# a leave, and a killed vxiod"
check "node c leaves" on c vxclustadm stopnode
check "... and has no device left" output_has '^0$' on c sh -c 'find /dev/vx ! -type d ! -path /dev/vx/blk | wc -l'
check "node c joins" on c vxclustadm startnode
wait_for 20 "... and has its devices" on c test -b "$BLK/one" -a -f "$RDSK/fs"
for n in a c; do
	check "vxiod on $n is killed" lab kill "$n" vxiod
	wait_for 30 "... and nothing of it is left" output_has '^0$' on "$n" sh -c 'vxiod --settle; find /dev/vx ! -type d ! -path /dev/vx/blk | wc -l'
done
