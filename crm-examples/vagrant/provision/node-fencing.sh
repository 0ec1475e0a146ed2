# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# node-fencing.sh - the part of node.sh that lets a fenced node reset itself: sbd, or a check of its reservation key

# VirtualBox has no watchdog. The kernel's softdog cannot reset a kernel that hangs, so it is the last resort.
ensure_watchdog() {
	[ ! -e /dev/watchdog ] || return 0
	say "This machine has no watchdog; using softdog, which is good enough for a lab only."
	write_file /etc/modules-load.d/vxha-lab.conf <<<softdog
	modprobe softdog
}

format_sbd_disk() {
	local device=/dev/mapper/sbd
	! sbd -d $device dump >/dev/null 2>&1 || return 0
	[ "$NODE_INDEX" = 0 ] || die "$device is no sbd disk yet. Run node.sh on ${NODE_NAMES[0]} first."
	cmp -s -n 1M $device /dev/zero || die "$device ($SBD_DISK) holds data, or cannot be read. Give SBD_DISK an empty disk."
	sbd -d $device -1 "$WATCHDOG_S" -4 "$MSGWAIT_S" create
}

prepare_sbd() {
	# A node that boots quickly must not come back while the others still wait for the end of its fencing.
	local delay_s=$((TOKEN_S + CONSENSUS_S + MSGWAIT_S)) device=
	if ! is_local; then
		format_sbd_disk
		device=SBD_DEVICE=/dev/mapper/sbd
	fi
	write_file /etc/default/sbd <<-EOF
		${device:-# Without a device, sbd fences with the watchdog alone.}
		SBD_PACEMAKER=yes
		SBD_STARTMODE=always
		SBD_DELAY_START=$delay_s
		SBD_WATCHDOG_DEV=/dev/watchdog
		SBD_WATCHDOG_TIMEOUT=$WATCHDOG_S
		SBD_TIMEOUT_ACTION=flush,reboot
		SBD_MOVE_TO_ROOT_CGROUP=auto
		SBD_SYNC_RESOURCE_STARTUP=yes
		SBD_OPTS="-I $((5 * SLOW))"
	EOF
	write_file /etc/systemd/system/sbd.service.d/vxha-lab.conf <<-EOF
		[Unit]
		After=multipathd.service open-iscsi.service

		[Service]
		TimeoutStartSec=$((delay_s + 180))
	EOF
	enable_units sbd.service
}

# fence_mpath only takes the disks from a node. The watchdog daemon resets the node when its key is gone.
prepare_key_check() {
	local changed=
	disable_unit sbd.service
	mkdir -p /etc/watchdog.d
	ln -sf /usr/share/cluster/fence_mpath_check_hardreboot /etc/watchdog.d/
	# The check also fails while no disk can be read, so it tries again before it resets the node.
	write_file /etc/sysconfig/stonith <<<$'retry=1\nretry-sleep=2'
	if update_block /etc/watchdog.conf <<-EOF; then changed=yes; fi
		watchdog-device = /dev/watchdog
		watchdog-timeout = $((60 * SLOW))
		interval = $((15 * SLOW))
		test-timeout = $((120 * SLOW))
	EOF
	enable_units watchdog.service
	[ -z "$changed" ] || systemctl stop watchdog
	systemctl start watchdog
}

prepare_fencing() {
	ensure_watchdog
	if [ "$FENCE" = sbd ]; then prepare_sbd; else prepare_key_check; fi
}
