#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Fencing with fence_scsi, for pcs. Run it on one node, as README.md shows.
# Arguments are passed on as further options of the fence device.
set -eu
: "${DEVICES:?set it to all shared disks, separated by commas}"
: "${NODES:?set it to the names of all nodes}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
# Unfencing registers the key of a node before any resource starts there.
# With key_value=hash the keys stay the same when a node is removed.
pcs stonith create scsi fence_scsi \
	devices="$DEVICES" pcmk_host_list="$NODES" key_value=hash pcmk_reboot_action=off "$@" \
	op start timeout=120s \
	op monitor interval=120s timeout=120s \
	meta provides=unfencing
commit
