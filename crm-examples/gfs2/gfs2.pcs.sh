#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# GFS2 with DLM, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the shared disk group}"
: "${DEVICE:?set it to the block device of the volume}"
: "${DIRECTORY:?set it to the mount point}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# DLM and GFS2 cannot be stopped reliably after a failure, so the node is fenced.
pcs resource create dlm ocf:pacemaker:controld \
	op start timeout=200s \
	op stop timeout=200s \
	op monitor interval=60s timeout=120s on-fail=fence
pcs resource create gfs2-fs ocf:heartbeat:Filesystem \
	device="$DEVICE" directory="$DIRECTORY" fstype=gfs2 \
	op start timeout=200s \
	op stop timeout=200s \
	op monitor interval=60s timeout=120s on-fail=fence
pcs resource group add gfs2 dlm gfs2-fs
pcs resource clone gfs2 meta interleave=true
pcs constraint order start "vxdg-$DG-clone" 'then' gfs2-clone
pcs constraint colocation add gfs2-clone with "vxdg-$DG-clone"
commit
