#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=153 cpu=60
#
# The examples three-nodes, shared-group, activation-modes, alerts and two-sites pass their drills on running nodes.
#
#	a, b, c		data: d1 d2 (east), d3 d4 (west), d7 (town)	ledger: d5	archive: d6
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

ALERTS=/var/log/pacemaker/alerts.log

modes() {	# modes GROUP NODE...: prints the activation modes of these nodes, sorted
	local node
	for node in "${@:2}"; do
		on "$node" vxdg list "$1" | sed -n 's/^local-activation: *//p'
	done | sort | xargs
}

can_write() {	# can_write NODE GROUP
	on "$1" dd if=/dev/zero of="/dev/vx/rdsk/$2/vol1" bs=4k count=1 conv=notrunc,nocreat,fsync
}

# has_one_writer NODE...: sets writer to the only one of them that can write ledger.
has_one_writer() {
	local node
	output_has "^exclusive-write( shared-read){$(($# - 1))}\$" modes ledger "$@" || return 1
	writer=$(for node; do ! can_write "$node" ledger || echo "$node"; done)
	[ "$(wc -w <<<"$writer")" = 1 ]
}

modes_are_set() {
	output_has '^(read-only ?){3}$' modes archive a b c && output_has '^(shared-write ?){3}$' modes data a b c &&
		has_one_writer a b c
}

# The alerts also have the failures that have expired in crm_mon.
nothing_has_failed() {
	on a crm_resource --wait --timeout 60s && ! output_has 'Failed Resource' failed_operations a &&
		! on_all cat $ALERTS | grep -E "operation '(start|stop|promote|demote)'" | grep -vi ': ok$'
}

application_runs_on() {
	output_has 'held by vxvol hold' on "$1" vxclustadm volumes data
}

lab_start 3 --pacemaker --disks 7 --size 64
story_conf
check "three-nodes is loaded" load_example pcs three-nodes
check "the alert agent is installed" on_all \
	install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh
check "alerts is loaded" load_example pcs alerts AGENT=/var/lib/pacemaker/alert_file.sh RECIPIENT=$ALERTS
wait_for 120 "all nodes are members" all_members
check "three groups are made" on a sh -ec "vxdisk setup d1 d2 d3 d4 d5 d6 d7 privlen=1m
	vxdg -s init data d1=d1 d2=d2 d3=d3 d4=d4 d7=d7
	vxdg -s init ledger d5 newvolumes=shared; vxdg -s init archive d6 newvolumes=shared
	vxdisk -g data settag d1 d2 site=east; vxdisk -g data settag d3 d4 site=west; vxdisk -g data settag d7 site=town
	vxdg -g data addsite east; vxdg -g data addsite west; vxdg -g data set siteconsistent=on
	vxassist -g data make vol1 8m
	vxassist -g ledger make vol1 4m; vxassist -g archive make vol1 4m"
check "shared-group is loaded" load_example pcs shared-group DG=data
check "two groups are deactivated" on_all sh -ec 'vxdg -g ledger set activation=off; vxdg -g archive set activation=off'
check "activation-modes is loaded" load_example pcs activation-modes EXCLUSIVE_DG=ledger READONLY_DG=archive
wait_for 60 "each group has its modes" modes_are_set
check "archive cannot be written" not can_write a archive

echo "# a cold start"
check "vxha is told to stop" on a crm_resource -r vxclust-clone --meta -p target-role -v Stopped
check "it stops without a failure" nothing_has_failed
check_is "no node is a member" '' "$(member_nodes)"
check "vxha is told to start" on a crm_resource -r vxclust-clone --meta -d target-role
wait_for 120 "each group has its modes again" modes_are_set
check "no action has failed" nothing_has_failed

echo "# the promoted node loses power"
victim=$writer
read -r first second <<<"$(others_of "$victim" | xargs)"
inject "$victim loses power" lab crash "$victim"
wait_for 90 "one of the others writes ledger" has_one_writer "$first" "$second"
successor=$writer
wait_for 30 "an alert reports the loss" on "$first" grep "Node '$victim' is now 'lost'" $ALERTS
wait_for 30 "an alert reports the fencing" on "$first" grep "Fencing .* of $victim " $ALERTS
wait_for 120 "$victim joins again, and gets its modes" modes_are_set
check "no action has failed" nothing_has_failed
check_is "the writer has not moved back" exclusive-write "$(modes ledger "$successor")"

echo "# a group is deactivated by hand"
check "b deactivates data" on b vxdg -g data set activation=off
wait_for 60 "Pacemaker activates it again" output_has shared-write modes data b

echo "# a site is lost"
check "an application is configured" on a crm -F configure load update - <<'END'
primitive app ocf:vxha:vxvol params diskgroup=data volume=vol1
order app-after-data Mandatory: vxdg-data-clone app
colocation app-with-data inf: app vxdg-data-clone
END
check "two-sites is loaded" load_example crm two-sites RESOURCE=app HOME_NODE=a ARBITER=c
wait_for 60 "the arbiter leaves" settled 2 a b
wait_for 60 "the application runs on a" application_runs_on a
role_is a MASTER || check "a is made the master" on a vxclustadm setmaster a
wait_for 30 "the master is at the eastern site" role_is a MASTER
wait_for 60 "the mirrors are in sync" volume_synced
check "the nodes know their sites" eval 'on a vxdctl set site=east && on b vxdctl set site=west'
check "a writes" on a dd if=/dev/urandom of=$DEVICE bs=1M count=4 conv=notrunc,nocreat,fsync
written=$(checksum_of a $DEVICE 4)
lab autoboot off
check "a and the eastern disks are lost" eval 'lab crash a && lab disk-fail b d1 && lab disk-fail b d2'
wait_for 60 "the application runs on b" application_runs_on b
check_is "b reads what a wrote" "$written" "$(checksum_of b $DEVICE 4)"
check "b can write" can_write b data
check "the east is detached" output_has '^site: +east DETACHED' on b vxdg list data
check "vxha is told to stop" on b crm_resource -r vxclust-clone --meta -p target-role -v Stopped
wait_for 90 "... and has stopped" not on b vxdg list data
check "vxha is told to start" on b crm_resource -r vxclust-clone --meta -d target-role
wait_for 120 "the application runs on b again, without a forced import (D54)" application_runs_on b
