#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# GFS2 with DLM on a mirrored volume: appends from both nodes, with a bare disk as the control, snapshots, growth
# and a power-off.
#
#	n1, n2 -- /mnt/volume -- data/shared -- LUNs 1 and 2
#	       \- /mnt/bare ------------------- LUN 3
#
# With STORAGE=local, vxha sees LUNs 1 and 3 only on n1, and LUN 2 only on n2. The nodes export them, with TLS. n2 then
# also returns after its power-off, and serves the file system alone.
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

DEVICE=/dev/vx/blk/data/shared
STORAGE=${STORAGE:-san}
[[ $STORAGE = @(san|local) ]] || fatal "STORAGE=$STORAGE is not valid. Choose san or local."

# append_from_all FILE [lock]: sets 'written' and 'lost', which count records.
append_from_all() {
	local counts

	counts=$(on_all "file-load append $1 40 ${2:-}") || return
	written=$(($(paste -sd + <<<"$counts")))
	lost=$((written - $(on n1 "tr -d '\\0' <$1 | grep -E '^n[0-9] [0-9]{12}\$' | sort -u | wc -l")))
}

files_of() {
	wc -l <"$STATE/share/files.$1"
}

has_files() {
	[ "$(files_of "$1")" -ge "$2" ]
}

freeze_count() {
	on_all 'grep "frozen for a snapshot" /var/log/vxha/vxiod.log || true' | wc -l
}

# check_snapshot NODE: both nodes write meanwhile. The totals of a GFS2 lag until it is unmounted, which fsck reports.
check_snapshot() {
	local freezes

	freezes=$(freeze_count)
	cat "$STATE"/share/files.n? >"$STATE/share/before"
	check "$1 takes a snapshot" on "$1" 'vxassist -g data snapwait shared; vxassist -g data snapshot shared snap'
	check_is "one node has frozen the file system" $((freezes + 1)) "$(freeze_count)"
	check "both nodes go on" each_node has_more_files
	check "the snapshot's journals are clean" on "$1" 'fsck.gfs2 -n /dev/vx/dsk/data/snap 2>&1 | tee /tmp/fsck || true
		grep "fsck.gfs2 complete" /tmp/fsck; ! grep -v statfs /tmp/fsck | grep -iE "dirty|replay|not fixed"'
	check "it has the files" on "$1" 'mkdir -p /mnt/snap
		mount -t gfs2 -o lockproto=lock_nolock,locktable=snap /dev/vx/dsk/data/snap /mnt/snap
		file-load verify /mnt/snap /share/before; umount /mnt/snap; udevadm settle'
	check "it is given back" on "$1" vxassist -g data snapback snap
}

has_more_files() {
	retry 300 has_files "$1" $(($(files_of "$1") + 3))
}

size_on() {
	on "$1" 'df --output=size /mnt/volume | tail -n 1'
}

has_grown() {
	[ "$(size_on "$1")" -gt $((old_size + 100000)) ]
}

# use_loop_devices NODE
use_loop_devices() {
	on "$1" 'echo "block_driver = loop" >>/etc/vxha/vxha.conf; crm_standby -v on; crm_resource --wait --timeout 600s
		crm_standby -D' && retry 600 runs_everywhere gfs2-fs
}

start_cluster_san() {
	cluster_start
	check "a shared group is made" make_group data 1 2
}

start_cluster_local() {
	head -c 256 /dev/urandom >"$STATE/share/authkey"
	check "the packages install" install_packages
	check "each node has one path to each LUN" login_iscsi 10.91.2.254
	check "each node has a disk of its own" on_all "mkdir /etc/luns; ln -s $(lun '${HOSTNAME#n}') /etc/luns/disk
		printf 'disks = /etc/luns/*\ndata_encryption = on\n' >>/etc/vxha/vxha.conf
		install -m 400 /share/authkey /etc/corosync/; sync"
	check "Corosync is configured" configure_corosync
	check "Pacemaker has all nodes" start_pacemaker
	check "the power switch is the fence device" add_power_fencing
	check "all nodes join" start_vxha
	check "both nodes export their disks" on_all 'vxdisk setup disk; vxdisk export disk'
	wait_for 120 "n1 sees the disk of n2" on n1 vxdisk list n2_disk
	check "a shared group is made" on n1 vxdg -s -o fss init data d1=disk d2=n2_disk newvolumes=shared
	check "Pacemaker activates it" manage_group data
}

add_third_disk_san() {
	on n1 "vxdisk -f setup $(lun 3); vxdg -g data adddisk d3=$(lun 3)"
}

add_third_disk_local() {
	on n1 "ln -s $(lun 3) /etc/luns/third; vxdctl enable; vxdisk -f setup third; vxdisk export third" &&
		retry 120 on n2 vxdisk list n1_third && on n1 vxdg -g data adddisk d3=third
}

# check_files NODE
check_files() {
	check "$1 has all $(files_of n1) + $(files_of n2) acknowledged files" on "$1" \
		'for journal in /share/files.*; do file-load verify /mnt/volume $journal; done'
}

