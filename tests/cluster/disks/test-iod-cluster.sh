#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=258 cpu=30
#
# test-iod-cluster.sh - what a node's disks make of its membership: a reservation conflict, a queued write
#
#	a, b, c: members; b and c reach d1 through a loop device over hangdisk, b reaches d2 through hangdisk
#	vol1: plexes on d1, d2
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

put() { # put NODE WORD: into the first block of the volume
	on "$1" timeout 100 sh -c "yes $2 | dd of=$DEVICE bs=4k count=1 iflag=fullblock oflag=direct conv=notrunc,fsync"
}

is_claimed() {
	not on "$1" python3 -c 'import os; os.open("/dev/vxdisk/d1", os.O_RDONLY | os.O_EXCL)'
}

# The loop device goes when the node is fenced: a process of the node is its only lasting user.
queue_in_path() {
	on "$1" bash -c 'cp "$0" /tmp/slowdisk && /tmp/slowdisk /dev/vxdisk/d1 || exit
		for _ in 1 2 3 4 5; do
			loop=$(losetup -f) && loop=${loop%% *}
			[ -e "$loop" ] || mknod "$loop" b 7 "${loop#/dev/loop}"
			losetup --direct-io=on "$loop" /dev/vxdisk/d1 && break
		done
		exec 3<"$loop" && losetup -d "$loop" && ln -sf "$loop" /dev/vxdisk/d1 &&
			{ setsid sleep infinity <&3 >/dev/null 2>&1 & }' "$TREE/build/tests/hangdisk"
}

thread_waits() {
	# shellcheck disable=SC2016 # the node expands it
	on "$1" sh -c 'grep "^State:.*disk sleep" /proc/$(pgrep -x vxiod)/task/*/status'
}

was_fenced() {	# was_fenced NODE EARLIER-COUNT
	[ "$(fenced_count a "$1")" -gt "$2" ]
}

monitor_has_failed() {
	output_has 'value=([1-9]|INFINITY)' on a crm_failcount --query -r vxclust -N c
}

lab_start 3 --pacemaker --disks 3
check "b reaches d2 through a path that can misbehave" on b "$TREE/build/tests/hangdisk" /dev/vxdisk/d2
check "... and d1 through a block device that can queue" queue_in_path b
check "so does c" queue_in_path c
story_need group
[ "$(master_node)" = a ] || check "a becomes master" on a vxclustadm setmaster a
check "a mirror" on a vxassist -g "$GROUP" make "$VOLUME" 8m layout=mirror logtype=drl d1 d2
story_need volume

echo "# a reservation conflict (V62)"
check "d2 refuses the writes of b" lab kill b hangdisk USR2
check "a write on b fails" not put b refused
check "vxiod names the conflict" daemon_logged b vxiod "reservation conflict on /dev/.* of volume $GROUP/$VOLUME"
wait_for 20 "b has aborted" daemon_logged a vxclustd "node=b left: "
check "d2 takes them again" lab kill b hangdisk USR2
check "a writes on" put a one
check "no plex is detached" not output_has DETACHED on a vxprint -g "$GROUP" -ht
wait_for 100 "b joins again" all_members
wait_for 30 "... and has the volume" device_there
wait_for 30 "the mirrors are in sync" volume_synced

echo "# claims end with the membership (V59)"
wait_for 10 "b has claimed d1" is_claimed b
check "b leaves" on a pcs resource ban vxclust-clone b --wait=60
wait_for 5 "... and releases it" not is_claimed b
check "a keeps its claim" is_claimed a
check "b may come back" on a pcs resource clear vxclust-clone b
wait_for 100 "b joins again" all_members
wait_for 30 "... and has the volume" device_there

echo "# vxiod dies while a write waits in the path (V29)"
if vxiod_has_io_uring b; then
	check "the path hangs at the next write" lab kill b slowdisk USR1
	# The kill must precede the probe of a late disk, whose read would keep the process from ending (R16).
	# shellcheck disable=SC2016 # the node expands it
	check "a write waits there, and vxiod is killed" on b timeout 60 bash -c 'path=$(pgrep -x slowdisk) vxiod=$(pgrep -x vxiod)
		(yes old | dd of="$0" bs=4k count=1 iflag=fullblock oflag=direct conv=notrunc,fsync) >/dev/null 2>&1 &
		until read -r _ _ state _ <"/proc/$path/stat" && [ "$state" = T ]; do :; done
		kill -KILL $vxiod' "$DEVICE"
	wait_for 10 "the I/O of a stops" output_has "step 1 " on a tail -n 2 /var/log/vxha/vxiod.log
	check "a write on a ends well" put a new
	check "... but not before b was fenced" daemon_logged a vxclustd "node=b left: lost"
	wait_for 30 "the mirrors are in sync" volume_synced
	check "... and equal" plexes_equal
else
	skip_part "a write outlives vxiod" "without io_uring a thread waits with it, which is the next case"
fi

echo "# vxiod dies while one of its threads waits in the path, and keeps its sockets (R16)"
wait_for 100 "b joins again" all_members
fences=$(fenced_count a c)
inject "the path of c hangs at the next write" lab kill c slowdisk USR1
put c old >/dev/null 2>&1 &
wait_for 30 "a thread of vxiod waits for the disk" thread_waits c
inject_now "vxiod is killed" lab kill c vxiod
check "... but does not end" thread_waits c
within 40 "Pacemaker's monitor fails within its interval and time-out" monitor_has_failed
within 230 "c is fenced when the 200 s of its stop have ended" was_fenced c "$fences"
check "a write on a ends well" put a newer
wait_for 30 "the mirrors are in sync" volume_synced
check "... and equal" plexes_equal
