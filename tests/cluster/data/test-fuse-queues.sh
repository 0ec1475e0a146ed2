#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=2 cpu=1
#
# FUSE over io_uring. Where the kernel has it switched on, all lab tests go that way; this one makes sure of it, and tries
# the ends that are its own. The switch is the machine's, so no test touches it.
#
#	node a: vxiod <- iodctl     g/v: plexes on d1, d2
. "$(dirname "$0")/../../lab/testlib.sh"

SWITCH=/sys/module/fuse/parameters/enable_uring
grep -sqx Y $SWITCH || skip "needs Y in $SWITCH (Linux 6.14)"
[ "$(nproc --all)" -le 8 ] || skip "not used with more than 8 CPUs"

FILE=/dev/vx/rdsk/g/v

load() {
	lab run a "$IODCTL" load --disk /dev/vxdisk/d1 --disk /dev/vxdisk/d2 --len 131072 --no-log --state clean
}

has_queues() {
	lab run a sh -c 'ls -l "/proc/$(cat /run/vxha/vxiod.pid)/fd"' | grep /abort
}

lab_start 1 --disks 2 --size 256
check "vxiod starts" lab run a vxiod
check "a volume is loaded" load
check "it has queues" has_queues
check "more writes than there are entries are read back" lab run a timeout 100 fio --disk_util=0 --name=many \
	--filename=$FILE --ioengine=libaio \
	--direct=1 --rw=randwrite --bsrange=512-512k --iodepth=100 --verify=crc32c --verify_state_save=0
check "the plexes are equal" lab run a cmp /dev/vxdisk/d1 /dev/vxdisk/d2
check "it is removed while it is open and unmounted: its reader gets an error" lab run a timeout 30 sh -c \
	"exec 7<$FILE && umount -l $FILE && $IODCTL unload --force && ! head -c 1 <&7"
check "its queues are gone" not has_queues
check "it is loaded again" load
check "vxiod is killed: its reader gets an error" lab run a timeout 30 sh -c \
	"exec 7<$FILE && kill -9 \$(cat /run/vxha/vxiod.pid) && while head -c 1 <&7; do :; done"
