# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# host.sh - the parts of a lab that are not emulated: networks, iSCSI target, qnetd and power switch

in_lab() {
	ip netns exec "$NAMESPACE" "$@"
}

log_event() {
	echo "$(date +%T.%1N) $*" >>"$STATE/events.log"
}

# start_daemon NAME COMMAND...
start_daemon() {
	setsid ip netns exec "$NAMESPACE" "${@:2}" >>"$STATE/$1.log" 2>&1 </dev/null &
	echo $! >"$STATE/$1.pid"
	disown
}

# is_running PID-FILE: a process id that was reused outside the lab does not count.
is_running() {
	local pid

	read -r pid 2>/dev/null <"$1" && [ "/proc/$pid/ns/net" -ef "/run/netns/$NAMESPACE" ]
}

# Returns when the last thread of the process has ended, so that it can send nothing more.
end_process() {
	local pid

	if is_running "$1" && read -r pid <"$1"; then
		kill -KILL "$pid" 2>/dev/null || true
		RETRY_PAUSE=0.1 retry 60 has_ended "$pid" || fatal "Process $pid ($1) does not end."
	fi
	rm -f "$1"
}

has_ended() {
	! grep -qs '^State:.[^Z]' "/proc/$1"/task/*/status
}

network_start() {
	local index net node

	ip netns add "$NAMESPACE"
	for index in "${!NETWORKS[@]}"; do
		net=${NETWORKS[index]}
		echo "link add $net address 52:54:00:00:0$index:fe type bridge mcast_snooping 0"
		echo "address add 10.91.$index.254/24 dev $net"
		echo "link set $net up"
		for node in $NODES; do
			echo "tuntap add $node-$net mode tap"
			echo "link set $node-$net master $net up"
		done
	done | ip -n "$NAMESPACE" -batch -
	ip -n "$NAMESPACE" link set lo up
}

namespace_is_empty() {
	local pids

	mapfile -t pids < <(ip netns pids "$NAMESPACE")
	[ ${#pids[@]} = 0 ] || { kill -KILL "${pids[@]}" 2>/dev/null; false; }
}

# Every process of the lab is in its namespace.
network_stop() {
	[ -e "/run/netns/$NAMESPACE" ] || return 0
	RETRY_PAUSE=0.2 retry 60 namespace_is_empty || fatal "Processes of the lab $LAB do not end."
	ip netns delete "$NAMESPACE"
}

need_network() {
	[[ " ${NETWORKS[*]} " = *" $1 "* ]] || fatal "There is no network $1. There are: ${NETWORKS[*]}."
}

# The guest keeps its carrier, as when a switch further away fails.
network_cut() {
	need_network "$2"
	ip -n "$NAMESPACE" link set "$1-$2" nomaster
	log_event "$1 is cut from $2"
}

network_heal() {
	need_network "$2"
	ip -n "$NAMESPACE" link set "$1-$2" master "$2"
	log_event "$1 is back on $2"
}

# target_start MIB. tgt derives a LUN's WWN from the numbers of the target and the LUN.
target_start() {
	local number

	start_daemon tgtd tgtd --foreground --nr_iothreads 4 --iscsi portal=10.91.2.254:3260,portal=10.91.3.254:3260
	RETRY_PAUSE=0.2 retry 60 tgtadm --mode system --op show >/dev/null 2>&1 || fatal "tgtd does not start."
	tgtadm --mode target --op new --tid 1 --targetname "$TARGET_NAME"
	for number in $(seq "$LUNS"); do
		truncate -s "$1M" "$(lun_file "$number")"
		tgtadm --mode logicalunit --op new --tid 1 --lun "$number" --backing-store "$(lun_file "$number")"
	done
	tgtadm --mode target --op bind --tid 1 --initiator-address ALL
}

qnetd_start() {
	is_running "$STATE/qnetd.pid" || start_daemon qnetd corosync-qnetd -f -s off -4 -l "$HOST_ADDRESS" \
		-S "lock_file=$STATE/qnetd.lock,local_socket_file=$STATE/qnetd.sock"
}

power_switch_start() {
	LAB=$LAB start_daemon power socat -t 90 "TCP-LISTEN:7000,bind=$HOST_ADDRESS,fork,reuseaddr" \
		"EXEC:$VM_DIR/vm power-switch"
}

# Answers one request of fence_vxlab. A fenced guest stays off, because a boot would take CPU time from the others.
power_switch_serve() {
	local action node

	read -r action node
	if [ "$action" = list ]; then
		for node in $NODES; do
			if guest_is_on "$node"; then printf '%s=on ' "$node"; else printf '%s=off ' "$node"; fi
		done
		echo
		return
	fi
	[[ " $NODES " = *" $node "* ]] || return 1
	case $action in
	status) if guest_is_on "$node"; then echo on; else echo off; fi ;;
	off | reboot) log_event "$node is fenced" && guest_off "$node" && echo off ;;
	on) echo off ;;
	esac
}
