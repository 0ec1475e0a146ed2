#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# IPMI with a second level, for pcs. Run it on one node, as README.md shows.
set -eu
: "${NODE1:?set it to the name of the first node}"
: "${BMC1:?set it to the BMC address of the first node}"
: "${NODE2:?set it to the name of the second node}"
: "${BMC2:?set it to the BMC address of the second node}"
: "${NODE3:?set it to the name of the third node}"
: "${BMC3:?set it to the BMC address of the third node}"
: "${BMC_USER:?set it to the user on the BMCs}"
: "${BMC_SECRET:?set it to a program that prints the BMC password}"
: "${PDU:?set it to the address of the PDU}"
: "${PDU_USER:?set it to the user on the PDU}"
: "${PDU_SECRET:?set it to a program that prints the PDU password}"
: "${OUTLETS:?set it to NODE:OUTLET for all nodes, separated by semicolons}"
# shellcheck source=crm-examples/lib.sh
. "$(dirname "$0")/../lib.sh"

begin
pcs stonith create "ipmi-$NODE1" fence_ipmilan \
	ip="$BMC1" lanplus=1 username="$BMC_USER" password_script="$BMC_SECRET" pcmk_host_list="$NODE1" \
	op start timeout=60s \
	op monitor interval=60s timeout=60s
pcs stonith create "ipmi-$NODE2" fence_ipmilan \
	ip="$BMC2" lanplus=1 username="$BMC_USER" password_script="$BMC_SECRET" pcmk_host_list="$NODE2" \
	op start timeout=60s \
	op monitor interval=60s timeout=60s
pcs stonith create "ipmi-$NODE3" fence_ipmilan \
	ip="$BMC3" lanplus=1 username="$BMC_USER" password_script="$BMC_SECRET" pcmk_host_list="$NODE3" \
	op start timeout=60s \
	op monitor interval=60s timeout=60s
pcs stonith create pdu fence_apc \
	ip="$PDU" ssh=1 username="$PDU_USER" password_script="$PDU_SECRET" pcmk_host_map="$OUTLETS" \
	op start timeout=60s \
	op monitor interval=120s timeout=60s
# Pacemaker uses the PDU only when the BMC has failed.
for node in "$NODE1" "$NODE2" "$NODE3"; do
	pcs stonith level add 1 "$node" "ipmi-$node"
	pcs stonith level add 2 "$node" pdu
done
commit
