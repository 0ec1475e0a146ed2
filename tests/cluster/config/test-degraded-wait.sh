#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=28 cpu=11
#
# Pacemaker settles while a mirror is detached, so that "pcs --wait" returns, and it still lists the resource as degraded.
# The resource has two monitors: Pacemaker has room for only one result that it did not expect.
#
#	a, b: vxdg-data     vol1: d1 and d2, with the second plex detached
# Rules: V79.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES='a b'
RESOURCE=vxdg-$GROUP

degraded_on() {
	failed_operations a | grep -E "$RESOURCE .*on $1 .*OCF_DEGRADED.*less redundancy: vol1 "
}

lab_start 2 --pacemaker --disks 3 --size 512
story_need group
check "a mirrored volume loses a plex" on a sh -ec "vxassist -g $GROUP make vol1 8m layout=mirror init=active d1 d2
	vxplex -g $GROUP det vol1-02"
check "the resource is made" on a sh -ec "pcs resource create $RESOURCE ocf:vxha:vxdg diskgroup=$GROUP \
	op monitor interval=3s timeout=30s monitor interval=4s timeout=60s OCF_CHECK_LEVEL=10 --disabled
	pcs resource clone $RESOURCE meta interleave=true
	pcs constraint order start vxclust-clone then $RESOURCE-clone
	pcs constraint colocation add $RESOURCE-clone with vxclust-clone"
check "pcs returns when the resource has started" on a pcs resource enable "$RESOURCE" --wait=60
for node in $NODES; do
	wait_for 60 "it is degraded on node $node" degraded_on "$node"
done
check "Pacemaker has nothing left to do" on a crm_resource --wait --timeout 60s
