#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=75 cpu=24
#
# R6: vxha asks for no fencing beyond Pacemaker's own.
#	- Node a dies just after b has joined it, while the fencer of b still waits for its peers.
#	- All nodes lose power, and Pacemaker then runs one action at a time, as it does when it is busy.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

# The fencer's reports and vxclustd's requests are in one log, so their order does not depend on the speed of the machine.
no_request_after_the_report() {
	on b sed '0,/node=a was fenced/d' /var/log/vxha/vxclustd.log | tee /dev/stderr | not grep 'the fencer is told'
}

power_off_all() {
	local node
	for node in $NODES; do
		lab crash "$node" &
	done
	wait
}

lab_start 3 --pacemaker --disks 3
story_need volume
began=$SECONDS
check "b goes into standby" set_standby a b on
check "... and so does c" set_standby a c on
wait_for 60 "a is the only member" settled 1 a
wait_for 10 "its own fencer has had the time to hear from its peers" passed_since "$began" 4
lab autoboot off
inject "b returns" set_standby a b off
wait_for 60 "... and joins" is_member b
check "a loses power" lab crash a
wait_for 60 "b goes on alone" settled 1 b
check "the first fencing of a has counted" no_request_after_the_report

check "c returns" set_standby b c off
wait_for 120 "all nodes are back" all_back
check "the disk group is a resource" load_example crm shared-group DG="$GROUP"
check "Pacemaker runs one action at a time" on a crm_attribute --name batch-limit --update 1
for node in $NODES; do
	wait_for 30 "$node has saved that" on "$node" grep -q batch-limit /var/lib/pacemaker/cib/cib.xml
done
inject "all nodes lose power" power_off_all
wait_for 180 "they come back" all_back
wait_for 60 "Pacemaker has started everything" resources_started a
check_is "nobody was fenced" 0 "$(fenced_sum)"
check "no resource action has failed" not output_has returned failed_operations a
