#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Two nodes write to a mirrored volume on iSCSI and multipath. One loses a path, and then the other loses power.
#
#	n1 ==+== san1, san2 == d1 d2 d3
#	n2 ==+
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

vm_start 2 --luns 3
cluster_start
check "a shared group is made" make_group data 1 2 3
check "a mirrored volume is made" make_volume data vol1 16m
check "both nodes write" each_node writer_start data vol1

vm cut n2 san1
wait_for 300 "n2 has lost one path to each LUN" on n2 '[ $(multipathd show paths raw format %t | grep -c failed) = 3 ]'
check "n2 writes on the other path" writer_advances n2 vol1
check "no mirror is detached" volume_in_sync data vol1

vm off n1
NODES=n2
wait_for 300 "n2 goes on alone" members_are n2 n2
check_is "n1 was fenced first" 1 "$(fence_count)"
check "n2 writes again" writer_advances n2 vol1
wait_for 300 "the dirty regions are resynchronized" volume_in_sync data vol1
check "n2 saw no I/O error" writer_stop n2 vol1
note "$(writer_summary n2 vol1)"
check "no acknowledged write of either node is lost" writes_intact n2 data vol1
check "the mirrors are equal on the LUNs" plexes_equal data vol1
