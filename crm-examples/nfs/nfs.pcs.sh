#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# An NFS server, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the shared disk group}"
: "${VOLUME:?set it to the name of the volume}"
: "${DIRECTORY:?set it to the mount point}"
: "${CLIENTS:?set it to the clients that may mount the export}"
: "${ADDRESS:?set it to the IP address of the service}"
: "${PREFIX_LENGTH:?set it to the prefix length of its network}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# The stickiness keeps the service where it is when a node returns.
pcs resource create nfs-vol ocf:vxha:vxvol \
	diskgroup="$DG" volume="$VOLUME" \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=30s \
	meta resource-stickiness=100
pcs resource create nfs-fs ocf:heartbeat:Filesystem \
	device="/dev/vx/dsk/$DG/$VOLUME" directory="$DIRECTORY" fstype=xfs \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=40s
# Clients can reclaim their locks only if the state and the scope of the server move with it.
pcs resource create nfs-server ocf:heartbeat:nfsserver \
	nfs_shared_infodir="$DIRECTORY/state" nfs_server_scope="$ADDRESS" nfsv4_only=true \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=30s timeout=60s
# The fixed fsid keeps file handles valid on every node, and 0 makes the export the root of NFSv4.
pcs resource create nfs-export ocf:heartbeat:exportfs \
	directory="$DIRECTORY/export" clientspec="$CLIENTS" options=rw,sync fsid=0 \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=30s timeout=60s
pcs resource create nfs-ip ocf:heartbeat:IPaddr2 \
	ip="$ADDRESS" cidr_netmask="$PREFIX_LENGTH" \
	op start timeout=60s \
	op stop timeout=60s \
	op monitor interval=10s timeout=60s
# The address comes last, so that no client reaches a server without the export.
pcs resource group add nfs nfs-vol nfs-fs nfs-server nfs-export nfs-ip
# The failure-timeout lets the service return to a node that had lost its disks for a while.
pcs resource meta nfs failure-timeout=300s
pcs constraint order start "vxdg-$DG-clone" 'then' nfs
pcs constraint colocation add nfs with "vxdg-$DG-clone"
commit
