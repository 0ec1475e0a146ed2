#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=shared seconds=67 cpu=14
#
# All disks are away from all nodes while these write: I/O waits, and goes on when they are back (V55).
# shellcheck disable=SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

read_ends() {	# read_ends NODE SECONDS FLAGS: prints how
	on "$1" sh -c "timeout -s KILL $2 dd if=$DEVICE of=/dev/null bs=4k count=1 iflag=$3 2>/dev/null; echo \$?" 2>/dev/null
}

no_reader() {
	! on b pgrep -x dd
}

lab_start 3 --pacemaker --disks 3 --size 512
story_need volume
fences=$(fenced_sum)
writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked

inject "all disks fail on all nodes" lab_everywhere disk-fail d1 d2 d3
wait_for 30 "vxconfigd says that I/O waits" on b grep "dg=$GROUP: no node sees any of its disks" /var/log/vxha/vxconfigd.log
check_is "a read waits until it is killed" 137 "$(read_ends b 30 direct)"
wait_for 10 "... and then no longer" no_reader
check_is "a look does not wait" 1 "$(read_ends b 30 direct,nonblock)"

check "the disks are back" lab_everywhere disk-heal d1 d2 d3
wait_for 90 "all writers go on: none has seen an error" writers_grow $NODES
wait_for 90 "the volume is whole" vxrecover_attaches_all
writers_stop $NODES
check "no acknowledged write is missing" stamps_good a
check "both plexes are equal on the disks" plexes_equal
check_is "nobody was fenced" "$fences" "$(fenced_sum)"

for disk in d1 d2 d3; do
	check "$disk fails on b alone" lab disk-fail b $disk
done
check_is "its read fails" 1 "$(read_ends b 60 direct)"
