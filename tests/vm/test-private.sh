#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A private disk group on a machine without a cluster, as docs/private.md sets it up: vxha.service and a line in
# /etc/fstab bring its file system back after a reboot and after a power loss.
#
#	n1 == d1 d2
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

has_file() {
	on n1 "mountpoint /srv; test \"\$(cat /srv/$1)\" = $1"
}

vm_start 1 --luns 2 --size 256
check "the packages install" install_packages
check "the LUNs are attached" login_iscsi 10.91.2.254
check "the service starts" on n1 "echo 'disks = /dev/disk/by-id/wwn-*' >>/etc/vxha/vxha.conf
	systemctl disable --now corosync pacemaker; rm -f /etc/corosync/corosync.conf; systemctl enable --now vxha"
check "a private group gets a mirrored file system" on n1 "vxdisksetup -i $(lun 1); vxdisksetup -i $(lun 2)
	vxdg init local d1=$(lun 1) d2=$(lun 2); vxassist -g local make home 32m layout=mirror logtype=drl
	mkfs.ext4 -q /dev/vx/dsk/local/home"
check "/etc/fstab mounts it" on n1 'uuid=$(blkid -p -s UUID -o value /dev/vx/dsk/local/home)
	echo "UUID=$uuid /srv ext4 _netdev,x-systemd.requires=vxha.service,x-systemd.device-timeout=10min 0 2" >>/etc/fstab
	systemctl daemon-reload; systemctl start srv.mount; echo first >/srv/first'
expect "vxdctl check finds no error" on n1 vxdctl check

on n1 systemctl reboot || true
wait_for 600 "the machine shuts down" output_has '^n1 +off' vm status
check "it boots" vm on n1
wait_for 600 "the file system is mounted, with its file" has_file first
expect "the shutdown was clean" not on n1 'journalctl -b | grep -E "recovering journal|recovery complete"'
expect "no unit has failed" not on n1 'systemctl --failed --no-legend | grep -E "vxha|srv"'

check "another file is written" on n1 'echo second >/srv/second; sync'
check "the machine loses power, and boots" eval 'vm off n1 && vm on n1'
wait_for 600 "the file system is mounted, with both files" has_file second
wait_for 300 "the mirrors are in sync" on n1 vxvol -g local verify home

check "the service restarts" on n1 'systemctl restart vxha'
check "the mounts are started, as the page says" on n1 systemctl start remote-fs.target
check "the file system is back" has_file second
