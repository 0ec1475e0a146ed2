#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=28 cpu=5
#
# Array snapshots are imported beside their original, also if the master dies meanwhile (D35). vxdisk clearimport
# frees the disks of another cluster.
#
#	a (master), b	d1 d2: group data, a mirror	d3 d4: their snapshots
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

IMPORT=(vxdg -s -n backup -o useclonedev=on -o updateid import data)

snapshot() {	# snapshot FROM TO
	on b dd if="/dev/vxdisk/$1" of="/dev/vxdisk/$2" bs=1M count=8 iflag=direct oflag=direct conv=notrunc status=none
}

originals() {
	# shellcheck disable=SC2016 # the node expands it
	on b sh -c 'for disk in d1 d2; do dd if=/dev/vxdisk/$disk bs=4k count=2 iflag=direct status=none; done | md5sum'
}

# Node b comes back as the only node of a cluster with another name.
rename_cluster() {
	on b sh -c 'sed -i "s/cluster_name:.*/cluster_name: other/; s/two_node:.*/two_node: 0/" /etc/corosync/corosync.conf
		rm -f /var/lib/vxha/*; sync' && lab crash b && lab boot b
}

lab_start 2 --disks 4 --size 48
check "a reaches d4 through a path that can hang" on a "$TREE/build/tests/hangdisk" /dev/vxdisk/d4
check "both nodes join" start_all
check "a mirror on d1 and d2" on a sh -ec "vxdisk setup d1 d2 privlen=1m; vxdg -s init data m1=d1 m2=d2 newvolumes=shared
	vxassist -g data make vol1 4m layout=mirror logtype=drl init=active"
wait_for 20 "both have the device" device_there
old=$(fill a data/vol1) labels=$(originals)
check "without snapshots nothing is imported" fails_with 'sees no clone of its disks' b "${IMPORT[@]}"
check "d1 gets a snapshot" snapshot d1 d3
check "half of a set is refused" not on b "${IMPORT[@]}"
check "d2 gets a snapshot" snapshot d2 d4
load_start
wait_for 20 "both write" load_goes_on

echo "# beside the original, under load"
check "updateid needs a new name" fails_with 'needs -o useclonedev=on, and another name' b vxdg -s -o useclonedev=on -o updateid import data
check "... and useclonedev" fails_with 'needs -o useclonedev=on' b vxdg -s -n backup -o updateid import data
check "a dry run names the devices" output_has 'device d4 becomes disk m2 of the new disk group backup' on b "${IMPORT[@]}" --dry-run
check "... and converts none" listed a 'd3 .* clone_disk'
check "the snapshots are imported" on b "${IMPORT[@]}"
wait_for 20 "both read the old data there" all_read backup/vol1 "$old"
wait_for 20 "its mirrors and logs are in use" all_attached backup
check "the new group names its original" output_has "^clone-of: +$(on a vxdg -q list | awk '$1 == "data" { print $3 }')$" on b vxdg list backup
check "it can be written" fill b backup/vol1
check "the original lost no write" load_is_intact
check "... and its mirrors are in sync" plexes_equal

echo "# fresh snapshots on the same devices, and the master dies after the first"
check "the group is deported" on a vxdg deport backup
old=$(fill a data/vol1)
check "new snapshots" eval 'snapshot d1 d3 && snapshot d2 d4'
new=$(fill a data/vol1)
check "the next write to d4 hangs on a" lab kill a hangdisk USR1
on a "${IMPORT[@]}" >/dev/null 2>&1 &
wait_for 20 "d3 is converted" listed b 'd3 auto:cdsdisk - \(backup\) .*'
check "... and d4 is not" listed b 'd4 .* clone_disk'
check "a loses power" eval 'lab autoboot off && lab crash a'
NODES=b
wait_for 60 "b is the master" settled 1 b
check "half of the group is not imported" not on b vxdg -s import backup
check "the same command finishes the import" on b "${IMPORT[@]}"
wait_for 20 "the snapshot has the old data" all_read backup/vol1 "$old"
check "the original has the new data" all_read data/vol1 "$new"
check_is "... and its labels are untouched" "$labels" "$(originals)"

echo "# another cluster takes the disks of this one"
check "the owner of an imported group is not cleared" fails_with 'in use by disk group data' b vxdisk -f clearimport d1
check "b boots into another cluster" rename_cluster
wait_for 30 "... which has quorum" on b corosync-quorumtool -e 1
check "b joins" eval 'daemons_start b && on b vxclustadm startnode'
check "the group is not imported" not on b vxdg -s import data
check "the disks record a member" fails_with 'may still use disk group data' b vxdisk clearimport d1 d2
check "a dry run" on b vxdisk -n -f clearimport d1 d2
check "... clears nothing" not on b vxdg -s import data
check "the owner is cleared" on b vxdisk -f clearimport d1 d2
check "the group is imported" on b vxdg -s import data
wait_for 20 "... with its data" all_read data/vol1 "$new"
