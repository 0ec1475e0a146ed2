#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# An encrypted file system that fails over, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the shared disk group}"
: "${VOLUME:?set it to the name of the volume}"
: "${KEY_FILE:?set it to the path of its key on every node}"
: "${DIRECTORY:?set it to the mount point}"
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
# The agent crypt reads the volume in each monitor, and would fail while vxha lets I/O wait. So it is only probed.
# The interval 0 also keeps pcs from adding a recurring monitor.
pcs resource create "$VOLUME-crypt" ocf:heartbeat:crypt \
	encrypted_dev="/dev/vx/dsk/$DG/$VOLUME" crypt_dev="$VOLUME" crypt_type=luks2 key_file="$KEY_FILE" \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=0s timeout=60s
pcs resource create "$VOLUME-fs" ocf:heartbeat:Filesystem \
	device="/dev/mapper/$VOLUME" directory="$DIRECTORY" fstype=xfs \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=40s
pcs resource group add "$VOLUME" "$VOLUME-vol" "$VOLUME-crypt" "$VOLUME-fs"
pcs resource meta "$VOLUME" failure-timeout=300s
pcs constraint order start "vxdg-$DG-clone" 'then' "$VOLUME"
pcs constraint colocation add "$VOLUME" with "vxdg-$DG-clone"
commit
