#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The bounds of vxiod (V2): 512 volumes with 64 requests each at one time, within the memory that docs/performance.md states.
# Without LONG=1 it is 64 volumes.
#
#	node a: vxiod <- iodctl     g/v, g/v1 ... g/v511: plexes on d1, d2
. "$(dirname "$0")/../../lab/testlib.sh"

VOLUMES=512 REQUESTS=64
[ -n "${LONG:-}" ] || VOLUMES=64
MOST_KIB=$((32 * 1024 + VOLUMES * (96 + REQUESTS * 4))) # requests of 4 KiB
! grep -sqx Y /sys/module/fuse/parameters/enable_uring || MOST_KIB=$((MOST_KIB + VOLUMES * 32 * $(nproc --all) * 5))

ctl() {
	lab run a timeout 100 "$IODCTL" "$@" --volumes $VOLUMES
}

devices() {
	[ "$(lab run a grep -c /dev/vx/dsk/g/ /proc/mounts)" = "$1" ]
}

memory_kib() {	# memory_kib FIELD
	lab run a sh -c 'cat "/proc/$(cat /run/vxha/vxiod.pid)/status"' | awk -v field="$1:" '$1 == field { print $2 }'
}

is_pinned() {	# a ring has a buffer of megabytes; VmPin counts it on some kernels only
	lab run a sh -c 'cd "/proc/$(cat /run/vxha/vxiod.pid)/fdinfo" && grep -sE "^ +[0-9]+: 0x[0-9a-f]+/[0-9]{8}$" * | grep .'
}

all_wait() {	# the kernel counts what was not answered
	lab run a sh -c 'for minor in $(stat --cached=always -c %Ld /dev/vx/dsk/g/*); do
		read -r count <"/mnt/$minor/waiting" && [ "$count" -ge "$0" ] || exit 1; done' $REQUESTS
}

lanes_wrote() {	# bytes of each
	lab run a sh -c 'cd "/proc/$(cat /run/vxha/vxiod.pid)/task" &&
		for name in $(grep -lx vxiod-lane */comm); do sed -n "s/^write_bytes: //p" "${name%/*}/io"; done'
}

all_lanes_wrote_since() {	# all_lanes_wrote_since BYTES
	paste <(echo "$1") <(lanes_wrote) | awk '{ print; more += $2 > $1 } END { exit more != 2 }'
}

write_large() {
	lab run a fio --name=large --filename=/dev/vx/dsk/g/v --ioengine=libaio --direct=1 \
		--rw=randwrite --bsrange=64k-128k --iodepth=16 --randrepeat=0 --verify=crc32c --verify_state_save=0
}

gets_pinned() {
	write_large && is_pinned
}

lab_start 1 --disks 2 --size 256
check "two I/O threads" lab run a sh -c 'mkdir -p /etc/vxha && echo "io_threads = 2" >/etc/vxha/vxha.conf'
check "vxiod starts, with few files as a service does" lab run a sh -c 'ulimit -Sn 256 && vxiod && mount -t fusectl none /mnt'
check "$VOLUMES volumes are loaded" ctl load --disk /dev/vxdisk/d1 --disk /dev/vxdisk/d2 --len $((REQUESTS * 8)) --no-log --state clean
wait_for 60 "each has its device" devices $VOLUMES
check "all are suspended" ctl suspend
lab run a sh -c 'for file in /dev/vx/dsk/g/*; do printf "[%s]\nfilename=%s\n" "${file##*/}" "$file"; done |
	{ printf "%s\n" [global] thread ioengine=libaio direct=1 rw=randwrite bs=4k "iodepth=$0" verify=crc32c verify_state_save=0; cat; } |
	timeout 700 fio --alloc-size=131072 -' $REQUESTS >/dev/null &
writers=$!
wait_for 600 "$REQUESTS writes wait at each" all_wait # on a busy machine fio takes minutes to start
check "all go on at once" ctl resume
check "everything was written, and is read back" wait "$writers"
echo "# at most $(memory_kib VmHWM) KiB were resident, of $MOST_KIB that are allowed"
[[ ${LAB_BUILD:-} == *san* ]] || check "vxiod has kept to its memory" test "$(memory_kib VmHWM)" -le $MOST_KIB
check "the plexes are equal" lab run a cmp /dev/vxdisk/d1 /dev/vxdisk/d2
wait_for 20 "all are removed" ctl unload
wait_for 60 "no device is left" devices 0

echo "# registered buffers: the second volume may get the addresses of the first"
VOLUMES=1
for _ in first second; do
	check "a volume is loaded" ctl load --disk /dev/vxdisk/d1 --disk /dev/vxdisk/d2 --len 409600 --no-log --state clean
	wait_for 20 "it has its device" devices 1
	wait_for 60 "when it is busy, its buffers are pinned" gets_pinned
	before=$(lanes_wrote)
	check "large writes are read back" write_large
	check "V57: both threads have written for it" all_lanes_wrote_since "$before"
	check "the plexes are equal" lab run a cmp /dev/vxdisk/d1 /dev/vxdisk/d2
	wait_for 20 "it is removed" ctl unload
	wait_for 20 "nothing is pinned any more" not is_pinned
done
