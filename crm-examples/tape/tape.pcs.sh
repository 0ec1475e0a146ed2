#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# tape.pcs.sh - a shared tape drive that one node at a time holds, made with pcs; see README.md
#
#   TAPE=/dev/tape/by-id/DRIVE-nst sh tape.pcs.sh
#
# Run it on one node of a cluster that has fencing. CIB=FILE changes the configuration in that file instead of the cluster's.
set -eu
: "${TAPE:?name the drive, as in TAPE=/dev/tape/by-id/DRIVE-nst}"

# The stickiness keeps a node that returns from taking the drive away from a running backup.
pcs ${CIB:+-f "$CIB"} resource create tape ocf:vxha:vxtape device="$TAPE" \
	op start timeout=120s stop timeout=120s monitor interval=60s timeout=120s \
	meta resource-stickiness=1000 failure-timeout=300s
pcs ${CIB:+-f "$CIB"} resource group add backup tape
