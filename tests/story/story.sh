# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# story.sh - the main job, step by step: shared by `make demo` (which tells it) and by the lab tests (which check it)
#
# A step is a function story_N in step-N.sh. It uses only what a user has: pcs, the utilities, the devices.
#	say "text"			what happens and why (demo only)
#	typed NODE "command"		runs it in the node, shows command and output, keeps the output in $OUT; must succeed
#	refused NODE "command"		the same for a command that must fail
#	prove "what" command...		a check: one line; the first that fails ends everything
#	await SECONDS "what" command...	the same, but it has some time to become true
#	story_need THING		makes what earlier steps made, if it is not there: cluster, group, volume
# shellcheck disable=SC2034,SC2046,SC2048,SC2086,SC2120  # variables serve the steps; lists of nodes are split on purpose

STORY_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
TREE=$(cd "$STORY_DIR/../.." && pwd)
NODES="a b c"
LOCAL=${LOCAL:-} # not empty: the disks are inside the nodes
GROUP=data VOLUME=vol1
SHARING=newvolumes=shared # All nodes write to the volumes of the story at once.
FOURTH=d4 # the disk that the group lacks at first; node a has it in either kind of lab
[ -z "$LOCAL" ] || FOURTH=a2
DEVICE=/dev/vx/rdsk/$GROUP/$VOLUME
NBD="nbd+unix:///$GROUP/$VOLUME?socket=/run/vxha/nbd.sock"
# shellcheck disable=SC2089 # typed in a node's shell
CONFIGURE="mkdir -p /etc/vxha && printf 'disks = /dev/vxdisk/*\n' >/etc/vxha/vxha.conf"
STAMP=$TREE/build/tests/stamp
OUT=''
WORK=$TREE/build/story-$$
mkdir -p "$WORK"
for step_file in "$STORY_DIR"/step-*.sh; do
	# shellcheck source=/dev/null
	. "$step_file"
done
# shellcheck source=tests/story/local.sh
[ -z "$LOCAL" ] || . "$STORY_DIR/local.sh"

# story_disks COUNT: the names of so many disks. Local ones go to the nodes in turn.
story_disks() {
	local nodes number

	read -ra nodes <<<"$NODES"
	for ((number = 0; number < $1; number++)); do
		if [ -n "$LOCAL" ]; then
			echo "${nodes[number % ${#nodes[@]}]}$((number / ${#nodes[@]} + 1))"
		else
			echo "d$((number + 1))"
		fi
	done | xargs
}

# story_lab_options COUNT: the options of 'lab up' for so many disks.
story_lab_options() {
	local nodes

	nodes=$(wc -w <<<"$NODES")
	if [ -n "$LOCAL" ]; then echo --local-disks $((($1 + nodes - 1) / nodes)); else echo --disks "$1"; fi
}

nodes_with_disk() {	# nodes_with_disk DISK: those that have a path to it
	if [ -n "$LOCAL" ]; then echo "${1%%[0-9]*}"; else echo "$NODES"; fi
}

# disk_pairs NODE DISK...: the operands NAME=DEVICE for vxdg on that node.
disk_pairs() {
	local disk

	for disk in "${@:2}"; do
		if [[ -z $LOCAL || $disk == "$1"[0-9]* ]]; then echo "$disk=$disk"; else echo "$disk=${disk%%[0-9]*}_$disk"; fi
	done | xargs
}

disks_set_up() {	# disks_set_up DISK...: a local one is also exported
	local disk

	[ -n "$LOCAL" ] || { on a vxdisk setup "$@"; return; }
	for disk; do
		on "$(nodes_with_disk "$disk")" sh -c "vxdisk setup $disk && vxdisk export $disk" || return 1
	done
}

on() {	# on NODE COMMAND...: quietly; as "lab run", without a shell in between
	"$TREE/build/tests/labctl" enter "$TREE/build/lab/$LAB/power.sock" "$@"
}

power() {	# power VERB [WORD]: of the lab's power switch (labpower.c)
	"$TREE/build/tests/labctl" ask "$TREE/build/lab/$LAB/power.sock" "$@"
}

