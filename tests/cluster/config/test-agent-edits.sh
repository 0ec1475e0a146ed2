#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=150 cpu=70 parts=2
#
# With a service running, each parameter in the metadata of the agents gets a new value, another spelling, a typo and no value,
# with pcs and crmsh in turn. The second part swaps the two tools. Only the parameters that ocf_vxha_vxclust(7) and
# docs/pacemaker.md list restart the service. A typo is reported.
#
#	a, b, c with Pacemaker: sleep -> ext4 -> /dev/vx/dsk/data/db (exclusive)
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/ocf/editslib.sh
. "$TEST_DIR/../ocf/editslib.sh"

declare -A RESOURCE=([vxclust]=vxclust [vxdg]=vxdg-data [vxvol]=db-vol)
edits=0

xpath() {	# xpath AGENT EXPRESSION: prints the values of attributes, one in a line
	"$TREE/ocf/$1" meta-data | { xmllint --xpath "$2" - 2>/dev/null || true; } | sed 's/^ *[a-z-]*="\(.*\)"$/\1/'
}

# Prints a new value, another spelling of the default, and a typo. A text without a default takes the name of a volume.
values_of() {	# values_of AGENT PARAMETER
	local content="//parameter[@name='$2']/content" default

	default=$(xpath "$1" "$content/@default")
	case $(xpath "$1" "$content/@type"):$default in
	boolean:1 | boolean:true) echo 0 True ture ;;
	boolean:*) echo 1 No flase ;;
	select:*) echo "$(xpath "$1" "$content/option/@value" | grep -vx "$default" | sed -n 2p) ${default^^} ${default}x" ;;
	*:[0-9]*) echo "$((default + 1)) ${default}s ${default}x" ;;
	*) echo db db,db d/b ;;
	esac
}

edit() {	# edit RESOURCE PARAMETER VALUE
	if (((edits++ + ${PART:-0}) % 2)); then
		on a pcs resource update --force "$1" "$2=$3"
	elif [ -z "$3" ]; then
		on a crm resource param "$1" delete "$2"
	else
		on a crm resource param "$1" set "$2" "$3"
	fi && on a crm_resource --wait --timeout 120s
}

service_runs() {
	on a sh -ec 'kill -0 "$(cat /tmp/service)"; touch /mnt/file'
}

starts_are_recorded() {
	[ "$(on a cibadmin --query --scope status | grep -c 'id="vxclust_last_0".* operation="start".* transition-key="[0-9]*:-1:')" = 3 ]
}

# A restart would only repeat the set-up, so the scheduler is asked for its plan.
would_restart() {	# would_restart RESOURCE PARAMETER VALUE
	on a sh -ec "cibadmin -Q >/tmp/cib.xml; CIB_file=/tmp/cib.xml crm_resource -r $1 --force --set-parameter $2 --parameter-value '$3'
		crm_simulate -R -x /tmp/cib.xml | grep -E 'Restart +db-fs'"
}

lab_start 3 --pacemaker --disks 3
story_need group
check "a volume gets a file system" on a sh -ec 'vxassist -g data make db 8m exclusive=on; mkfs.ext4 -q /dev/vx/dsk/data/db'
check "the disk group becomes a resource" load_example crm shared-group DG=data
check "an application uses the file system" on a sh -ec 'mount /dev/vx/dsk/data/db /mnt; cd /mnt
	setsid sleep 9000 </dev/null >/dev/null 2>&1 & echo $! >/tmp/service'
check "Pacemaker adopts it" on a crm -F configure <<'END'
primitive db-vol ocf:vxha:vxvol params diskgroup=data volume=db op monitor interval=20s
primitive db-fs ocf:heartbeat:Filesystem params device=/dev/vx/dsk/data/db directory=/mnt fstype=ext4 op monitor interval=60s
group db db-vol db-fs meta resource-stickiness=100
order db-after-data Mandatory: vxdg-data-clone db
colocation db-with-data inf: db vxdg-data-clone
commit
END
wait_for 60 "... and holds the volume" output_has 'held by vxvol hold' on a vxclustadm volumes
check "... without an interruption" service_runs

# crmsh accepts a copy whose parameters were not changed. Each stop has a time-out that would soon have the node fenced.
check "the resources of the disk group and the volume are copied" on a crm -F configure <<'END'
primitive dg-copy ocf:vxha:vxdg params diskgroup=data op stop timeout=20s
clone dg-copy-clone dg-copy meta interleave=true
primitive vol-copy ocf:vxha:vxvol params diskgroup=data volume=db op stop timeout=20s
commit
END
check "... and run" on a crm_resource --wait --timeout 120s
check "vxdctl check reports both" test "$(on a vxdctl check | grep -c -- '-copy names the same')" = 2
check "they are stopped and deleted" on a sh -ec 'crm resource stop dg-copy-clone vol-copy; crm_resource --wait --timeout 120s
	crm configure delete dg-copy-clone dg-copy vol-copy'
check "... which leaves the service running" service_runs

# Both bring back the results of probes, which lack the list of reloadable parameters.
check "vxclust is probed again" on a sh -ec 'crm_resource --refresh --resource vxclust-clone; crm_resource --wait'
wait_for 60 "... and counts as started on all nodes" starts_are_recorded
check "the list of nodes is replaced" on a sh -ec 'crm_attribute --node a --name room --update east
	cibadmin --query --scope nodes | sed s/east/west/ >/tmp/nodes.xml; cibadmin --replace --scope nodes --xml-file /tmp/nodes.xml'
wait_for 60 "... so that the nodes write their histories anew" on a cibadmin --query \
	--xpath "//lrm_rsc_op[@id='db-vol_last_failure_0' and @crm-debug-origin='build_active_RAs']"
check "... and Pacemaker becomes idle" on a crm_resource --wait --timeout 120s

for agent in vxclust vxdg vxvol; do
	resource=${RESOURCE[$agent]} restarting=()
	for parameter in $(xpath $agent '//parameter/@name'); do
		read -r new spelling typo < <(values_of $agent "$parameter")
		if would_restart "$resource" "$parameter" "${new}2" >/dev/null; then
			restarting+=("$parameter")
			continue
		fi
		for value in "$new" "$spelling" "$typo" ''; do
			check "$agent: $parameter='$value'" edit "$resource" "$parameter" "$value"
			check "... leaves the service running" service_runs
			report=$(on a crm_resource --resource "$resource" --force-check 2>&1 || true)
			case $value in
			"$typo") check "... and is reported" grep -F "$parameter: '$typo'" <<<"$report" ;;
			"$spelling" | '') check "... and is accepted" not grep -F "$parameter: " <<<"$report" ;;
			esac
		done
	done
	check_is "$agent: the manual page lists the parameters that restart the service" "${restarting[*]}" "$(restarting_in_manual_page "$TREE" $agent)"
	check_is "... and so does the guide" "${restarting[*]}" "$(restarting_in_guide "$TREE" $agent)"
done
echo "# $edits edits"
check_is "no node was fenced" 0 "$(fenced_sum)"
