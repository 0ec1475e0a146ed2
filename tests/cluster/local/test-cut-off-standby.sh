#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=35 cpu=10
#
# A node without a data link lets the others make volumes and backups. It refuses a growth, and its message names the way out: a standby. That must work
# although the node has made a block device meanwhile.
# Rules: T35, V200.
# shellcheck disable=SC2046 # lists of disks are split on purpose
LOCAL=1
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

GROW=(vxassist -g "$GROUP" growby "$VOLUME" 4m)

setting data_link 1
lab_start 3 --pacemaker --local-disks 1
story_need cluster
check "the disks are set up and exported" disks_set_up a1 b1 c1
check "the group is made" on a vxdg -s -o fss init "$GROUP" $(disk_pairs a a1 b1 c1)
check "a volume is made on a and c" on a vxassist -g "$GROUP" make "$VOLUME" 8m host:a host:c block=on
wait_for 30 "all nodes have its device" device_there
wait_for 60 "it is redundant" on a vxstatus -q

inject "the data cable of b is pulled" lab cut-data b
wait_for 60 "the master chooses a and c" daemon_logged a vxconfigd 'these nodes go on: a c'
wait_for 60 "b refuses a growth, and names the way out" fails_with "put node b into standby" a "${GROW[@]}" --dry-run
check "a new volume is made" on a vxassist -g "$GROUP" make other 4m host:a host:c
check "a backup is made" on c sh -c "mkdir /tmp/backups && vxbackup -g $GROUP make /tmp/backups $VOLUME"
check "the group is deactivated on b" on b vxdg -g "$GROUP" set activation=off
wait_for 30 "... and its block device goes" not on b test -e "/dev/vx/blk/$GROUP/$VOLUME"
check "the group is activated again" on b vxdg -g "$GROUP" set activation=sw
wait_for 30 "... and the block device is back" on b test -b "/dev/vx/blk/$GROUP/$VOLUME"
inject_now "b goes into standby" set_standby a b on
wait_for 60 "b leaves" not is_member b
check "the volume grows" on a "${GROW[@]}"
check_is "no node was fenced" 0 "$(fenced_sum)"
