#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=113 cpu=21
#
# Most copies of a configuration are lost, and the group is disabled. A node leaves in order meanwhile. When one of the
# disks is back, the group is enabled again with nobody typing anything, also if another disk went at the same time (T14).
# The copies that come back name the node that left: it is not fenced for that (R6), also not when nobody who saw it leave
# was on all the time.
#
#	data	d1 d2 d3: its copies, d1: vol1		d4: in no group
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

lab_start 3 --pacemaker --disks 4 --size 128
story_need cluster
check "disks are set up" on a sh -c 'for d in d1 d2 d3 d4; do vxdisk setup $d || exit 1; done'
check "a group with three copies" on a vxdg -s init "$GROUP" d1=d1 d2=d2 d3=d3
check "a volume" on a vxassist -g "$GROUP" make vol1 20m d1
master=$(master_node)
leaver=$(slave_nodes | tail -n 1)
inject "two disks with copies fail everywhere" fail_at_once d2 d3
check "a change fails" not on "$master" vxassist -g "$GROUP" make vol2 10m d1
wait_for 30 "the group is disabled" group_is disabled "$master"
check "node $leaver leaves in order" set_standby "$master" "$leaver" on
wait_for 60 "it is out" output_has "^$leaver .*Out of Cluster" on "$master" vxclustadm nidmap
before=$(fenced_count "$master" "$leaver")
check "d4 fails" lab_everywhere disk-fail d4
check "d2 is back" lab_everywhere disk-heal d2
wait_for 40 "the group is enabled" group_enabled "$master"
check_is "nobody was fenced for it" "$before" "$(fenced_count "$master" "$leaver")"
check "it can be changed" on "$master" vxassist -g "$GROUP" make vol2 10m d1

check "a mark that node $leaver loses with its power" on "$leaver" touch /run/powered
members=$(for n in $NODES; do [ "$n" = "$leaver" ] || echo "$n"; done)
check "the members lose power" eval 'for n in $members; do lab crash "$n" || exit 1; done'
check "only d3 is back, whose copy is old" eval 'lab_everywhere disk-fail d1 d2 && lab_everywhere disk-heal d3'
check "they start again" eval 'for n in $members; do lab boot "$n" || exit 1; done'
wait_for 180 "they are a cluster" all_members $members
check "node $leaver was not fenced for the old copy" on "$leaver" test -e /run/powered
check "all disks are back" lab_everywhere disk-heal d1 d2 d4
wait_for 40 "the group is enabled again" group_enabled "$(master_node)"
check "node $leaver may come again" set_standby "$(master_node)" "$leaver" off
wait_for 60 "it is a member, with the group" group_enabled "$leaver"
