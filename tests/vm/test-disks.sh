#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Disks under udev, multipath and LVM: the names of a disk, claims, a PV on a volume, and a map that appears late.
#
#	n1, n2 == san1, san2 == LUNs 1 and 2 (group data), 3 and 4 (whose map names are swapped on n2)
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

# bind_names NODE LUN-OF-MPATHA LUN-OF-MPATHB
bind_names() {
	local a b

	a=$(lun "$2") b=$(lun "$3")
	on "$1" "mkdir -p /etc/multipath; printf 'mpatha 3%s\nmpathb 3%s\n' ${a#*wwn-0x} ${b#*wwn-0x} >/etc/multipath/bindings"
}

uses_only_maps() {
	on "$1" 'ls -l /proc/$(pidof vxiod)/fd | grep -E "/dev/(sd|dm-)" | tee /dev/stderr | grep -c /dev/sd | grep -qx 0'
}

# paths_are NODE COUNT: so many paths are usable.
paths_are() {
	[ "$(on "$1" multipathd show paths raw format %t | tee /dev/stderr | grep -c active)" = "$2" ]
}

# group_of NODE LUN
group_of() {
	on "$1" vxdisk --json list "$(lun "$2")" | jq -r '.disks[0] | if .group == "" then "-" else .group end'
}

# path_of NODE LUN: one of the LUN's paths, such as sdc.
path_of() {
	on "$1" "ls /sys/block/\$(basename \$(realpath $(lun "$2")))/slaves | head -n 1"
}

# is_refused NODE 'COMMAND': the command fails because the disk is busy.
is_refused() {
	on "$1" "if $2 >/tmp/said 2>&1; then cat /tmp/said; exit 1; fi; cat /tmp/said
		grep -qiE 'busy|exclusively|in use|multipath component' /tmp/said"
}

# The freeze of the last change of membership, in milliseconds.
last_freeze_ms() {
	on "$1" vxclustadm -v nodestate | sed -n 's/.*freeze=\([0-9]*\)ms.*/\1/p' | tail -n 1
}

check_freeze() {
	local freeze_ms

	freeze_ms=$(last_freeze_ms n1)
	note "I/O was frozen for $freeze_ms ms"
	expect "$1 does not wait for a read of the suspended volume" test "$freeze_ms" -lt 10000
}

vm_start 2 --luns 4 --size 512
check "the packages install" install_packages
bind_names n1 3 4
bind_names n2 4 3
check "each LUN has a map with two paths" attach_luns
check "Corosync is configured" configure_corosync
check "Pacemaker has all nodes" start_pacemaker
check "the power switch is the fence device" add_power_fencing
check "all nodes join" start_vxha '{wwn,lvm}-*'
check "a shared group is made" make_group data 1 2
for daemon in vxclustd vxiod vxconfigd; do
	expect "$daemon is exempt from the OOM killer" on_all "grep -x -e -1000 /proc/\$(pidof $daemon)/oom_score_adj"
done

# A name means the disk that has it on the node where the command is typed.
slave=$(on n1 vxclustadm nidmap | awk '/Slave/ { print $1 }')
if [ "$slave" = n1 ]; then meant=3 other=4; else meant=4 other=3; fi
check "mpatha is LUN $meant on the slave" on "$slave" "[ /dev/mapper/mpatha -ef $(lun $meant) ]"
check "the slave makes a group of its mpatha" on "$slave" \
	'vxdisk setup dm-name-mpatha dm-name-mpathb; vxdg -s init maps m1=dm-name-mpatha'
expect "the group has the slave's mpatha" test "$(group_of "$slave" $meant)" = maps
expect "the master's mpatha is still free" test "$(group_of "$slave" $other)" = -

wwn=$(basename "$(lun $other)") path=$(path_of "$slave" $other)
for name in "$wwn" "scsi-3${wwn#wwn-0x}" "dm-uuid-mpath-3${wwn#wwn-0x}" mpathb /dev/mapper/mpathb "$path" "/dev/$path"; do
	expect "setup and adddisk take the name $name" on "$slave" "vxdisk setup $name; vxdg -g maps adddisk m2=$name
		vxdisk -q list $wwn | grep -w maps; vxdg -g maps rmdisk m2"
done

# Other tools refuse the disks of a group, also on the node that has nothing mounted.
check "a block volume is made" make_volume data fs 8m block=on
check "n1 mounts it" on n1 'mkfs.ext4 -q /dev/vx/blk/data/fs; mount /dev/vx/blk/data/fs /mnt; echo kept >/mnt/file'
wait_for 600 "both nodes have the group" runs_everywhere vxdg-data
for device in "$(lun 1)" "/dev/$(path_of n2 2)"; do
	for tool in 'pvcreate -y' mkfs.xfs mkfs.ext4 'wipefs -a'; do
		expect "n2 refuses $tool $device" is_refused n2 "$tool $device"
	done
done
check "both labels are intact" test "$(group_of n2 1) $(group_of n2 2)" = 'data data'
check "the file system is intact" on n1 'umount /mnt; fsck.ext4 -fn /dev/vx/blk/data/fs'

# Without the package's rules, udev links a PV on a volume in /dev/disk/by-id, where vxha looks for disks.
check "a volume becomes an LVM physical volume" on n1 'pvcreate -y /dev/vx/blk/data/fs
	ln -s /dev/null /etc/udev/rules.d/61-vxha.rules; udevadm control --reload
	udevadm trigger --settle --name-match=/dev/block/$(stat -Lc %Hr:%Lr /dev/vx/blk/data/fs)'
check "the scan's pattern matches it" on n1 'ls /dev/disk/by-id/lvm-pv-uuid-*'
expect "vxdisk does not offer it as a disk" on n1 'vxdisk scandisks; vxdisk list >/tmp/said; cat /tmp/said
	! grep -E "lvm-pv|loop|ublk" /tmp/said'
check "n2 leaves" on n2 systemctl stop pacemaker
check_freeze "the leave"

# n2 comes back as a node on which multipathd has never run. Then multipathd starts, and each path fails in turn.
check "n2 has no maps" on n2 'systemctl stop multipathd multipathd.socket; multipath -F; rm /etc/multipath/wwids
	udevadm trigger --settle --subsystem-match=block'
check "n2 starts again" on n2 systemctl start pacemaker
wait_for 600 "n2 has the group again" runs_everywhere vxdg-data
check_freeze "the join"
check "a mirrored volume is made" make_volume data vol1 16m
check "n2 writes" writer_start n2 data vol1
check "vxiod uses single paths there" not uses_only_maps n2
check "multipathd starts" on n2 systemctl start multipathd
wait_for 120 "it makes all maps beside the running vxha" paths_are n2 $((2 * LUNS))
wait_for 180 "vxiod moves to the maps" uses_only_maps n2
for net in san1 san2; do
	vm cut n2 $net
	wait_for 300 "n2 has lost its paths on $net" paths_are n2 "$LUNS"
	check "n2 writes on the other paths" writer_advances n2 vol1
	vm heal n2 $net
	wait_for 300 "the paths are back" paths_are n2 $((2 * LUNS))
done
check "no mirror was detached" volume_in_sync data vol1
check "n2 saw no I/O error" writer_stop n2 vol1
check "no acknowledged write is lost" writes_intact n1 data vol1
check_is "no node was fenced" 0 "$(fence_count)"