# n2 has missed the last files of n1. After the standby of n1, it can only read them from its own mirror.
check_return() {
	check "n2 boots" vm on n2
	wait_for 300 "n2 has its disk" on n2 test -b /etc/luns/disk
	check "n2 starts the cluster" on n2 systemctl start pacemaker
	NODES="n1 n2"
	RETRY_PAUSE=5 wait_for 900 "both nodes have mounted the volume" runs_everywhere gfs2-fs
	check "n1 may stop" on n1 vxclustadm maystop --timeout 600
	check "n1 goes into standby" on n1 'crm_standby -v on; crm_resource --wait --timeout 600s'
	wait_for 300 "n2 goes on alone" members_are n2 n2
	check "n2 drops its page cache" on n2 'sync; echo 3 >/proc/sys/vm/drop_caches'
	check_files n2
	check "n2 writes, and n1 returns" on n2 'echo alone >/mnt/volume/alone; sync /mnt/volume/alone; crm_standby -N n1 -D'
	RETRY_PAUSE=5 wait_for 900 "both nodes have mounted the volume again" runs_everywhere gfs2-fs
	check_is "n1 reads what n2 has written" alone "$(on n1 cat /mnt/volume/alone)"
	check_is "only the power-off has caused a fencing" 1 "$(fence_count)"
}

vm_start 2 --luns 3 --size 512
"start_cluster_$STORAGE"
check "a mirrored block volume is made" make_volume data shared 128m block=on
check "GFS2 is made on the volume and on the bare disk" on n1 "
	mkfs.gfs2 -O -K -p lock_dlm -t lab:volume -j 2 -J 8 $DEVICE; mkfs.gfs2 -O -K -p lock_dlm -t lab:bare -j 2 -J 8 $(lun 3)"
check "dlm_stonith finds Pacemaker's library, as the example says" on_all 'cd /usr/lib/x86_64-linux-gnu
	[ -e libstonithd.so.26 ] || ln -s libstonithd.so.56 libstonithd.so.26'
check "crm-examples/gfs2 is loaded" load_example gfs2 "DG=data DEVICE=$DEVICE DIRECTORY=/mnt/volume"
wait_for 600 "Pacemaker mounts the volume on both nodes" runs_everywhere gfs2-fs
check "both nodes mount the bare disk" on_all "mkdir /mnt/bare; mount -t gfs2 $(lun 3) /mnt/bare"

# GFS2 reads the file's size under a lock that it drops before the write; see gfs2_file_write_iter() in Linux.
declare -A unlocked_lost
for place in volume bare; do
	check "both nodes append to one file ($place)" append_from_all "/mnt/$place/unlocked"
	expect "their records are interleaved ($place)" on n1 "[ \$(cut -c 1-2 /mnt/$place/unlocked | uniq | wc -l) -ge 10 ]"
	note "without flock, $lost of $written appended records were overwritten ($place)"
	unlocked_lost[$place]=$lost
	check "both nodes append under flock ($place)" append_from_all "/mnt/$place/locked" lock
	expect "under flock none of $written records is lost ($place)" test "$lost" = 0
done
expect "the volume loses unlocked appends only if the bare disk does" \
	test "${unlocked_lost[volume]}" = 0 -o "${unlocked_lost[bare]}" -gt 0
check "the bare disk is unmounted" on_all umount /mnt/bare

# The nodes must then agree on one freeze without a common flock.
check "the volume is mounted with localflocks" on n1 'crm_resource -r gfs2-fs -p options -v localflocks
	crm_resource --wait --timeout 600s; grep "/mnt/volume .*localflocks" /proc/mounts'

# Before Linux 6.16 only a loop device grows while it is in use.
old_size=$(size_on n1)
check "n1 gets loop devices" use_loop_devices n1
if on n2 'dpkg --compare-versions $(uname -r) lt 6.16'; then
	check "vxresize stops at the short device of n2" output_has 'on node n2 does not show' on n1 '! vxresize -g data shared 256m 2>&1'
	check "... and leaves the file system alone" not has_grown n1
	check "n2 gets loop devices" use_loop_devices n2
fi

check "both nodes create files" on_all ': >/share/files.$HOSTNAME
	setsid file-load create /mnt/volume /share/files.$HOSTNAME >/share/load.$HOSTNAME 2>&1 & echo $! >/run/load.pid'
wait_for 600 "each has created 40" each_node has_files 40
check "vxresize grows the file system" on n2 vxresize -g data shared 272m
wait_for 120 "both nodes have the space" each_node has_grown
check "the group gets a third disk" "add_third_disk_$STORAGE"
check "the volume gets a snapshot mirror" on n1 vxassist -g data snapstart shared
check_snapshot n1
check_snapshot n2
check "the snapshot mirror is removed" on n1 vxassist -g data snapabort shared
vm off n2
NODES=n1
wait_for 300 "n1 goes on alone" members_are n1 n1
wait_for 600 "n1 creates files again" has_files n1 $(($(files_of n1) + 20))
[ "${IO_WHILE_FENCING:-}" != all ] ||
	check "the volume went on during the fencing" on n1 'grep "I/O goes on during the fencing" /var/log/vxha/vxiod.log'
check "n1 saw no error" on n1 'kill $(cat /run/load.pid)'
check_files n1
[ "$STORAGE" = san ] || check_return
check "Pacemaker is told to unmount" on n1 crm_resource -r gfs2-clone --meta -p target-role -v Stopped
wait_for 300 "the volume is unmounted" on_all '! grep /mnt/volume /proc/mounts'
wait_for 300 "the mirrors are in sync" volume_in_sync data shared
check "fsck finds nothing" on n1 fsck.gfs2 -n $DEVICE
check "the mirrors are equal on the LUNs" plexes_equal data shared
