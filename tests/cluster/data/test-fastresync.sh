#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=100 cpu=34
#
# A plex is detached, by command and because its disk fails, while three nodes write. Nodes die, with marks in the log and
# without, and their next lives go on with their slots; then all die; logs come and go; the volume grows. Attached again the
# plex gets what was written meanwhile and nothing else, also when the node that copies dies: both plexes are equal, byte by
# byte, and no acknowledged write is missing.
# In tests/lifesim/scripts/cases/fastresync-blackout.life the plex's disk is missing when the cluster starts.
#
#	data	d1 d2: plexes of vol1	d3 d1: its logs		d4: another log, and what the volume grows onto
#
# Each writer has a band of 20 regions of its own, of 800 that the volume has.
# shellcheck disable=SC2034,SC2046,SC2086  # lists of nodes are split on purpose; WRITERS is of check.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

BAND=20 BLOCKS=64	# regions of a band, blocks of a region
AHEAD=4	# V181: regions behind the last band that may be marked ahead of its writer
bands=0 WRITERS=''

band_start() {	# band_start NODE...: each begins to write one that nobody wrote before
	local n
	for n in "$@"; do
		writer_start "$n" "$n-$bands" --from $((bands * BAND * BLOCKS)) --count $((BAND * BLOCKS))
		bands=$((bands + 1))
	done
}

bands_forget() {
	bands=0
	rm -f "$WORK"/journal.*
}

