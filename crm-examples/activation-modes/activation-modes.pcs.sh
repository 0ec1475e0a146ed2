#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Groups with different activation modes, for pcs. Run it on one node, as README.md shows.
set -eu
: "${EXCLUSIVE_DG:?set it to the disk group that one node writes}"
: "${READONLY_DG:?set it to the disk group that no node writes}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# The promoted instance has exclusive write, and the others have shared read.
pcs resource create "vxdg-$EXCLUSIVE_DG" ocf:vxha:vxdg \
	diskgroup="$EXCLUSIVE_DG" activation=ew \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=30s \
	op monitor interval=120s timeout=60s OCF_CHECK_LEVEL=10 \
	op monitor interval=19s timeout=30s role=Promoted \
	op monitor interval=119s timeout=60s role=Promoted OCF_CHECK_LEVEL=10 \
	op promote timeout=120s \
	op demote timeout=120s \
	meta failure-timeout=60s
pcs resource promotable "vxdg-$EXCLUSIVE_DG" meta interleave=true
pcs constraint order start vxclust-clone 'then' "vxdg-$EXCLUSIVE_DG-clone"
pcs constraint colocation add "vxdg-$EXCLUSIVE_DG-clone" with vxclust-clone
# While one node has read-only, no node can activate the group for writing.
pcs resource create "vxdg-$READONLY_DG" ocf:vxha:vxdg \
	diskgroup="$READONLY_DG" activation=ro \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=30s \
	op monitor interval=120s timeout=60s OCF_CHECK_LEVEL=10 \
	op monitor interval=19s timeout=30s role=Promoted \
	op monitor interval=119s timeout=60s role=Promoted OCF_CHECK_LEVEL=10 \
	op promote timeout=120s \
	op demote timeout=120s \
	meta failure-timeout=60s
# All nodes are promoted; vxha allows at most 32.
pcs resource promotable "vxdg-$READONLY_DG" meta interleave=true promoted-max=32
pcs constraint order start vxclust-clone 'then' "vxdg-$READONLY_DG-clone"
pcs constraint colocation add "vxdg-$READONLY_DG-clone" with vxclust-clone
commit
