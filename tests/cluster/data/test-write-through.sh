#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=10 cpu=3
#
# V182: a block device reports no cache if its disks report none, and its writes stay durable when a disk gets one.
# shellcheck disable=SC2016 # the node expands these
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"

DSK=/dev/vx/dsk/own

sysfs_of() {	# sysfs_of DEVICE
	lab run a stat -L -c /sys/dev/block/%Hr:%Lr "$1"
}

cache_set() {	# cache_set DISK MODE
	lab run a sh -c "echo '$2' >$(sysfs_of "/dev/vxdisk/$1")/queue/write_cache"
}

cache_of() {	# cache_of VOLUME
	lab run a cat "$(sysfs_of "$DSK/$1")/queue/write_cache"
}

flushes_of() {	# flushes_of DISK
	lab run a awk '{ print $16 }' "$(sysfs_of "/dev/vxdisk/$1")/stat"
}

lab_start 1 --disks 3 --size 64
lab run a mount -o remount,rw /sys || skip "a node cannot write to sysfs here, where a disk's cache is set"
check "d1 reports no cache" cache_set d1 'write through'
check "... nor does d2" cache_set d2 'write through'
check "the daemons start" lab run a sh -ec 'mkdir -p /etc/vxha; printf "disks = /dev/vxdisk/*\ncompat = 2\n" >/etc/vxha/vxha.conf
	vxiod; vxconfigd'
check "the volumes are made" lab run a sh -ec 'vxdisk setup d1 d2 d3; vxdg init own d1=d1 d2=d2 d3=d3
	vxassist -g own make through 8m layout=mirror d1 d2; vxassist -g own make mixed 8m layout=mirror d1 d3'
wait_for 30 "they are block devices" lab run a test -b $DSK/through -a -b $DSK/mixed
check_is "the volume on d1 and d2 reports no cache" 'write through' "$(cache_of through)"
check_is "the one with a mirror on d3 reports one" 'write back' "$(cache_of mixed)"

check "d2 gets a cache" cache_set d2 'write back'
before=$(flushes_of d2)
check "an application writes 200 times, and flushes nothing" lab run a dd if=/dev/zero of=$DSK/through bs=512 count=200 oflag=direct
check "d2 has made each write durable" test "$(flushes_of d2)" -ge $((before + 200))
