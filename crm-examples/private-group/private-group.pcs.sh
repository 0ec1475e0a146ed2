#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A private group that fails over, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the private disk group}"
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
	meta failure-timeout=60s resource-stickiness=100
pcs resource group add "$DG-service" "vxdg-$DG"
commit
