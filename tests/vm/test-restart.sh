#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# All nodes stop and start: by pcs, which needs no resync and no fencing, and by a power loss under I/O, after which
# the enabled cluster comes back with its volume and without a command.
#
#	n1, n2 == LUNs 1 and 2
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

resync_count() {
	on_all 'cat /var/log/vxha/vxiod.log' | grep -c 'resync of [1-9].* begins' || true
}

vm_start 2 --luns 2
cluster_start
check "a shared group is made" make_group data 1 2
check "a mirrored volume is made" make_volume data vol1 16m
check "pcsd runs" on_all 'echo hacluster:lab-password | chpasswd; systemctl start pcsd'
wait_for 600 "pcs reaches both nodes" on n1 pcs host auth n1 n2 -u hacluster -p lab-password

check "both nodes write" each_node writer_start data vol1
check "no writer saw an I/O error" each_node writer_stop vol1
resyncs=$(resync_count)
check "the log shows the first resync of the new volume" test "$resyncs" -gt 0
check "pcs cluster stop --all" on n1 pcs cluster stop --all --request-timeout=600
check "no daemon of vxha is left" on_all '! pidof vxiod vxconfigd vxclustd'
check "pcs cluster start --all" on n1 pcs cluster start --all --request-timeout=600
wait_for 900 "both nodes have the group again" runs_everywhere vxdg-data
check "the volume is in sync" volume_in_sync data vol1
expect "nothing was resynchronized" test "$(resync_count)" = "$resyncs"
check_is "no node was fenced" 0 "$(fence_count)"
check "no acknowledged write is lost" writes_intact n2 data vol1

check "the cluster is enabled" enable_units corosync pacemaker
check "both nodes write" each_node writer_start data vol1
check "both nodes lose power" eval 'vm off n1 && vm off n2'
check "both nodes boot" vm on n1 n2
wait_for 1200 "both nodes have the group without a command" runs_everywhere vxdg-data
wait_for 600 "the dirty regions are resynchronized" volume_in_sync data vol1
expect "the log shows that resync" test "$(resync_count)" -gt "$resyncs"
check_is "no node was fenced" 0 "$(fence_count)"
check "no acknowledged write is lost" writes_intact n2 data vol1
check "the mirrors are equal on the LUNs" plexes_equal data vol1
