# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# guest.sh - one guest: its qemu, its saved state and its ssh connection

guest_is_on() {
	is_running "$STATE/$1/pid"
}

guest_state() {
	if ! guest_is_on "$1"; then
		echo off
	elif [ -e "$STATE/$1/paused" ]; then
		echo paused
	else
		echo on
	fi
}

# guest_start NODE [QEMU-OPTION...]. With -no-reboot a reset ends qemu, which the host can see.
guest_start() {
	local node=$1 dir=$STATE/$1 index options=(-accel 'tcg,tb-size=512' -cpu Nehalem)
	# norandmaps lets qemu reuse translated code, which halves the time to start a program.
	local kernel=(root=/dev/vda rw console=ttyS0 loglevel=4 "systemd.hostname=$node" fsck.mode=skip tsc=reliable
		systemd.default_timeout_start_sec=600 norandmaps mitigations=off init_on_alloc=0 audit=0 cryptomgr.notests)
	shift

	[ "$ACCEL" = tcg ] || options=(-accel kvm -cpu host)
	for index in "${!NETWORKS[@]}"; do
		options+=(-netdev "tap,id=net$index,ifname=$node-${NETWORKS[index]},script=no,downscript=no"
			-device "virtio-net-pci,netdev=net$index,mac=52:54:00:00:0$index:0${node#n},romfile=")
	done
	guest_forget_connection "$node"
	rm -f "$dir/paused"
	in_lab qemu-system-x86_64 "${options[@]}" -name "$LAB-$node" -m "${VM_MEMORY:-1024}" -nodefaults -display none -no-reboot \
		-daemonize -pidfile "$dir/pid" -qmp "unix:$dir/qmp,server=on,wait=off" \
		-chardev "file,id=console,path=$dir/console,append=on" -serial chardev:console \
		-kernel "$CACHE/vmlinuz" -initrd "$CACHE/initrd" -append "${kernel[*]}" \
		-drive "if=none,id=root,file=$dir/root.qcow2,cache=unsafe" -device "virtio-blk-pci,drive=root,serial=$node" \
		-virtfs "local,path=$STATE/share,mount_tag=share,security_model=none" \
		-device virtio-rng-pci -device i6300esb -action watchdog=reset "$@" </dev/null 9>&-
}

# guest_monitor NODE COMMAND: runs a command of qemu's monitor and prints the reply.
guest_monitor() {
	local line replies=0

	coproc QMP { socat - "UNIX-CONNECT:$STATE/$1/qmp"; }
	jq -nc --arg line "$2" '{execute: "qmp_capabilities"},
		{execute: "human-monitor-command", arguments: {"command-line": $line}}' >&"${QMP[1]}"
	while [ $replies -lt 2 ] && read -r -t 300 line <&"${QMP[0]}"; do
		[[ $line != '{"return"'* ]] || replies=$((replies + 1))
	done
	kill "$QMP_PID" 2>/dev/null || true
	wait "$QMP_PID" 2>/dev/null || true
	[ $replies = 2 ] || fatal "The qemu of $1 did not answer '$2'."
	jq -j .return <<<"$line"
}

guest_run() {
	local node=$1 command ssh=(ssh)
	shift

	[ "$(guest_state "$node")" = on ] || { echo "vm: $node is $(guest_state "$node")." >&2 && return 255; }
	case $# in
	0) command=() ;;
	1) command=("set -e; $1") ;;
	*) command=("${*@Q}") ;;
	esac
	[ -z "${VM_RUN_LIMIT:-}" ] || ssh=(timeout --foreground "$VM_RUN_LIMIT" ssh)
	in_lab "${ssh[@]}" -F none -i "$CACHE/key" -o BatchMode=yes -o StrictHostKeyChecking=no \
		-o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -o KexAlgorithms=curve25519-sha256 \
		-o ConnectTimeout=60 -o ServerAliveInterval=10 -o ServerAliveCountMax=9 \
		-o ControlMaster=auto -o "ControlPath=$STATE/$node/ssh" -o ControlPersist=yes \
		"root@10.91.0.${node#n}" "${command[@]}" 9>&-
}

