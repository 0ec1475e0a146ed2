#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A libvirt guest with live migration, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the shared disk group}"
: "${GUEST:?set it to the name of the guest}"
: "${GUEST_XML:?set it to the path of its definition on every node}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
pcs resource create "guest-$GUEST" ocf:heartbeat:VirtualDomain \
	config="$GUEST_XML" hypervisor=qemu:///system migration_transport=ssh \
	op start timeout=180s \
	op stop timeout=180s \
	op monitor interval=30s timeout=60s \
	op migrate_to timeout=300s \
	op migrate_from timeout=120s \
	meta allow-migrate=true resource-stickiness=100 failure-timeout=300s
pcs constraint order start "vxdg-$DG-clone" 'then' "guest-$GUEST"
pcs constraint colocation add "guest-$GUEST" with "vxdg-$DG-clone"
commit
