#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# 20-vxvol-postgresql.pcs.sh - PostgreSQL on XFS on the volume data/db, on one node at a time, made with pcs
#
# Run it on one node, after `10-vxclust-demo.pcs.sh data` and the preparation in README.md. CIB=FILE changes the
# configuration in that file instead of the cluster's. All changes reach the cluster in one step.
set -eu

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
file=${CIB:-$work/new.xml}
pcs="pcs -f $file"
if [ -z "${CIB:-}" ]; then
	pcs cluster cib "$file"
	cp "$file" "$work/old.xml"
fi
$pcs resource create db-vol ocf:vxha:vxvol diskgroup=data volume=db
$pcs resource create db-fs ocf:heartbeat:Filesystem device=/dev/vx/dsk/data/db directory=/srv/db fstype=xfs \
	op start timeout=120s stop timeout=120s
$pcs resource create db-server ocf:heartbeat:pgsql \
	pgctl=/usr/lib/postgresql/15/bin/pg_ctl pgdata=/srv/db/data socketdir=/run/postgresql \
	--no-default-ops op start timeout=120s stop timeout=120s monitor interval=30s timeout=120s
$pcs resource group add db db-vol db-fs db-server
# The stickiness keeps the database where it is when a node comes back.
$pcs resource meta db resource-stickiness=100
$pcs constraint order start vxdg-data-clone 'then' db
$pcs constraint colocation add db with vxdg-data-clone
[ -n "${CIB:-}" ] || pcs cluster cib-push "$file" diff-against="$work/old.xml"
