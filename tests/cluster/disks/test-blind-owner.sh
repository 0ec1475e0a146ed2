#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=34 cpu=12
#
# A node dies while another one does not see the mirrors: what that one should make equal the third one does (V25).
# One volume has a damaged log then (V14).
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

VOLUMES="r1 r2 n1 n2 damaged"

write_all() {	# write_all NODE
	local v
	for v in $VOLUMES; do
		on "$1" dd if=/dev/urandom of="/dev/vx/rdsk/$GROUP/$v" bs=64k count=64 oflag=direct conv=notrunc 2>&1 || return 1
	done
}

nothing_to_make_equal() {
	[ -z "$(on b vxtask -q list)" ] && on b vxtask --all --json list |
		jq -e --argjson at "$at" '[.tasks[] | select(.state == "done" and .started_ms >= $at) | .volume] | unique | length == 5'
}

damage() {	# damage DISK: the beginning of its public region
	local sector
	sector=$(on b vxdisk list "$1" | sed -n 's/^public:.* offset=\([0-9]*\).*/\1/p')
	on b dd if=/dev/urandom of="/dev/vxdisk/$1" bs=64k count=4 seek=$((sector * 512)) oflag=direct,seek_bytes conv=notrunc
}

lab_start 3 --pacemaker --disks 6 --size 256
story_need cluster
check "disks are set up" on a sh -c 'for d in d1 d2 d3 d4 d5 d6; do vxdisk setup $d || exit 1; done'
check "a group" on a vxdg -s init "$GROUP" d1=d1 d2=d2 d3=d3 d4=d4 d5=d5 d6=d6 newvolumes=shared
for v in r1 r2; do
	check "a mirror with a log: $v" on a vxassist -g "$GROUP" make "$v" 30m layout=mirror logtype=drl d1 d2 d3
done
for v in n1 n2; do
	check "a mirror without one: $v" on a vxassist -g "$GROUP" make "$v" 30m layout=mirror,nolog d1 d2
done
check "a mirror whose log is alone on d6" on a sh -c "vxassist -g $GROUP make damaged 30m layout=mirror,nolog d4 d5 &&
	vxassist -g $GROUP addlog damaged d6"
wait_for 60 "the first resyncs have ended" eval '(for VOLUME in $VOLUMES; do volume_synced && DEVICE=/dev/vx/rdsk/$GROUP/$VOLUME device_there || exit 1; done)'
for disk in d1 d2; do
	check "the path of a to $disk fails" lab disk-fail a "$disk"
done
check "c writes to all" write_all c
check "that log is overwritten" damage d6
check "the lab does not boot it again" lab autoboot off
at=$(now_ms)
check "c loses power" lab crash c
wait_for 60 "b makes all equal" nothing_to_make_equal
check "a is a member still" runs_with 2 a b
check "the damage is told" on "$(master_node)" grep 'vol=damaged: a block of the dirty region log is not valid' /var/log/vxha/vxiod.log
check "vxinfo of a knows what it does not reach" output_has 'Started Unusable$' on a sh -c "vxdisk scandisks && vxinfo -g $GROUP r1"
check "... and that of b does reach it" output_has 'Started$' on b vxinfo -g "$GROUP" r1
for disk in d1 d2; do
	check "the path of a to $disk is whole again" lab disk-heal a "$disk"
done
for v in $VOLUMES; do
	check "the mirrors of $v are equal" on a vxvol -g "$GROUP" verify "$v"
done
