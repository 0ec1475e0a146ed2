#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=82 cpu=27
#
# A stripe of mirrors (V53) loses a disk in each column, which a mirror of stripes would not survive, and a node.
#
#	vol1 -+- vol1-L01: d1, d3	the logs of both: d5, d6
#	      +- vol1-L02: d2, d4
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

active_mirrors() {	# active_mirrors "2/2 2/2": of each column
	[ "$(on a vxprint -g "$GROUP" -ht "$VOLUME" | tee /dev/stderr | awk '$1 == "sv" { print $8 }' | xargs)" = "$1" ]
}

vxrecover_restores_columns() {
	on a vxrecover -g "$GROUP" "$VOLUME" && active_mirrors "2/2 2/2" && volume_synced
}

setting auto_reattach no # vxrecover must attach the failed plexes
lab_start 3 --pacemaker --disks 6 --size 256
story_need group
check "more disks come into the group" on b sh -c "vxdisk setup d4 d5 d6 && vxdg -g $GROUP adddisk d4=d4 d5=d5 d6=d6"
check "the volume is made" on b vxassist -g "$GROUP" -b make "$VOLUME" 200m layout=stripe-mirror ncol=2 logtype=drl
wait_for 30 "the device is there on all nodes" device_there
check_is "subvolumes have none" "$VOLUME" "$(on c ls "${DEVICE%/*}")"
check "... and are not exported" not on c nbdinfo "${NBD/$VOLUME/$VOLUME-L01}"
check "odd writes are as the model has them" on a "$TREE/tests/tools/unaligned" "$DEVICE"
check "... and what NBD clients do" on b "$TREE/tests/fuzz/nbd" /run/vxha/nbd.sock "$GROUP/$VOLUME" 2 10
check "fio, with more parts than a subvolume has requests" on c fio --disk_util=0 --name=f \
	--filename="$DEVICE" --ioengine=libaio --direct=1 \
	--rw=randwrite --bs=256k --iodepth=64 --size=64m --verify=crc32c --verify_state_save=0
check "all of it becomes a hole" on a sh -c "fallocate -p -l 200MiB $DEVICE && cmp -n 200MiB $DEVICE /dev/zero"
wait_for 60 "the mirrors are in sync" volume_synced

writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked
inject "the first mirror of one column fails, and the second of the other" lab_everywhere disk-fail d1 d4
wait_for 60 "each column has one left" active_mirrors "1/2 1/2"
wait_for 15 "the writers go on" writers_grow $NODES
check "the disks come back" lab_everywhere disk-heal d1 d4
wait_for 90 "vxrecover makes it whole" vxrecover_restores_columns
check "it grows" on c vxassist -g "$GROUP" -b growby "$VOLUME" 30m
writers_stop $NODES
check "it shrinks when it is idle" on b vxassist -g "$GROUP" -f shrinkby "$VOLUME" 10m
check "no acknowledged write is missing" stamps_good b
writers_start
wait_for 30 "the writers have begun again" writers_acked
victim=$(slave_nodes | tail -n 1)
lab autoboot off
lab crash "$victim"
wait_writers "$victim"
wait_for 60 "the survivors go on without $victim" view_without "$victim"
wait_for 15 "their writers make progress again" writers_grow $(others_of "$victim")
writers_stop $(others_of "$victim")
story_all_back
wait_for 60 "no resync is running" volume_synced
check "it is stopped and started" on b sh -c "vxvol -g $GROUP stop $VOLUME && vxvol -g $GROUP start $VOLUME"
wait_for 30 "the device is there on all nodes" device_there
check "no acknowledged write is missing" stamps_good "$victim"
check "the mirrors of each column are equal on the disks" plexes_equal
check_is "vxvol verify says so of each" 2 "$(on c vxvol -g "$GROUP" verify "$VOLUME" | grep -c "^$VOLUME-L0.: 2 plexes are equal")"
check "it is removed" on b vxassist -g "$GROUP" remove volume "$VOLUME"
wait_for 10 "... with all that was in it" not output_has "^(v|pl|sd) " on a vxprint -g "$GROUP" -ht
