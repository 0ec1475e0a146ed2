# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# settings.sh - the names and addresses of a lab, for 'vm' and the tests
#
# Node N has 10.91.I.N on network I, and the host has 10.91.I.254. Nothing is routed.

: "${LAB:=vm}" "${VM_SUITE:=bookworm}" "${VM_ACCEL:=tcg}" "${VM_TOKEN:=10000}" "${VM_CACHE:=/var/cache/vxha-vm}"
TREE=${VM_DIR%/tests/vm}
STATE=/var/tmp/vxha-vm/$LAB
NAMESPACE=vxha-vm-$LAB
NETWORKS=(admin ring san1 san2)
HOST_ADDRESS=10.91.0.254
TARGET_NAME=iqn.2026-01.example.vxha:lab
export TGT_IPC_SOCKET=$STATE/tgtd

fatal() {
	echo "vm: $*" >&2
	exit 1
}

[[ $LAB =~ ^[A-Za-z0-9][A-Za-z0-9_-]{0,47}$ ]] || fatal "LAB=$LAB: a name has up to 48 letters, digits, '-' and '_'."
[[ $VM_ACCEL = tcg || $VM_ACCEL = kvm ]] || fatal "VM_ACCEL=$VM_ACCEL: choose tcg or kvm."

# Reads what 'vm up' chose.
load_lab() {
	NODES='' SUITE='' IMAGE='' LUNS='' ACCEL='' CACHE=''
	[ -e "$STATE/conf" ] || fatal "The lab $LAB is not up. Start it with 'vm up', or name another in LAB."
	# shellcheck disable=SC1091
	. "$STATE/conf"
}

# lun NUMBER: the path of that LUN in a guest. It is the multipath map, if there is one.
lun() {
	echo "/dev/disk/by-id/wwn-0x60000000000000000e0000000001000$1"
}

# lun_file NUMBER: the same LUN on the host.
lun_file() {
	echo "$STATE/lun$1.raw"
}

# retry SECONDS COMMAND...: repeats the command until it succeeds, with pauses that leave the guests their CPU.
retry() {
	local deadline=$((SECONDS + $1))
	shift

	until "$@"; do
		[ "$SECONDS" -lt "$deadline" ] || return 1
		sleep "${RETRY_PAUSE:-3}"
	done
}

# each_node COMMAND [ARGUMENT...]: runs "COMMAND NODE ARGUMENT..." for all $NODES at once.
each_node() {
	local node pid pids=() status=0

	for node in $NODES; do
		"$1" "$node" "${@:2}" &
		pids+=($!)
	done
	for pid in "${pids[@]}"; do
		wait "$pid" || status=1
	done
	return $status
}
