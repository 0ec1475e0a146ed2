#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=79 cpu=9 needs=faults
#
# A split or a join is interrupted at a point of base/fault.h (T25, D50). It ends without a command, or has not begun.
# Afterwards each disk is in one group, and the volume that moves is started there with its data.
#
#	a, b with Pacemaker	d1 d2: vol1, which stays in data; d3 d4: the mirror "guest", in data or in side
#
#	test-crash-transit.sh			the rows of tests/crash/operations that are marked "check"
#	test-crash-transit.sh "ROW" ...		these: "join M1_LABEL all"
export LAB_BUILD=build-faults
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/crash/crashlib.sh
. "$TEST_DIR/../crash/crashlib.sh"
NODES="a b"

# Prints the group that has the volume guest, and its disks, on both nodes. Fails while a move is pending.
home_of_guest() {
	local node seen
	seen=$(for node in $NODES; do
		# shellcheck disable=SC2016 # for the node's shell
		on "$node" sh -c 'for group in $(vxdg -q list | cut -d " " -f 1 | sort); do
			vxdg list $group | grep -E "^(moving|disabled):"
			echo $group $(vxprint -g $group -dv -F %name | sort)
		done | tr "\n" ";"; echo'
	done | sort -u)
	case $seen in
	"$GROUP d1 d2 d3 d4 guest $VOLUME;") echo "$GROUP" ;;
	"$GROUP d1 d2 $VOLUME;side d3 d4 guest;") echo side ;;
	*) echo "$seen" >&2 && false ;;
	esac
}

has_data() {	# has_data GROUP
	local node
	for node in $NODES; do
		on "$node" dd "if=/dev/vx/rdsk/$1/guest" bs=1M iflag=direct status=none | cmp - "$WORK/data" || return 1
	done
}

labels_name() {	# labels_name GROUP
	on a vxdisk scandisks && [ "$(on a vxdisk -o alldgs list | grep -Ec "^d[34] .* $1 +online shared *\$")" = 2 ]
}

hit() {	# hit ACTION TYPIST
	case $1 in
	kill) lab kill "$STOPPED" vxconfigd ;;
	power) lab crash "$STOPPED" ;;
	utility) lab kill "$2" vxdg && lab cont "$STOPPED" vxconfigd ;;
	all) lab crash a && lab crash b ;;
	esac
}

row() {	# row OPERATION POINT[:N] ACTION
	local from=$GROUP to=side typed="split $GROUP side guest" undo="join side $GROUP" armed typist home epoch=0
	[ "$1" = split ] || from=side to=$GROUP typed=$undo undo="split $GROUP side guest"
	# shellcheck disable=SC2086 # words
	[ "$(home_of_guest)" = "$from" ] || check "guest goes to $from" on a vxdg $undo
	armed=$(master_node) typist=$(slave_nodes | tail -n 1)
	head -c 4M /dev/urandom >"$WORK/data"
	check "it gets new data" on "$typist" dd "if=$WORK/data" "of=/dev/vx/rdsk/$from/guest" bs=1M oflag=direct conv=notrunc,fsync
	case $3 in power | all) epoch=$(epoch_of a) ;; esac
	check "$2 is armed" arm "$2" "$armed"
	# shellcheck disable=SC2086 # words
	command_begin "$typist" vxdg $typed
	wait_for 60 "vxconfigd comes there" has_stopped "$armed"
	check "$3 on $STOPPED" hit "$3" "$typist"
	wait_for 150 "all nodes are members" eval "all_back && [ \"\$(epoch_of a)\" -gt $epoch ]"
	wait_for 90 "the utility has ended" command_has_ended
	wait_for 60 "no move is pending, and each disk is in one group" home_of_guest
	home=$(home_of_guest)
	# shellcheck disable=SC2034 # for rows_run
	if [ "$home" = "$to" ]; then OUTCOME='done'; else OUTCOME='not done'; fi
	! command_has_succeeded || check_is "what the utility has reported holds" "$to" "$home"
	wait_for 30 "guest is started, with its data" has_data "$home"
	check "the labels name that group" labels_name "$home"
	wait_for 30 "its mirrors are equal" on a vxvol -g "$home" verify guest
	check "no daemon has met an impossible state" no_black_box
}

lab_start 2 --pacemaker --disks 4 --size 48
story_need cluster
check "a group with two mirrors is there" on a sh -ec "vxdg list $GROUP || {
	vxdisk setup d1 d2 d3 d4 privlen=1m; vxdg -s init $GROUP d1 d2 d3 d4 newvolumes=shared
	vxassist -g $GROUP make $VOLUME 4m layout=mirror logtype=drl init=zero d1 d2
	vxassist -g $GROUP make guest 4m layout=mirror logtype=drl init=zero d3 d4; }"
rows_run 'split|join' "$@"
