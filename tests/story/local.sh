# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# local.sh - the steps of the story that differ without a SAN (LOCAL=1), where a node takes its mirror along
# shellcheck disable=SC2034,SC2046

story_2_title="A shared disk group of local disks"
story_2() {
	local n
	story_need cluster
	say "Each node exports a disk that only it has. The group is made on one node, and is there on all."
	for n in $NODES; do
		typed "$n" "vxdisk setup ${n}1 && vxdisk export ${n}1"
	done
	say "A volume serves one node at a time, unless sharing is declared. Here all nodes will write at once: newvolumes=shared."
	typed a "vxdg -s -o fss init $GROUP a1=a1 b1=b_b1 c1=c_c1 newvolumes=shared"
	await 10 "all nodes say enabled,shared" group_enabled
	typed b "vxdisk list"
	prove "node b shows two disks of other nodes" test "$(grep -c "$GROUP *online shared remote" <<<"$OUT")" = 2
}

volume_is_redundant() {
	on a vxinfo -g "$GROUP" -r "$VOLUME" | tee /dev/stderr | grep -q ' full ' && volume_synced
}

only_changes_were_copied() {	# only_changes_were_copied NODE: as it has logged the last attach
	on "$1" grep "plex=$VOLUME-.* is being attached" /var/log/vxha/vxconfigd.log | tail -n 1 | tee /dev/stderr |
		grep -q 'only the changed'
}

lose_host() {	# lose_host NODE
	local victim=$1 survivor at
	survivor=$(others_of "$victim" | head -n 1)
	writers_start
	await 30 "all six writers have acknowledged writes" writers_acked
	sleep 3 # The proof for a fast resync needs some heartbeats.
	lab autoboot off
	at=$(now_ms)
	lab crash "$victim"
	wait_writers "$victim"
	await 60 "the survivors run a view of two" view_without "$victim"
	await 15 "their writers make progress again" writers_grow $(others_of "$victim")
	timeline "$at" "$(on "$survivor" vxclustadm -v nodestate --json)"
	typed "$survivor" "vxinfo -g $GROUP -r"
	writers_stop $(others_of "$victim")
	prove "I/O stood still on every survivor until the fencing was proven" stood_still $(others_of "$victim")
	prove "no acknowledged write is missing, not of node $victim either" stamps_good "$survivor"
	say "Node $victim gets its power back. Nobody types a command."
	story_all_back
	await 90 "the volume is fully redundant again" volume_is_redundant
	prove "only the changed regions were copied" only_changes_were_copied "$survivor"
	figure "death resync" "$(resync_since "$survivor" "$at" | jq .elapsed_ms)"
	prove "both plexes are equal, byte by byte, on the disks" plexes_equal
}

story_6_title="A slave loses power, and takes a mirror along"
story_6() {
	story_need volume
	prove "node a is the master" choose_first_master
	lose_host b
}

story_7_title="The master loses power, and takes the other mirror along"
story_7() {
	story_need volume
	prove "node a is the master" choose_first_master
	lose_host a
}
