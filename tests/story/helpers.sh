# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# helpers.sh - the conditions and actions that several lab tests share; check.sh sources it
#
# They apply to $GROUP and $VOLUME. A condition prints what it saw, for the report of a failed check.

passed_since() {	# passed_since SECONDS_THEN SECONDS
	[ $((SECONDS - $1)) -gt "$2" ]
}

# ---- nodes and daemons ----

member_nodes() {
	local n
	for n in $NODES; do
		! is_member "$n" || echo "$n"
	done
}

first_member() {
	member_nodes | sed -n 1p
}

on_all() {	# on_all COMMAND...: it succeeds on every node
	local n
	for n in $NODES; do
		on "$n" "$@" || return 1
	done
}

role_is() {	# role_is NODE MASTER|SLAVE
	[ "$(role_of "$1")" = "$2" ]
}

# Every node is a member, and has the disk group enabled and the volume's device.
all_nodes_serve() {
	all_members && group_enabled && device_there
}

others_reconfigured() {	# others_reconfigured NODE EPOCH: all other nodes have completed a later view
	local n
	for n in $(others_of "$1"); do
		on "$n" vxclustadm -v nodestate --json |
			json_is ".epoch > $2 and (.reconfigurations | last | .done)" || return 1
	done
}

daemon_pid() {	# daemon_pid NODE DAEMON: prints nothing if it does not run
	on "$1" vxclustadm daemons --json | jq -r ".daemons[] | select(.name == \"$2\") | .pid // empty"
}

daemon_logged() {	# daemon_logged NODE DAEMON REGEX
	on "$1" grep -E "$3" "/var/log/vxha/$2.log"
}

last_member_to_log() {	# last_member_to_log REGEX: the member whose syslog has the newest such line
	local n
	for n in $(member_nodes); do
		echo "$(on "$n" grep -hE "$1" /var/log/syslog | tail -n 1) $n"
	done | sort | tail -n 1 | awk '{ print $NF }'
}

# ---- Pacemaker ----

load_example() {	# load_example pcs|crm NAME [PARAMETER=VALUE...]: applies crm-examples/NAME on node a
	case $1 in
	pcs) on a env "${@:3}" sh "$TREE/crm-examples/$2/$2.pcs.sh" ;;
	crm) on a env "${@:3}" sh "$TREE/crm-examples/load-crm.sh" "$TREE/crm-examples/$2/$2.crm" ;;
	esac
}

# These do what pcs does with Pacemaker's own tools, for a fiftieth of the CPU time. NODE is where they run.
set_maintenance() {	# set_maintenance NODE true|false: with true, it returns when Pacemaker has cancelled the monitors
	on "$1" crm_attribute --name maintenance-mode --update "$2" || return
	[ "$2" = false ] || poll 120 - controller_is_idle "$1"
}

set_standby() {	# set_standby NODE TARGET on|off
	on "$1" crm_attribute --type nodes --node "$2" --name standby --update "$3"
}

set_target_role() {	# set_target_role NODE RESOURCE Started|Stopped
	on "$1" crm_resource --resource "$2" --meta --set-parameter target-role --parameter-value "$3"
}

# While a resource is degraded, crm_mon shows "Monitoring" for it and not "Started".
resources_started() {	# resources_started NODE: it sees both clones started on all three nodes
	local status
	status=$(on "$1" crm_mon -1 --exclude=all --include=resources)
	echo "$status"
	[ "$(grep -c 'Started: \[ a b c \]' <<<"$status")" = 2 ] && ! grep -E 'FAILED|Stopp|Starting' <<<"$status"
}

failed_operations() {	# failed_operations NODE: prints "RESOURCE OPERATION on NODE returned ..." for each
	on "$1" crm_mon -1 --exclude=all --include=failures
}

# Pacemaker has neither started nor stopped the resource of the disk group.
only_monitors_ran() {
	operations
	! operations | grep -v '^monitor '
}

# ---- records ----

has_record() {	# has_record NODE REGEX: a line of vxprint -ht begins with it, after blanks are squeezed
	on "$1" vxprint -g "$GROUP" -ht | tr -s ' ' | tee /dev/stderr | grep -E "^$2" >/dev/null
}

