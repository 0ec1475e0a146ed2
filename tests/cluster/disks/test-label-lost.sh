#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=34 cpu=6
#
# A label that was overwritten is reported and restored, and never written to another device (D34).
#
#	a (master), b	d1 d2 d3: group data, a mirror on d1 and d2, a plain volume on d3	d4: empty	d5: group solo
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

wipe() {	# wipe KIB DISK...
	local disk
	for disk in "${@:2}"; do
		on a dd if=/dev/zero of="/dev/vxdisk/$disk" bs=4k count=$(($1 / 4)) oflag=direct conv=notrunc status=none || return 1
	done
}

wipe_and_forget() {	# wipe_and_forget KIB DISK: the nodes also lose their record of the devices
	wipe "$@" && on a sh -c 'rm /var/lib/vxha/disks*' && on b sh -c 'rm /var/lib/vxha/disks*'
}

lab_start 2 --disks 5 --size 48
check "both nodes join" start_all
check "two groups" on a sh -ec "vxdisk setup d1 d2 d3 d5 privlen=1m
	vxdg -s init data m1=d1 m2=d2 m3=d3 newvolumes=shared; vxassist -g data make vol1 4m layout=mirror logtype=drl init=active m1 m2
	vxassist -g data make plain 2m m3; vxdg -s init solo s1=d5; vxassist -g solo make one 2m"
wait_for 20 "both have the device" device_there
wait_for 20 "a has the plain volumes" on a test -s /dev/vx/rdsk/data/plain -a -s /dev/vx/rdsk/solo/one
plain=$(fill a data/plain) one=$(fill a solo/one)
load_start
wait_for 20 "both write" load_goes_on

echo "# the label and a part of a mirror are overwritten under load"
check "3 MiB of d2 are zeroed" wipe 3072 d2
check "vxdisk list says so" listed b 'd2 .* label_lost'
check "... and so does the log" daemon_logged b vxconfigd 'device=d2 .* has lost its label'
check "the device is not set up anew" fails_with 'restore the label' b vxdisk setup d2
check "another device does not get the label" fails_with 'device d4 is not that disk' b vxdisk -g data -f flush m2=d4
check "a dry run names the device" output_has '^relabel device d2 as disk m2' on b vxdg --dry-run flush data
check "... and writes nothing" listed b 'd2 .* label_lost'
check "the label is restored" on b vxdg flush data
check "... for both nodes" listed a 'd2 auto:cdsdisk m2 data online shared'
check "the plexes are attached, with FastResync where that is possible" on b vxrecover -g data -o fmr
wait_for 30 "... and become active" all_attached
check "no write was lost" load_is_intact
check "the mirrors are in sync" plexes_equal
check "all configuration copies are current" copies_online data 3

echo "# a configuration copy is damaged, and the label is not (D23)"
check "the checkpoint headers of d3 are overwritten" on a dd if=/dev/urandom of=/dev/vxdisk/d3 bs=4k seek=4 count=2 oflag=direct conv=notrunc
check "the master reads the copy" on a vxdg list data
check "the master scans" on a vxdisk scandisks
wait_for 30 "... and rewrites the copy" copies_online data 3
check "... by itself" daemon_logged a vxconfigd 'a configuration copy is out of date'

echo "# the labels under unmirrored volumes are overwritten while the cluster is down"
check "the cluster restarts" restart_all wipe 8 d3 d5
check "vxdisk list marks the only disk of a group" listed b 'd5 .* label_lost'
check "... which is not set up anew" fails_with 'has lost its label, and was a disk of disk group solo' b vxdisk setup d5
check "both labels are restored" on b vxdisk flush d3 d5
wait_for 20 "the volume starts" on b vxvol -g data start plain
wait_for 20 "... with its data" all_read data/plain "$plain"
wait_for 20 "the other group is imported" on b sh -c 'vxdg -q list | grep "^solo.*enabled" || vxdg -s import solo'
wait_for 20 "... with its data" all_read solo/one "$one"

echo "# nothing shows which device the disk was"
check "the cluster restarts" restart_all wipe_and_forget 1024 d3
check "the disk's name is not enough" fails_with 'nothing on node b proves' b vxdisk -g data flush m3
check "... nor is the device's" fails_with 'nothing on node b proves' b vxdisk -g data flush m3=d3
check "vxdg flush leaves the disk out" output_has 'disk m3 was left out' on b vxdg flush
check "-f never takes the device of another disk" fails_with 'device d5 is not that disk' b vxdisk -g data -f flush m3=d5
check "-f restores the label" on b vxdisk -g data -f flush m3=d3
wait_for 20 "the volume starts" on b vxvol -g data start plain
wait_for 20 "... with its data" all_read data/plain "$plain"