bands_acked() {
	local j journals=("$WORK"/journal.*)
	[ ${#journals[@]} = "$bands" ] || return 1
	for j in "${journals[@]}"; do
		[ "$(stat -c %s "$j")" -gt 8192 ] || return 1
	done
}

plex_keeps() {	# plex_keeps [false]: only what changed will be copied
	on "$(member_nodes | tail -n 1)" vxprint -g "$GROUP" --json vol1-02 | tee /dev/stderr |
		json_is '[.. | objects | select(.name? == "vol1-02") | .fastresync] == [$keeps]' --argjson keeps "${1:-true}"
}

# Regions of each copy that began since all power was lost, and where; after the loss of a node it is a resync, too.
copies() {
	local n
	for n in $(member_nodes); do
		on "$n" cat /var/log/syslog |
			sed -n "s/^\(.*\) vxiod.*vol=vol1: .* of \([0-9]*\) of [0-9]* regions begins\$/\1 \2 $n/p"
	done | sort
}

copies_were_of() {	# copies_were_of MOST
	copies | tee /dev/stderr | awk -v most="$1" '$(NF - 1) > most { found = 1 } END { exit found || NR == 0 }'
}

# The last attach, as vxtask tells it, was of so many regions.
copied() {	# copied LEAST MOST
	on "$(first_member)" vxtask --all --json list | tee /dev/stderr |
		json_is '[.tasks[] | select(.plex == "vol1-02" and .state == "done")] | max_by(.started_ms) |
			.regions >= $least and .regions <= $most and .regions <= .all_regions' --argjson least "$1" --argjson most "$2"
}

c_is_back() {	# Pacemaker may fence it once more, for what it was before
	power on c >/dev/null 2>&1
	is_member c && on c test -f "$DEVICE"
}

# The plex is whole again: as many regions were copied as were written.
attach_ends_copying() {	# attach_ends_copying LEAST MOST
	wait_for 60 "it is a mirror again" plex_state_is vol1-02 ENABLED ACTIVE
	check "between $1 and $2 regions were copied" copied "$1" "$2"
	writers_stop $(member_nodes)
	wait_for 60 "nothing is left to be copied" volume_synced
	check "no acknowledged write is missing, both plexes are equal" data_is_intact
}

setting auto_reattach no # the test chooses when and how a failed plex is attached
lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
check "one disk more" on b vxdisk setup d4
check "... in the group" on b vxdg -g "$GROUP" adddisk d4=d4
check "the volume's log can keep what a plex lacks" output_has 'fastresync=on' on c vxprint -g "$GROUP" -l "$VOLUME"

echo "# by command; two nodes die, and come back"
band_start a b c
wait_for 30 "all three writers have acknowledged writes" bands_acked
writers_stop a b c
check "the plex is detached" on b vxplex -g "$GROUP" det vol1-02
check "it will get only what changes" plex_keeps
band_start a b c
wait_for 30 "all three writers have acknowledged writes" bands_acked
writers_stop b
wait_for 30 "b has no region marked any more" no_marks b "$VOLUME"
lab autoboot off
check "node b loses power" lab crash b
wait_for 60 "the others go on" view_without b
check "node c loses power" lab crash c
wait_writers c
wait_for 150 "node c is switched on: it is a member, with the device" c_is_back
band_start c
check "node b is switched on" lab boot b
wait_for 150 "all are back" all_back
band_start b
wait_for 30 "all write" bands_acked
check "it is attached" on a vxplex -g "$GROUP" att "$VOLUME" vol1-02
# five bands since, and what was marked when it was detached: three more at most
attach_ends_copying 80 $((8 * BAND + AHEAD))

echo "# its disk fails; all nodes die; who copies dies; it is detached in the middle"
bands_forget
band_start a b c
wait_for 30 "all three writers have acknowledged writes" bands_acked
inject "the path of node b to the disk fails" lab disk-fail b d2
wait_for 30 "the plex is detached" plex_state_is vol1-02 DETACHED IOFAIL
check "it will get only what changes" plex_keeps
wait_for 15 "all writers make progress" bands_acked
for node in $NODES; do
	check "all power is lost: $node" lab crash "$node"
done
wait_writers a b c
check "the disk is well again" lab disk-heal b d2
story_all_back
check "the plex is still detached" plex_state_is vol1-02 DETACHED IOFAIL
band_start a b c
wait_for 30 "all three writers have acknowledged writes" bands_acked
check "resyncs are slow" set_resync_delay 2000
check "vxrecover attaches it" on c vxrecover -g "$GROUP" -b -o fmr "$VOLUME"
wait_for 30 "some of it is copied" attach_is_partway vol1-02
check "it is detached in the middle" on a vxplex -g "$GROUP" det vol1-02
check "... and knows what it lacks" plex_keeps
check "vxrecover attaches it again" on b vxrecover -g "$GROUP" -b "$VOLUME"
wait_for 30 "some of it is copied" attach_is_partway vol1-02
victim=$(copies | tail -n 1 | awk '{ print $NF }')
lab autoboot off
check "node $victim, which copies, loses power" lab crash "$victim"
wait_writers "$victim"
wait_for 60 "the others go on" view_without "$victim"
check "resyncs are quick" set_resync_delay 0
wait_for 60 "it is a mirror again" plex_state_is vol1-02 ENABLED ACTIVE
check "no copy was of more than what was written" copies_were_of $((8 * BAND + AHEAD))
writers_stop $(others_of "$victim")
wait_for 60 "nothing is left to be copied" volume_synced
check "no acknowledged write is missing, both plexes are equal" data_is_intact
story_all_back

echo "# one log goes, another one comes; the volume is stopped, started, and grows"
bands_forget
# What a node has not saved yet would count as written after the detach. A stop saves it (V111).
wait_for 10 "the volume is stopped" on b vxvol -g "$GROUP" stop "$VOLUME"
check "... and started" on c vxvol -g "$GROUP" start "$VOLUME"
wait_for 30 "the device is there" device_there
wait_for 30 "nothing is marked" no_marks "a b c" "$VOLUME"
check "the plex is detached" on b vxplex -g "$GROUP" det vol1-02
band_start a b c
wait_for 30 "all three writers have acknowledged writes" bands_acked
check "a log comes" on c vxassist -g "$GROUP" addlog "$VOLUME" d4
check "the older ones go" on a vxplex -g "$GROUP" -o rm dis vol1-03 vol1-04
check "the plex knows what it lacks" plex_keeps
writers_stop a b c
wait_for 10 "the volume is stopped" on b vxvol -g "$GROUP" stop "$VOLUME"
check "... and started" on c vxvol -g "$GROUP" start "$VOLUME"
wait_for 30 "the device is there" device_there
check "it grows by 40 regions" on a vxassist -g "$GROUP" -b growby "$VOLUME" 10m
check "the plex knows what it lacks" plex_keeps
check "it is attached" on a vxplex -g "$GROUP" att "$VOLUME" vol1-02
attach_ends_copying $((2 * BAND + 40)) $((3 * BAND + 41 + AHEAD))

echo "# without a log all of it is copied"
check "the plex is detached" on b vxplex -g "$GROUP" det vol1-02
check "the log goes" on c vxassist -g "$GROUP" remove log "$VOLUME" nlog=0
check "the plex lacks all" plex_keeps false
check "another log comes" on c vxassist -g "$GROUP" addlog "$VOLUME"
check "the plex is attached" on a vxplex -g "$GROUP" att "$VOLUME" vol1-02
attach_ends_copying 840 840
check "the configuration is the same everywhere" same_config
for node in $NODES; do
	check "no daemon of $node met an impossible state" on "$node" sh -c '! ls /var/lib/vxha/*.blackbox'
done
