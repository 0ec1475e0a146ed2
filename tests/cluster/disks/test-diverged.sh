#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=35 cpu=7
#
# Each half of a mirror is used alone. Neither overwrites the other, and the administrator chooses (D38 to D40).
#
#	a (master), b	d1 d2: group data, a mirror
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

cables() {	# cables fail|heal DISK
	lab "disk-$1" a "$2" && lab "disk-$1" b "$2" && on a vxdisk scandisks && on b vxdisk scandisks
}

public_region() {	# public_region DISK
	on a dd if="/dev/vxdisk/$1" bs=1M skip=1 count=4 iflag=direct status=none | md5sum
}

lab_start 2 --disks 2 --size 48
check "both nodes join" start_all
check "a mirror on d1 and d2" on a sh -ec "vxdisk setup d1 d2 privlen=1m; vxdg -s init data m1=d1 m2=d2
	vxassist -g data make vol1 4m layout=mirror logtype=drl init=active"
wait_for 20 "both have the device" device_there

echo "# a disk that was only away"
check "the group is deported" on a vxdg deport data
check "d1 goes away" cables fail d1
check "d2 is imported by force" on a vxdg -s -f import data
wait_for 20 "both have the device" device_there
data=$(fill a data/vol1)
check "d1 is back" cables heal d1
check "it has not diverged" output_has 'No accessible disk has diverged' on b vxsplitlines
check "its mirror is attached" on a vxrecover -g data
wait_for 30 "the mirrors are in use" all_attached
wait_for 20 "both read the data" all_read data/vol1 "$data"

echo "# each half is used alone"
check "d2 goes away" cables fail d2
old=$(fill a data/vol1)
wait_for 20 "the group is deported from d1" on a vxdg deport data
check "the nodes forget it" eval 'on a vxdctl -f forget data && on b vxdctl -f forget data'
old_bytes=$(public_region d1)
check "d1 goes away, and d2 is back" eval 'cables fail d1 && cables heal d2'
check "d2 is imported by force" on a vxdg -s -f import data
wait_for 20 "both have the device" device_there
new=$(fill b data/vol1)
check "d1 is back" cables heal d1
check "it has diverged" listed b 'd1 .* diverged'
check "the status says so" output_has 'disk.diverged' on b sh -c 'vxstatus --json; true'
check "vxrecover does not take it" not on a vxrecover -g data
check "... nor does updateudid" fails_with 'has diverged' a vxdisk -f updateudid d1
check "vxdisk names the disk" output_has 'd1 .* diverged' on b vxdisk list
check "vxsplitlines shows the side in use" output_has 'the side with disk m2 \(imported\)' on b vxsplitlines -g data
check "... and the other one" output_has 'last change: .* on a: vxdg deport data' on b vxsplitlines -g data
check "both nodes leave and join" restart_all
check "the group stays disabled" output_has 'disks have diverged' on b vxdg list data

echo "# the administrator chooses"
check "a wrong disk is refused" fails_with 'no disk of a side' b vxdg -s -o selectcp=d9 import data
check "the side of d2 is chosen" on b vxdg -s -o selectcp=m2 import data
wait_for 20 "both read its data" all_read data/vol1 "$new"
check "both nodes leave and join" restart_all
wait_for 20 "the choice has lasted" all_read data/vol1 "$new"
check_is "the data on d1 is untouched" "$old_bytes" "$(public_region d1)"
check "the other side becomes a group of its own" on a vxdg -s -f -n old -o useclonedev=on -o updateid import data
wait_for 20 "both read its data too" all_read old/vol1 "$old"
check "d1 becomes a mirror again" on a sh -ec 'vxdg -f destroy old
	vxdg -g data -k rmdisk m1; vxdg -g data -k adddisk m1=d1; vxrecover -g data'
wait_for 30 "the mirrors are in use" all_attached
check "... and in sync" plexes_equal
wait_for 20 "both read the chosen data" all_read data/vol1 "$new"
