#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=63 cpu=20
#
# test-examples-fencing.sh - the examples of fencing, loaded by pcs and crmsh and played by crm_simulate
# shellcheck disable=SC2317 # functions are called by check
set -u
# shellcheck source=tests/ocf/examplelib.sh
. "${0%/*}/examplelib.sh"

unfences() {
	cibadmin --create --scope resources --xml-text \
		'<clone id="vxclust-clone"><primitive id="vxclust" class="ocf" provider="vxha" type="vxclust"/></clone>' &&
		settles && settles --node-fail n3 && in_order 'fence n3' &&
		settles --node-up n3 && grep -F 'Fencing n3 (on)' "$work/played" && in_order 'fence n3, vxclust start on n3'
}

has_two_levels() {
	for node in n1 n2 n3; do
		level="//fencing-level[@target='$node']"
		equal "levels of $node" "$(value "${level}[@index=1]/@devices") $(value "${level}[@index=2]/@devices")" "ipmi-$node pdu" &&
			equal "BMC of $node" "$(crm_resource -r ipmi-$node -g ip)" "192.0.2.1${node#n}" &&
			equal "target of ipmi-$node" "$(crm_resource -r ipmi-$node -g pcmk_host_list)" $node || return
	done
	settles --node-fail n3 && in_order 'fence n3'
}

check "three empty nodes start" new_cluster 3
example fence-scsi bare-3 "a node is unfenced before vxha starts" unfences
example fence-mpath bare-3 "a node is unfenced before vxha starts" unfences
example fence-ipmi bare-3 "each node has its BMC first, and then the PDU" has_two_levels
finish
