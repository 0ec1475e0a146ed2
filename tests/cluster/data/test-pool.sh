#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=37 cpu=11
#
# The request pool (V74): a volume has 256 requests in flight, volumes that hang on a disk starve no other volume, and idle
# volumes are small.
#
#	node a: vxiod <- iodctl     g/v, g/v1 ... g/v15 on d1, whose path can hang     h/v on d2
. "$(dirname "$0")/../../lab/testlib.sh"

HUNG=16 IDLE=1000
POOL=$((26 * 24)) RESERVE=4	# the pool as far as one I/O thread gets it
MOST_IDLE_KIB=$((32 * 1024 + IDLE * 48))
NBD='nbd+unix:///g/v?socket=/run/vxha/nbd.sock'

ctl() {
	lab run a timeout 300 "$IODCTL" "$@"
}

devices() {	# devices GROUP COUNT: files and block devices
	[ "$(lab run a grep -c "/dev/vx/rdsk/$1/" /proc/mounts) $(lab run a ls "/dev/vx/dsk/$1" | wc -l)" = "$2 $2" ]
}

in_flight() {	# in_flight COUNT [FEWER]: of group g; it may be so many fewer
	ctl query | awk -v want="$1" -v fewer="${2:-0}" '
		$1 == "vol" && $2 ~ /^g\// { sub(/.*in_flight=/, ""); sum += $1 }
		END { print sum " in flight"; exit sum > want || sum < want - fewer }'
}

verified_writes() {	# verified_writes FIO_OPTION...
	lab run a timeout 600 fio --disk_util=0 --thread --direct=1 --rw=randwrite --bs=4k --size=2m --iodepth=300 --verify=crc32c \
		--verify_state_save=0 "$@" >/dev/null
}

lab_start 1 --disks 2 --size 256
check "one I/O thread" lab run a sh -c 'echo "io_threads = 1" >>/etc/vxha/vxha.conf'
check "the path to d1 can hang" lab run a "${IODCTL%/*}/hangdisk" /dev/vxdisk/d1
check "vxiod starts" lab run a vxiod
check "$HUNG volumes on d1" ctl load --disk /dev/vxdisk/d1 --len 4096 --no-log --state clean --volumes $HUNG
check "one volume on d2" ctl load --group h --minor 2000 --disk /dev/vxdisk/d2 --len 4096 --no-log --state clean
wait_for 60 "those on d1 have their devices" devices g $HUNG
wait_for 60 "the one on d2 has its device" devices h 1

echo "# the path hangs"
check "it hangs" lab pause a hangdisk
verified_writes --ioengine=libaio --name=fuse --filename=/dev/vx/rdsk/g/v1 &
first=$!
wait_for 120 "a volume has 256 requests in flight" in_flight 256
verified_writes --ioengine=nbd --uri="$NBD" --name=nbd &
second=$!
# The pending read of /dev/fuse may hold one request of this volume's reserve.
wait_for 120 "a second volume takes half of what is left" in_flight $((256 + RESERVE + (POOL - 252) / 2)) 1
jobs=()
for ((i = 2; i < HUNG; i++)); do
	jobs+=("--name=v$i" "--filename=/dev/vx/rdsk/g/v$i")
done
verified_writes --ioengine=libaio "${jobs[@]}" &
others=$!
wait_for 120 "the hanging volumes hold the whole pool" in_flight $((POOL + HUNG * RESERVE)) 1
check "the volume on d2 works through FUSE" verified_writes --ioengine=libaio --name=fuse --filename=/dev/vx/rdsk/h/v
check "it works through NBD, with large writes too" \
	verified_writes --ioengine=nbd --uri="${NBD/g\/v/h/v}" --bsrange=4k-512k --name=nbd
check "the path answers again" lab cont a hangdisk
for writer in $first $second $others; do
	check "the writes that hung are read back" wait "$writer"
done
wait_for 60 "the volumes on d1 are removed" ctl unload
wait_for 60 "the volume on d2 is removed" ctl unload --group h

echo "# idle volumes"
check "$IDLE volumes are loaded" ctl load --group i --disk /dev/vxdisk/d2 --len 64 --no-log --state clean --volumes $IDLE
wait_for 300 "each has its device" devices i $IDLE
is_small() {
	lab run a sh -c 'cat "/proc/$(cat /run/vxha/vxiod.pid)/status"' |
		awk -v most=$MOST_IDLE_KIB '$1 == "VmRSS:" { print "# " $2 " KiB are resident"; exit $2 > most }'
}
if [[ ${LAB_BUILD:-} != *san* ]]; then
	wait_for 60 "they take at most 48 KiB each" is_small
	is_small
fi
