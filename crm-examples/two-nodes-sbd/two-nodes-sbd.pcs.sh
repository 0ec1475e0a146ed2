#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Two nodes with sbd, for pcs. Run it on one node, as README.md shows.
set -eu
: "${SBD_DEVICE:?set it to the path of the sbd disk}"
: "${SURVIVOR:?set it to the node that is to survive a cut}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# The time-outs suit a msgwait of 40 s. The delay holds back the fencing of the survivor.
pcs stonith create sbd fence_sbd \
	devices="$SBD_DEVICE" power_timeout=60 pcmk_delay_base="$SURVIVOR:10s" \
	op start timeout=60s \
	op monitor interval=120s timeout=60s \
	meta failure-timeout=120s
# Without quorum the volumes are frozen, so Pacemaker must not try to stop their applications.
# A busy Pacemaker would run one action at a time, which slows a failover and the start after a power loss.
pcs property set stonith-enabled=true no-quorum-policy=freeze stonith-timeout=90s load-threshold=0%
# The failure-timeout retries a node whose disks appear late.
pcs resource create vxclust ocf:vxha:vxclust \
	op start timeout=200s \
	op stop timeout=200s \
	op monitor interval=10s timeout=30s \
	op monitor interval=60s timeout=60s OCF_CHECK_LEVEL=10 \
	meta failure-timeout=120s
# With interleave, a failure on one node restarts nothing on the others.
pcs resource clone vxclust meta interleave=true
commit
