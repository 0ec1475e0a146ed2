#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=140 cpu=30
#
# Three nodes without a SAN: the port, a crash and the return, a rolling standby, a cut data link, and a disk that hangs.
# It tries V187, V188, V190, V192 and V193 on the real transport, and R30, R31, R32, R33, T29, T35, V200 and V201 under Pacemaker.
# The mirrors are on a and b, so c is a node without disks for the volume.
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
LOCAL=1
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

listeners() {
	on "$1" ss -Hltn 'sport = 10810' | awk '{ print $4 }'
}

# A node that is still busy with the last reload would read the new file too early. It votes on a transaction only after that.
reload_after() {	# reload_after SED-SCRIPT
	on a vxedit -g "$GROUP" set comment="reload-$SECONDS" "$VOLUME" && on_all sed -i "$1" /etc/corosync/corosync.conf &&
		on a corosync-cfgtool -R
}

is_out() {
	! is_member "$1"
}

setting data_link 1
lab_start 3 --pacemaker --local-disks 2 --array
story_need cluster
check_is "a node without exports opens no port" "" "$(listeners a)"
check_is "node a sees only its own disks" "a1 a2" "$(on a ls /dev/vxdisk | xargs)"
check "the disks are set up and exported" disks_set_up a1 b1 c1
wait_for 10 "node a listens on the data link alone" output_has '^10.77.2.1:10810$' listeners a
check "a group without fss refuses an exported disk" fails_with V-80-1-2152 a vxdg -s init "$GROUP" a1
check "another node cannot end an export" fails_with V-80-1-2151 b vxdisk unexport a_a1
check "the group is made" on a vxdg -s -o fss init "$GROUP" $(disk_pairs a a1 b1 c1) newvolumes=shared
check "a disk of the group stays exported" fails_with V-80-1-1281 a vxdisk unexport a1
check "a volume is made on two hosts" on c vxassist -g "$GROUP" make "$VOLUME" 200m host:a host:b
check_is "... with a mirror and a log on each" "a1 a1 b1 b1" "$(disks_of_volume | sort | xargs)"
wait_for 30 "all nodes have its device" device_there
check "Pacemaker manages the group" load_example crm shared-group DG="$GROUP"
# shellcheck disable=SC2016 # the node expands it
check "silent and wrong clients connect to b" on c bash -c 'for i in $(seq 50); do exec {fd}<>/dev/tcp/10.77.2.2/10810; done
	head -c 500 /dev/urandom >&$fd; [ "$(head -c 500 <&$fd 2>/dev/null | wc -c)" -le 48 ]'

writers_start
wait_for 30 "all nodes write" writers_acked
check "the link of data_link is removed from Corosync" reload_after 's/ring1_addr/#&/'
wait_for 20 "node a listens on the other link" output_has '^10.77.0.1:10810$' listeners a
wait_for 20 "all nodes go on writing" writers_grow a b c
check "the link is added again" reload_after 's/#ring1_addr/ring1_addr/'
wait_for 20 "node a listens there again" output_has '^10.77.2.1:10810$' listeners a
wait_for 20 "all nodes go on writing" writers_grow a b c
check "no mirror was detached" not daemon_logged a vxconfigd 'is detached'
wait_for 30 "b has had some heartbeats" passed_since $SECONDS 3
lab autoboot off
inject "b loses power" lab crash b
wait_writers b
wait_for 60 "a and c go on" view_without b
wait_for 30 "... and write" writers_grow a c
check "the status says that a must not be stopped" output_has '^data/a +1/1 +no: ' on c sh -c 'vxstatus || true'
story_boot_all
wait_for 150 "b returns" all_members
wait_for 60 "the volume is redundant again" volume_is_redundant
check "only the changes were copied" only_changes_were_copied c

writers_stop a
check "resyncs are slow" set_resync_delay 100 c
inject "b goes into standby" set_standby c b on
wait_for 60 "b leaves" is_out b
wait_for 30 "c writes" writers_grow c
check "b comes back" set_standby c b off
wait_for 60 "... and is a member" is_member b
check "a goes into standby at once" set_standby c a on
wait_for 120 "a leaves" is_out a
check "it has waited for the mirror of b" plex_state_is "$VOLUME-02" ENABLED ACTIVE
wait_for 30 "c still writes" writers_grow c
check "a comes back" set_standby c a off
wait_for 120 "all nodes are members" all_members
wait_for 90 "the volume is redundant again" volume_is_redundant

inject_now "b loses the only link that may carry data" lab cut-data b
wait_for 60 "its mirror is detached" plex_is_detached "$VOLUME-02"
wait_for 30 "c writes" writers_grow c
check "b is still a member" is_member b
check "the monitor passes on a" output_has verdict=ok on a vxclustadm resourcestate --read "$GROUP"
wait_for 60 "Pacemaker learns that b is cut off" output_has 'no data link leads to node a' on a crm_mon -1
check "the link returns" lab heal b
wait_for 30 "the monitor would pass on b" output_has verdict=ok on b vxclustadm resourcestate --read "$GROUP"
check "the failure is forgotten" on a crm_resource --cleanup
wait_for 90 "the volume is redundant again" volume_is_redundant

check "the disk of a hangs" lab disk-slow a a1 600000
wait_for 60 "its mirror is detached" plex_is_detached "$VOLUME-01"
epoch=$(epoch_of b)
check "a view is made meanwhile" on c vxclustadm setmaster "$(slave_nodes | tail -n 1)"
wait_for 60 "... and runs with all nodes" view_is ".view_open and .epoch > $epoch" 3 $NODES
wait_for 30 "c writes" writers_grow c
check "the disk answers again" lab disk-heal a a1
wait_for 90 "the volume is redundant again" volume_is_redundant
check "no acknowledged write is missing, and the mirrors are equal" data_is_intact_after_writers
check_is "only the crashed node was fenced" 1 "$(fenced_sum)"
