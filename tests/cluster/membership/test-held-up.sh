#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=153 cpu=22
#
# A node dies while Pacemaker waits for an action of some resource, and begins nothing else meanwhile, no fencing either. The
# coordinator tells the fencer then (R6): I/O does not stand still until that action is over.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

is_pending() {	# 193: no result yet
	on "$master" cibadmin --query --xpath "//lrm_resource[@id='slow']/lrm_rsc_op[@rc-code='193']"
}

lab_start 3 --pacemaker --disks 3
story_need volume
master=$(master_node)
victim=$(slave_nodes | tail -n 1)
fenced=$(fenced_sum)
check "a resource takes its time" on "$master" sh -c "pcs cluster cib /tmp/cib &&
	pcs -f /tmp/cib resource create slow ocf:pacemaker:Dummy op_sleep=25 op start timeout=100s monitor timeout=100s &&
	pcs -f /tmp/cib constraint location slow prefers $master=INFINITY && pcs cluster cib-push /tmp/cib"
wait_for 20 "Pacemaker waits for it" is_pending
check "node $victim loses power" lab crash "$victim"
wait_for 40 "the others go on" view_without "$victim"
check "... while it still waits" is_pending
wait_for 90 "node $victim is a member again" settled 3 "$master" "$victim"
wait_for 150 "Pacemaker has done all" on "$master" crm_resource --wait --timeout=20
check_is "it was fenced once" $((fenced + 1)) "$(fenced_sum)"
check "all are members" settled 3 a b c
