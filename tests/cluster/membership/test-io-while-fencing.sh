#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=75 cpu=32
#
# With io_while_fencing = all, stamped writes go on while a lost node is not fenced: beside a dead third node, and on both
# sides of a split of two. No acknowledged write is lost, and the mirrors are equal afterwards.
# Shared volumes freeze again once fencing is switched off.
# Rules: R38, V206.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

cluster_begin() {	# cluster_begin COUNT
	lab_start "$1" --pacemaker --disks 4
	story_need volume
	writers_start
	wait_for 30 "all writers have acknowledged writes" writers_acked
	check "the power switch is out of order" on a pcs stonith disable fence --wait=30
	lab autoboot off
}

awaits_fencing() {	# awaits_fencing NODE LOST
	output_has "some volumes go on, and the rest waits for node $2 to be fenced" on "$1" vxclustadm nodestate
}

view_has_resumed() {
	{ on a vxstatus --json || true; } | json_is '(.cluster.frozen | not) and all(.volumes[]; (.frozen or .goes_on) | not)'
}

data_is_whole() {	# data_is_whole NODE...
	wait_for 60 "the new view runs" view_has_resumed
	wait_for 15 "the writers make progress in it" writers_grow "$@"
	writers_stop "$@"
	wait_for 60 "the recovery ends" volume_is_recovered
	check "no acknowledged write of any node is missing" stamps_good a
	check "the mirrors are equal" plexes_equal
}

volume_is_recovered() {
	on a vxinfo -g "$GROUP" --json "$VOLUME" | json_is '[.. | .recover_regions? // empty] == [0]'
}

setting io_while_fencing all

echo "# a third node loses power"
cluster_begin 3
inject "node c loses power" lab crash c
wait_writers c
wait_for 60 "the coordinator waits for its fencing" awaits_fencing a c
check "the writers of both other nodes go on" writers_grow a b
check "the status names the volume" output_has "I/O goes on for $GROUP/$VOLUME\. " not on b vxstatus
check "... and nobody has been fenced" awaits_fencing a c
check "an administrator confirms that it is off" on a pcs stonith confirm c --force
data_is_whole a b
check "the lab ends" lab down

echo "# two nodes are split"
NODES="a b"
cluster_begin 2
inject "node b loses its network" lab cut b
wait_for 60 "node a waits for the fencing of b" awaits_fencing a b
wait_for 60 "... and b for that of a" awaits_fencing b a
check "the writers of both go on" writers_grow a b
inject_now "node b is switched off" lab crash b
wait_writers b
check "an administrator confirms that" on a pcs stonith confirm b --force
data_is_whole a

echo "# fencing is switched off while the nodes run"
check "the cable is repaired" lab heal b
story_boot_all
wait_for 150 "node b returns" all_members
check "an administrator switches fencing off" on a pcs property set stonith-enabled=false
wait_for 30 "the fencing helpers have looked at the configuration" passed_since $SECONDS 8
inject_now "node b loses its network" lab cut b
wait_for 60 "node a waits for the fencing of b" output_has "node b to be fenced" on a vxclustadm nodestate
check "... and its shared volume is frozen" json_is 'all(.volumes[]; .frozen and (.goes_on | not))' \
	< <(on a vxstatus --json)
