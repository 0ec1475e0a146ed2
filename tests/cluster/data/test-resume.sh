#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=65 cpu=15
#
# An attach, a move, a zeroing and a verification go on where they were (V120).
#
#	a (master), b	d1 d2 d3 d4: group data
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

RAW=/dev/vx/rdsk/data
SLOW=slow=100,iosize=256k
REGIONS=128 # of 32 MiB

task_is() {	# task_is JQ: of the one task that runs
	on a vxtask list --json | tee /dev/stderr | json_is ".tasks | length == 1 and (.[0] | $1)"
}

pause_partway() {	# pause_partway VOLUME
	wait_for 20 "a part is done" task_is '.done >= 16'
	check "it is paused" on a sh -ec "vxtask pause $1; sleep 1"
}

goes_on() {	# goes_on VOLUME: and does not begin again
	wait_for 20 "the task has only the rest to do" task_is ".total <= $((REGIONS - 15)) and .total > 0"
	check "it may run at full speed" on a sh -ec "vxtask set slow=0 $1; vxtask resume $1"
	wait_for 60 "it ends" eval '[ -z "$(on a vxtask -q list)" ] && all_attached data'
}

reimport() {
	on a sh -ec 'vxdg deport data; vxdg -s import data; vxvol -g data startall'
}

has_data() {	# has_data VOLUME
	on b cmp "$WORK/data" "$RAW/$1"
}

overwrite() {	# overwrite VOLUME: its first MiB, which the task has passed
	dd if=/dev/urandom of="$WORK/data" bs=1M count=1 conv=notrunc status=none &&
		on b dd if="$WORK/data" of="$RAW/$1" bs=1M count=1 oflag=direct conv=notrunc,fsync status=none
}

lab_start 2 --disks 4 --size 80
check "both nodes join" start_all
head -c 32M /dev/urandom >"$WORK/data"
check "a volume gets data" on a sh -ec "vxdisk setup d1 d2 d3 d4 privlen=1m; vxdg -s init data d1=d1 d2=d2 d3=d3 d4=d4
	vxassist -g data make v 32m d1; dd if=$WORK/data of=$RAW/v bs=1M oflag=direct conv=notrunc"

echo "# a move of a volume without a log, and a deport"
check "it begins" on a vxassist -g data -b -o $SLOW move v '!d1' d2
pause_partway v
check "b writes what was moved" overwrite v
check "the volume is stopped, and the group deported and imported" eval 'on a vxvol -g data stop v && reimport'
wait_for 20 "only the rest is copied" eval 'on a vxtask --all list --json | tee /dev/stderr |
	json_is ".tasks | any(.state == \"done\" and .total <= $((REGIONS - 15)))" && all_attached data'
check "the volume has its data" has_data v

echo "# an attach that nobody pauses, and the loss of all nodes"
check "a log is added" on a sh -ec "vxassist -g data mirror v layout=nolog d1; vxassist -g data addlog v d1 d2"
check "a third mirror begins" on a vxassist -g data -b -o slow=200,iosize=256k mirror v d3
wait_for 30 "it has run for more than 10 s" task_is '.elapsed_ms > 12000'
check "b writes what was copied" overwrite v
check "both nodes lose power" eval 'lab crash a && lab crash b && lab boot a && lab boot b'
check "they start again" start_all
wait_for 20 "the task has only the rest to do" task_is ".total <= $((REGIONS - 15))"
check "the group is deported and imported" reimport
goes_on v
check "the mirrors are equal" on a vxvol -g data verify v
check "the volume has its data" has_data v

echo "# a verification, and a restart of the cluster"
check "-b does not wait for it" on a timeout 5 vxvol -g data -b -o $SLOW verify v
pause_partway v
check "the cluster is restarted" restart_all
goes_on v

echo "# a plex that has missed a write begins again"
mirror=$(on a vxprint -g data -ht v | awk '$1 == "pl" && $7 != "LOGONLY" { name = $2 } END { print name }')
check "an attach begins" on a sh -ec "vxplex -g data det $mirror; vxplex -g data -b -o nofmr,$SLOW att v $mirror"
pause_partway v
check "the plex is detached" on a vxplex -g data det "$mirror"
check "b writes what was copied" overwrite v
check "the plex is attached" on a vxplex -g data -o slow=0 att v "$mirror"
check "the mirrors are equal" on a vxvol -g data verify v

echo "# a zeroing, and a deport"
check "old data lies on a disk" on a sh -ec "vxassist -g data make z 32m d4
	dd if=$WORK/data of=$RAW/z bs=1M oflag=direct conv=notrunc; vxedit -g data -rf rm z"
check "the zeroing begins" on a vxassist -g data -b -o $SLOW make z 32m init=zero d4
pause_partway z
check "the group is deported and imported" reimport
goes_on z
wait_for 20 "the volume has only zeroes" on b cmp -n 32M $RAW/z /dev/zero
