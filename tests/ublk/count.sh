# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# count.sh - runs in the guest of "test-ublk-guest.sh --count". It counts vxiod's system calls and context switches for each
# request to a mirrored volume. Emulation distorts times, but not these counts.
set -eu
DEVICE=/dev/vx/dsk/local/vol
REQUESTS=4000

measure() {	# measure TITLE read|write DEPTH
	perf stat -x ' ' -o /tmp/counts -e raw_syscalls:sys_enter,context-switches -p "$(</run/vxha/vxiod.pid)" -- \
		fio --name=count --filename=$DEVICE --direct=1 --ioengine=libaio --rw="rand$2" --bs=4k --iodepth="$3" \
		--number_ios=$REQUESTS --norandommap --eta=never --output=/tmp/fio
	awk -v load="$1, 4 KiB $2, depth $3" -v rate="$(grep -o 'IOPS=[0-9.k]*' /tmp/fio)" -v requests=$REQUESTS '
		/sys_enter/ { calls = $1 / requests }
		/context/ { switches = $1 / requests }
		END { printf "# %s: %.2f system calls, %.2f context switches, %s\n", load, calls, switches, rate }' /tmp/counts
}

measure_driver() {	# measure_driver DRIVER TITLE
	sed -i "s/^#*block_driver = .*/block_driver = $1/" /etc/vxha/vxha.conf
	vxiod
	vxconfigd
	vxdisk -f setup d1 d2
	vxdg init local d1 d2
	vxassist -g local make vol 32m layout=mirror logtype=drl
	until [ -b $DEVICE ]; do
		sleep 1
	done
	dd if=/dev/urandom of=$DEVICE bs=1M count=32 oflag=direct iflag=fullblock status=none
	for depth in 1 32; do
		measure "$2" read $depth
		measure "$2" write $depth
	done
	vxassist -g local remove volume vol
	vxdg destroy local
	vxclustadm daemons --stop
}

mount -t tracefs tracefs /sys/kernel/tracing
modprobe loop
measure_driver ublk ublk
measure_driver loop loop