guest_forget_connection() {
	timeout 10 ssh -F none -O exit -S "$STATE/$1/ssh" "$1" 2>/dev/null || true
	rm -f "$STATE/$1/ssh"
}

guest_answers() {
	guest_is_on "$1" || fatal "The qemu of $1 has ended: $(tail -n 5 "$STATE/$1/console")"
	guest_run "$1" true </dev/null 2>/dev/null
}

guest_wait() {
	retry 900 guest_answers "$1" || fatal "$1 does not answer. See $STATE/$1/console."
}

guest_off() {
	end_process "$STATE/$1/pid"
	guest_forget_connection "$1"
	log_event "$1 is off"
}

guest_boot() {
	! guest_is_on "$1" || fatal "$1 is on already."
	log_event "$1 boots"
	guest_start "$1"
	guest_wait "$1"
}

guest_pause() {
	guest_is_on "$1" || fatal "$1 is off."
	guest_monitor "$1" stop
	touch "$STATE/$1/paused"
	log_event "$1 is paused"
}

guest_resume() {
	guest_is_on "$1" || fatal "$1 is off."
	guest_monitor "$1" cont
	rm -f "$STATE/$1/paused"
	log_event "$1 is resumed"
}

# guest_save NODE DIRECTORY: boots the node from the image, and keeps its memory and its disk.
guest_save() {
	local node=$1 saved=$2

	qemu-img create -q -f qcow2 -b "$CACHE/$IMAGE.raw" -F raw "$STATE/$node/root.qcow2"
	guest_boot "$node"
	guest_run "$node" 'systemctl is-system-running --wait >/dev/null || true; modprobe -a 9p 9pnet_virtio; sync' </dev/null
	guest_forget_connection "$node"
	mkdir -p "$saved"
	guest_monitor "$node" stop
	guest_monitor "$node" 'migrate_set_parameter max-bandwidth 10G'
	guest_monitor "$node" "migrate -d \"exec:cat >$saved/memory\""
	RETRY_PAUSE=0.5 retry 300 guest_reports "$node" 'info migrate' 'tatus:[[:space:]]*completed' ||
		fatal "$node was not saved."
	guest_off "$node"
	cp "$STATE/$node/root.qcow2" "$saved/root.qcow2"
	touch "$saved/complete"
}

guest_reports() {
	[[ $(guest_monitor "$1" "$2") =~ $3 ]]
}

# A saved guest fits only the qemu and the devices with which it was saved.
guest_load() {
	local node=$1 saved

	saved=$CACHE/saved/$IMAGE-$node-$ACCEL-$({ qemu-system-x86_64 --version && declare -f guest_start; } | md5sum | cut -c 1-8)
	mkdir -p "$CACHE/saved"
	{
		flock 9
		[ -e "$saved/complete" ] || guest_save "$node" "$saved"
	} 9>"$saved.lock"
	qemu-img create -q -f qcow2 -b "$saved/root.qcow2" -F qcow2 "$STATE/$node/root.qcow2"
	guest_start "$node" -incoming "exec:cat $saved/memory"
	RETRY_PAUSE=0.5 retry 300 guest_reports "$node" 'info status' 'paused.?$' || fatal "$node was not restored."
	guest_monitor "$node" cont
	guest_wait "$node"
}

# Brings the node to its first state, whether it is on or off.
guest_restore() {
	local node=$1

	mkdir -p "$STATE/$node"
	! guest_is_on "$node" || guest_off "$node"
	if [[ $IMAGE = /* ]]; then
		qemu-img create -q -f qcow2 -b "$IMAGE" -F raw "$STATE/$node/root.qcow2"
		guest_boot "$node"
	else
		guest_load "$node"
	fi
	# qemu saves no guest that has the share mounted.
	guest_run "$node" "date -s @$EPOCHREALTIME >/dev/null; mkdir /share
		echo 'share /share 9p trans=virtio,msize=262144,nofail 0 0' >>/etc/fstab; mount /share
		cp /share/bin/* /usr/sbin/; sync" </dev/null
	log_event "$node is restored"
}
