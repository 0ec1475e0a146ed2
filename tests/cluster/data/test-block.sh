#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=46 cpu=15
#
# Volumes as block devices (V47): a file system is made and mounted on one node, which writes files, each with fsync, and
# loses power in the middle. Another node mounts it: every file that was on stable storage is there, and fsck finds nothing.
# A node that leaves waits for what is mounted, and for nothing else. Memory that is full of what has to be written to a
# volume does not stop it.
#
#	/mnt: ext4 -> /dev/vx/dsk/data/vol1 (loop) -> /dev/vx/rdsk/data/vol1 (FUSE) -> vxiod -> two disks
# shellcheck disable=SC2046  # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/files.sh
. "$TEST_DIR/files.sh"

# Loop devices are the machine's, which has other labs: by this name the test knows its own.
VOLUME=block$$
DEVICE=/dev/vx/rdsk/$GROUP/$VOLUME BLOCK=/dev/vx/dsk/$GROUP/$VOLUME
MOUNT=/mnt

size_is() {	# size_is BYTES: on each node
	local n
	for n in $NODES; do
		[ "$(on "$n" blockdev --getsize64 $BLOCK)" = "$1" ] || return 1
	done
}

# Number $loop, of a node that is off: what it is on has lost its name, or has not yet.
loop_is_left() {
	grep -xE "/|$DEVICE" "/sys/block/loop$loop/loop/backing_file"
}

loops_are() {	# loops_are COUNT: of all nodes
	[ "$(losetup -l -n -O BACK-FILE | tee /dev/stderr | grep -c "$DEVICE")" = "$1" ]
}

memory_is_locked() {	# memory_is_locked NODE
	on "$1" sh -c 'grep -E "^VmLck:.*[1-9][0-9]* kB" /proc/$(cat /run/vxha/vxiod.pid)/status'
}

may_flush() {	# CAP_SYS_RESOURCE, which a container may lack
	[ $(($(sed -n 's/^CapEff:[[:space:]]*/0x/p' /proc/self/status) >> 24 & 1)) = 1 ]
}