json_is() {	# json_is JQ [OPTION...]: of standard input; never of none (a node is off), which "jq -e" lets pass
	jq -en "input | $1" "${@:2}" >/dev/null
}

figure() {	# figure NAME VALUE: for the table at the end of the demo (tests/bench/bench_lab.py has the names)
	echo "$1=$2" >>"$WORK/figures"
}

now_ms() {
	echo $((${EPOCHREALTIME/[.,]/} / 1000))
}

# What the node says it is: MASTER, SLAVE or something else.
role_of() {
	on "$1" vxdctl -c mode 2>/dev/null | sed -n 's/^mode: enabled: cluster active - //p'
}

master_node() {
	local n
	for n in $NODES; do
		if [ "$(role_of "$n" 2>/dev/null)" = MASTER ]; then
			echo "$n"
			return 0
		fi
	done
	return 1
}

slave_nodes() {
	local n
	for n in $NODES; do
		if [ "$(role_of "$n" 2>/dev/null)" = SLAVE ]; then
			echo "$n"
		fi
	done
	return 0
}

is_member() {
	on "$1" vxclustadm nodestate 2>/dev/null | grep -qx 'state: cluster member'
}

all_members() {
	local n
	for n in ${*:-$NODES}; do
		is_member "$n" || return 1
	done
}

epoch_of() {	# of the view of NODE
	on "$1" vxclustadm nodestate --json | jq .epoch
}

view_is() {	# view_is JQ COUNT NODE...: of each node, and its view has so many members
	local filter=$1 count=$2 n
	shift 2
	for n in "$@"; do
		on "$n" vxclustadm nodestate --json
	done | tee /dev/stderr | jq -es "length == $# and all($filter and (.members | length) == $count)" >/dev/null
}

runs_with() {	# runs_with COUNT NODE...: they are members of a view of so many that runs
	view_is .view_open "$@"
}

settled() {	# settled COUNT NODE...: ... and nothing is under way
	view_is '.view_open and .detail == null' "$@"
}

one_master_rest_slaves() {
	local n masters=0 slaves=0 master
	master=$(master_node) || return 1
	for n in ${*:-$NODES}; do
		[ "$(on "$n" vxdctl -c mode | sed -n 's/^master: //p')" = "$master" ] || return 1
		case $(role_of "$n") in
		MASTER) masters=$((masters + 1)) ;;
		SLAVE) slaves=$((slaves + 1)) ;;
		*) return 1 ;;
		esac
	done
	[ "$masters" = 1 ] && [ "$slaves" -ge 1 ]
}

# The configuration as each node prints it is the same, and not empty. Nodes are asked one after the
# other, and the end of a resync may come between: what differs each time is a difference.
same_config() {
	local i
	for i in 1 2 3; do
		same_print "$@" && return 0
	done
	return 1
}

same_print() {
	local n first='' text
	for n in ${*:-$NODES}; do
		text=$(on "$n" vxprint -g "$GROUP" -ht) || return 1
		[ -n "$text" ] || return 1
		[ -n "$first" ] || first=$text
		[ "$text" = "$first" ] || { diff <(echo "$first") <(echo "$text"); return 1; }
	done
}

group_state() {	# group_state NODE: the STATE column of vxdg list, without ",cds"
	on "$1" vxdg list 2>/dev/null | awk -v g="$GROUP" '$1 == g { sub(/,cds$/, "", $2); print $2 }'
}

group_is() {	# group_is STATE [NODE...]: on all nodes if none is named
	local n state=$1
	shift
	for n in ${*:-$NODES}; do
		[ "$(group_state "$n")" = "$state" ] || return 1
	done
}

group_enabled() {
	group_is enabled,shared "$@"
}

device_there() {
	local n
	for n in ${*:-$NODES}; do
		on "$n" test -f "$DEVICE" || return 1
		[ "$(on "$n" stat -c %s "$DEVICE")" -gt 0 ] || return 1
	done
}

