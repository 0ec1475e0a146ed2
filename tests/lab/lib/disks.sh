# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# disks.sh - the verbs for the shared disks of a lab that is up

DISKS_DIR=$LAB_STATE/rack/disks # only the rack sees it

need_disk() {
	need_lab
	[[ $1 =~ ^[a-z]+[0-9]+$ && " ${LAB_ALL_DISKS[*]} " == *" $1 "* ]] ||
		fatal "no disk '$1' (there are ${LAB_ALL_DISKS[0]:-none}${LAB_ALL_DISKS[1]:+ to ${LAB_ALL_DISKS[-1]}})"
}

# need_paths NODE|all DISK: sets the array nodes to the names of the nodes.
need_paths() {
	local node

	if [ "$1" = all ]; then
		need_lab
		nodes=("${LAB_NODES[@]}")
	else
		need_node "$1"
		nodes=("$node")
	fi
	[ -e "$LAB_STATE/disks" ] || fatal "this lab has no disks on loop devices"
	need_disk "$2"
	node=$(host_of_disk "$2")
	[[ -z $node || " ${nodes[*]} " == *" $node "* ]] || fatal "disk $2 is inside node $node"
	[ -z "$node" ] || nodes=("$node")
}

need_array() {
	[ -n "${LAB_ARRAY:-}" ] || fatal "$1 needs a lab that was started with 'lab up --array'"
}

# path_command VERB NODE DISK: see labdisk.c.
path_command() {
	enter rack "$LAB_BIN/labdisk" "$1" "$DISKS_DIR/table" "$DISKS_DIR/dev" "$2" "$3"
}

# array_command DISK COMMAND...: each further argument is one command of labarray.c.
array_command() {
	# shellcheck disable=SC2016
	enter rack sh -ec 'for command; do echo "$command" >>"$0"; done' "$DISKS_DIR/array/$1/control" "${@:2}"
}

# lab_disk VERB NODE|all DISK
lab_disk() {
	local nodes node

	need_paths "$2" "$3"
	for node in "${nodes[@]}"; do
		[ "$1" != heal ] || [ -z "${LAB_ARRAY:-}" ] || array_command "$3" "slow $node 0" "cut $node 0" repair
		[ "$1" != fail ] || [ -z "${LAB_ARRAY:-}" ] || array_command "$3" "cut $node 1"
		path_command "$1" "$node" "$3"
	done
}

# lab_disk_slow NODE|all DISK MS
lab_disk_slow() {
	local nodes node

	check_number "disk-slow: MS" "$3" 0 600000
	need_paths "$1" "$2"
	need_array disk-slow
	for node in "${nodes[@]}"; do
		array_command "$2" "slow $node $3"
	done
}

# lab_disk_bad DISK SECTOR COUNT
lab_disk_bad() {
	need_disk "$1"
	need_array disk-bad
	check_number "disk-bad: SECTOR" "$2" 0 $((LAB_SIZE * 2048 - 1))
	check_number "disk-bad: COUNT" "$3" 1 $((LAB_SIZE * 2048 - 10#$2))
	lab_disk uncache all "$1" # a dirty page would repair the sectors later, and a clean one would hide them
	array_command "$1" "bad $2 $3"
}

# lab_disk_holes DISK HOW MS
lab_disk_holes() {
	need_disk "$1"
	need_array disk-holes
	[[ $2 =~ ^(work|fail|lie)$ ]] || fatal "disk-holes: '$2' is none of work, fail and lie"
	check_number "disk-holes: MS" "$3" 0 600000
	array_command "$1" "holes $2 $3"
}

lab_disk_full() {
	need_disk "$1"
	need_array disk-full
	array_command "$1" full
}

lab_disk_power_loss() {
	need_disk "$1"
	[ "${LAB_ARRAY:-}" = cache ] || fatal "disk-power-loss needs a lab that was started with 'lab up --cache'"
	array_command "$1" power-loss
}

lab_disk_used() {
	need_disk "$1"
	enter rack du -k "$DISKS_DIR/images/$1" | cut -f 1
}

# A power-off waits for delayed requests, which 'lab down' need not do.
end_delays() (
	need_lab
	[ -n "${LAB_ARRAY:-}" ] || return 0
	commands=("${LAB_NODES[@]/#/slow }")
	for disk in "${LAB_ALL_DISKS[@]}"; do
		array_command "$disk" "${commands[@]/%/ 0}" "holes work 0"
	done
)

# Prints the lines of 'lab status' about the array's faults and the memory.
disks_status() {
	local disk

	[ ${#LAB_ALL_DISKS[@]} != 0 ] || return 0
	if [ -n "${LAB_ARRAY:-}" ]; then
		for disk in "${LAB_ALL_DISKS[@]}"; do
			enter rack sed "s/^/disk $disk /" "$DISKS_DIR/array/$disk/control"
		done
	fi
	enter rack df -m --output=used,size "$DISKS_DIR/images" |
		awk 'NR == 2 { print "the disks use " $1 " of " $2 " MiB of memory" }'
}
