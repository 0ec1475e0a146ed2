#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# test-loop-removal.sh - vxiod and the lab remove the loop devices that they added, and no others (V47)
#
#	a     vxiod alone, with three volumes on d1
#
# The test follows each device by its number, so other labs may run at the same time.
#
# test: tier=check lab=own seconds=19 cpu=2
# shellcheck source=tests/lab/iodlib.sh
. "$(dirname "$0")/../../lab/iodlib.sh"

RECORDS=/run/vxha/vxiod.loops

# Sets the array devices to the sysfs directories of the volumes' loop devices. That of $BLOCK is the first.
start_volumes() {
	check "the volumes start" ctl load --disk $D1 --len 2048 --no-log --state clean --volumes 3 --block
	wait_for 60 "they have block devices" on ls "$BLOCK"{,1,2}
	mapfile -t devices < <(on stat -c /sys/block/loop%Lr "$BLOCK"{,1,2})
	check "those are loop devices" ls -d "${devices[@]}"
}

removed() {
	not output_has . ls -d "$@"
}

hold_open() {
	on sh -c "exec 3<$BLOCK; sleep 600 >/dev/null 2>&1 & echo \$! >/run/holder"
}

close_held() {
	on sh -c 'kill $(cat /run/holder)'
}

# end_vxiod SIGNAL
end_vxiod() {
	local pid

	pid=$(on cat /run/vxha/vxiod.pid)
	on sh -c "kill -$1 $pid"
	wait_for 60 "vxiod ends on SIG$1" not on test -e "/proc/$pid"
}

lab_start 1 --disks 1 --size 16
on sh -c 'printf "%s\n" "compat = 2" "block_driver = loop" >/etc/vxha/vxha.conf'
check "vxiod starts" on vxiod

echo "# volumes stop, one of them while it is open"
start_volumes
hold_open
check "the volumes stop" ctl unload --force
wait_for 60 "the unused devices are removed" removed "${devices[@]:1}"
check "the open one stays" ls -d "${devices[0]}"
close_held
wait_for 60 "it is removed after its last close" removed "${devices[0]}"
wait_for 60 "no record is left" not output_has . on ls $RECORDS

echo "# vxiod exits"
start_volumes
end_vxiod TERM
check "the devices are removed" removed "${devices[@]}"

echo "# vxiod is killed; one device is open, and one has no record, like those of older releases"
check "vxiod starts" on vxiod
start_volumes
hold_open
end_vxiod KILL
unrecorded=${devices[2]}
on mv "$RECORDS/${unrecorded##*loop}" /run
check "vxiod --settle" on vxiod --settle
wait_for 60 "the device without a record is detached" removed "$unrecorded/loop"
check "but it is not removed" ls -d "$unrecorded"
check "the unused device is removed" removed "${devices[1]}"
on mv "/run/${unrecorded##*loop}" $RECORDS
check "vxiod starts" on vxiod
close_held
wait_for 60 "the new vxiod removes the open device after its last close" removed "${devices[@]}"

echo "# a node loses power, and runs again when the lab goes down"
mapfile -t all < <(awk '{ print "/sys/block/loop" $3; print "/sys/block/loop" $4 }' "$TEST_DIR/../../build/lab/$LAB/disks")
start_volumes
all+=("${devices[@]}")
hold_open
check "the volumes stop, and one detached device stays open" ctl unload --force
start_volumes
all+=("${devices[@]}")
lab crash a
wait_for 60 "the devices of its volumes are removed" removed "${devices[@]}"
lab boot a
check "vxiod starts" on vxiod
start_volumes
check "a file system is mounted" sh_on "mke2fs -q -F $BLOCK && mount $BLOCK /mnt"
check "no sanitizer has anything to report" not output_has . sanitizer_reports
check "lab down" lab down
check "the devices of the disk and of all volumes are removed" removed "${all[@]}" "${devices[@]}"
