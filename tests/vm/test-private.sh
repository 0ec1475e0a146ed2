#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A private disk group on a machine without a cluster, as docs/private.md sets it up: vxha.service and a line in
# /etc/fstab bring its file system back after a reboot, after a power loss, and when its disks come late. No link in
# /dev/disk leads to a snapshot.
#
#	n1 == d1 d2 d3
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

has_file() {
	on n1 "mountpoint /srv; test \"\$(cat /srv/$1)\" = $1"
}

# links_lead_to VOLUME: the file system's UUID and label name that volume. With "none" they name no device.
links_lead_to() {
	on n1 "udevadm settle; for link in /dev/disk/by-uuid/$UUID /dev/disk/by-label/home; do
		[ \"\$(stat -L -c %r \$link 2>/dev/null)\" = \"\$(stat -c %r /dev/vx/dsk/local/$1 2>/dev/null)\" ]; done"
}

# The kernel's flag PF_MEMALLOC_NOIO shows that a process is an I/O flusher.
is_safe_from_reclaim() {
	on n1 "cd /proc/\$(cat /run/vxha/$1.pid); grep '^VmLck:.*[1-9]' status; [ \$((\$(cut -d' ' -f9 stat) & 0x80000)) != 0 ]"
}

# check_snapshot_links DRIVER: a snapshot that is started after its origin, or alone, gets neither link.
check_snapshot_links() {
	check "the volumes are $1 devices" output_has "^/sys/.*/$1" on n1 'realpath /sys/dev/block/$(stat -c %Hr:%Lr /dev/vx/dsk/local/snap)'
	check "the snapshot has the origin's UUID" output_has "^$UUID" on n1 blkid -p -s UUID -o value /dev/vx/dsk/local/snap
	check "it is started last" on n1 'udevadm settle; vxvol -g local stop snap; vxvol -g local start snap'
	expect "the links lead to the origin" links_lead_to home
	check "the origin is stopped" on n1 'systemctl stop srv.mount; udevadm settle; vxvol -g local stop home'
	expect "the links are gone" links_lead_to none
	check "the origin is mounted again" on n1 'vxvol -g local start home; systemctl start srv.mount'
}

UUID=0a0b0c0d-1111-4222-8333-444455556666
vm_start 1 --luns 3 --size 256
check "the packages install" install_packages
check "the LUNs are attached" login_iscsi 10.91.2.254
check "the service starts" on n1 "echo 'disks = /dev/disk/by-id/wwn-*' >>/etc/vxha/vxha.conf
	systemctl disable --now corosync pacemaker; rm -f /etc/corosync/corosync.conf; systemctl enable --now vxha"
check "a private group gets a mirrored file system" on n1 "vxdisksetup -i $(lun 1); vxdisksetup -i $(lun 2); vxdisksetup -i $(lun 3)
	vxdg init local d1=$(lun 1) d2=$(lun 2) d3=$(lun 3); vxassist -g local make home 32m layout=mirror logtype=drl
	mkfs.ext4 -q -U $UUID -L home /dev/vx/dsk/local/home"
check "/etc/fstab mounts it" on n1 'echo "/dev/vx/dsk/local/home /srv ext4 _netdev 0 2" >>/etc/fstab
	systemctl daemon-reload; systemctl start srv.mount; echo first >/srv/first'
expect "vxdctl check finds no error" on n1 vxdctl check
for daemon in vxiod vxconfigd; do
	expect "$daemon is safe from memory reclaim" is_safe_from_reclaim $daemon
done
check "a snapshot is taken" on n1 'vxassist -g local snapstart home; vxassist -g local snapshot home snap'
check_snapshot_links ublkb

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

check "the service restarts with loop devices" on n1 'echo "block_driver = loop" >>/etc/vxha/vxha.conf
	umount /srv; systemctl restart vxha'
check "the mounts are started, as the page says" on n1 systemctl start remote-fs.target
check "the file system is back" has_file second
check_snapshot_links loop

check "the next boot does not log in to the storage" on n1 'iscsiadm -m node -o update -n node.startup -v manual; sync'
check "the machine loses power, and boots" eval 'vm off n1 && vm on n1'
wait_for 600 "the service starts without the group" on n1 'systemctl is-active vxha; [ -z "$(vxdg -q list)" ]'
sleep 100 # longer than systemd waits for an ordinary device
check "the disks come" on n1 iscsiadm -m node --login
wait_for 300 "the file system is mounted without a command" has_file second
