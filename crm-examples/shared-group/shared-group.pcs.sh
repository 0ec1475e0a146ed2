#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A shared disk group, for pcs. Run it on one node, as README.md shows.
set -eu
: "${DG:?set it to the name of the shared disk group}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
pcs resource create "vxdg-$DG" ocf:vxha:vxdg \
	diskgroup="$DG" activation=sw \
	op start timeout=120s \
	op stop timeout=120s \
	op monitor interval=20s timeout=30s \
	op monitor interval=120s timeout=60s OCF_CHECK_LEVEL=10 \
	meta failure-timeout=60s
pcs resource clone "vxdg-$DG" meta interleave=true
pcs constraint order start vxclust-clone 'then' "vxdg-$DG-clone"
pcs constraint colocation add "vxdg-$DG-clone" with vxclust-clone
commit
