# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016 # the guests expand what is in single quotes
#
# package-parts.sh - the parts of test-package.sh. Each begins and ends with both nodes as members and no volume in use.

BLOCK=/dev/vx/blk/data/blk

# mark_is NODE DEVICE TEXT: what lsblk shows as the type and the label.
mark_is() {
	[ "$(on "$1" "lsblk -dno FSTYPE,LABEL $2" | tee /dev/stderr | xargs)" = "$3" ]
}

# Shell text: sets $loop to the kernel's name of the block device.
FIND_LOOP="loop=\$(lsblk -dnpo KNAME $BLOCK)"

# replay NODE: udev sees the block device as when it has just been attached (md acts on "add", LVM on "change").
replay() {
	on "$1" "$FIND_LOOP"'; udevadm settle; for action in add change; do udevadm trigger --settle --action $action $loop; done
		udevadm settle
		while systemctl list-jobs | grep -q lvm-activate || systemctl -q is-active "lvm-activate-*"; do sleep 1; done'
}

# with_rules NODE yes|no
with_rules() {
	if [ "$2" = no ]; then
		on "$1" 'ln -s /dev/null /etc/udev/rules.d/61-vxha.rules; udevadm control --reload'
	else
		on "$1" 'rm /etc/udev/rules.d/61-vxha.rules; udevadm control --reload'
	fi
}

part_marks() {
	local node free

	free=$(lun 3)
	for node in $NODES; do
		wait_for 120 "$node: the map of a member disk has the mark and the group" mark_is "$node" "$(lun 1)" 'vxha_member data'
	done
	expect "the paths stay with multipath" on n2 "udevadm trigger --settle --action add /dev/sd?
		[ \$(lsblk -dno FSTYPE /dev/sd? | grep -cx mpath_member) = 6 ]"
	expect "a free disk has no mark" mark_is n1 "$free" ''
	check "vxdisk setup takes it" on n1 vxdisk setup "$free"
	for node in $NODES; do
		wait_for 120 "$node: it gets the mark" mark_is "$node" "$free" vxha_member
	done
	expect "the mark stays while the map is suspended, and the probe gives up on it" on n1 "
		map=\$(readlink -f $free); dmsetup suspend \$map
		udevadm trigger --settle \$map; type=\$(lsblk -dno FSTYPE \$map)
		said=\$(timeout 60 /usr/lib/udev/vxha_id \$map 2>&1) || true
		dmsetup resume \$map; echo \"\$type, \$said\"; [[ \$type = vxha_member && \$said = *'does not answer'* ]]"
	check "the label is erased on n1" on n1 dd if=/dev/zero "of=$free" bs=4k count=2 oflag=direct
	for node in $NODES; do
		wait_for 120 "$node: the mark goes" mark_is "$node" "$free" ''
	done
}

# Each case has a control without the rules, which shows that udev would activate the thing.
part_stacks() {
	check "n1 makes a volume group on the volume" on n1 "$FIND_LOOP"'; vgcreate -q -s 1m vg $loop; lvcreate -q -an -Zn -L 4m -n lv vg'
	check "udev on n2 sees the volume" replay n2
	expect "LVM is not activated there" on n2 '[ ! -e /dev/vg/lv ]'
	expect "lsblk shows the physical volume" on n2 "$FIND_LOOP"'; lsblk -dno FSTYPE $loop | grep -x LVM2_member'
	expect "it can be activated by hand" on n2 'vgchange -q -ay vg; [ -e /dev/vg/lv ]; vgchange -q -an vg'
	with_rules n2 no && replay n2
	wait_for 120 "control: without the rules udev activates it" on n2 '[ -e /dev/vg/lv ]'
	with_rules n2 yes
	check "the volume group is deactivated" on n2 'udevadm settle; vgchange -q -an vg'

	check "n1 makes an array on the volume" on n1 "$FIND_LOOP"'; wipefs -qa $loop; udevadm settle
		mdadm -q --create /dev/md9 --run -l 1 -n 2 --homehost any $loop missing; udevadm settle; mdadm -q --stop /dev/md9'
	check "udev on n2 sees the volume" replay n2
	expect "md is not assembled there" on n2 '! grep -sE "loop|ublk" /proc/mdstat'
	with_rules n2 no && replay n2
	wait_for 120 "control: without the rules udev assembles it" on n2 'grep -E "loop|ublk" /proc/mdstat'
	with_rules n2 yes
	check "the array is stopped and erased" on n2 "$FIND_LOOP"'; udevadm settle; mdadm -q --stop --scan; wipefs -qa $loop'
}

# Prints what any restart, failure or reconfiguration would change.
cluster_fingerprint() {
	on n1 'pgrep -l -x "vxiod|vxconfigd|vxclustd|corosync|pacemakerd"; vxclustadm -v nodestate | grep epoch=
		cibadmin --query --scope status | grep -c fail-count || true'
}

