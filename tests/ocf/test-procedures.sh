#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=55 cpu=18
#
# test-procedures.sh - crm-examples/procedures and crm-examples/tape, typed into files and played by crm_simulate
#
# The cluster is that of 10-vxclust-demo, with the volume resource db as its application. The test runs without a
# network, in a mount namespace in which the agents of this tree look installed.
# shellcheck disable=SC2317 # functions are called by check
set -u
# shellcheck source=tests/ocf/simulate.sh
. "${0%/*}/simulate.sh"

# crmsh pings a node before it changes its standby.
nodes_answer() {
	ip link set lo up && echo '127.0.0.1 localhost a b c' >"$work/hosts" && mount --bind "$work/hosts" /etc/hosts
}

# types PCS-COMMAND CRMSH-COMMAND: types the one for $tool, which $page must show.
types() {
	[ "$tool" = pcs ] && command=$1 || command=$2
	grep -qxF "    a# $command" "$examples/$page" || { echo "$page does not show: $command"; return 1; }
	(cd "$work" && sh -c "$(echo "$command" | sed -E "s/ --wait(=[0-9]+)?//; s|^pcs|pcs -f $cib|")")
}

# ends_standby PCS-COMMAND. "crm node online" needs a running cluster, so only the lab test types it.
ends_standby() {
	if [ "$tool" = pcs ]; then types "$1" ''; else crm_attribute --type nodes --node c --name standby --update off; fi
}

empty_cluster() {
	cibadmin --empty | sed 's|<nodes/>|<nodes><node id="1" uname="a"/><node id="2" uname="b"/><node id="3" uname="c"/></nodes>|' \
		>"$work/empty.xml" && cp "$work/empty.xml" "$cib" && plays '' --node-up a --node-up b --node-up c
}

# everywhere ACTION RESOURCE
everywhere() {
	echo "$1 $2 a, $1 $2 b, $1 $2 c"
}

first_cluster() {
	empty_cluster && cat "$examples/10-vxclust-demo.crm" "$examples/10-vxclust-demo.group.crm" - <<-'END' | crm -F configure load update - || return
		primitive db ocf:vxha:vxvol params diskgroup=data volume=db meta resource-stickiness=100
		order db-after-data Mandatory: vxdg-data-clone db
		colocation db-with-data inf: db vxdg-data-clone
		location db-on-c db 30: c
		location db-on-b db 20: b
		location db-on-a db 10: a
	END
	plays "$(everywhere Start vxclust), $(everywhere Start vxdg-data), Start db c" && cp "$cib" "$work/running.xml"
}

begins() {
	page=$1
	cp "$work/running.xml" "$cib"
}

# ---- the procedures ----

add_node() {
	begins procedures/add-node.md
	types 'pcs stonith update fence pcmk_host_list="a b c d"' 'crm resource param fence set pcmk_host_list "a b c d"' &&
		equal "the hosts of the fence device" "$(crm_resource -r fence -g pcmk_host_list)" 'a b c d' && plays '' &&
		cibadmin --create --scope nodes --xml-text '<node id="4" uname="d"/>' &&
		plays 'Start vxclust d, Start vxdg-data d' --node-up d && in_order 'vxclust start on d, vxdg-data start on d' &&
		plays 'Fence d, Stop vxclust d, Stop vxdg-data d' --node-fail d
}

replace_node() {
	begins procedures/replace-node.md
	plays 'Fence c, Stop vxclust c, Stop vxdg-data c, Move db c b' --node-fail c && in_order 'fence c, db start on b' &&
		types 'pcs node standby c' 'crm node attribute c set standby on' && plays '' --node-up c &&
		ends_standby 'pcs node unstandby c' && plays 'Start vxclust c, Start vxdg-data c' &&
		plays 'Fence c, Stop vxclust c, Stop vxdg-data c' --node-fail c
}

rolling_upgrade() {
	begins procedures/rolling-upgrade.md
	types 'pcs node standby c --wait=300' 'crm --wait node standby c' && plays 'Move db c b, Stop vxdg-data c, Stop vxclust c' &&
		in_order 'db stop on c, vxdg-data stop on c, vxclust stop on c' && cp "$cib" "$work/standby.xml" &&
		ends_standby 'pcs node unstandby c --wait=300' && plays 'Start vxclust c, Start vxdg-data c' &&
		cp "$work/standby.xml" "$cib" && plays 'Fence b, Stop vxclust b, Stop vxdg-data b, Move db b a' --node-fail b
}

# Records a failed start as the controller does. The simulator's own failures count only once.
group_fails_everywhere() {
	for node in a b c; do
		crm_attribute --type status --node $node --name 'fail-count-vxdg-data#start_0' --update INFINITY || return
	done
}

# The start of the group fails until the import, and the cleanup removes the failures from the status.
disaster_recovery() {
	begins procedures/disaster-recovery.md
	types 'pcs cluster cib saved.xml --config' 'crm configure save saved.crm' && empty_cluster &&
		types 'pcs cluster cib-push saved.xml --config' 'crm configure load update saved.crm' &&
		group_fails_everywhere && plays "$(everywhere Start vxclust)" &&
		cibadmin --delete-all --force --xpath //transient_attributes &&
		plays "$(everywhere Start vxdg-data), Start db c" && in_order 'vxdg-data start on c, db start on c'
}

# ---- the tape ----

load_tape() {
	case $tool in
	pcs) TAPE=$1 CIB=$cib sh "$examples/tape/tape.pcs.sh" ;;
	crm) sed "s|@TAPE@|$1|" "$examples/tape/tape.crm" | crm configure load update - ;;
	esac
}

