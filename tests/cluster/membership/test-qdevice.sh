#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=106 cpu=29
#
# Two nodes with a quorum device (corosync-qnetd, ffsplit), while both write to a mirrored volume:
#	- the loss of qnetd alone stops nothing
#	- without qnetd a cut freezes both nodes (R15), and they go on when the ring is back
#	- if qnetd is back first, one node gets its vote, fences the other one, and goes on
#	- with qnetd a cut leaves exactly one node running
#	- a change outlasts the time for which the quorum device holds up Corosync (R11)
# No acknowledged write is lost in any of them.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES="a b"
export NODES

votes_are() {	# votes_are COUNT NODE...
	local count=$1 n
	shift
	for n in "$@"; do
		output_has "^Total votes: +$count\$" eval "on $n corosync-quorumtool -s || true" || return 1
	done
}

qdevice_waits() {
	on "$1" grep -c "waiting for quorum device" /var/log/cluster/corosync.log || true
}

# stall_is_known NODE [SYNC-TIMEOUT-MS]: the last stall that vxclustd logged is token + consensus + sync_timeout.
stall_is_known() {
	local stall_ms
	stall_ms=$(on "$1" corosync-cmapctl | awk -v given="${2:-}" '
		BEGIN { sync = 30000 }
		$1 == "quorum.device.sync_timeout" { sync = $4 }
		$1 ~ /^runtime.config.totem.(token|consensus)$/ { sum += $4 }
		END { print sum + (given == "" ? sync : given) }')
	on "$1" grep "Corosync may stall" /var/log/vxha/vxclustd.log | tail -n 1 | output_has "for $stall_ms ms" cat
}

reload() {	# reload SED: edits corosync.conf on both nodes
	local n
	for n in $NODES; do
		on "$n" sed -i -z "$1" /etc/corosync/corosync.conf || return 1
	done
	on a corosync-cfgtool -R
}

boots() {
	local n
	for n in $NODES; do
		on "$n" cat /var/lib/vxlab/boots
	done | xargs
}

frozen() {
	local n
	for n in $NODES; do
		on "$n" vxclustadm nodestate --json | tee /dev/stderr |
			json_is '(.quorate or .view_open | not) and .detail == "waiting for quorum"' || return 1
	done
}

# A writer adds two records for each write, 200 times a second. The length of the wait is what is proved here.
writers_stand_still() {
	local before
	before=$(stat -c %s "$WORK"/journal.*)
	sleep 3
	[ "$before" = "$(stat -c %s "$WORK"/journal.*)" ]
}

writers_begin() {
	writers_start
	wait_for 60 "both nodes write" writers_grow a b
}

# Sets winner and loser: exactly one node runs alone, and the other one is off.
one_runs_alone() {
	local pair
	for pair in "a b" "b a"; do
		read -r winner loser <<<"$pair"
		[ "$(power status "$loser")" = off ] && settled 1 "$winner" && return 0
	done
	return 1
}

data_is_whole() {	# data_is_whole NODE...: those that still write
	writers_stop "$@"
	wait_writers a b
	wait_for 60 "the mirrors are in sync" volume_synced
	check "no acknowledged write of either node is missing" stamps_good "$1"
	check "the plexes are equal" plexes_equal
}

one_side_goes_on() {
	wait_for 120 "exactly one node runs, and the other one is off" one_runs_alone
	check "$winner had the fencing of $loser confirmed" on "$winner" grep "node=$loser was fenced" /var/log/vxha/vxclustd.log
	wait_for 30 "$winner writes again" writers_grow "$winner"
	echo "# $(on "$winner" vxclustadm -v nodestate | grep freeze= | tail -n 1 | xargs)"
	data_is_whole "$winner"
}

both_are_back() {
	wait_for 180 "both nodes are members again" all_back
	wait_for 60 "... and have the vote of the quorum device" votes_are 3 a b
	wait_for 60 "... and Pacemaker is idle" on a crm_resource --wait --timeout 30s
	lab autoboot off
}

lab_start 2 --pacemaker --disks 3 --qdevice
story_conf
check "crm-examples/two-nodes-qdevice is loaded" load_example crm two-nodes-qdevice
story_need volume
both_are_back
writers_begin

echo "# qnetd alone is lost"
epoch=$(epoch_of a)
inject "its cable is pulled" lab cut qnetd
wait_for 60 "both nodes lose its vote" votes_are 2 a b
check "vxstatus warns" fails_with "The quorum device gives no vote" a vxstatus -q
check "... and no node may stop" fails_with "would have no quorum" b vxclustadm maystop
check "both write on" writers_grow a b
check "the configuration can be changed" change b without-qnetd
check_is "there was no reconfiguration" "$epoch $epoch" "$(epoch_of a) $(epoch_of b)"

echo "# the ring is cut as well, and comes back"
booted=$(boots)
inject "b is cut off" lab cut b
wait_for 60 "both nodes wait for quorum" frozen
check "vxstatus advises the repair" fails_with "Start the missing nodes, or repair the network" a vxstatus -q
check "... and so does the check" fails_with "Bring back the missing nodes or the network" a vxdctl check
check "their tool shows the votes" votes_are 1 a b
wait_for 30 "neither acknowledges a write" writers_stand_still
# Remedy: cluster.quorum: Start the missing nodes
# Remedy: quorum.state: Bring back the missing nodes
check "the ring is whole again" lab heal b
wait_for 120 "both nodes go on, without qnetd" settled 2 a b
wait_for 60 "Pacemaker has both online" pacemaker_online a a b
wait_for 60 "... and is idle" on a crm_resource --wait --timeout 30s
check "the same writers go on, and saw no error" writers_grow a b
check_is "no node was fenced" "$booted" "$(boots)"
data_is_whole a b

echo "# both are lost at once, and qnetd comes back first"
# Remedy: cluster.quorum_device: Repair
check "qnetd is back" lab heal qnetd
wait_for 60 "both nodes have its vote" votes_are 3 a b
check "the advised tool shows the connection" output_has Connected on a corosync-qdevice-tool -s
wait_for 60 "the warning ends" on a vxstatus -q
check "a node may stop" on b vxclustadm maystop
writers_begin
inject "qnetd and the ring are cut" eval 'lab cut qnetd && lab cut b'
wait_for 60 "both nodes wait for quorum" frozen
wait_for 30 "neither acknowledges a write" writers_stand_still
check "qnetd is back" lab heal qnetd
one_side_goes_on
check "the ring is whole again" lab heal b
both_are_back

echo "# the ring alone is cut"
writers_begin
master=$(master_node)
inject "the master is cut off" lab cut "$master"
one_side_goes_on

# Corosync waits for a qdevice that was alive when the membership changed, and lets no client send meanwhile.
# With LAB_TOKEN=default that lasts 30 s, which is longer than the master waits for votes without a quorum device.
echo "# qdevice hangs while a node comes back"
# The ring can take longer to close than Corosync takes to declare a silent qdevice dead. A reload undoes this.
check "Corosync of $winner tolerates a silent qdevice for a minute" \
	on "$winner" corosync-cmapctl -s quorum.device.timeout u32 60000
check "$loser boots" lab boot "$loser"
wait_for 60 "... and its Corosync runs alone" sees_members "$loser" 1
waits=$(qdevice_waits "$winner")
# Otherwise qnetd could give its vote to the other node before the ring closes, and that node would fence this one.
check "qdevice of $winner hangs, and qnetd is cut off" eval "lab pause $winner corosync-qdevice && lab cut qnetd"
check "the ring closes" lab heal "$master"
wait_for 30 "Corosync waits for it" eval "[ \$(qdevice_waits $winner) -gt $waits ]"
check "a change that begins meanwhile succeeds" on "$winner" vxvol -g "$GROUP" set comment=held-up "$VOLUME"
check "qnetd is back, and qdevice goes on" eval "lab heal qnetd && lab cont $winner corosync-qdevice"
both_are_back

echo "# vxclustd follows the time that the quorum device may take"
check "it is part of the stall" stall_is_known a
check "sync_timeout is changed by a reload" reload 's/ *sync_timeout: [0-9]*\n//; s/model: net\n/&sync_timeout: 41000\n/'
wait_for 30 "the stall follows" stall_is_known a 41000
check "the quorum device is removed by a reload" reload 's/ *device {[^}]*}[^}]*}\n//'
wait_for 30 "the stall is token plus consensus again" stall_is_known a 0
