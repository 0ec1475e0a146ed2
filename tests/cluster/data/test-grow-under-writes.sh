#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=8 cpu=4
#
# V56: as soon as a busy block device shows a new length, its last sector can be read, as xfs_growfs does.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"

DEVICE=/dev/vx/dsk/data/v

lab_start 1 --disks 2 --size 64
check "a volume is made" lab run a sh -ec 'printf "disks = /dev/vxdisk/*\nfencing = unsafe-none\n" >>/etc/vxha/vxha.conf
	vxiod; vxconfigd; vxclustd; vxclustadm startnode
	vxdisk setup d1 d2; vxdg -s init data d1 d2; vxassist -g data make v 8m layout=mirror'
wait_for 30 "it is a block device" lab run a test -b $DEVICE
lab run a fio --disk_util=0 --name=load --filename=$DEVICE --size=8m --rw=randwrite --direct=1 --ioengine=libaio --iodepth=16 \
	--time_based --runtime=600 >/dev/null 2>&1 </dev/null &
writer=$!
wait_for 30 "fio writes" not lab run a cmp -n 1M $DEVICE /dev/zero
for mib in $(seq 9 24); do
	sectors=$((mib * 2048))
	check "it grows to $mib MiB" lab run a vxassist -g data growto v $sectors
	wait_for 30 "... its device shows that" output_has "^$sectors\$" lab run a blockdev --getsz $DEVICE
	check "... and the last sector can be read" lab run a dd if=$DEVICE of=/dev/null skip=$((sectors - 1)) count=1 iflag=direct
done
check "fio has had no error" kill -0 $writer
