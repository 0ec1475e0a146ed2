#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=15 cpu=8
#
# The remedies of vxdctl check for the settings of Corosync, Pacemaker and sbd end their findings.
# The cluster of the one node is stopped, so the check reads the files, and the tools of Pacemaker change the saved CIB.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
CIB=/var/lib/pacemaker/cib/cib.xml SBD=/etc/default/sbd
TOTEM='cluster_name: shop' VOTES='provider: corosync_votequorum'
DEVICE=$'device {\nmodel: net\nvotes: 1\nnet {\nhost: qnetd\n}\n}'

findings() {	# findings ID
	on a sh -c 'vxdctl --json check || true' | jq -c --arg id "$1" '.findings[] | select(.id == $id)' | tee /dev/stderr
}

advises() {	# advises ID TEXT
	findings "$1" | jq -se --arg text "$2" 'any(.remedy // "" | startswith($text))'
}

is_ok() {	# is_ok ID
	findings "$1" | jq -se 'length > 0 and all(.status == "ok")'
}

# mends ID TEXT COMMAND...: the check gives that advice, and the command ends the finding.
mends() {
	check "$1 advises: $2" advises "$1" "$2"
	check "... which is done" "${@:3}"
	check "... and ends the finding" is_ok "$1"
}

corosync_has() {	# corosync_has NODE-COUNT [QUORUM-LINE...]
	local id

	{
		printf 'totem {\nversion: 2\n%s\n}\nquorum {\n' "$TOTEM"
		printf '%s\n' "$VOTES" "${@:2}" '}' 'nodelist {'
		for id in $(seq "$1"); do
			printf 'node {\nname: n%s\nnodeid: %s\nring0_addr: 192.0.2.%s\n}\n' "$id" "$id" "$id"
		done
		echo '}'
	} | on a tee /etc/corosync/corosync.conf >/dev/null
}

offline() {
	on a env CIB_file=$CIB "$@"
}

property() {
	offline crm_attribute --type crm_config --name "$1" --update "$2"
}

add() {	# add XML
	offline cibadmin --create --scope resources --xml-text "$1"
}

remove() {	# remove ELEMENT ID
	offline cibadmin --delete --xml-text "<$1 id='$2'/>"
}