tape_fails_over() {
	begins tape/README.md
	load_tape /dev/tape/by-id/drive-nst && equal device "$(crm_resource -r tape -g device)" /dev/tape/by-id/drive-nst &&
		cibadmin --create --scope constraints --xml-text '<rsc_location id="on-a" rsc="backup" node="a" score="50"/>' &&
		cibadmin --create --scope constraints --xml-text '<rsc_location id="on-b" rsc="backup" node="b" score="40"/>' &&
		plays 'Start tape a' &&
		plays 'Fence a, Stop vxclust a, Stop vxdg-data a, Move tape a b' --node-fail a && in_order 'fence a, tape start on b' &&
		plays 'Start vxclust a, Start vxdg-data a' --node-up a &&
		plays 'Recover tape b' --op-inject tape_monitor_60000@b=7
}

# What the agent does without a drive. tests/vm/test-tape.sh gives it one.
tape_agent_without_drive() {
	new_node
	ln -s /bin/false "$work/node/bin/sg_persist"
	export OCF_RESKEY_device=nst0
	run vxtape validate-all 6 'not an absolute path' || return
	OCF_RESKEY_device=$work/missing OCF_RESKEY_CRM_meta_interval=0
	export OCF_RESKEY_CRM_meta_interval
	run vxtape validate-all 0 && run vxtape monitor 7 && run vxtape stop 0 && run vxtape start 5 'no character device' &&
		recurring && run vxtape monitor 1 'no character device' || return
	OCF_RESKEY_device=/dev/null
	run vxtape start 5 'no SCSI tape drive' || return
	export OCF_RESKEY_CRM_meta_clone_max=2
	run vxtape validate-all 6 'cannot be a clone'
}

for program in pcs crm crm_simulate; do
	command -v $program >/dev/null || { skip "the procedures" "$program is not installed (make deps)"; exit 77; }
done
{ install_agents && nodes_answer; } || { skip "the procedures" "the agents and /etc/hosts cannot be mounted"; exit 77; }
check "the cluster of the pages starts" first_cluster
for tool in pcs crm; do
	check "$tool: an added node starts vxha, disturbs nothing, and is fenced when it is lost" add_node
	check "$tool: a replaced node starts nothing until its standby ends" replace_node
	check "$tool: in a rolling upgrade the application leaves a node first, and survives the loss of another" rolling_upgrade
	check "$tool: after a disaster the application waits for the import of its group" disaster_recovery
	check "$tool: the tape moves after the fencing of its holder, and does not move back" tape_fails_over
done
check "vxtape refuses what is no tape drive" tape_agent_without_drive
finish
