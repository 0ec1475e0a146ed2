#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=115 cpu=39
#
# Pacemaker moves a private disk group under load, and no two nodes ever have it imported (T22).
#
#	a, b, c with Pacemaker and the resource vxclust		d1 d2 d3: the private group data
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/cluster/scsilib.sh
. "$TEST_DIR/../cluster/scsilib.sh"

holders() {
	local node
	for node in $NODES; do
		! lab run "$node" test -e "$DEVICE" 2>/dev/null || echo "$node"
	done | xargs
}

# A move between two of the three looks shows two holders, so only two equal answers count.
watch_holders() {
	local now before=''
	while [ ! -e "$WORK/end" ] && [ -d "$WORK" ]; do
		now=$(holders)
		[[ $now != *" "* || $now != "$before" ]] || echo "$now" >>"$WORK/twice"
		before=$now
		sleep 0.2
	done
}

# crm_resource also locates a resource that has failed or is starting, and a stop may import the group for a moment.
runs_on() {	# runs_on NODE
	controller_is_idle "$1" && [ "$(holders)" = "$1" ] && on "$1" crm_resource --locate -r vxdg-data | grep -q "on: $1"
}

runs_elsewhere() {	# runs_elsewhere NODE
	holder=$(holders)
	[ -n "$holder" ] && [ "$holder" != "$1" ] && runs_on "$holder"
}

load() {	# load NODE FIRST_BLOCK
	writer_start "$1" "$1-$2" --from "$2" --count 512
	poll 30 - test -s "$WORK/journal.$1-$2" && writes_on "$@"
}

writes_on() {	# writes_on NODE FIRST_BLOCK
	local journal=$WORK/journal.$1-$2
	poll 30 - sh -c "[ \$(wc -c <'$journal') -gt $(($(wc -c <"$journal") + 2000)) ]"
}

WRITERS=''
lab_start 3 --pacemaker --disks 3 --size 96
story_need cluster
check "a private group is made and deported" on a sh -ec "vxdisk setup d1 d2 d3 privlen=1m; vxdg init data d1 d2 d3
	vxassist -g data make vol1 16m layout=mirror logtype=drl; vxdg -h c deport data"
watch_holders &
check "its resource may run only on a" on a cibadmin --create --scope constraints --xml-text \
	'<rsc_location id="only-a" rsc-pattern="data-service"><rule id="not-a" score="-INFINITY">
	<expression id="other-node" attribute="#uname" operation="ne" value="a"/></rule></rsc_location>'
check "crm-examples/private-group is loaded" load_example pcs private-group DG=data
wait_for 60 "the lock of c, which was not fenced, is not cleared" output_has 'locked by host c' on a crm_mon -1
check "c gives the lock up" on c sh -ec "vxdg import data; vxdg deport data"
check "the failure is cleared" on a pcs resource cleanup vxdg-data
wait_for 60 "the resource runs on a" runs_on a
check "it may run anywhere" on a pcs constraint delete only-a

check "a writes" load a 0
check "the cluster resource stops on a" on b pcs resource ban vxclust-clone a --wait=100
check "... and the writer there goes on" writes_on a 0
check "it stops" writers_stop a
check "a writes again" load a 512
check "a loses power" lab crash a
wait_for 90 "the resource runs on another node" runs_elsewhere a
check "... which was after the fencing" fenced_more_than "$holder" a 0
check "every acknowledged write is there" stamps_good "$holder"

first=$holder
# shellcheck disable=SC2034 # writers_stop must not wait for the writers of a
WRITERS=''
check "$first writes" load "$first" 1024
check "the writer stops" writers_stop "$first"
check "the resource is moved" on "$first" pcs resource ban data-service "$first"
wait_for 90 "it runs on a third node" runs_elsewhere "$first"
check "... with no fencing" not fenced_more_than "$holder" "$first" 0
check "every acknowledged write is there" stamps_good "$holder"
inject "vxiod is killed there" lab kill "$holder" vxiod
wait_for 60 "... which Pacemaker notices" output_has "vxdg-data.* on $holder .*error" on "$holder" crm_mon -1
wait_for 120 "the resource runs again" runs_elsewhere "$first"
check "... with every acknowledged write" stamps_good "$holder"
check "the mirrors are in sync" poll 30 - on "$holder" vxvol -g data verify vol1
check "the resource is deleted, and the group is imported by hand" on "$holder" sh -ec \
	"pcs resource delete data-service; vxdg -t import data; test ! -e /dev/vx/rdsk/data/vol1"
check "the resource is created again" on "$holder" sh -ec "pcs cluster cib /tmp/cib
	pcs -f /tmp/cib resource create private ocf:vxha:vxdg diskgroup=data private=1
	pcs -f /tmp/cib constraint location private prefers $holder; pcs cluster cib-push /tmp/cib --config"
wait_for 60 "... and starts the volumes" on "$holder" test -e /dev/vx/rdsk/data/vol1
touch "$WORK/end"
check "no two nodes had the group at one time" not cat "$WORK/twice"

echo "# a fencing by reservations that do not cover the disks"
wait_for 120 "a is online again" output_has '^1 a member' on "$holder" crm_node --list
check "fence_scsi is installed" agent_install
check "... and replaces the power switch" devices_replace
wait_for 60 "... as the fencer knows" only_scsi_fences
check "the owner's vxclustadm coverage names the disks" output_has '^d1 d2 d3$' on "$holder" sh -c \
	"vxclustadm coverage --json | jq -r '.disks[] | select(.covered | not) | .disk' | xargs"
inject "the owner loses power" lab crash "$holder"
wait_for 120 "no other node takes the group" output_has "fencing of host $holder does not protect" on "$first" crm_mon -1
check "... or has its volume" test -z "$(holders)"