part_upgrade() {
	local before newer=$STATE/newer

	dpkg-deb -R "$(list_packages)" "$newer"
	sed -i 's/^Version: .*/&.1/' "$newer/DEBIAN/control"
	dpkg-deb -Znone -b "$newer" "$STATE/share/newer.deb" >/dev/null
	check "both nodes write" each_node writer_start data vol1
	before=$(cluster_fingerprint)
	check "a newer package installs on n1" on n1 dpkg -i /share/newer.deb
	expect "the package refuses its removal" on n1 '! dpkg -r vxha 2>/tmp/said; grep "Stop the cluster" /tmp/said; dpkg --verify vxha'
	expect "logrotate gives each daemon a new log" on n1 'logrotate --force /etc/logrotate.d/vxha
		for name in vxiod vxconfigd vxclustd; do
			timeout 60 sh -c "until grep -qs reopened /var/log/vxha/$name.log; do sleep 1; done"
		done'
	check "the old vxiod still attaches a block device" on n1 'vxassist -g data make new 4m block=on
		dd if=/dev/vx/blk/data/new of=/dev/null count=1'
	check "the monitors pass with the new agents" on n1 'for resource in vxclust vxdg-data; do crm_resource -r $resource --force-check; done'
	expect "n1 has seen no restart, failure or reconfiguration" diff <(echo "$before") <(cluster_fingerprint)
	check "no node saw an I/O error" each_node writer_stop vol1
	note "$(writer_summary n1 vol1)"
	check "no acknowledged write is lost" writes_intact n2 data vol1
}

# Leaves on the node an ext4 on LVM on the volume, with a file that is not synced and a process that ignores SIGTERM.
use_by_hand() {
	on "$1" "$FIND_LOOP"'; wipefs -qa $loop; vgcreate -q -y -s 1m vg $loop; lvcreate -q -y -L 16m -n lv vg
		mkfs.ext4 -qF /dev/vg/lv; mkdir -p "/mnt/by hand"; mount /dev/vg/lv "/mnt/by hand"; cd "/mnt/by hand"; echo kept >file
		trap "" TERM HUP; setsid sleep 9999 >/dev/null 2>&1 </dev/null &'
}

was_unmounted() {
	on "$1" 'vgchange -q -ay vg; state=$(dumpe2fs -h /dev/vg/lv); text=$(debugfs -R "cat file" /dev/vg/lv); udevadm settle
		vgchange -q -an vg; echo "$state"; [[ $text = kept && $state != *needs_recovery* ]]'
}

# stopped_in_order NODE FIRST SECOND: in the last boot, the unit FIRST had stopped before the stop of SECOND began.
stopped_in_order() {
	on "$1" "journalctl -b -1 -q -o cat _PID=1 | grep -E '^Stopped $2|^Stopping $3' | tail -n 2 | tee /dev/stderr |
		cut -d ' ' -f 1 | xargs | grep -x 'Stopped Stopping'"
}

ask_reboot() {
	on "$1" 'systemctl --no-block reboot' || [ $? = 255 ] # ssh may end first
}

part_reboot() {
	local began unit

	check "the cluster is enabled at boot" enable_units corosync pacemaker
	check "n2 uses a volume by hand" use_by_hand n2
	expect "outside a shutdown the release script leaves it alone" on n2 \
		'/usr/lib/ocf/resource.d/vxha/.vx-release --leave 3; mountpoint "/mnt/by hand"; vxclustadm nodestate | grep member'
	began=$SECONDS
	check "n2 is told to reboot" ask_reboot n2
	wait_for 600 "n2 goes down" is_off n2
	note "the shutdown took $((SECONDS - began)) s"
	check_is "n2 was not fenced" 0 "$(fence_count)"
	expect "its file system is clean and has the file" was_unmounted n1
	expect "no mirror was detached" volume_in_sync data blk
	check "n2 boots" vm on n2
	wait_for 900 "n2 has the group again without any typing" runs_everywhere vxdg-data
	expect "its join has not activated LVM" on n2 "udevadm settle; [ -b $BLOCK ]; [ ! -e /dev/vg/lv ]"
	for unit in open-iscsi multipathd blk-availability; do
		expect "Pacemaker had stopped before $unit" stopped_in_order n2 pacemaker "$unit"
	done
}

# n2 goes last and in maintenance mode. The agents do not run then, so vxha-shutdown.service has to do the work.
part_cold_boot() {
	local node

	check "the cluster is enabled at boot" enable_units corosync pacemaker
	check "n2 mounts a volume by hand" on n2 "wipefs -qa $BLOCK; mkfs.ext4 -qF $BLOCK; mount $BLOCK /mnt; echo kept >/mnt/file"
	check "n1 is told to reboot" ask_reboot n1
	wait_for 600 "n1 goes down" is_off n1
	wait_for 120 "n2 goes on alone" members_are n2 n2
	check "n2 is in maintenance mode until its reboot" on n2 \
		'crm_attribute --node n2 --name maintenance --update true --lifetime reboot; crm_resource --wait --timeout 20s || true'
	check "n2 is told to reboot" ask_reboot n2
	wait_for 600 "n2 goes down" is_off n2

	check "both nodes boot" vm on n1 n2
	wait_for 900 "the group is active on both without any typing" runs_everywhere vxdg-data
	check_is "no node was fenced" 0 "$(fence_count)"
	expect "the file system is clean" on n1 "dumpe2fs -h $BLOCK >/tmp/state; ! grep needs_recovery /tmp/state"
	expect "the mirrors are in sync" volume_in_sync data blk
	for node in $NODES; do
		expect "$node reads the file" on "$node" "debugfs -R 'cat file' $BLOCK | grep -x kept"
		expect "$node has resynchronized nothing" on "$node" 'vxtask --all list >/tmp/tasks; ! grep RECOV /tmp/tasks'
		expect "$node has marked the disks at its boot" mark_is "$node" "$(lun 1)" 'vxha_member data'
	done
}
