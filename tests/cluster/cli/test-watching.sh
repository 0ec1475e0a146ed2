#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=80 cpu=44
#
# A disk is pulled and a node loses power. vxstatus, vxnotify, Prometheus, SNMP and the Cockpit page each show it, and
# all clear when the cluster has healed. VERBOSE=1 prints how long each was waited for.
#
#	a (the five readers) --+
#	b ---------------------+-- d1 d2 d3: the group data, with vol1 mirrored on d1 and d2
#	c ---------------------+
# Rules: V58, V77, V79.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/cockpitlib.sh
. "$TEST_DIR/cockpitlib.sh"
# shellcheck source=tests/lab/prometheuslib.sh
. "$TEST_DIR/prometheuslib.sh"
# shellcheck source=tests/lab/snmplib.sh
. "$TEST_DIR/snmplib.sh"

problem() {	# problem ID OBJECT
	on a vxstatus --json | jq -c .problems | tee /dev/stderr | json_is "any(.id == \"$1\" and .object == \"$2\")"
}

event() {	# event NAME REGEX: vxnotify has printed it
	output_has " $1 .*$2" on a cat /run/events
}

all_clear() {
	wait_for 120 "vxstatus: all is well" on a vxstatus -q
	wait_for 60 "Prometheus: no alert" prometheus_is_quiet a
	wait_for 30 "SNMP: the health is ok" snmp_is a vxhaHealth.0 ok
	wait_for 30 "Cockpit: healthy" cockpit_health Healthy
}

reason=$(snmp_missing) && skip "$reason"
reason=$(prometheus_missing || cockpit_missing) && skip "it needs more packages: tests/deps $reason"
# The start of the browser takes both CPUs of a small machine, which a token of 1 s may not survive.
lab_start 3 --pacemaker --disks 3 --size 128 --no-autoboot --token "${LAB_TOKEN:-default}"
check "Cockpit shows the page" cockpit_start a
wait_for 30 "Cockpit: there is no cluster yet" cockpit_shows '#attention' 'not running'
story_need group
check "a mirrored volume is made" on a vxassist -g data make vol1 32m layout=mirror logtype=drl init=active d1 d2
check "its comment looks like markup" on a vxedit -g data set "comment=$COCKPIT_COMMENT" vol1
wait_for 30 "all nodes have it" device_there
check "Prometheus starts" prometheus_start a
check "the SNMP programs start" snmp_start a
check "vxnotify starts" on a sh -c 'setsid -f vxnotify --state </dev/null >/run/events 2>&1'
wait_for 30 "vxnotify: the state" event state ''
for node in a b; do
	check "$node reads and writes" on $node sh -c "setsid -f fio --disk_util=0 --name=load --filename=$DEVICE --direct=1 --rw=randrw \
		--rate_iops=10 --time_based --runtime=900 </dev/null >/run/fio 2>&1"
done
all_clear
wait_for 30 "Cockpit: the plots show writes" cockpit_shows '[data-plot=Operations]' 'write [1-9]'

inject "d2 is pulled" lab_everywhere disk-fail d2
wait_for 30 "vxstatus: the volume is degraded" problem volume.degraded data/vol1
wait_for 30 "vxstatus: the disk has failed" problem disk.failed data/d2
wait_for 30 "vxnotify: the plex is detached" event plex.detached vol1-02
wait_for 30 "vxnotify: the disk has failed" event disk.failed data/d2
wait_for 30 "Prometheus: VxhaVolumeDegraded fires" prometheus_fires a VxhaVolumeDegraded 'volume="vol1"'
wait_for 30 "Prometheus: VxhaDiskFailed fires" prometheus_fires a VxhaDiskFailed 'disk="d2"'
wait_for 30 "SNMP: a trap for the disk" snmp_trapped a vxhaDiskFailed 'Object.0 = d2'
wait_for 30 "SNMP: the volume is degraded" snmp_is a 'vxhaVolumeRedundancy."data"."vol1"' degraded
wait_for 30 "Cockpit: the volume is degraded" cockpit_volume data/vol1 'degraded.*detached'
wait_for 30 "Cockpit: the path is down" cockpit_path data/d2 c down

inject "c loses power" lab crash c
wait_for 30 "vxstatus: c is out" problem node.out c
wait_for 30 "vxnotify: c has left" event node.left 'Node c'
wait_for 30 "Prometheus: VxhaNodeOut fires" prometheus_fires a VxhaNodeOut 'node="c"'
wait_for 30 "SNMP: a trap for the node" snmp_trapped a vxhaNodeLeft 'Object.0 = c'
wait_for 30 "SNMP: c is out" snmp_is a vxhaNodeState.3 out
wait_for 30 "Cockpit: c is out" cockpit_node c out
wait_for 60 "Cockpit: the timeline has the fencing" cockpit_shows '.timeline li' 'c lost epoch.*frozen'

check "d2 is back" lab_everywhere disk-heal d2
wait_for 180 "c is back" all_back
all_clear
wait_for 30 "vxnotify: c has joined" event node.joined 'Node c'
wait_for 30 "vxnotify: the volume is redundant" event volume.redundant data/vol1
wait_for 60 "vxnotify: the path of c is up" event path.up 'd2 .* node c'
for trap in vxhaNodeJoined vxhaDiskOnline vxhaVolumeRedundant; do
	wait_for 30 "SNMP: $trap" snmp_trapped a $trap
done

check "a third mirror is copied slowly" on a vxassist -g data -b -o slow=1000,iosize=256k mirror vol1 d3
wait_for 60 "Cockpit: its bar grows" cockpit_shows '#tasks' 'vol1 [1-9][0-9]?%'
wait_for 30 "Prometheus: its progress" prometheus_has a 'vxha_task_progress_ratio > 0'
wait_for 30 "Prometheus has data for each panel of the dashboard" prometheus_feeds_dashboard a
check "Cockpit: nothing has failed, and the comment is text" cockpit_clean
