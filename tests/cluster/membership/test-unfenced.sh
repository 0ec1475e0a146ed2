#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=40 cpu=14
#
# A node is lost and Pacemaker cannot fence it: I/O stands still, each node says why and what helps, and it goes on
# when an administrator confirms that the node is off.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

lab_start 3 --pacemaker --disks 4
story_need volume
master=$(master_node) victim=$(slave_nodes | tail -n 1) other=$(slave_nodes | head -n 1)
writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked
check "the power switch is out of order" on "$master" pcs stonith disable fence --wait=30
lab autoboot off
inject "node $victim loses power" lab crash "$victim"
wait_writers "$victim"
wait_for 120 "the coordinator says whom it waits for, and what helps once the fencing is overdue" \
	output_has "waits for node $victim to be fenced .*pcs stonith confirm $victim" on "$master" vxclustadm nodestate
wait_for 5 "the other node says who knows" \
	output_has "^reconfig: node $master coordinates" on "$other" vxclustadm nodestate
check "I/O stands still" not writers_grow "$other"
check "an administrator confirms that it is off" on "$master" pcs stonith confirm "$victim" --force
wait_for 60 "the others go on" view_without "$victim"
wait_for 15 "their writers make progress" writers_grow "$master" "$other"
writers_stop "$master" "$other"
check "no acknowledged write is missing" stamps_good "$master"
