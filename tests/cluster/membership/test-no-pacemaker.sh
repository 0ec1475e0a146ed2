#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=45 cpu=11
#
# A node is told to join by hand while its Pacemaker does not run, then while its Corosync does not: it stays out, says so by name
# and soon. Before the others come, it would be the master, and could import no group.
# Rules: R6.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

refused_soon() {	# refused_soon REGEX: startnode on c ends within 30 s
	local status=0 said
	said=$(on c timeout 30 vxclustadm startnode 2>&1) || status=$?
	echo "exit status $status: $said"
	[ "$status" = 1 ] && grep -E "ERROR .*$1" <<<"$said"
}

daemons_by_hand() {
	on "$1" sh -c "$CONFIGURE; vxiod && vxconfigd && vxclustd"
}

lab_start 3 --pacemaker --disks 4
story_need group
check "the resource is disabled: all nodes leave" on a pcs resource disable vxclust-clone --wait=100
check "Pacemaker ends on node c" on c sh -c 'kill "$(pidof pacemakerd)"; while pidof pacemakerd; do sleep 0.2; done'
check "its daemons are started by hand" daemons_by_hand c
check "it does not join, and says why" refused_soon "Pacemaker does not run on node c"
check "the resource is enabled: the others join" set_target_role a vxclust-clone Started
wait_for 100 "they are members" all_members a b
wait_for 30 "the disk group is enabled there" group_enabled a b
check "Corosync ends on node c" on c sh -c 'kill "$(pidof corosync)"; while pidof corosync; do sleep 0.2; done'
check "node c says so, and soon" refused_soon "Corosync does not run on this node"
