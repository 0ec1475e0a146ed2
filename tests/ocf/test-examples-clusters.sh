#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=68 cpu=44
#
# test-examples-clusters.sh - the examples of clusters and disk groups, loaded by pcs and crmsh and played by crm_simulate
# shellcheck disable=SC2317 # functions are called by check
set -u
# shellcheck source=tests/ocf/examplelib.sh
. "${0%/*}/examplelib.sh"

node_is_lost() {
	plays "Fence $1, Stop vxclust $1" --node-fail "$1" && plays "Start vxclust $1" --node-up "$1"
}

waits_for_quorum() {
	settles --quorum false --node-fail n2 && ! grep -E '\* Fencing |stop on' "$work/played" &&
		cp "$work/two-nodes-qdevice.xml" "$cib" && node_is_lost n2
}

sbd_fences() {
	equal delay "$(crm_resource -r sbd -g pcmk_delay_base)" n1:10s && node_is_lost n2
}

alerts_are_set() {
	equal alert "$(value //alert/@path) $(value //alert/recipient/@value)" \
		'/var/lib/pacemaker/alert_file.sh /var/log/pacemaker/alerts.log' && node_is_lost n3
}

promoted_node() {
	crm_mon -1 | sed -n 's/.* Promoted: \[ \(n[0-9]\) \]/\1/p'
}

writer_fails_over() {
	from=$(promoted_node) && settles --node-fail "$from" && to=$(promoted_node) &&
		in_order "fence $from, vxdg-ledger promote on $to" &&
		settles --node-up "$from" && in_order "vxclust start on $from, vxdg-archive start on $from, vxdg-archive promote on $from" &&
		equal "writer after the return" "$(promoted_node)" "$to"
}

# The simulator runs no agent, so the promotion scores that vxdg would set are added to the base.
with_promotion_scores() {
	cp "$work/three-nodes.xml" "$cib" || return
	for node in n1 n2 n3; do
		crm_attribute --type nodes --node $node --name master-vxdg-ledger --update 10 &&
			crm_attribute --type nodes --node $node --name master-vxdg-archive --update 10 || return
	done
	cp "$cib" "$work/scored.xml"
}

# Without vxclust, the script fails at its first constraint, after it has created a resource.
fails_as_a_whole() {
	cp "$work/fenced-3.xml" "$cib" && ! load pcs shared-group && cmp "$work/fenced-3.xml" "$cib"
}

check "two empty nodes start" new_cluster 2
check "three empty nodes start" new_cluster 3
example three-nodes fenced-3 "a lost node is fenced, and joins again" node_is_lost n3
example local-disks fenced-3 "a lost node is fenced, and joins again" node_is_lost n3
example two-nodes-qdevice fenced-2 "only a node with quorum fences, and none stops" waits_for_quorum
example two-nodes-sbd bare-2 "a lost node is fenced, and joins again" sbd_fences
example alerts three-nodes "the agent has its recipient" alerts_are_set
example private-group fenced-3 "the group fails over" fails_over vxdg-local
example private-service fenced-3 "the service fails over" fails_over local-ip
check "the nodes get promotion scores" with_promotion_scores
example activation-modes scored "another node is promoted after the fencing" writer_fails_over
check "a script that fails halfway changes nothing" fails_as_a_whole
finish
