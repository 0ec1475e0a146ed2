#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A private group with a file system and an address, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the private disk group}"
: "${VOLUME:?set it to the name of the volume}"
: "${DIRECTORY:?set it to the mount point}"
: "${ADDRESS:?set it to the IP address of the service}"
: "${PREFIX_LENGTH:?set it to the prefix length of its network}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# The stickiness keeps the service where it is when a node returns.
pcs resource create "vxdg-$DG" ocf:vxha:vxdg \
	diskgroup="$DG" private=1 \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=30s \
	op monitor interval=120s timeout=60s OCF_CHECK_LEVEL=10 \
	meta resource-stickiness=100
pcs resource create "$DG-fs" ocf:heartbeat:Filesystem \
	device="/dev/vx/dsk/$DG/$VOLUME" directory="$DIRECTORY" fstype=ext4 \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=40s
pcs resource create "$DG-ip" ocf:heartbeat:IPaddr2 \
	ip="$ADDRESS" cidr_netmask="$PREFIX_LENGTH" \
	op start timeout=60s \
	op stop timeout=60s \
	op monitor interval=10s timeout=60s
pcs resource group add "$DG-service" "vxdg-$DG" "$DG-fs" "$DG-ip"
# The failure-timeout lets the service return to a node that had lost its disks for a while.
pcs resource meta "$DG-service" failure-timeout=60s
commit