# No resync is running anywhere, and the volume is ACTIVE.
volume_synced() {
	local n
	n=$(master_node) || return 1
	[ "$(on "$n" vxprint -g "$GROUP" --json "$VOLUME" | jq -r '[.. | objects | select(.name? == "'"$VOLUME"'") | .state?] | map(select(. != null)) | .[0]')" = ACTIVE ] || return 1
	[ -z "$(on "$n" vxtask -q list)" ]
}

plexes_equal() {	# below the program: the bytes on the disks
	on "$(master_node)" "$TREE/tests/tools/plexcmp" "$GROUP" "$VOLUME" "$@"
}

story_conf() {
	local n
	for n in $NODES; do
		on "$n" sh -c "$CONFIGURE"
	done
}

# The node that Pacemaker happens to start first becomes the master. Tests begin with node a, so that their runs are alike.
choose_first_master() {
	on a vxclustadm setmaster a >/dev/null
}

story_need() {
	local is_new=''
	case $1 in
	cluster)
		all_members 2>/dev/null && return 0
		story_boot_all
		await 60 "Pacemaker answers" on a crm_resource --list
		if ! on a crm_resource -r vxclust-clone -W >/dev/null 2>&1; then
			story_conf
			prove "the cluster is made as in the example" story_pcs
			is_new=1
		fi
		await 150 "all nodes are members" all_members
		[ -z "$is_new" ] || choose_first_master
		;;
	group)
		story_need cluster
		if ! on a vxprint -g "$GROUP" >/dev/null 2>&1; then
			prove "disks are set up" disks_set_up $(story_disks 3)
			prove "the disk group is made" on a vxdg -s ${LOCAL:+-o fss} init "$GROUP" $(disk_pairs a $(story_disks 3)) $SHARING
		fi
		await 20 "the disk group is enabled on all nodes" group_enabled
		;;
	volume)
		story_need group
		if ! on a vxprint -g "$GROUP" "$VOLUME" >/dev/null 2>&1; then
			prove "the volume is made" on a vxassist -g "$GROUP" make "$VOLUME" 200m layout=mirror nmirror=2 logtype=drl
		fi
		await 30 "the device is there on all nodes" device_there
		await 60 "the mirrors are in sync" volume_synced
		[ -z "$LOCAL" ] || await 90 "the volume is fully redundant" volume_is_redundant
		;;
	esac
}

story_boot_all() {
	local n
	power autoboot on
	for n in $NODES; do
		power on "$n" >/dev/null 2>&1 || true # it may be just going off
	done
}

# Powers on who is off; true when all are well. For wait_for; steps say story_all_back.
all_back() {
	story_boot_all
	all_members && group_enabled && device_there
}

controller_is_idle() {	# controller_is_idle NODE
	# shellcheck disable=SC2016 # the node expands it
	on "$1" sh -c 'crmadmin --status "$(crmadmin --dc_lookup --quiet)" 2>&1' | tee /dev/stderr | grep S_IDLE >/dev/null
}

# crm_resource --wait would never end if a monitor had once been degraded, because Pacemaker plans to cancel that again and again.
maintenance_begin() {
	typed a "pcs property set maintenance-mode=true"
	await 120 "Pacemaker has cancelled its monitors" controller_is_idle a
}

# change NODE WORDS: of the configuration, typed on NODE
change() {
	on "$1" timeout 20 vxvol -g "$GROUP" set comment="$2" "$VOLUME"
}

# pcs, as a user types it: the example's own file. Seven seconds of CPU time go into that, so what comes of it is kept,
# and the next tests begin with it. What is no cluster is not kept: all of them would wait for members in vain.
story_pcs() {
	local example=$TREE/crm-examples/10-vxclust-demo.pcs.sh made=$TREE/build/lab/example-${NODES// /}.xml
	{
		flock 9 # labs that start together wait for the first one
		if [ "$made" -nt "$example" ]; then
			on a cibadmin --replace --scope resources --xml-pipe <"$made"
		else
			on a env NODES="$NODES" sh "$example" && on a cibadmin --query --scope resources >"$made.$$" && mv "$made.$$" "$made"
		fi
	} 9>"$made.lock"
	on a cibadmin --query --xpath "//clone[@id='vxclust-clone']" >/dev/null || { rm -f "$made"; return 1; }
}
