#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=alone seconds=112 cpu=84
#
# Eight nodes write to one mirrored volume, and lose first node f by its cable, then the master by its power.
#
#	a b c d e f g h with Pacemaker and Corosync's default timing; each writes every eighth block of vol1
# Rules: R6, R8, V6, V10, V15.
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES='a b c d e f g h'
BLOCKS=40000
declare -A writer=() journal_size=()

writer_run() {	# writer_run NODE
	local before=${NODES%%"$1"*}

	on "$1" "$STAMP" write "$DEVICE" --node "$1" --volume "$VOLUME" --count $BLOCKS --step 8 --phase $((${#before} / 2)) \
		--rate 50 --journal "$WORK/journal.$1" >>"$WORK/writer.$1" 2>&1 </dev/null &
	writer[$1]=$!
}

journals_grew() {
	local node

	for node in "$@"; do
		[ "$(stat -c %s "$WORK/journal.$node")" -gt $((journal_size[$node] + 2048)) ] || return 1
	done
}

writers_progress() {	# writers_progress NODE...
	local node

	for node in "$@"; do
		journal_size[$node]=$(stat -c %s "$WORK/journal.$node" 2>/dev/null || echo 0)
	done
	wait_for 60 "the writers of $* make progress" journals_grew "$@"
}

# survive NODE FENCED-BEFORE: the other seven go on when it is fenced, and it comes back.
survive() {
	local node=$1 others

	others=$(others_of "$node" | xargs)
	wait_for 120 "seven nodes go on without $node" runs_with 7 $others
	check "... which was fenced" fenced_more_than "${others%% *}" "$node" "$2"
	wait "${writer[$node]}" || true
	check "... and they have one master" one_master_rest_slaves $others
	writers_progress $others
	check "node $node is plugged in and switched on" eval "lab heal $node && lab boot $node"
	wait_for 180 "all eight are members again" runs_with 8 $NODES
	wait_for 60 "... with the device" device_there
	wait_for 90 "... and mirrors in sync" volume_synced
	writer_run "$node"
	writers_progress $NODES
}

lab_start 8 --pacemaker --disks 3 --size 256 --no-autoboot --token "${LAB_TOKEN:-default}"
story_conf
check "the cluster is made as in the example" on a env NODES="$NODES" sh "$TREE/crm-examples/10-vxclust-demo.pcs.sh"
wait_for 180 "eight nodes are members" runs_with 8 $NODES
story_need volume
check "Pacemaker manages the group" on a env NODES="$NODES" sh "$TREE/crm-examples/10-vxclust-demo.pcs.sh" "$GROUP"
for node in $NODES; do
	writer_run "$node"
done
writers_progress $NODES

inject "node f loses its cable" lab cut f
survive f 0

master=$(master_node)
witness=$(others_of "$master" | head -n 1)
place=$(second_plex) fenced=$(fenced_count "$witness" "$master")
check "the master, $master, writes a block" on "$master" dd if=/dev/zero of="$DEVICE" bs=4k seek=$BLOCKS count=1 \
	oflag=direct conv=notrunc
check "... and loses power with that block on one mirror only" power_off_torn "$master" "$place" $BLOCKS
survive "$master" "$fenced"

for node in $NODES; do
	lab kill "$node" stamp TERM
	check "no write of $node has failed" wait "${writer[$node]}"
	check "no daemon of $node has crashed" on "$node" sh -c '! ls /var/lib/vxha/*.blackbox'
done
check "both plexes are equal on the disks" plexes_equal
check "the block that was in doubt is cleared" on a dd if=/dev/zero of="$DEVICE" bs=4k seek=$BLOCKS count=1 \
	oflag=direct conv=notrunc
check "every acknowledged write is there" stamps_good h
check "all nodes have the same configuration" same_config
