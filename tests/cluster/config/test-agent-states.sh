#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=120 cpu=15
#
# Each action in the metadata of vxclust, vxdg and vxvol, in each state of node a: its exit code and its reason.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

# An action that a row does not name has the result of this one. A row's actions run in its order, and the others before them.
USUAL='meta-data=0,validate-all=0,reload-agent=0,promote=3,demote=3'

# state | agent | ACTION=STATUS[:REASON], ...
TABLE=(
	'down|vxclust|monitor=7,start=1:cannot ask Pacemaker,stop=0'
	'down|vxdg|monitor=7,start=1:vxiod is not running,stop=0'
	'down|vxvol|monitor=7,start=1:is not known,stop=0'
	'sound|vxclust|start=0,monitor=0,stop=0,monitor=7,start=0'
	'sound|vxdg|start=0,monitor=0,stop=0,monitor=7,start=0'
	'sound|vxvol|monitor=7,start=0,monitor=0,stop=0'
	'held_and_disabled|vxvol|start=0,monitor=0,stop=0,monitor=7'
	'disabled|vxdg|monitor=190:vxdctl enable,stop=0,start=0'
	'used_elsewhere|vxclust|start=0,monitor=0,stop=0,monitor=7,start=0'
	'used_elsewhere|vxvol|monitor=7,start=1:node b.*sleep,stop=0'
	'used_elsewhere|vxdg|monitor=0,stop=0,start=0,stop=0'
	'used_here|vxvol|stop=0,monitor=0,start=0,stop=1:still in use on this node: mounted at /mnt'
	'used_here|vxdg|stop=0,monitor=0,reload-agent=0,start=0,stop=1:mounted at /mnt'
	'used_here|vxclust|monitor=0,start=0,stop=0,monitor=7'
	'degraded|vxclust|start=0,monitor=0,stop=0,monitor=7,start=0'
	'degraded|vxdg|start=0,monitor=190:less redundancy: vol1,stop=0,start=0'
	'degraded|vxvol|start=0,monitor=0,stop=0'
	'unreadable|vxvol|monitor=7,start=1:cannot be read on this node,stop=0'
	'deported|vxclust|start=0,monitor=0,stop=0,monitor=7,start=0'
	'deported|vxvol|monitor=7,start=1:is not imported,stop=0'
	'deported|vxdg|monitor=7,stop=0,start=0,monitor=190'
	'private|vxdg|monitor=7,start=1:is private.*lacks private=1,stop=0'
	'frozen|vxvol|monitor=7,start=1:no answer,stop=0'
	'frozen|vxdg|monitor=190:less redundancy,start=1:waits for the cluster reconfiguration,stop=0'
	'frozen|vxclust|monitor=0,start=1:waiting for quorum,stop=0'
	'joining|vxvol|monitor=7,start=1:is not known,stop=0'
	'joining|vxdg|monitor=7,start=1:is not imported,stop=0'
	'joining|vxclust|monitor=0,start=1:no answer,stop=0'
)

enter_down() {
	:
}

enter_sound() {
	start_all && on a sh -ec 'vxdisk setup d1 d2 d3; vxdg -s init data d1 d2 d3
		vxassist -g data make vol1 8m layout=mirror logtype=drl exclusive=on d1 d2; mkfs.ext4 -q /dev/vx/dsk/data/vol1'
}

enter_held_and_disabled() {
	on a sh -ec 'vxvol -g data hold vol1; vxdctl disable'
}

enter_disabled() {
	on a vxdctl disable
}

enter_used_elsewhere() {
	poll 20 - on b head -c 1 /dev/vx/rdsk/data/vol1 &&
		on b setsid -f sh -c 'exec sleep 600 </dev/vx/rdsk/data/vol1 >/dev/null 2>&1' >/dev/null 2>&1 &&
		poll 20 - output_has sleep on b vxclustadm volumes &&
		poll 20 - daemon_logged a vxiod 'vol=vol1 is read-only here while node b uses it'
}

enter_used_here() {
	on b pkill -x sleep && on a vxdg -g data set activation=sw && poll 20 - on a mount /dev/vx/dsk/data/vol1 /mnt &&
		on a test -w /mnt
}

volume_is_in_sync() {
	output_has '^v +vol1 .* ENABLED +ACTIVE ' on a vxprint -g data -ht
}

# The stop of vxclust has aborted the node, whose volume was mounted.
enter_degraded() {
	on a sh -ec 'umount /mnt; vxiod; vxconfigd; vxclustd; vxclustadm startnode' && poll 60 - volume_is_in_sync &&
		on a vxplex -g data det vol1-02
}

enter_unreadable() {
	lab disk-fail all d1
}

enter_deported() {
	lab disk-heal all d1 && on a vxdg deport data
}

enter_private() {
	on a sh -ec 'vxdg deport data; vxdg import data; vxdg deport data; rm /run/vxha/vxdg.data'
}

enter_frozen() {
	on a sh -ec 'vxdg -s import data; vxvol -g data startall' && lab autoboot off && lab crash b && lab crash c && poll 30 - output_has reconfiguring=yes on a vxclustadm resourcestate
}

enter_joining() {
	lab crash a && lab boot a && poll 30 - daemons_start a && on a setsid -f vxclustadm startnode >/dev/null 2>&1 &&
		poll 30 - output_has node=joining on a vxclustadm resourcestate
}

# An action that is to fail, or to wait in vain, gets a short time-out. The lab has no Pacemaker, so vxclust starts only without fencing.
gives() {	# gives AGENT ACTION STATUS REASON
	local status=0 said

	said=$(on a env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE="$1" OCF_RESKEY_diskgroup=data OCF_RESKEY_volume=vol1 \
		OCF_RESKEY_allow_fencing_disabled="$([[ $state == down ]] || echo true)" \
		OCF_RESKEY_CRM_meta_timeout="$([[ $3 == 1 || $state == frozen || $state == joining || $state:$2 == used_here:stop ]] && echo 14000 || echo 120000)" \
		"/usr/lib/ocf/resource.d/vxha/$1" "$2" 2>&1) || status=$?
	said=$(sed -n 's/^ocf-exit-reason://p' <<<"$said" | tail -n 1)
	echo "status $status: $said"
	[[ $status == "$3" && ${said:0:127} =~ $4 ]]
}

lab_start 3 --disks 3
state='' cells=0
for row in "${TABLE[@]}"; do
	IFS='|' read -r next agent named <<<"$row"
	[ "$next" = "$state" ] || check "the state is: $next" "enter_$next"
	state=$next results=''
	for action in $("$TREE/ocf/$agent" meta-data | sed -n 's/^<action name="\([a-z-]*\)".*/\1/p' | sort -u); do
		[[ ,$named == *,$action=* ]] || results+=$(grep -o "\b$action=[0-9]*" <<<"$USUAL" || echo "$action=unlisted"),
	done
	IFS=, read -ra results <<<"$results$named"
	for result in "${results[@]}"; do
		IFS=: read -r status reason <<<"${result#*=}"
		check "$state: $agent $result" gives "$agent" "${result%%=*}" "$status" "$reason"
		cells=$((cells + 1))
	done
done
echo "# $cells cells"
