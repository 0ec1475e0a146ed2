# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# count.sh - runs in the guest of "test-ublk-guest.sh --count". It counts vxiod's system calls and context switches for each
# request to a mirrored volume on ublk. Emulation distorts times, but not these counts.
set -eu
DEVICE=/dev/vx/dsk/local/vol

measure() {	# measure read|write DEPTH
	perf stat -x ' ' -o /tmp/counts -e raw_syscalls:sys_enter,context-switches -p "$(</run/vxha/vxiod.pid)" -- \
		fio --name=count --filename=$DEVICE --direct=1 --ioengine=libaio --rw="rand$1" --bs=4k --iodepth="$2" \
		--number_ios=4000 --norandommap --eta=never --output=/tmp/fio
	awk -v load="$1, depth $2" -v rate="$(grep -o 'IOPS=[0-9.k]*' /tmp/fio)" '/sys_enter/ { calls = $1 } /context/ { switches = $1 }
		END { printf "# 4 KiB %s: %.2f system calls, %.2f context switches, %s\n", load, calls / 4000, switches / 4000, rate }' /tmp/counts
}

mount -t tracefs tracefs /sys/kernel/tracing
vxiod
vxconfigd
vxdisk setup d1 d2
vxdg init local d1 d2
vxassist -g local make vol 32m layout=mirror logtype=drl
until [ -b $DEVICE ]; do
	sleep 1
done
dd if=/dev/urandom of=$DEVICE bs=1M count=32 oflag=direct iflag=fullblock status=none
for depth in 1 32; do
	measure read $depth
	measure write $depth
done
