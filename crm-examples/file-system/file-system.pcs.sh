#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A file system that fails over, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the shared disk group}"
: "${VOLUME:?set it to the name of the volume}"
: "${DIRECTORY:?set it to the mount point}"
: "${FSTYPE:?set it to the type of the file system}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# The stickiness keeps the service where it is when a node returns.
pcs resource create "$VOLUME-vol" ocf:vxha:vxvol \
	diskgroup="$DG" volume="$VOLUME" \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=30s \
	meta resource-stickiness=100
pcs resource create "$VOLUME-fs" ocf:heartbeat:Filesystem \
	device="/dev/vx/dsk/$DG/$VOLUME" directory="$DIRECTORY" fstype="$FSTYPE" \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=40s
pcs resource group add "$VOLUME" "$VOLUME-vol" "$VOLUME-fs"
# The failure-timeout lets the service return to a node that had lost its disks for a while.
pcs resource meta "$VOLUME" failure-timeout=300s
pcs constraint order start "vxdg-$DG-clone" 'then' "$VOLUME"
pcs constraint colocation add "$VOLUME" with "vxdg-$DG-clone"
commit
