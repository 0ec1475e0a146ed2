# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# verbs.sh - the verbs for a lab that is up

# Reads what 'lab up' chose; LAB_NODES and the like are known afterwards.
need_lab() {
	is_up || fatal "lab '$LAB' is not up"
	# shellcheck disable=SC1091
	. "$LAB_STATE/conf"
}

# Sets node to the name of what the user calls $1: a name or an id.
need_node() {
	local name id=0

	need_lab
	for name in "${LAB_NODES[@]}"; do
		id=$((id + 1))
		if [ "$1" = "$name" ] || [ "$1" = "$id" ]; then
			node=$name
			return
		fi
	done
	fatal "no node '$1' (there are: ${LAB_NODES[*]})"
}

need_on() {
	need_node "$1"
	[ "$(ask status "$node")" = on ] || fatal "node $node is off"
}

# Tests call it ten times a second: it starts nothing else. labctl says what is wrong with the node.
lab_run() {
	local node=$1

	[[ ! $1 =~ ^[1-9][0-9]?$ ]] || node=${ALL_NAMES[$1 - 1]:-$1}
	shift
	exec "$LAB_BIN/labctl" enter "$LAB_STATE/power.sock" "$node" "$@"
}

lab_crash() {
	local node

	need_on "$1"
	ask off "$node"
}

lab_boot() {
	local node

	need_node "$1"
	[ "$(ask status "$node")" = off ] || fatal "node $node is on"
	ask on "$node"
}

lab_product() {
	local node folder=$2

	need_node "$1"
	[[ $folder == /* ]] || folder=$LAB_TREE/$folder
	[ -d "$folder/root/usr" ] || fatal "$folder/root/usr is not there (make stage)"
	[ ! -d "$LAB_STATE/product-$node" ] || fatal "node $node has got a product of its own already"
	copy_product "$folder" "$LAB_STATE/product-$node"
}

lab_autoboot() {
	need_lab
	case $1 in
	on | off) ask autoboot "$1" ;;
	*) usage_error "autoboot is 'on' or 'off'" ;;
	esac
}

lab_fence() {
	local node other

	need_on "$1"
	[ -n "$LAB_PACEMAKER" ] || fatal "this lab has no Pacemaker (lab up --pacemaker)"
	for other in "${LAB_NODES[@]}"; do
		if [ "$other" != "$node" ] && [ "$(ask status "$other")" = on ]; then
			enter "$other" stonith_admin --reboot "$node" --timeout $((60 + LAB_SLACK))
			return
		fi
	done
	fatal "no other node is on that could fence $node"
}

lab_cable() {
	local node=$1

	need_lab
	[ "$1" = qnetd ] && [ -n "${LAB_QDEVICE:-}" ] || need_node "$1"
	enter rack ip link set dev "v$node" "$2"
	[ "$LAB_LOCAL" = 0 ] || [ "$1" = qnetd ] || enter rack ip link set dev "x$node" "$2"
}

lab_cut_data() {
	local node

	need_node "$1"
	[ "$LAB_LOCAL" != 0 ] || fatal "cut-data needs a lab that was started with 'lab up --local-disks'"
	enter rack ip link set dev "x$node" down
}

lab_signal() {
	local node

	need_on "$1"
	enter "$node" "$LAB_DIR/lib/signal" "$2" "$3"
}

lab_wait_for() {
	local limit=$1 deadline
	shift

	check_number "wait-for" "$limit" 1 86400
	limit=$((limit + $(slack_of "$LAB_STATE")))
	deadline=$((SECONDS + limit))
	until "$@" >/dev/null 2>&1; do
		if [ "$SECONDS" -ge "$deadline" ]; then
			echo "lab: not true after $limit s: $*" >&2
			return 1
		fi
		sleep 0.1
	done
}

disks_of() {
	[ ! -e "$LAB_STATE/disks" ] || awk -v n="$1" '$1 == n { print $2 }' "$LAB_STATE/disks"
}

lab_logs() {
	local node

	need_lab
	if [ $# -gt 0 ]; then
		need_node "$1"
		set -- "$node"
	else
		set -- "${LAB_NODES[@]}"
		echo "===== power switch ====="
		cat "$LAB_STATE/rack.log"
		if [ -n "${LAB_QDEVICE:-}" ]; then
			echo "===== qnetd ====="
			cat "$LAB_STATE/qnetd.log"
		fi
	fi
	for node in "$@"; do
		enter rack "$LAB_DIR/lib/node-logs" "$node" "$LAB_STATE/rack/nodes/$node"
	done
}

cable_of() {
	if enter rack ip -o link show dev "v$1" | grep -q '[<,]UP[,>]'; then echo ok; else echo cut; fi
}

lab_status() {
	local name id=0 power cable seen failed disk protected=()

	if ! is_up; then
		echo "lab '$LAB' is not up"
		return 1
	fi
	need_lab
	printf '%-5s %-3s %-6s %-6s %-8s %s\n' NODE ID POWER CABLE MEMBERS 'FAILED DISKS'
	for name in "${LAB_NODES[@]}"; do
		id=$((id + 1))
		power=$(ask status "$name")
		cable=$(cable_of "$name") failed='' seen=-
		[ "$power" = off ] || seen=$(members "$name")
		for disk in $(disks_of "$name"); do
			case $(path_command state "$name" "$disk") in
			ok) ;;
			read-only) protected+=("disk $disk refuses the writes of node $name") ;;
			*) failed="$failed $disk" ;;
			esac
		done
		printf '%-5s %-3s %-6s %-6s %-8s %s\n' "$name" "$id" "$power" "$cable" "$seen" \
			"${failed:- -}"
	done
	[ -z "${LAB_QDEVICE:-}" ] || printf '%-5s %-3s %-6s %-6s %-8s %s\n' qnetd - on "$(cable_of qnetd)" - ' -'
	echo "autoboot is $(ask list | sed 's/^autoboot=\([^ ]*\).*/\1/');" \
		"disks: ${#LAB_ALL_DISKS[@]} of $LAB_SIZE MiB"
	[ ${#protected[@]} = 0 ] || printf '%s\n' "${protected[@]}"
	disks_status
}
