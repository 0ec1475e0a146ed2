# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# alone.sh - n1 as a cluster of one node without Pacemaker, for what needs the guest's kernel but no second node

# alone_prepare PATTERNS: logs in to the LUNs on one path. PATTERNS is the value of "disks" in vxha.conf.
alone_prepare() {
	install_packages && login_iscsi 10.91.2.254 && configure_corosync &&
		on n1 "systemctl start corosync
			printf 'compat = 2\nfencing = unsafe-none\ndisks = $1\n' >/etc/vxha/vxha.conf"
}

# alone_start [DRIVER]: starts the daemons that do not run, and joins.
alone_start() {
	on n1 "sed -i /^block_driver/d /etc/vxha/vxha.conf; echo 'block_driver = ${1:-auto}' >>/etc/vxha/vxha.conf
		for daemon in vxiod vxconfigd vxclustd; do pidof \$daemon >/dev/null || \$daemon; done
		vxclustadm startnode"
}

alone_stop() {
	on n1 'vxclustadm stopnode --timeout 120; vxclustadm daemons --stop'
}

# alone_activate GROUP VOLUME [MODE]: returns when the volume has its block device.
alone_activate() {
	retry 120 on n1 vxdg -g "$1" set "activation=${3:-sw}" && retry 120 on n1 test -b "/dev/vx/dsk/$1/$2"
}

# kernel_name NODE DEVICE: prints a name such as ublkb0.
kernel_name() {
	on "$1" "basename \$(realpath /sys/dev/block/\$(stat -c %Hr:%Lr $2))"
}
