#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Alerts, for pcs. Run it on one node, as README.md shows.
set -eu
: "${AGENT:?set it to the path of the alert agent on every node}"
: "${RECIPIENT:?set it to the file or address that the agent sends to}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
pcs alert create id=events path="$AGENT" meta timeout=30s timestamp-format=%Y-%m-%dT%H:%M:%S
pcs alert recipient add events value="$RECIPIENT"
commit
