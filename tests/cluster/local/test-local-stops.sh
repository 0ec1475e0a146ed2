#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=120 cpu=30
#
# Orderly stops and starts of three nodes without a SAN, under Pacemaker. The mirrors are on a and b, and c writes.
# Rules: R35, R36, T30, T31, T32, T33, T34.
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
LOCAL=1
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

is_out() {
	! is_member "$1"
}

# pacemaker_stop NODE...: on all these nodes at once, as "pcs cluster stop" does.
pacemaker_stop() {
	local node stops=()

	for node; do
		# shellcheck disable=SC2016 # the node expands it
		on "$node" sh -c 'kill "$(pidof pacemakerd)"; while pidof pacemakerd >/dev/null; do sleep 0.2; done; sync' &
		stops+=($!)
	done
	wait "${stops[@]}"
}

lab_start 3 --pacemaker --local-disks 1 --array
story_need cluster
check "the disks are set up and exported" disks_set_up a1 b1 c1
check "the group is made" on a vxdg -s -o fss init "$GROUP" $(disk_pairs a a1 b1 c1) newvolumes=shared
check "a volume is made on two hosts" on c vxassist -g "$GROUP" make "$VOLUME" 200m host:a host:b init=active
check "... and one on b alone" on c vxassist -g "$GROUP" make solo 4m layout=nomirror host:b
wait_for 30 "all nodes have the device" device_there
check "Pacemaker manages the group" load_example crm shared-group DG="$GROUP"
writers_start
wait_for 30 "all nodes write" writers_acked
writers_stop a b

check "a may stop" on a vxclustadm maystop
inject "a goes into standby" set_standby c a on
wait_for 60 "a leaves" is_out a
wait_for 30 "the status advises no replacement of its disk" output_has "Bring the node back: pcs node unstandby a\$" on c sh -c 'vxstatus || true'
check "b may not stop now" fails_with V-80-2-2026 b vxclustadm maystop
inject "b goes into standby all the same" set_standby c b on
wait_for 60 "the status says what b waits for" output_has "Node b waits to leave: .*$VOLUME" on c sh -c 'vxstatus || true'
check "... and so does the log" daemon_logged c vxconfigd "node=b waits to leave"
# Remedy: disk.failed: Bring the node back
check "a comes back" set_standby c a off
wait_for 60 "the stop of b lets Pacemaker start a" is_member a
wait_for 60 "b leaves when a has its mirror" is_out b
check "a has got only the changes" only_changes_were_copied c
wait_for 30 "c still writes" writers_grow c

inject "a goes into standby, with the last mirror" set_standby c a on
wait_for 60 "a waits" output_has "Node a waits to leave" on c sh -c 'vxstatus || true'
# Remedy: node.leaving: Leave
check "that standby is taken back" set_standby c a off
wait_for 60 "Pacemaker has nothing left to do" on c crm_resource --wait --timeout 10s
check "a is still a member" is_member a
check "b comes back" set_standby c b off
wait_for 120 "all nodes are members" all_members
wait_for 60 "the volume is redundant again" volume_is_redundant
check "b has got only the changes" only_changes_were_copied c
wait_for 30 "c still writes" writers_grow c

writers_stop c
inject "a goes into standby while nobody writes" set_standby c a on
wait_for 60 "a leaves" is_out a
inject "b goes into standby" set_standby c b on
wait_for 60 "b leaves" is_out b
check "the volume waits" output_has "Volume $GROUP/$VOLUME is stopped" on c sh -c 'vxstatus || true'
check "a comes back" set_standby c a off
wait_for 60 "its mirror has missed no write, and starts the volume" on c test -b "/dev/vx/dsk/$GROUP/$VOLUME"
check "b comes back" set_standby c b off
wait_for 120 "all nodes are members" all_members
wait_for 60 "the volume is redundant again" volume_is_redundant
check "b has got only the changes" only_changes_were_copied c
wait_for 60 "Pacemaker has nothing left to do" on c crm_resource --wait --timeout 10s

lab autoboot off
check "Pacemaker runs one action at a time, as it does under load" on c crm_attribute --name batch-limit --update 1
check "all nodes stop together" pacemaker_stop a b c
check "the group was closed" daemon_logged c vxconfigd "closed, because all nodes leave"
check "b loses its local state" on b sh -c 'rm -r /var/lib/vxha && sync'
for node in a b c; do
	inject_now "$node is switched off" lab crash "$node"
done
check "a boots" lab boot a
check "c boots" lab boot c
wait_for 150 "they are members" all_members a c
wait_for 60 "the volume starts without b" on c test -b "/dev/vx/dsk/$GROUP/$VOLUME"
check "the volume of b waits" not on c test -b "/dev/vx/dsk/$GROUP/solo"
fencings=$(fenced_sum)
check "Pacemaker runs actions side by side again" on c crm_attribute --name batch-limit --delete
check "b boots" lab boot b
wait_for 150 "all nodes are members" all_members
wait_for 60 "b has exported its disk again, and its volume starts" on c test -b "/dev/vx/dsk/$GROUP/solo"
wait_for 60 "the volume is redundant again" volume_is_redundant
check "b has got only the changes" only_changes_were_copied c
check "no acknowledged write is missing, and the mirrors are equal" data_is_intact_after_writers
check_is "no member was fenced" "$fencings" "$(fenced_sum)"
