#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=77 cpu=21
#
# A disk that is not just gone: one block cannot be read (V23); then nothing is answered any more (V54).
#
#	vol1: d1 d2, each with a log
#	c, a slave, reaches d2 by a path that has a bad block, and can hang
# shellcheck disable=SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

BAD_MIB=5 PRIVATE_MIB=32

counted() {	# counted COUNTER: of disk d2
	on a vxstat -g "$GROUP" -d --json d2 | jq ".objects[0].$1"
}

bad_block_is_read() {
	on c dd if=/dev/vxdisk/d2 of=/dev/null bs=1M skip=$((PRIVATE_MIB + BAD_MIB)) count=1 iflag=direct
}

owned_by_c() {	# the path is of one node, so that one must write the block; volumes take turns (V25)
	local slot
	slot=$(on a vxclustadm nidmap | awk '$1 == "c" { print $2 }')
	[ $(($(on a vxprint -g "$GROUP" --json | jq '.groups[0].records | .[0].minor_base + (map(select(.type == "v")) | length)') % 3)) = "$slot" ]
}

setting auto_reattach no # vxrecover must attach the failed plexes
lab_start 3 --pacemaker --disks 3 --size 512
check "node c has that path" on c "$TREE/build/tests/hangdisk" /dev/vxdisk/d2 $(((PRIVATE_MIB + BAD_MIB) * 1048576 + 700000))
setting io_timeout_s 5 # the path hangs four times, and the shipped limit is a minute
story_need group
[ "$(master_node)" != c ] || check "node a becomes master" on b vxclustadm setmaster a
for filler in one two; do
	owned_by_c || check "a volume in between" on a vxassist -g "$GROUP" make $filler 1m d3
done
check "the volume is made" on a vxassist -g "$GROUP" make "$VOLUME" 200m layout=mirror logtype=drl init=active d1 d2
check "it is read from d2" on a vxvol -g "$GROUP" rdpol prefer "$VOLUME" "$VOLUME-02"
wait_for 20 "the device is there on all nodes" device_there

echo "# a bad block"
check "it cannot be read from the disk" not bad_block_is_read
check "... but from the volume" on c dd if="$DEVICE" of=/dev/null bs=64k count=200 iflag=direct
wait_for 20 "it is written anew" bad_block_is_read
wait_for 10 "... and counted" eval '[ "$(counted errors) $(counted bad_blocks)" = "1 1" ]'
check "nothing is detached for it" not output_has DETACHED on a vxprint -g "$GROUP" -ht

echo "# the path hangs"
wait_for 20 "no resync is running" volume_synced
fences=$(fenced_sum)
writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked
check "it hangs at the next write" lab kill c hangdisk USR1
wait_for 90 "the plex is detached" output_has "^pl $VOLUME-02 .*DETACHED +IOFAIL" on a vxprint -g "$GROUP" -ht
wait_for 60 "all writers go on" writers_grow $NODES
check "its space is not given away" output_has "node c.*has not answered" \
	on a sh -c "! vxplex -g $GROUP -o rm dis $VOLUME-02 2>&1"
check "the path answers again: what hung is written now" lab cont c hangdisk
wait_for 90 "vxrecover makes the volume whole" vxrecover_attaches_all
writers_stop $NODES
check "no acknowledged write is missing" stamps_good a
check "both plexes are equal on the disks" plexes_equal
check_is "nobody was fenced" "$fences" "$(fenced_sum)"
check "vxstat knows of log writes and freezes" on a sh -c \
	"vxstat -g $GROUP --json $VOLUME | jq -e '.objects[0] | .log_writes > 0 and .freezes > 0 and .frozen_ns > 0'"

echo "# it hangs in a copy, with no application that would notice"
check "the plex is taken away" on a vxplex -g "$GROUP" dis "$VOLUME-02"
for filler in three four; do
	owned_by_c || check "a volume in between" on a vxassist -g "$GROUP" make $filler 1m d3
done
check "a second volume, whose copy gets the same buffers" on a sh -c \
	"vxassist -g $GROUP make second 8m layout=mirror init=active d1 d2 && vxplex -g $GROUP dis second-02"
check "its attach begins, and is paused" on a sh -c "vxplex -b -o slow=500,iosize=64k -g $GROUP att second second-02 && vxtask pause second"
wait_for 10 "... on c" output_has "ATCOPY/P.* second " on c vxtask list
# The attach begins first: a write to a log can stop the path at any time, and then node c refuses it.
check "an attach of the first one begins" on a vxplex -g "$GROUP" -b -o slow=500,iosize=1m att "$VOLUME" "$VOLUME-02"
check "the path hangs at the next write" lab kill c hangdisk USR1
wait_for 90 "the plex is detached" output_has "^pl $VOLUME-02 .*DETACHED" on a vxprint -g "$GROUP" -ht
check "that of the second one goes on" on a vxtask resume second
wait_for 60 "... and ends so, too" output_has "^pl second-02 .*DETACHED" on a vxprint -g "$GROUP" -ht
check "the window is free" on b timeout 60 dd if=/dev/urandom of="$DEVICE" bs=1M count=4 oflag=direct
check "the path answers again" lab cont c hangdisk
wait_for 90 "vxrecover makes the volume whole" vxrecover_attaches_all
check "both plexes are equal on the disks" plexes_equal
check_is "nobody was fenced" "$fences" "$(fenced_sum)"

echo "# it hangs under the recovery map"
for filler in five six; do
	owned_by_c || check "a volume in between" on a vxassist -g "$GROUP" make $filler 1m d3
done
check "a third volume has only a log there" on a sh -c \
	"vxassist -g $GROUP make third 8m layout=mirror,nolog init=active d1 d3 && vxassist -g $GROUP addlog third nlog=1 d2 &&
	vxassist -g $GROUP addlog third d3" # Blank space would wait for its only log (V243).
check "the path hangs at the next write" lab kill c hangdisk USR1
check "it grows: the new space is to be made equal" on a vxassist -g "$GROUP" -b growby third 20m d1 d3
wait_for 60 "the log is detached" output_has "^pl third-03 .*DETACHED" on a vxprint -g "$GROUP" -ht
wait_for 60 "the resync ends" eval 'VOLUME=third volume_synced'
check "the log's space is not given away" output_has "node c.*has not answered" \
	on a sh -c "! vxplex -g $GROUP -o rm dis third-03 2>&1"
check "the path answers again" lab cont c hangdisk
wait_for 90 "vxrecover makes all whole" vxrecover_attaches_all

echo "# it hangs under a volume without a mirror: to wait is all that can be done"
check "that volume is made" on c vxassist -g "$GROUP" make plain 8m d2
check "the path hangs at the next write" lab kill c hangdisk USR1
on c dd if=/dev/zero of="/dev/vx/rdsk/$GROUP/plain" bs=8k seek=3 count=1 oflag=direct conv=notrunc status=none &
writer=$!
wait_for 20 "... which has come" output_has '^T' on c ps -o stat= -C hangdisk
check "a change gives up its drain, and names the request" output_has "node c.*the slowest: write of 8192 bytes at 24576 .* disk /dev/" \
	on a sh -c "! vxassist -g $GROUP mirror plain d1 2>&1"
check "the path answers again" lab cont c hangdisk
check "the write succeeds" wait "$writer"
check_is "nobody was fenced" "$fences" "$(fenced_sum)"