monitor() {	# monitor RESOURCE INTERVAL TIMEOUT [ROLE]
	offline cibadmin --modify --allow-create --xml-text "<primitive id='$1'><operations>
		<op id='$1-$2' name='monitor' interval='$2' timeout='$3' ${4:+role=\"$4\"}/></operations></primitive>"
}

meta() {	# meta RESOURCE NAME VALUE
	offline crm_resource --resource "$1" --meta --set-parameter "$2" --parameter-value "$3"
}

parameter() {	# parameter RESOURCE NAME VALUE
	offline crm_resource --resource "$1" --set-parameter "$2" --parameter-value "$3"
}

knows_parameters() {	# knows_parameters AGENT
	local pairs

	pairs=$("$TREE/ocf/$1" meta-data | sed -n 's|^<parameter name="\([^"]*\)".*|<nvpair id="all-\1" name="\1" value="1"/>|p')
	[ -n "$pairs" ] && add "<primitive id='all' class='ocf' provider='vxha' type='$1'>
		<instance_attributes id='all-parameters'>$pairs</instance_attributes></primitive>" &&
		not advises resources.parameters 'Remove them' && remove primitive all
}

primitive() {	# primitive ID AGENT
	echo "<primitive id='$1' class='ocf' provider='vxha' type='$2'><operations>
		<op id='$1-start' name='start' interval='0s' timeout='600s'/><op id='$1-stop' name='stop' interval='0s' timeout='600s'/>
		</operations></primitive>"
}

clone_vxclust() {
	remove primitive vxclust && add "<clone id='vxclust-clone'>$(primitive vxclust vxclust)</clone>" &&
		meta vxclust-clone interleave true && monitor vxclust 10s 30s
}

sbd_has() {	# sbd_has LINE...
	printf '%s\n' "$@" | on a tee $SBD >/dev/null
}

lab_start 1 --disks 1 --size 16
inject_now "Corosync ends" lab kill a corosync
wait_for 10 "... and no longer answers" not on a corosync-cmapctl

echo "# corosync.conf"
check "the file is put aside" on a mv /etc/corosync/corosync.conf /tmp
check "the rules on quorum refer to another finding" advises quorum 'See the finding cluster.corosync'
# Remedy: check_needs: See the finding
check "... which advises the set-up" advises cluster.corosync 'Set up and start the cluster'
corosync_has 1
# Remedy: quorum.config: Add a node
mends quorum.config 'Add a node: pcs cluster node add' corosync_has 3
TOTEM='' corosync_has 3
# Remedy: quorum.config: Set totem.cluster_name
mends quorum.config 'Set totem.cluster_name' corosync_has 3
VOTES='' corosync_has 3
# Remedy: quorum.config: Set quorum.provider
mends quorum.config 'Set quorum.provider' corosync_has 3
corosync_has 0
# Remedy: quorum.config: Correct the nodelist
mends quorum.config 'Correct the nodelist' corosync_has 3
corosync_has 3 'two_node: 1'
# Remedy: quorum.votes: Remove two_node
mends quorum.votes 'Remove two_node' corosync_has 3
corosync_has 3 'expected_votes: 1'
# Remedy: quorum.votes: Remove expected_votes
mends quorum.votes 'Remove expected_votes' corosync_has 3
corosync_has 3 'last_man_standing: 1'
# Remedy: quorum.votes: Set wait_for_all: 1
mends quorum.votes 'Set wait_for_all: 1' corosync_has 3 'last_man_standing: 1' 'wait_for_all: 1'
corosync_has 2 'auto_tie_breaker: 1' "$DEVICE"
# Remedy: quorum.votes: Remove %s
mends quorum.votes 'Remove auto_tie_breaker' corosync_has 2 "$DEVICE"
corosync_has 2 'auto_tie_breaker: 1'
# Remedy: quorum.votes: Use a quorum device instead
mends quorum.votes 'Use a quorum device instead' corosync_has 2 "$DEVICE"
corosync_has 2
# Remedy: quorum.votes: Add a quorum device
mends quorum.votes 'Add a quorum device, or set two_node' corosync_has 2 'two_node: 1'
corosync_has 2 'two_node: 1' 'wait_for_all: 0'
# Remedy: quorum.votes: Remove wait_for_all: 0
mends quorum.votes 'Remove wait_for_all: 0' corosync_has 2 'two_node: 1'

echo "# resources"
check "Pacemaker has an empty configuration" on a sh -c "mkdir -p ${CIB%/*} && cibadmin --empty >$CIB"
check "vxclust is no clone" add "$(primitive vxclust vxclust)"
# Remedy: resources.config: Clone it
mends resources.config 'Clone it, with interleave=true' clone_vxclust
check "its clone is not interleaved" meta vxclust-clone interleave false
# Remedy: resources.config: Set the meta attribute interleave
mends resources.config 'Set the meta attribute interleave=true' meta vxclust-clone interleave true
check "it loses its monitor" remove op vxclust-10s
# Remedy: resources.config: Add: op monitor interval=10s
mends resources.config 'Add: op monitor interval=10s timeout=30s' monitor vxclust 10s 30s
check "the monitor gets little time" monitor vxclust 10s 5s
# Remedy: resources.timeouts: Raise it to 30 s
mends resources.timeouts 'Raise it to 30 s' monitor vxclust 10s 30s
check "a disk group is added" add "<clone id='dg-clone'>$(primitive dg vxdg)</clone>"
check "... as a promotable clone with one monitor" eval 'meta dg-clone promotable true && meta dg-clone interleave true && monitor dg 20s 30s'
# Remedy: resources.config: Add: op monitor interval=19s
mends resources.config 'Add: op monitor interval=19s timeout=30s role=Promoted' monitor dg 19s 30s Promoted
check "it loses the other monitor" remove op dg-20s
# Remedy: resources.config: Add: op monitor interval=20s
mends resources.config 'Add: op monitor interval=20s timeout=30s' monitor dg 20s 30s

check "the disk group gets a name, and a parameter with a typo" eval 'parameter dg diskgroup data && parameter dg privat 1'
# Remedy: resources.parameters: Remove them
mends resources.parameters 'Remove them' offline crm_resource --resource dg --delete-parameter privat
check "it becomes private" parameter dg private true
# Remedy: resources.parameters: Take it out of its clone
mends resources.parameters 'Take it out of its clone' \
	eval 'remove clone dg-clone && add "$(primitive dg vxdg)" && parameter dg diskgroup data && parameter dg private true'
for agent in vxclust vxdg vxvol vxtape; do
	check "the check knows each parameter of $agent" knows_parameters $agent
done

echo "# fence devices"
check "a fence device has no delay" add '<primitive id="fence" class="stonith" type="fence_ipmilan"/>'
# Remedy: fencing.race: Give the fence device
mends fencing.race 'Give the fence device pcmk_delay_base' \
	offline crm_resource --resource fence --set-parameter pcmk_delay_max --parameter-value 10s
check "fence_scsi is added" add '<primitive id="scsi" class="stonith" type="fence_scsi"/>'
check "its keys can shift" advises fencing.keys 'Set key_value=hash'
# Remedy: fencing.keys: Set key_value=hash
check "they are made from the names" offline crm_resource --resource scsi --set-parameter key_value --parameter-value hash
check_is "... which ends the finding" '' "$(findings fencing.keys)"

echo "# sbd without a disk"
check "the watchdog fences instead" eval 'remove primitive scsi && remove primitive fence && property stonith-watchdog-timeout 20s'
sbd_has SBD_WATCHDOG_TIMEOUT=10
# Remedy: sbd.self_fencing: Add a quorum device
mends sbd.self_fencing 'Add a quorum device, a third node' corosync_has 3
sbd_has SBD_WATCHDOG_TIMEOUT=10 SBD_PACEMAKER=no
# Remedy: sbd.self_fencing: Set SBD_PACEMAKER
mends sbd.self_fencing "Set SBD_PACEMAKER=yes in $SBD" sbd_has SBD_WATCHDOG_TIMEOUT=10 SBD_PACEMAKER=yes
sbd_has SBD_WATCHDOG_TIMEOUT=2
# Remedy: sbd.timeouts: Raise SBD_WATCHDOG_TIMEOUT
mends sbd.timeouts 'Raise SBD_WATCHDOG_TIMEOUT' sbd_has SBD_WATCHDOG_TIMEOUT=10
sbd_has SBD_WATCHDOG_TIMEOUT=15
# Remedy: sbd.timeouts: Set the cluster property stonith-watchdog-timeout
mends sbd.timeouts 'Set the cluster property stonith-watchdog-timeout=30s' property stonith-watchdog-timeout 30s
check "fencing waits longer than its time-out" property stonith-watchdog-timeout 70s
# Remedy: sbd.timeouts: Set the cluster property stonith-timeout
mends sbd.timeouts 'Set the cluster property stonith-timeout=84s' property stonith-timeout 84s
corosync_has 2 "$DEVICE"
# Remedy: sbd.timeouts: Raise the watchdog time-out
mends sbd.timeouts 'Raise the watchdog time-out above 30 s' sbd_has SBD_WATCHDOG_TIMEOUT=35

echo "# sbd with a disk"
check "sbd refers to Corosync" advises sbd.daemon 'See the finding cluster.corosync'
# Remedy: sbd.daemon: See the finding
check "... whose finding says what to do" advises cluster.corosync 'Start the cluster'
sbd_has SBD_WATCHDOG_TIMEOUT=35 SBD_DEVICE=/dev/vxdisk/d1
check "the watchdog cannot fence beside a disk" advises sbd.self_fencing 'Fence with a fence_sbd resource'
# Remedy: sbd.self_fencing: Fence with
check "the disk fences instead" eval 'add "<primitive id=\"sbd\" class=\"stonith\" type=\"fence_sbd\"/>" &&
	offline crm_attribute --type crm_config --name stonith-watchdog-timeout --delete'
check_is "... which ends the finding" '' "$(findings sbd.self_fencing)"

echo "# Corosync starts"
check "the lab's own file is back" on a mv /tmp/corosync.conf /etc/corosync
# Remedy: check_service: Set up and start the cluster
# Remedy: check_service: Start the cluster
check "Corosync is started" on a sh -c 'corosync </dev/null >/dev/null 2>&1'
wait_for 20 "... which ends the finding" is_ok cluster.corosync
check "its tool is missing" on a sh -c 'mount --bind /dev/null "$(command -v corosync-cmapctl)"'
# Remedy: check_service: Install
mends cluster.corosync 'Install Corosync with its command-line tools' on a sh -c 'umount /usr/sbin/corosync-cmapctl'
check "vxclustadm cannot be run" on a mount --bind /dev/null /usr/sbin/vxclustadm
check "the check advises running it by hand" advises cluster.pacemaker 'Run vxclustadm settings by hand'
# Remedy: check_service: Run vxclustadm settings by hand
check "... which says why" fails_with 'Permission denied' a sh -c '/usr/sbin/vxclustadm settings pacemaker'
# Remedy: versions.pacemaker: Install a vxha
mends versions.pacemaker 'Install a vxha that was built' on a umount /usr/sbin/vxclustadm
