#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=33 cpu=8
#
# A copy of a disk is never taken for the disk (D26), and a group never for another one of its name (D30).
#
#	a (master), b	d3 d4: group data, a mirror	d1 d2: their copies	d5: a second group named data
#
# Without Pacemaker (fencing = unsafe-none).
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b"

fill() {	# fill NODE: prints the checksum of what it wrote
	on "$1" sh -ec "head -c 2M /dev/urandom >/tmp/data
		dd if=/tmp/data of=$DEVICE bs=1M oflag=direct conv=notrunc,fsync status=none; md5sum </tmp/data"
}

all_read() {	# all_read CHECKSUM
	local n
	for n in $NODES; do
		[ "$(on "$n" sh -c "dd if=$DEVICE bs=1M count=2 iflag=direct status=none | md5sum")" = "$1" ] || return 1
	done
}

join_all() {
	local n
	for n in $NODES; do
		daemons_start "$n" || return 1
	done
	on a vxclustadm startnode & on b vxclustadm startnode && wait $!
}

restart_all() {	# restart_all [COMMAND...]: which runs while the cluster is down
	local n
	for n in b a; do
		on "$n" sh -c 'vxclustadm stopnode && vxclustadm daemons --stop' || return 1
	done
	"${@:-:}" && join_all
}

group_id() {
	on "$1" vxdg -q list | awk -v name="$2" '$1 == name { print $3 }'
}

lab_start 2 --disks 5 --size 48
check "both nodes join" join_all
check "a mirror on d3 and d4" on a sh -ec "vxdisk setup d3 d4 d5 privlen=1m; vxdg -s init data m1=d3 m2=d4
	vxassist -g data make vol1 4m layout=mirror init=active"
wait_for 20 "both have the device" device_there
check "the label records the WWID" output_has '^udid: +wwid:.*-d3$' on b vxdisk list d3
first=$(group_id a data)
copied=$(fill a)

echo "# copies beside their disks, under names that sort first"
check "d3 and d4 are copied" on a sh -ec 'for pair in 3:1 4:2; do
	dd if=/dev/vxdisk/d${pair%:*} of=/dev/vxdisk/d${pair#*:} bs=1M count=16 iflag=direct oflag=direct status=none; done'
check "b also gets a copy in a file" on b sh -c 'dd if=/dev/vxdisk/d1 of=/tmp/d0 bs=1M iflag=direct status=none && ln -s /tmp/d0 /dev/vxdisk/d0'
current=$(fill a)
check "b scans" on b vxdisk scandisks
check "the volume is stopped and started" on a sh -c 'vxvol -g data stop vol1 && vxvol -g data start vol1'
wait_for 10 "both read the current data" all_read "$current"
for device in d0 d1 d2; do
	check "vxdisk list marks $device" output_has "^$device +auto:cdsdisk +- +- +online udid_mismatch clone_disk$" on b vxdisk list
done
check "... and still shows the disk" output_has '^d3 +auto:cdsdisk +m1 +data +online shared$' on b vxdisk list
check "the log names the copy" on b grep 'device=d1 is not used: it is a copy of disk m1 of disk group data' /var/log/vxha/vxconfigd.log
check "a copy joins no group" fails_with 'is a copy of disk m1' b vxdg -s init other d1
check "... is not initialised without -f" fails_with 'is a copy of disk m1' b vxdisk setup d1
check "... and does not replace a disk that is there" fails_with 'has the disk itself, as device d3' b vxdisk -f updateudid d1

echo "# the path to the disk fails on b, and b restarts"
inject "b loses d3" lab disk-fail b d3
check "b takes neither copy for a path" output_has ' m1 +data +failed was:' on b vxdisk list
check "... nor promotes one while a has the disk" fails_with 'node a still has the disk itself' b vxdisk -f updateudid d1
check "vxconfigd of b starts again" on b vxconfigd -k
check "... and takes neither" not output_has '^d[01] .* m1 ' on b vxdisk list
check "b has d3 again" lab disk-heal b d3
check "the file goes" on b rm /dev/vxdisk/d0
wait_for 30 "the group is enabled on both" group_enabled

echo "# disaster recovery: only the copies are left"
check "the cluster starts without d3 and d4" restart_all lab_everywhere disk-fail d3 d4
check_is "no group is imported" "" "$(on a vxdg -q list)"
check "an import says what the devices are" fails_with 'only copies.*useclonedev=on' b vxdg -s import data
check "a dry run names them" output_has 'device d1 .* becomes disk m1' on b vxdg -s -o useclonedev=on --dry-run import data
check "... and promotes nothing" output_has '^d1 .*clone_disk' on a vxdisk list
for n in $NODES; do
	check "$n forgets that it ran something newer" on "$n" vxdctl forget data
done
check "the copies are imported" on b vxdg -s -o useclonedev=on import data
wait_for 20 "both read the data of the copies" all_read "$copied"
current=$(fill b)
check "the old disks come back, and the cluster restarts" restart_all lab_everywhere disk-heal d3 d4
wait_for 20 "both read the current data" all_read "$current"
check "the old disks are the copies now" output_has '^d3 .*clone_disk' on b vxdisk list

echo "# a second group named data is made while the disks of the first are away"
check "the cluster starts without d1 and d2" restart_all lab_everywhere disk-fail d1 d2
check "a new group" on a sh -c 'vxdg -s init data d5 && vxassist -g data make vol1 4m'
wait_for 20 "both have the device" device_there
second=$(group_id a data) new=$(fill a)
check "the cluster starts with both" restart_all lab_everywhere disk-heal d1 d2
check_is "only the group that was in use is imported" "$second" "$(group_id b data)"
wait_for 20 "... with its data" all_read "$new"
check "the log names the other" on a grep "dgid=$first is not imported" /var/log/vxha/vxconfigd.log
check "its id does not bring it in beside that" fails_with 'another disk group named data is imported' b vxdg -s import "$first"
check "the cluster starts without the group that was in use" restart_all lab_everywhere disk-fail d5
check_is "the other does not take its place" "" "$(group_id a data)"
check "... nor by an import of the name" fails_with "last used another disk group of that name \($second\)" a vxdg -s import data
check "it is imported under a new name" on b vxdg -s -n old import "$first"
check "the cluster starts with both" restart_all lab_everywhere disk-heal d5
check_is "each has its name" "$second $first" "$(group_id b data) $(group_id b old)"
wait_for 20 "... and its data" all_read "$new"
DEVICE=/dev/vx/rdsk/old/vol1
wait_for 20 "... the renamed one too" all_read "$current"
