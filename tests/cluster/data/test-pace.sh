#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=shared seconds=71 cpu=26
#
# Resyncs under control (V43), typed on any node while all of them write: slow from the beginning, paused, the node that copies
# loses power, resumed; attaches and a recovery that are given up. At the end all plexes are equal, byte by byte.
#
#	data	d1 d2: plexes of vol1	d3 d1: its logs		d4: a mirror that comes to nothing
# shellcheck disable=SC2046  # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

task_is() {	# task_is NODE JQ: of the one resync of the volume, as NODE shows it
	on "$1" vxtask --json list | tee /dev/stderr |
		json_is "[.tasks[] | select(.volume == \"$VOLUME\")] | length == 1 and (.[0] | $2)"
}

number() {
	on "$1" vxtask --json list | jq -r ".tasks[] | select(.volume == \"$VOLUME\") | .id"
}

all_show() {	# all_show NUMBER
	local n
	for n in $(member_nodes); do
		[ "$(number "$n")" = "$1" ] || return 1
	done
}

no_task() {
	[ -z "$(on "$1" vxtask -q list "$VOLUME" | tee /dev/stderr)" ]
}

other_than() {	# other_than NODE: one that is on
	member_nodes | grep -vx "$1" | head -n 1
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked

# ---- an attach: slow, paused, its node is lost, resumed ----
check "a plex is detached" on b vxplex -g "$GROUP" det vol1-02
check "... and attached, slowly" on c vxplex -g "$GROUP" -b -o slow=300,iosize=1m att "$VOLUME" vol1-02
wait_for 30 "it is copied, and how quickly" task_is a '.type == "ATCOPY" and .done > 0 and .bytes_per_s > 0 and .left_ms > 0 and .slow_ms == 300'
id=$(number a)
check "all nodes know it as task $id" all_show "$id"
node=$(resync_owner) other=$(other_than "$(resync_owner)")
check "$other pauses what $node copies" on "$other" vxtask pause "$id"
wait_for 10 "it is paused" task_is "$node" '.state == "paused"'
check "it would be quick now" on b vxtask set slow=0 "$id"
wait_for 30 "the writers make progress everywhere" writers_grow a b c
check "it rests" task_is "$other" '.state == "paused" and .done < .total and .slow_ms == 0'
lab autoboot off
check "node $node, which copied, loses power" lab crash "$node"
wait_writers "$node"
wait_for 60 "the others go on" view_without "$node"
wait_for 30 "their writers make progress" writers_grow $(others_of "$node")
check "the next one knows that it is paused" task_is "$other" '.state == "paused" and .done < .total'
check "it has its number" [ "$(number "$other")" = "$id" ]
check "it goes on" on "$other" vxtask resume "$id"
wait_for 60 "the plex is whole" plex_state_is vol1-02 ENABLED ACTIVE
wait_for 30 "... and all in sync" volume_synced
check "task $id has ended" not on "$other" vxtask pause "$id"
story_all_back
check "no acknowledged write is missing, both plexes are equal" data_is_intact_after_writers

# ---- attaches that are given up ----
writers_start
check "a disk more" on a vxdisk setup d4
check "... in the group" on a vxdg -g "$GROUP" adddisk d4=d4
check "a plex is detached" on b vxplex -g "$GROUP" det vol1-02
check "... and attached, slowly" on c vxplex -g "$GROUP" -b -o slow=1000 att "$VOLUME" vol1-02
check "a mirror more" on a vxassist -g "$GROUP" -b mirror "$VOLUME" d4
wait_for 30 "they are copied" task_is b '.type == "ATCOPY" and .done > 0 and .done < .total'
check "what would be given up" on b vxtask --dry-run abort "$VOLUME"
check "... is not" plex_state_is vol1-02 ENABLED STALE
check "they are given up" on b vxtask abort "$VOLUME"
check "the old plex is detached" plex_state_is vol1-02 DETACHED STALE
check "the new one is gone" not on a vxprint -g "$GROUP" vol1-05
wait_for 10 "no task is left" no_task a
check "it is shown as aborted" output_has 'ATCOPY/A' on c vxtask -a list "$VOLUME"
wait_for 30 "the writers make progress" writers_grow a b c
check "it is attached again, not slowly" on a vxplex -g "$GROUP" att "$VOLUME" vol1-02
wait_for 60 "it is whole" plex_state_is vol1-02 ENABLED ACTIVE

# ---- a recovery that is given up ----
check "resyncs are slow" set_resync_delay 2000
lab autoboot off
inject "node c loses power" lab crash c
wait_writers c
wait_for 90 "its writes are being recovered" task_is a '.type == "RECOV" and .done < .total'
check "it is given up" on b vxtask abort "$VOLUME"
check "the mirrors are not known to be equal" volume_state_is "$(first_member)" ENABLED NEEDSYNC
check "resyncs are quick" set_resync_delay 0
wait_for 30 "the writers make progress" writers_grow a b
story_all_back
check "nobody began it anew" volume_state_is "$(first_member)" ENABLED NEEDSYNC
check "... nor shows it" no_task a
check "vxrecover does" on c vxrecover -g "$GROUP" "$VOLUME"
wait_for 60 "all is in sync" volume_synced
check "no acknowledged write is missing, the plexes are equal" data_is_intact_after_writers
check "the configuration is the same everywhere" same_config
for node in $NODES; do
	check "no daemon of $node met an impossible state" on "$node" sh -c '! ls /var/lib/vxha/*.blackbox'
done
