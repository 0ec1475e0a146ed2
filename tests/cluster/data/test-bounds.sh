#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=92 cpu=43
#
# The bounds of vxiod (V2), within the memory that docs/performance.md states: 512 volumes with 64 small requests each at one
# time (64 volumes without LONG=1), 200 volumes that are busy with large requests (V74), and the same when idle (V76).
#
#	node a: vxiod <- iodctl     g/v, g/v1 ... g/v511: plexes on d1, d2
. "$(dirname "$0")/../../lab/testlib.sh"

VOLUMES=512 REQUESTS=64
[ -n "${LONG:-}" ] || VOLUMES=64
BASE_KIB=$((32 * 1024))
VOLUME_KIB=48	# when idle
MOST_KIB=$((BASE_KIB + VOLUMES * (VOLUME_KIB + 64)))

ctl() {
	lab run a timeout 100 "$IODCTL" "$@" --volumes $VOLUMES
}

# The block devices count too: the kernel flushes a volume when it attaches a loop device, and writes wait behind that.
devices() {
	[ "$(lab run a grep -c /dev/vx/rdsk/g/ /proc/mounts) $(lab run a ls /dev/vx/dsk/g | wc -l)" = "$1 $1" ]
}

memory_kib() {	# memory_kib FIELD
	lab run a sh -c 'cat "/proc/$(cat /run/vxha/vxiod.pid)/status"' | awk -v field="$1:" '$1 == field { print $2 }'
}

is_pinned() {	# a ring has a buffer of megabytes; VmPin counts it on some kernels only
	lab run a sh -c 'cd "/proc/$(cat /run/vxha/vxiod.pid)/fdinfo" && grep -sE "^ +[0-9]+: 0x[0-9a-f]+/[0-9]{7,}$" * | grep .'
}

all_wait() {	# the kernel counts what was not answered
	lab run a sh -c 'for minor in $(stat --cached=always -c %Ld /dev/vx/rdsk/g/*); do
		read -r count <"/mnt/$minor/waiting" && [ "$count" -ge "$0" ] || exit 1; done' $REQUESTS
}

memory_is_within() {	# memory_is_within FIELD KIB; a sanitizer's memory has no bound
	[[ ${LAB_BUILD:-} == *san* ]] || [ "$(memory_kib "$1")" -le "$2" ]
}

fio_on_all() {	# fio_on_all OPTION...: one job for each volume
	lab run a sh -c 'for file in /dev/vx/rdsk/g/*; do printf "[%s]\nfilename=%s\n" "${file##*/}" "$file"; done |
		{ printf "%s\n" [global] thread disk_util=0 ioengine=libaio direct=1 "$@"; cat; } |
		timeout 700 fio --alloc-size=131072 -' fio "$@" >/dev/null
}

lanes_wrote() {	# bytes of each
	lab run a sh -c 'cd "/proc/$(cat /run/vxha/vxiod.pid)/task" &&
		for name in $(grep -lx vxiod-lane */comm); do sed -n "s/^write_bytes: //p" "${name%/*}/io"; done'
}

all_lanes_wrote_since() {	# all_lanes_wrote_since BYTES
	paste <(echo "$1") <(lanes_wrote) | awk '{ print; more += $2 > $1 } END { exit more != 2 }'
}

write_large() {
	lab run a fio --disk_util=0 --name=large --filename=/dev/vx/rdsk/g/v --ioengine=libaio --direct=1 \
		--rw=randwrite --bsrange=64k-128k --iodepth=16 --randrepeat=0 --verify=crc32c --verify_state_save=0
}

gets_pinned() {
	write_large && is_pinned
}

lab_start 1 --disks 2 --size 256
check "two I/O threads" lab run a sh -c 'echo "io_threads = 2" >>/etc/vxha/vxha.conf'
check "vxiod starts, with few files as a service does" lab run a sh -c 'ulimit -Sn 256 && vxiod && mount -t fusectl none /mnt'
check "$VOLUMES volumes are loaded" ctl load --disk /dev/vxdisk/d1 --disk /dev/vxdisk/d2 --len $((REQUESTS * 8)) --no-log --state clean
wait_for 300 "each has its device" devices $VOLUMES
check "all are suspended" ctl suspend
fio_on_all rw=randwrite bs=4k iodepth=$REQUESTS verify=crc32c verify_state_save=0 &
writers=$!
wait_for 600 "$REQUESTS writes wait at each" all_wait
check "all go on at once" ctl resume
check "everything was written, and is read back" wait "$writers"
echo "# at most $(memory_kib VmHWM) KiB were resident, of $MOST_KIB that are allowed"
check "vxiod has kept to its memory" memory_is_within VmHWM $MOST_KIB
check "the plexes are equal" lab run a cmp /dev/vxdisk/d1 /dev/vxdisk/d2
wait_for 20 "all are removed" ctl unload
wait_for 300 "no device is left" devices 0

echo "# 200 busy volumes; vxiod locks all that is resident"
VOLUMES=200 REQUESTS=16
check "$VOLUMES volumes are loaded" ctl load --disk /dev/vxdisk/d1 --disk /dev/vxdisk/d2 --len 2048 --no-log --state clean
wait_for 300 "each has its device" devices $VOLUMES
check "all are suspended" ctl suspend
fio_on_all rw=randwrite bs=256k iodepth=$REQUESTS io_size=8m norandommap=1 loops=4 &
writers=$!
wait_for 600 "large writes wait at each" all_wait
check "all go on at once" ctl resume
check "everything was written" wait "$writers"
echo "# busy: at most $(memory_kib VmHWM) KiB were resident"
check "V74: vxiod has kept within 512 MiB" memory_is_within VmHWM $((512 * 1024))
check "the load has filled the reserves and most of the pool" test "$(memory_kib VmHWM)" -ge $((300 * 1024))
wait_for 120 "V76: the memory goes back when the volumes are idle" \
	memory_is_within VmRSS $((BASE_KIB + VOLUMES * VOLUME_KIB))
echo "# idle: $(memory_kib VmRSS) KiB are resident"
check "the volumes still serve I/O" fio_on_all rw=write bs=256k iodepth=4 verify=crc32c verify_state_save=0
check "the plexes are equal" lab run a cmp /dev/vxdisk/d1 /dev/vxdisk/d2
wait_for 20 "all are removed" ctl unload
wait_for 300 "no device is left" devices 0

echo "# registered buffers: the second volume gets the addresses of the first, with new pages"
vxiod_has_io_uring a || { skip_part "registered buffers" "they need io_uring"; exit; }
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
	wait_for 60 "nothing is pinned any more" not is_pinned
done
