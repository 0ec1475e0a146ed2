#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=76 cpu=30
#
# Accidents and changes in random order, three nodes with Pacemaker, while all write. After each round, once everything
# is repaired: the same configuration everywhere, no acknowledged write lost, the plexes equal on the disks, nobody
# who had no accident disturbed, no daemon in an impossible state.
#
#	test-accidents.sh			one layout, three rounds of one seed
#	test-accidents.sh LAYOUT SEED ROUNDS	LAYOUT: one of those below. The seed chooses accidents and pauses between them;
#						what they meet is chance.
#
# With LOCAL=1 the disks are inside the nodes. ACCIDENT_NODES="a b" plays it on two.
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/cluster/data/accidentlib.sh
. "$TEST_DIR/../cluster/data/accidentlib.sh"

LAYOUT=${1:-mirror} ROUNDS=${3:-3}
RANDOM=${2:-1}
WORDS=$(layout_words "$LAYOUT") || { echo "no layout $LAYOUT"; exit 2; }

# What was detached is attached, what was half made is whole.
all_attached() {
	vxrecover_attaches_all "$(master_node)"
}

round() {
	round_begins
	accidents_of_round power power power_all cable kill kill hang abort disk disk detach attach mirror mirror log grow master change
	lab_everywhere disk-heal $DISKS
	repair_nodes
	wait_for 120 "what was detached is whole again" all_attached
	round_ends
}

NODES=${ACCIDENT_NODES:-$NODES}
DISKS=$(story_disks 6)
GROWN=0
if [ "$VOLUME_TIB" = 0 ]; then
	LENGTH=200m
	lab_start "$(wc -w <<<"$NODES")" --pacemaker $(story_lab_options 6) --size 512
else
	LENGTH=${VOLUME_TIB}t DISK_MIB=$(((VOLUME_TIB << 20) + 4096))
	lab_start 3 --pacemaker --disks 6 --size $DISK_MIB --memory $((6 * DISK_MIB))
fi
setting io_threads 2 # V57
story_need group
check "more disks are set up" disks_set_up ${DISKS#* * * }
check "... and come into the group" on b vxdg -g "$GROUP" adddisk $(disk_pairs b ${DISKS#* * * })
check "the volume is made: $WORDS" on a vxassist -g "$GROUP" make "$VOLUME" $LENGTH $WORDS
wait_for 30 "the device is there on all nodes" device_there
wait_for 60 "the mirrors are in sync" volume_synced
PLEXES=$(plexes | wc -w)
for ((number = 1; number <= ROUNDS; number++)); do
	echo "# round $number of $LAYOUT"
	round
done
