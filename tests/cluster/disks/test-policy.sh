#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=37 cpu=11
#
# diskdetpolicy, row by row as the original's table (T18, V7, V37). Node b loses disks, alone or with all others.
# One row differs: where b alone has lost all plexes, "global" detaches none. It would cost all a mirror, and not help b.
#
#	the volume: d4 d5	its logs and most copies of the configuration: d1 d2 d3
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

#	policy	nodes	disks	b writes reads	a writes plexes detached
ROWS=(
	"local	b	d5	fails	works	works	0"
	"local	b	d4,d5	fails	fails	works	0"
	"local	a,b,c	d5	works	works	works	1"
	"global	b	d5	works	works	works	1"
	"global	b	d4,d5	fails	fails	works	0"
	"global	a,b,c	d5	works	works	works	1"
)

cables() {	# cables disk-fail|disk-heal NODES DISKS
	# shellcheck disable=SC2086 # a list
	NODES=${2//,/ } lab_everywhere "$1" ${3//,/ }
}

transfer() {	# transfer NODE OPERAND...: of dd
	on "$1" dd bs=64k count=4 conv=notrunc "${@:2}" 2>/dev/null && echo works || echo fails
}

writes() {
	transfer "$1" if=/dev/urandom of="$DEVICE" oflag=direct
}

detached() {
	on a vxprint -g "$GROUP" -ht | grep -c '^pl .*DETACHED' || true
}

vxrecover_restores_writes() {
	on a vxrecover -g "$GROUP" && [ "$(writes b) $(detached)" = "works 0" ] && volume_synced
}

lab_start 3 --pacemaker --disks 5
story_need group
check "two more disks" on a sh -c "vxdisk setup d4 d5 && vxdg -g $GROUP adddisk d4=d4 d5=d5"
check "the volume is made" on a sh -c "vxassist -g $GROUP make $VOLUME 8m layout=mirror,nolog init=active d4 d5 &&
	vxassist -g $GROUP addlog $VOLUME d1 d2"
wait_for 30 "the device is there on all nodes" device_there
for row in "${ROWS[@]}"; do
	read -r policy nodes disks wanted <<<"$row"
	check "the policy is $policy" on b vxdg -g "$GROUP" set diskdetpolicy="$policy"
	check "$nodes without $disks" cables disk-fail "$nodes" "$disks"
	check_is "... is as the table says" "$(xargs <<<"$wanted")" \
		"$(writes b) $(transfer b if="$DEVICE" of=/dev/null iflag=direct) $(writes a) $(detached)"
	check "all is plugged in" cables disk-heal "$nodes" "$disks"
	wait_for 90 "the volume is whole again" vxrecover_restores_writes
	check "both plexes are equal on the disks" plexes_equal
done
