#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=15 cpu=3 needs=faults
#
# The import of a private group is interrupted at a point of base/fault.h (T21, T22). Afterwards one host can import the
# group, the other does not have it, and its data is whole.
#
#	a, b without a cluster	d1 d2 d3: the private group data, with a mirror
#
#	test-crash-import.sh			the rows of tests/crash/operations that are marked "check"
#	test-crash-import.sh "ROW" ...		these: "import I1_LOCKED takeover"
export LAB_BUILD=build-faults
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/crash/crashlib.sh
. "$TEST_DIR/../crash/crashlib.sh"
NODES="a b"
SERVICE=/usr/lib/ocf/resource.d/vxha/.vx-service

service_start() {	# service_start NODE: as systemd runs vxha.service
	on "$1" test -e /run/vxha/service || on "$1" sh -c "$CONFIGURE && echo 'fencing = unsafe-none' >>/etc/vxha/vxha.conf
		setsid -f $SERVICE start </dev/null >>/var/log/vx-service 2>&1" && poll 60 - on "$1" test -e /run/vxha/service
}

has_group() {
	on "$1" vxdg -q list | grep "^$GROUP "
}

# The host may have imported the group by itself, when its daemon or the machine started again.
imports() {	# imports NODE [OPTION]
	has_group "$1" | grep enabled || on "$1" vxdg "${@:2}" import "$GROUP"
}

has_data() {
	on "$1" sh -c "vxvol -g $GROUP startall && dd if=$DEVICE bs=1M iflag=direct status=none" | cmp - "$WORK/data"
}

row() {	# row import POINT[:N] ACTION
	local owner=a other=b
	head -c 4M /dev/urandom >"$WORK/data"
	check "b writes new data, and deports the group" on b sh -ec "vxdg import $GROUP; vxvol -g $GROUP startall
		dd if=$WORK/data of=$DEVICE bs=1M oflag=direct conv=notrunc,fsync; vxdg deport $GROUP"
	check "$2 is armed" arm "$2" a
	command_begin a vxdg import "$GROUP"
	wait_for 60 "vxconfigd comes there" has_stopped a
	case $3 in
	kill) check "it is killed" lab kill a vxconfigd ;;
	power | takeover) check "a loses power" lab crash a ;;&
	takeover)
		owner=b other=a
		wait_for 60 "b takes the group" imports b -C
		;;&
	power | takeover) check "a boots" eval 'lab boot a && service_start a' ;;
	esac
	wait_for 90 "the utility has ended" command_has_ended
	if command_has_succeeded; then
		OUTCOME='done'
		check "the import that it reported holds" has_group a
	fi
	wait_for 60 "$owner has the group" imports "$owner"
	wait_for 30 "... with its data" has_data "$owner"
	check "$other cannot import it" fails_with "host $owner" "$other" vxdg import "$GROUP"
	check "... and does not have it" not has_group "$other"
	wait_for 30 "the mirrors are equal" on "$owner" vxvol -g "$GROUP" verify "$VOLUME"
	check "no daemon has met an impossible state" no_black_box
	check "$owner deports the group" on "$owner" vxdg deport "$GROUP"
}

lab_start 2 --disks 3 --size 48
for node in $NODES; do
	! on "$node" pidof corosync >/dev/null || check "Corosync ends on $node" lab kill "$node" corosync TERM
	check "the service runs on $node" service_start "$node"
done
check "a private group with a mirror is there" on b sh -ec "vxdisk -o alldgs list | grep -q $GROUP || {
	vxdisk setup d1 d2 d3 privlen=1m; vxdg init $GROUP d1 d2 d3
	vxassist -g $GROUP make $VOLUME 4m layout=mirror logtype=drl; vxdg deport $GROUP; }"
rows_run import "$@"
