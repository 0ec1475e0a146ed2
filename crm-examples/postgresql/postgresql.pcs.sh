#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# PostgreSQL on XFS with an IP address, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the shared disk group}"
: "${VOLUME:?set it to the name of the volume}"
: "${DIRECTORY:?set it to the mount point}"
: "${PG_BIN:?set it to the directory of pg_ctl}"
: "${ADDRESS:?set it to the IP address of the service}"
: "${PREFIX_LENGTH:?set it to the prefix length of its network}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# The stickiness keeps the service where it is when a node returns.
pcs resource create db-vol ocf:vxha:vxvol \
	diskgroup="$DG" volume="$VOLUME" \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=30s \
	meta resource-stickiness=100
pcs resource create db-fs ocf:heartbeat:Filesystem \
	device="/dev/vx/dsk/$DG/$VOLUME" directory="$DIRECTORY" fstype=xfs \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=40s
pcs resource create db-ip ocf:heartbeat:IPaddr2 \
	ip="$ADDRESS" cidr_netmask="$PREFIX_LENGTH" \
	op start timeout=60s \
	op stop timeout=60s \
	op monitor interval=10s timeout=60s
pcs resource create db-server ocf:heartbeat:pgsql --no-default-ops \
	pgctl="$PG_BIN/pg_ctl" pgdata="$DIRECTORY/data" socketdir=/run/postgresql \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=30s timeout=120s
pcs resource group add db db-vol db-fs db-ip db-server
# The failure-timeout lets the service return to a node that had lost its disks for a while.
pcs resource meta db failure-timeout=300s
pcs constraint order start "vxdg-$DG-clone" 'then' db
pcs constraint colocation add db with "vxdg-$DG-clone"
commit
