#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=55 cpu=15
#
# The array of one mirror loses its power, and with it the writes in its cache. The flush that fails detaches the mirror, whether an
# application or vxiod has sent it. The mirror is detached too if the array is back before a fencing has ended.
# Rules: V11, V58, V211.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES="a b"
FILE=/dev/vx/rdsk/data/vol1

write_unflushed() {
	check "node a writes without a flush" on a sh -ec "head -c 4M /dev/urandom >/tmp/data
		dd if=/tmp/data of=$FILE bs=64k oflag=direct conv=notrunc status=none"
}

array_fails() {
	inject_now "the array of d1 loses its power" eval 'lab disk-fail all d1 && lab disk-power-loss d1'
}

mirror_is_repaired() {
	wait_for 60 "its mirror is detached" logged_after "$mark" 'plex.*detached'
	check "the array is back" lab disk-heal all d1
	wait_for 60 "the mirror is attached again" output_has '^data/vol1 .* full ' eval 'on a vxstatus || true'
	check "the mirrors are equal" plexes_equal
	check "... and have all that was written" on a cmp /tmp/data $FILE
}

lab_start 2 --pacemaker --disks 3 --size 64 --cache --no-autoboot
story_need cluster
check "a mirror without a log is made" on a sh -ec "vxdisk setup d1 d2 d3; vxdg -s init data d1=d1 d2=d2 d3=d3 newvolumes=shared
	vxassist -g data make vol1 4m layout=mirror,nolog d1 d2"

echo "# an application flushes"
barrier
mark=$(log_mark a vxha/vxconfigd.log)
write_unflushed
array_fails
check "the flush succeeds" on a sync $FILE
mirror_is_repaired

echo "# the volume is idle"
barrier
mark=$(log_mark a vxha/vxconfigd.log)
write_unflushed
array_fails
mirror_is_repaired

echo "# a node is being fenced"
check "the power switch is out of order" on a pcs stonith disable fence --wait=30
inject "node b loses power" lab crash b
wait_for 60 "node a waits for its fencing" output_has "node b to be fenced" on a vxclustadm nodestate
mark=$(log_mark a vxha/vxconfigd.log)
array_fails
wait_for 30 "node a notices that" logged_after "$mark" 'disk d1 cannot be accessed during the reconfiguration'
check "the array is back" lab disk-heal all d1
check "an administrator confirms the fencing" on a pcs stonith confirm b --force
mirror_is_repaired
