#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Fencing with fence_mpath, for pcs. Run it on one node, as README.md shows.
# Arguments are passed on as further options of the fence device.
set -eu
: "${DEVICES:?set it to all shared disks, separated by commas}"
: "${KEYS:?set it to NODE:KEY for all nodes, separated by semicolons}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# Unfencing registers the key of a node before any resource starts there.
pcs stonith create mpath fence_mpath \
	devices="$DEVICES" pcmk_host_map="$KEYS" pcmk_reboot_action=off "$@" \
	op start timeout=120s \
	op monitor interval=120s timeout=120s \
	meta provides=unfencing
commit
