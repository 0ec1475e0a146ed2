#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=157 cpu=32
#
# vxclustd and its Pacemaker, on three nodes whose corosync.conf has no names:
#	- the names are Pacemaker's, and the fencing of a lost node counts (R24)
#	- the node attributes come back after a restart of Pacemaker
#	- a node that cannot talk to its fencer does not join; our own request follows stonith-action (R6)
#	- a stall of Corosync has nobody fenced (R11), and what a fencer learns from its peers meanwhile does not count (R6)
#	- a node that was removed from the configuration is named, and can be confirmed as off (R24)
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

CONF=/etc/corosync/corosync.conf

edit_corosync_conf() {	# edit_corosync_conf SED NODE...
	local program=$1 n
	shift
	for n in "$@"; do
		on "$n" sed -i -z "$program" "$CONF" || return 1
	done
}

each() {	# each "LAB VERB" "NODE..." [ARGUMENT]
	local n
	for n in $2; do
		lab "$1" "$n" "${@:3}" || return 1
	done
}

set_token() {
	edit_corosync_conf "s/token: [0-9]*/token: $1/" a b c && on a corosync-cfgtool -R
}

# The length of the stall is the fault here, so this waits for time: longer than VX_MUTE_MS.
stall_corosync() {	# stall_corosync NODE
	lab pause "$1" corosync && lab cont "$1" vxclustd && sleep 10 && lab cont "$1" corosync
}

attribute_is() {	# attribute_is NODE VALUE
	output_has "value=\"$2\"" on a attrd_updater --query --name vxclust-state --node "$1"
}

pacemaker_ends() {
	on "$1" sh -c 'kill "$(pidof pacemakerd)"; while pidof pacemakerd; do sleep 0.2; done'
}

forget_node_c() {	# in the CIB on the disk of node $1, as "pcs cluster node remove" does
	lab pause "$1" pacemaker-based &&
		on "$1" sh -c "cd /var/lib/pacemaker/cib && sed -i '/<node id=\"3\".*\/>/d' cib.xml && rm -f ./*.sig ./*.raw cib.last"
}

lab_start 3 --pacemaker --disks 3 --token 1000
check "corosync.conf loses the names of its nodes" edit_corosync_conf 's/ *name: [a-c]\n//g' a b c
check "all nodes lose power" each crash "a b c"
check "... and boot" each boot "a b c"
wait_for 120 "Pacemaker knows them by their host names" pacemaker_online a a b c
story_need volume
check_is "so does vxclustd" "a b c" "$(on b vxclustadm nidmap --json | jq -r '[.nodes[].name] | sort | join(" ")')"

echo "# a node is lost"
inject "c loses power" lab crash c
wait_for 40 "its fencing counts" on a grep "node=c left: lost" /var/log/vxha/vxclustd.log
wait_for 120 "c comes back" all_back

echo "# Pacemaker restarts in maintenance mode"
check "the cluster is in maintenance mode" on a crm_attribute --name maintenance-mode --update true
check "Pacemaker ends on b" pacemaker_ends b
wait_for 20 "the attributes of b are gone" not attribute_is b member
check "Pacemaker starts again on b" on b sh -c 'setsid pacemakerd </dev/null >/dev/null 2>&1 &'
wait_for 60 "b is online" pacemaker_online a a b c
wait_for 60 "the attributes of b are back" attribute_is b member

echo "# no fencer"
check "c leaves" on c sh -c 'vxclustadm stopnode && vxclustadm daemons --stop'
check "its fence helper cannot run" on c sh -c 'vxiod && vxconfigd && VXHA_FENCE_HELPER=/bin/false vxclustd'
check "it does not join, and says why" output_has "V-80-2-2005 .*node c cannot talk to Pacemaker's fencer" \
	on c sh -c '! vxclustadm startnode 2>&1'
check "with its helper it joins" on c sh -c 'vxclustadm daemons --stop && vxiod && vxconfigd && vxclustd && vxclustadm startnode'

echo "# a stall in a reconfiguration"
check "the token becomes long" set_token 30000
late=$(slave_nodes | head -n 1) master=$(master_node)
inject "vxclustd of $late holds up the next reconfiguration for a moment" lab pause "$late" vxclustd
on "$master" vxclustadm setmaster "$late" >/dev/null 2>&1 &
wait_for 10 "$master waits for its HELLO" output_has 'waits for all nodes to suspend' on "$master" vxclustadm nodestate
check "Corosync of $late stalls while that HELLO waits to be sent" stall_corosync "$late"
wait_for 30 "the reconfiguration ends with all three" settled 3 a b c
check "$master took nobody for hung" not on "$master" grep "hangs" /var/log/vxha/vxclustd.log

echo "# a stall while a fencer asks its peers"
check "c leaves" on c vxclustadm stopnode
check "the fence helper of a hangs" lab pause a vxclustadm
check "c joins, so a has to query its fencer" on c vxclustadm startnode
check "Corosync stalls before that helper is replaced" lab pause b corosync
wait_for 20 "a does not trust what its fencer says now" on a grep "Corosync stalled while the fencer" /var/log/vxha/vxclustd.log
check "Corosync goes on" lab cont b corosync
check "the token is short again" set_token 1000

echo "# our own request"
check "fenced nodes are to stay off" on a crm_attribute --name stonith-action --update off
check "... within 45 s" on a crm_attribute --name stonith-timeout --update 45s
check "the scheduler is held up, so that vxclustd has to tell the fencer" each pause "a b c" pacemaker-schedulerd
check "vxclustd of c dies" lab kill c vxclustd
wait_for 40 "a and b go on" settled 2 a b
check "the scheduler goes on" each cont "a b" pacemaker-schedulerd
check "c was turned off, not rebooted" output_has 'told to turn it off \(time-out 45 s' \
	eval 'on a cat /var/log/vxha/vxclustd.log; on b cat /var/log/vxha/vxclustd.log'
check "... as the fencer confirms" output_has 'off of c successful' on a stonith_admin --history c --verbose
check "maintenance ends" on a crm_attribute --name maintenance-mode --delete
wait_for 120 "c comes back" all_back

echo "# a member is removed while all are off"
check "c is taken out of corosync.conf" edit_corosync_conf 's/ *node {[^}]*nodeid: 3\n[^}]*}\n//; s/two_node: 0/two_node: 1/' a b
check "... and out of the CIB of a" forget_node_c a
check "... and of b" forget_node_c b
check "no vxclustd notices what follows" each pause "a b c" vxclustd
check "all nodes lose power" each crash "a b c"
check "a and b boot" each boot "a b"
wait_for 120 "they wait for c, by its name" output_has 'waits for node c to be fenced .*pcs stonith confirm c' \
	eval 'on a vxclustadm nodestate; on b vxclustadm nodestate'
wait_for 60 "they go on when c is confirmed as off" eval 'on a stonith_admin --confirm c; settled 2 a b'
wait_for 30 "the volume is back" device_there a b
