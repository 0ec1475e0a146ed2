#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Mirrors across two sites, for pcs. Run it on one node, as README.md shows.
set -eu
: "${RESOURCE:?set it to the resource or resource group of the application}"
: "${HOME_NODE:?set it to the node that it prefers}"
: "${ARBITER:?set it to the node at the third site}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# The arbiter has no disks. Everything that is colocated with vxclust stays away from it too.
pcs constraint location vxclust-clone avoids "$ARBITER"
# The score is below the stickiness of 100 in the other examples, so the application does not move back by itself.
pcs constraint location "$RESOURCE" prefers "$HOME_NODE=50"
commit