volume_state_is() {	# volume_state_is NODE KSTATE STATE
	has_record "$1" "v $VOLUME [a-z-]+ $2 $3 "
}

plex_state_is() {	# plex_state_is PLEX KSTATE STATE [MODE]: on every member, and there is one
	local n members
	members=$(member_nodes)
	for n in $members; do
		has_record "$n" "pl $1 [^ ]+ $2 $3 ${4:+[0-9]+ [^ ]+ [^ ]+ $4\$}" || return 1
	done
	[ -n "$members" ]
}

plex_is_detached() {	# plex_is_detached PLEX [NODE...]: on these nodes, or on all
	local plex=$1 n nodes
	shift
	nodes=${*:-$NODES}
	for n in $nodes; do
		has_record "$n" "pl $plex $VOLUME DETACHED" || return 1
	done
}

# ---- resyncs ----

set_resync_delay() {	# set_resync_delay MS [NODE...]: between two windows, on these nodes or on every member
	local ms=$1 n nodes
	shift
	nodes=${*:-$(member_nodes)}
	for n in $nodes; do
		on "$n" "$IODCTL" set resync_slow_ms "$ms" || return 1
	done
	[ -n "$nodes" ]
}

# A slow copy gives a test the time to see it begin. A test that needs it unfinished after further steps must pause it.
copy_pause() {
	on "$(first_member)" vxtask -g "$GROUP" pause "$VOLUME"
}

copy_resume() {
	on "$(first_member)" vxtask -g "$GROUP" resume "$VOLUME"
}

# The member that began the volume's last resync or attach. This does not compute the owner by V25.
resync_owner() {
	last_member_to_log "vxiod.*vol=$VOLUME: .* regions begins\$"
}

resync_is_partway() {	# resync_is_partway NODE: a recovery has copied some regions, and not all
	on "$1" vxtask --json list |
		json_is '[.tasks[] | select(.type == "RECOV" and .done > 0 and .done < .total)] | length > 0'
}

attach_is_partway() {	# attach_is_partway PLEX: some of it is copied, and not all
	on "$(first_member)" vxtask --json list | tee /dev/stderr |
		json_is '[.tasks[] | select(.plex == $p and .type == "ATCOPY" and .done > 0 and .done < .total)] | length > 0' --arg p "$1"
}

vxrecover_attaches_all() {	# vxrecover_attaches_all [NODE]: after vxrecover there, or on a, every plex is in sync
	local records
	on "${1:-a}" vxrecover -g "$GROUP" -b && volume_synced && records=$(on a vxprint -g "$GROUP" -ht) &&
		! grep -E 'DETACHED|STALE|^pl .* (DISABLED|TEMPRMSD) ' <<<"$records"
}

# ---- data ----

# Where a sector of a plex of one subdisk is: path and sector of the disk.
place_of() {	# place_of PLEX SECTOR
	on a vxprint -g "$GROUP" --json >"$WORK/records"
	on a vxdisk --json list >"$WORK/disks"
	jq -rn --slurpfile r "$WORK/records" --slurpfile d "$WORK/disks" --arg plex "$1" --argjson at "$2" '
		$r[0].groups[0].records as $all
		| ($all[] | select(.type == "sd" and .plex == $plex)) as $sd
		| ($all[] | select(.type == "dm" and .name == $sd.disk)) as $dm
		| ($d[0].disks[] | select(.disk_id == $dm.disk_id)) as $disk
		| "\($disk.path) \($dm.public_offset + $sd.disk_offset + $at)"'
}

checksum_of() {	# checksum_of NODE DEVICE MIB: of so many MiB from the start of the device, past the page cache
	on "$1" sh -c "dd if=$2 bs=64k count=$(($3 * 16)) iflag=direct status=none | md5sum"
}

# No acknowledged write is missing, and the plexes have the same data. The writers must have stopped.
data_is_intact() {
	stamps_good "$(master_node)" && plexes_equal
}

data_is_intact_after_writers() {
	# shellcheck disable=SC2046 # a list of nodes
	writers_stop $(member_nodes)
	data_is_intact
}
