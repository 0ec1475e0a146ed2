#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=66 cpu=17
#
# A node that aborts again and again by itself, at three nodes with Pacemaker: its vxiod is killed each time that it is back.
#	- three times it joins again at once; then it waits, says until when, and the others do not stand still for it (R16)
#	- that Pacemaker tries again does not shorten it; `crm_resource --cleanup` does
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

times_left() {	# by the log of a: c may be back within a second
	on a grep -c 'node=c left: ' /var/log/vxha/vxclustd.log || true
}

left_more_than() {
	[ "$(times_left)" -gt "$1" ]
}

aborts_again() {
	local before
	before=$(times_left)
	check "vxiod on c is killed" lab kill c vxiod
	wait_for 30 "c leaves" left_more_than "$before"
}

refusals() {
	on c grep -c 'this node does not join: this node left the cluster by itself' /var/log/vxha/vxclustd.log
}

refused_more_than() {
	[ "$(refusals)" -gt "$1" ]
}

waits() {	# waits COUNT: it says so, and keeps the time in $until
	until=$(on c vxclustadm nodestate | tee /dev/stderr |
		sed -nE "s/^reason: this node left the cluster by itself $1 times since [0-9:]+, and joins again at ([0-9:]+) or later .*/\1/p")
	[ -n "$until" ]
}

shown_waiting() { # COUNT
	output_has "vxclust.*start.*on c.*by itself $1 times" on a crm_mon -1 --exclude=all --include=failures
}

lab_start 3 --pacemaker --disks 4
story_need cluster
check "Pacemaker tries again soon" on a pcs resource meta vxclust failure-timeout=15s
for _ in 1 2 3; do
	aborts_again
	within 40 "it is back at once" is_member c
done
aborts_again
wait_for 40 "it waits now" waits 4
wait_for 30 "... which Pacemaker shows" shown_waiting 4
check "... and its log, from the abort on" on c grep -q 'warning: this node left the cluster by itself 4 times' /var/log/vxha/vxclustd.log
first=$until epoch=$(epoch_of a)
wait_for 60 "Pacemaker tries again" refused_more_than 1
wait_for 10 "it waits for the same time" waits 4
check_is "... which is the same" "$first" "$until"
check_is "nobody stood still for it" "$epoch" "$(epoch_of a)"
wait_for 100 "it is back" is_member c
check "... not earlier than it said" [ "$(date +%s)" -ge "$(date -d "$first" +%s)" ]
# A cleanup makes Pacemaker probe only where it has a failed start on record, and no start is running.
check "Pacemaker keeps the next failure" on a pcs resource meta vxclust failure-timeout=1h
aborts_again
wait_for 40 "it waits again" waits 5
wait_for 30 "... which Pacemaker shows" shown_waiting 5
check "Pacemaker is told to forget it" on a crm_resource --cleanup
within 40 "it is back at once" is_member c
