#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Nodes with local disks, for pcs. Run it on one node, as README.md shows.
set -eu
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# Without quorum the volumes are frozen, so Pacemaker must not try to stop their applications.
# A busy Pacemaker would run one action at a time, which slows a failover and the start after a power loss.
# By default Pacemaker gives up its own shutdown after 20 minutes, before the stop below has had its time.
pcs property set stonith-enabled=true no-quorum-policy=freeze load-threshold=0% shutdown-escalation=65min
# A stop waits while a resync reads from the disks of its node, so its time-out covers the longest resync.
# The failure-timeout retries a node whose disks appear late.
pcs resource create vxclust ocf:vxha:vxclust \
	op start timeout=200s \
	op stop timeout=3600s \
	op monitor interval=10s timeout=30s \
	op monitor interval=60s timeout=60s OCF_CHECK_LEVEL=10 \
	meta failure-timeout=120s
# With interleave, a failure on one node restarts nothing on the others.
pcs resource clone vxclust meta interleave=true
commit
