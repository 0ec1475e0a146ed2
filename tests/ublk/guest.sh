# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# guest.sh - the checks of test-ublk-guest.sh, which run in its guest. The first one that fails ends the test.
#
# The volume has a mirror on d1 and on d2, and its log on d3. One journal covers all stamped writes.
set -eu
# shellcheck source=tests/packages/checks.sh
. /checks.sh

EVENTUALLY_S=180 EVENTUALLY_PAUSE_S=1
DEVICE=/dev/vx/dsk/local/vol
VOLUME_MIB=4 PRIVATE_SECTORS=65536
STAMPS=("$DEVICE" --volume vol --journal /tmp/journal)
SPARE_BLOCK=$((VOLUME_MIB * 256 - 1)) # the writer ends before this block

is_ublk() {
	local major minor

	[ -b $DEVICE ] && read -r major minor < <(stat -Lc '0x%t 0x%T' $DEVICE) &&
		grep '^DEVNAME=ublkb' "/sys/dev/block/$((major)):$((minor))/uevent"
}

has_records() {	# has_records COUNT REGEX: of the lines of vxprint
	vxprint -g local -ht | tee /tmp/records
	[ "$(grep -cE "$2" /tmp/records)" = "$1" ]
}

is_in_sync() {
	has_records 4 '^(v|pl) .* ENABLED +(ACTIVE|LOG) ' && prints '' vxtask -q list
}

mirror_start() {	# mirror_start DISK: prints the number of the block of 4 KiB at which its mirror begins
	vxprint -g local -ht | awk -v disk="$1" -v private=$PRIVATE_SECTORS '$1 == "sd" && $4 == disk { print ($5 + private) / 8 }'
}

# The volume and both disks, read below vxha, have the same bytes. They are left in /tmp/volume.
mirrors_are_equal() {
	local disk

	dd if=$DEVICE of=/tmp/volume bs=1M iflag=direct || return
	for disk in d1 d2; do
		dd if=/dev/disk/by-id/$disk of=/tmp/$disk bs=1M count=$VOLUME_MIB iflag=direct,skip_bytes \
			skip=$(($(mirror_start $disk) * 4096)) && cmp /tmp/volume /tmp/$disk || return
	done
}

writer_start() {
	stamp write "${STAMPS[@]}" --node guest --count $SPARE_BLOCK --depth 8 "$@" >/tmp/writer 2>&1 &
	writer=$!
}

journal_exceeds() {
	[ "$(stat -c %s /tmp/journal)" -gt "$1" ]
}

writer_progresses() {
	eventually journal_exceeds $(($(stat -c %s /tmp/journal) + 8192))
}

writer_ends_with() {	# writer_ends_with STATUS
	local status=0

	eventually test ! -e "/proc/$writer" || return
	wait "$writer" || status=$?
	cat /tmp/writer
	[ $status = "$1" ]
}

check_data() {
	check "no acknowledged write is lost" stamp check "${STAMPS[@]}"
	check "the mirrors are equal on the disks" mirrors_are_equal
}

test_discard() {
	head -c $((VOLUME_MIB << 20)) /dev/urandom >/tmp/data
	check "large writes fill the volume" dd if=/tmp/data of=$DEVICE bs=1M oflag=direct conv=fsync
	check "a range is discarded" blkdiscard -f -o 1M -l 2M $DEVICE
	dd if=/dev/zero of=/tmp/data bs=1M seek=1 count=2 conv=notrunc status=none
	check "the mirrors are equal on the disks" mirrors_are_equal
	check "the range reads as zeroes, and the rest is unchanged" cmp /tmp/data /tmp/volume
	check "the whole volume is zeroed" blkdiscard -f -z $DEVICE
}

test_writes() {
	writer_start --sequential --writes $SPARE_BLOCK
	check "stamped writes succeed" writer_ends_with 0
	check_data
}

test_failed_disk() {
	local state=/sys/bus/scsi/devices/0:0:2:0/state

	writer_start --rate 50
	check "a writer runs" writer_progresses
	echo offline >$state
	check "d2 fails, and its mirror is detached" eventually has_records 1 '^pl +vol-02 +vol +(DETACHED|DISABLED) '
	check "the writer goes on" writer_progresses
	echo running >$state
	check "d2 comes back, and its mirror is attached without a command" eventually is_in_sync
	kill "$writer"
	check "no write has failed" writer_ends_with 0
	check_data
}

# V71
test_killed_vxiod() {
	local spare=$(($(mirror_start d2) + SPARE_BLOCK))

	# The writer keeps to the region of the spare block, so that this region stays dirty on a slow host too.
	writer_start --from $((SPARE_BLOCK - 32)) --count 32
	check "a writer runs at full speed" writer_progresses
	check "vxiod is killed" kill -KILL "$(</run/vxha/vxiod.pid)"
	check "the writer gets an I/O error, and does not hang" writer_ends_with 3
	# A kill seldom falls between the two halves of a mirrored write, so the test makes that difference itself.
	check "the mirrors differ in a dirty region" dd if=/dev/urandom of=/dev/disk/by-id/d2 bs=4k seek=$spare count=1 oflag=direct
	check "vxiod starts again" eventually vxiod
	check "the volume is a ublk device again" eventually is_ublk
	check "the old device is removed" eventually prints 1 sh -c 'ls /sys/class/ublk-char | wc -l'
	check "the volume is recovered" eventually is_in_sync
	check "the recovery has removed the difference" mirrors_are_equal
	check "the spare block is cleared" dd if=/dev/zero of=$DEVICE bs=4k seek=$SPARE_BLOCK count=1 oflag=direct
	check_data
}

echo "# Linux $(uname -r)"
check "vxiod and vxconfigd start" sh -ec 'vxiod; vxconfigd'
check "a private group gets a mirrored volume" sh -ec "vxdisk setup d1 d2 d3; vxdg init local d1 d2 d3
	vxassist -g local make vol ${VOLUME_MIB}m layout=mirror,nolog d1 d2; vxassist -g local addlog vol d3"
check "its mirrors are in sync" eventually is_in_sync
check "its block device is a ublk device" eventually is_ublk
test_discard
test_writes
test_failed_disk
test_killed_vxiod
check "the group is deported, and the daemons stop" sh -ec 'vxvol -g local stopall; vxdg deport local; vxclustadm daemons --stop'
check "no ublk device is left" eventually prints '' ls /sys/class/ublk-char
check "no daemon has crashed" prints '' find /var/lib/vxha -name '*.blackbox'
check "the kernel reports no bug" sh -c '! dmesg | grep -E -A 20 "WARNING: CPU|BUG:"'