is_flusher() {	# is_flusher NODE: PF_MEMALLOC_NOIO is in the flags of each thread
	on "$1" sh -c 'pid=$(cat /run/vxha/vxiod.pid)
		for stat in /proc/$pid/task/*/stat; do
			set -- $(sed "s/.*) //" $stat)
			[ $(($7 & 0x80000)) != 0 ] || { cat $stat; exit 1; }
		done'
}

refused_as_open() {	# refused_as_open NODE WORDS COMMAND...: a change, because NODE has the volume open
	local node=$1 words=$2
	shift 2
	output_has "refused by node $node: volume $VOLUME is open: $words" on a sh -c "! $* 2>&1"
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
check "the memory of vxiod is locked" memory_is_locked b
if may_flush; then
	check "no thread of vxiod waits for dirty pages" is_flusher b
else
	skip_part "vxiod as an I/O flusher: needs CAP_SYS_RESOURCE"
fi
wait_for 10 "every node has a block device" on_all test -b $BLOCK
check "it is as long as the volume" size_is "$(on a stat -c %s $DEVICE)"
check "V250: it does not shrink while it is open" fails_with 'is open' a sh -c "vxassist -g $GROUP -f shrinkto $VOLUME 100m <$BLOCK"
check "V56: when it has shrunk, its device has" on a sh -c "vxassist -g $GROUP -f shrinkto $VOLUME 100m &&
	[ \$(blockdev --getsize64 $BLOCK) = $((100 << 20)) ]"
check "V56: when it has grown, its devices have" on a sh -c "stat $DEVICE && vxassist -g $GROUP growto $VOLUME 400m init=zero &&
	[ \$(stat -c %s $DEVICE) = $((400 << 20)) ] && [ \$(blockdev --getsize64 $BLOCK) = $((400 << 20)) ]"
within 5 "... and soon those of all nodes" size_is $((400 << 20))

echo "# who has it open"
check "nobody: it can be stopped, and its devices are gone then" \
	on a sh -c "vxvol -g $GROUP stop $VOLUME && ! [ -e $BLOCK ] && ! [ -e $DEVICE ]"
within 10 "... and soon those of all nodes" on_all sh -c "! test -e $BLOCK"
check "when it is started, they are there" on a sh -c "vxvol -g $GROUP start $VOLUME && [ -b $BLOCK ] && [ -s $DEVICE ]"
within 10 "... and soon those of all nodes" on_all test -b $BLOCK
victim=$(slave_nodes | head -n 1)
check "ext4 is made on $victim" on "$victim" mke2fs -q -t ext4 $BLOCK
check "... and mounted" on "$victim" mount $BLOCK $MOUNT
check "a stop is refused, and says what is mounted where" \
	refused_as_open "$victim" "mounted at $MOUNT" vxvol -g "$GROUP" stop "$VOLUME"
check "so is a removal" refused_as_open "$victim" "mounted at $MOUNT" vxassist -g "$GROUP" remove volume "$VOLUME"
check "block=off has no effect on it" on "$victim" sh -c "vxvol -g $GROUP set block=off $VOLUME && test -b $BLOCK"

echo "# power is lost in mid-write"
files_start "$victim"
wait_for 60 "some files are on stable storage" files_told 20
lab autoboot off
check "each node has a loop device" loops_are 3
loop=$((0x$(on "$victim" stat -c %T $BLOCK)))
check "$victim loses power" lab crash "$victim"
wait_for 10 "... and its loop device" not loop_is_left
files_wait
wait_for 60 "the others go on without it" view_without "$victim"
other=$(slave_nodes | head -n 1)
check "$other mounts it" on "$other" mount $BLOCK $MOUNT
echo "# $(wc -l <"$WORK/files") files"
check "every file that was on stable storage is there" files_there "$other"
check "it is unmounted" on "$other" umount $MOUNT
check "fsck finds nothing" on "$other" e2fsck -fn $BLOCK
story_all_back
wait_for 10 "$victim has its block device again" on_all test -b $BLOCK

status=0
"$TREE/tests/tools/with-memory" 40 true || status=$?
if [ $status = 77 ]; then
	skip_part "a writer that is short of memory: no cgroup of this machine limits it"
else
	echo "# memory is short"
	check "$other mounts it" on "$other" mount $BLOCK $MOUNT
	check "who has 40 MiB writes 300 MiB" "$TREE/tests/tools/with-memory" 40 timeout 240 \
		"$TREE/build/tests/labctl" enter "$TREE/build/lab/$LAB/power.sock" "$other" \
		sh -c "dd if=/dev/zero of=$MOUNT/large bs=1M count=300 && rm $MOUNT/large"
	check "it is unmounted" on "$other" umount $MOUNT
fi

echo "# a node leaves"
check "Pacemaker looks away" set_maintenance a true
check "$other mounts it" on "$other" mount $BLOCK $MOUNT
on "$other" vxclustadm stopnode >"$WORK/stop" 2>&1 </dev/null &
stop=$!
wait_for 10 "stopnode says what is mounted where" grep -q "$GROUP/$VOLUME: mounted at $MOUNT" "$WORK/stop"
check "nobody else gets hold of it" not on "$other" test -e $BLOCK
check "it works" on "$other" sh -c "date >$MOUNT/now && sync -f $MOUNT/now"
check "the leave is cancelled" on "$other" vxclustadm stopnode --cancel
check "... the command has failed" not wait "$stop"
wait_for 10 "the block device is there as before" on_all test -b $BLOCK
check "it is unmounted" on "$other" umount $MOUNT
wait_for 10 "... and the block device stays" on "$other" sh -c "e2fsck -fn $BLOCK && mount $BLOCK $MOUNT"
on "$other" vxclustadm stopnode >"$WORK/stop" 2>&1 </dev/null &
stop=$!
wait_for 10 "it leaves again" grep -q "$GROUP/$VOLUME: mounted at $MOUNT" "$WORK/stop"
check "it is unmounted" on "$other" umount $MOUNT
check "... and the node goes" wait "$stop"
check "it has no block device" not on "$other" test -e $BLOCK
check "it joins again" on "$other" vxclustadm startnode
check "Pacemaker looks" set_maintenance a false
wait_for 60 "no resync is running" volume_synced
check "both plexes are equal on the disks" plexes_equal

check "the volume is stopped" on a vxvol -g "$GROUP" stop "$VOLUME"
wait_for 10 "the block devices are gone" on_all sh -c "! test -e /dev/vx/dsk/$GROUP"
wait_for 10 "no loop device is left" loops_are 0
