#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=60 cpu=10
#
# Two nodes, each of which has quorum alone.
#	- Both lose power, and one starts 20 s after the other. It is not fenced (R6).
#	- Both win the race to fence and run on, as with fence_scsi. The first loser does not resume (R28).
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES="a b" DAEMONS='vxiod && vxconfigd && vxclustd'

log_has() { # log_has NODE REGEX
	on "$1" grep -E "$2" /var/log/vxha/vxclustd.log
}

waits_for() { # waits_for NODE OTHER
	output_has "waits for node $2 to be fenced" on "$1" vxclustadm nodestate
}

lab_start 2 --pacemaker --disks 3
story_need volume

echo "# a slower node"
check "Pacemaker leaves vxha alone" on a sh -ec "crm_attribute --name maintenance-mode --update true; crm_resource --wait; sync"
inject "both nodes lose power" eval "lab crash a && lab crash b"
check "... and boot" eval "lab boot a && lab boot b"
wait_for 60 "Pacemaker has both" pacemaker_online a a b
check "the daemons of a start" on a sh -c "$DAEMONS"
on a vxclustadm startnode >"$WORK/start" 2>&1 &
wait_for 30 "a starts, and waits for b" waits_for a b
sleep 20
check "a has not asked for its fencing" not log_has a 'asked to fence|told to'
check "b starts" on b sh -c "$DAEMONS && vxclustadm startnode"
wait_for 30 "both are members" runs_with 2 a b
wait_for 30 "... and have the volume" device_there a b

for daemon in vxiod vxconfigd vxclustd; do
	check "the memory of $daemon is locked" on a sh -c "grep -E '^VmLck:\s+[1-9]' /proc/\$(pgrep -xo $daemon)/status"
done

echo "# both win the race"
check "the power switch is out of order" on a crm_resource --resource fence --meta --set-parameter target-role \
	--parameter-value Stopped
wait_for 30 "... as both fencers know" not eval 'on a stonith_admin --list b | grep -x fence || on b stonith_admin --list a | grep -x fence'
check "the ring is cut" lab cut b
wait_for 30 "a waits for the fencing of b" waits_for a b
wait_for 30 "a hears that b is fenced, and goes on" eval 'on a stonith_admin --confirm b; runs_with 1 a'
check "a writes" on a dd if=/dev/urandom of="$DEVICE" bs=4k count=1 oflag=direct conv=notrunc
wait_for 30 "b hears that a is fenced, and aborts" eval 'on b stonith_admin --confirm a; log_has b "aborts: .*this node was fenced"'
check "a still writes" on a dd if=/dev/urandom of="$DEVICE" bs=4k count=1 oflag=direct conv=notrunc
