#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=35 cpu=15
#
# Fencing that leaves the node running, on disks that no reservation covers (R26, R27).
#
#	a, b, c; c reaches d2 through hangdisk
#
# The lab has no SCSI, so its fence_scsi only reports success. tests/vm/test-reservations.sh has the real one.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/cluster/scsilib.sh
. "$TEST_DIR/../cluster/scsilib.sh"

exits_with() { # exits_with STATUS COMMAND...
	local want=$1 status=0
	shift

	"$@" || status=$?
	[ "$status" = "$want" ]
}

is_refused() { # is_refused COMMAND...
	output_has 'fencing would not protect the disk: device d4 has no SCSI-3 reservations' on b sh -c '! "$@" 2>&1' - "$@"
}

# Prints the survivor that waits for the proof.
coordinator() {
	local node

	for node in a b; do
		if on $node vxclustadm nodestate | tee /dev/stderr | grep 'proved nothing: device d1' >/dev/null; then
			echo $node
			return
		fi
	done
	return 1
}

cut_and_confirm() {
	check "c is cut off" lab cut c
	wait_for 90 "its fencing proves nothing, and vxclustadm says why" coordinator
	check "... so the others stand still" not runs_with 2 a b
	check "an administrator confirms on the other node" \
		on "$(others_of "$(coordinator 2>/dev/null)" | head -n 1)" stonith_admin --confirm c
	wait_for 60 "that counts" runs_with 2 a b
}

# In a PID namespace, reboot(2) ends the init process.
c_has_reset() {
	lab logs | grep -F 'node c: its init ended by itself' >/dev/null
}

lab_start 3 --pacemaker --disks 4
check "c reaches d2 through a path that can hang" on c "$TREE/build/tests/hangdisk" /dev/vxdisk/d2
story_need volume
check "with a power switch there is nothing to cover" output_has '^No fencing relies' on b vxclustadm coverage
check "one more disk is prepared" on b vxdisk setup d4

check "fence_scsi is installed" agent_install
check "... and replaces the power switch" devices_replace
wait_for 60 "... as the fencer knows" only_scsi_fences
check "vxclustadm coverage fails" exits_with 2 on b vxclustadm coverage
check "... and names the disks of the group" output_has '^d1 d2 d3$' on b sh -c \
	"vxclustadm coverage --json | jq -r '.disks[] | select(.covered | not) | .disk' | xargs"
check "an unknown device is an error" exits_with 1 on b vxclustadm coverage d9
check "the group takes no further disk" is_refused vxdg -g "$GROUP" adddisk d4=d4
check "... nor does a new group" is_refused vxdg -s init more d4=d4
check "volumes are still made" on b vxassist -g "$GROUP" make other 1m

echo "# a fenced node without writes runs on"
cut_and_confirm
check "c is plugged in" lab heal c
wait_for 180 "it joins again" runs_with 3 a b c
check "... without a reset" not c_has_reset
wait_for 60 "it has the volume" device_there
wait_for 60 "the mirrors are in sync" volume_synced

echo "# a fenced node with a queued write resets itself"
check "the path of c hangs at the next write" lab kill c hangdisk USR1
on c dd if=/dev/urandom of="$DEVICE" bs=4k count=1 oflag=direct conv=notrunc >/dev/null 2>&1 &
wait_for 20 "a write waits there" on c sh -c 'grep "^State:.*stopped" /proc/$(pgrep -x hangdisk)/status'
cut_and_confirm
check "c is plugged in" lab heal c
wait_for 25 "it resets itself" c_has_reset
check "... and has said why" output_has "it resets itself unless" lab logs c
