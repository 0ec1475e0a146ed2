#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=12 cpu=4
#
# R34: two hosts stop in order, and the earlier one starts first. It waits for the other, and asks for no fencing.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

lab_start 2 --local-disks 2
for node in a b; do
	check "$node starts" daemons_start "$node"
	check "... and joins" on "$node" vxclustadm startnode
	check "... and exports its disks" on "$node" sh -ec "vxdisk setup ${node}1 ${node}2; vxdisk export ${node}1; vxdisk export ${node}2"
done
wait_for 30 "a sees the disks of b" on a vxdisk list b_b2
check "the volume is made" on a sh -ec "vxdg -s -o fss init data a1 a2 b1=b_b1 b2=b_b2; vxassist -g data make v 8m init=active"
check "a leaves" on a vxclustadm stopnode
check "b leaves" on b vxclustadm stopnode
check "a joins alone" on a timeout 30 vxclustadm startnode
check "... and has not waited for a fencing" not daemon_logged a vxclustd 'waiting for the fencing'
check "its old copies do not start the group" output_has '^data  *disabled' on a vxdg list
check "b joins" on b vxclustadm startnode
wait_for 60 "the group is enabled" output_has '^data  *enabled' on a vxdg list
