#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=38 cpu=14
#
# Snapshots while three nodes write: one point in time (V84), only changes are copied back (V85), a restore (V86), and a
# mounted file system is frozen and thawed whatever dies (V87). At the end the master loses power.
#
#	data	vol1: two plexes and a snapshot mirror, 256 regions		wal: one plex		fs: ext4, mounted on b
#
# The writers of vol1 share its first 16 regions.
# shellcheck disable=SC2034,SC2046,SC2086  # lists of nodes are split on purpose; WRITERS is of check.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

BAND=16 BLOCKS=64	# regions that the writers share, blocks of a region
AHEAD=3	# V181: regions that are marked ahead of a writer, and count as changed until the marks are cleared
DSK=/dev/vx/rdsk/$GROUP BLK=/dev/vx/blk/$GROUP
WRITERS=''

writers_begin() {	# writers_begin NODE...
	local n
	for n in "$@"; do
		writer_start "$n" "$n-all" --count $((BAND * BLOCKS)) --step 3 --phase $(($(printf %d "'$n") - 97))
	done
	wait_for 30 "the writers write" writers_advance "$@"
}

writers_advance() {	# writers_advance NODE...
	local n size
	for n in "$@"; do
		size=$(stat -c %s "$WORK/journal.$n-all") || return 1
		timeout 10 sh -c "until [ \$(stat -c %s $WORK/journal.$n-all) -gt $((size + 1024)) ]; do sleep 0.02; done" || return 1
	done
}

timed() {	# timed COMMAND...: sets TAKEN to the times before and after it
	local from
	from=$(date +%s%N)
	"$@" || return 1
	TAKEN=$from,$(date +%s%N)
}

holds_the_moment() {	# holds_the_moment NODE NAME: that volume is vol1 as it was at TAKEN
	local journal journals=()
	for journal in "$WORK"/journal.*; do
		journals+=(--journal "$journal")
	done
	on "$1" "$STAMP" check "$DSK/$2" --volume "$VOLUME" "${journals[@]}" --taken "$TAKEN"
}

copied() {	# copied LEAST MOST: regions of the last copy in vol1; after a crash an attach is part of a recovery
	on "$(first_member)" vxtask --all --json list | tee /dev/stderr |
		json_is '[.tasks[] | select(.volume == "vol1" and .state == "done")] |
			max_by(.started_ms) | .regions >= $least and .regions <= $most' --argjson least "$1" --argjson most "$2"
}

scribble() {	# scribble NODE NAME REGION: overwrites 4 regions
	on "$1" dd if=/dev/urandom of="$DSK/$2" bs=256k seek="$3" count=4 oflag=direct conv=notrunc
}

listed() {	# listed NODE REGEX
	on "$1" vxsnap -g "$GROUP" list | tr -s ' ' | tee /dev/stderr | grep -Eq "$2"
}

is_blank() {	# is_blank NODE NAME REGION: 4 regions hold zeroes
	on "$1" cmp -n 1048576 -i $(($3 * 262144)):0 "$DSK/$2" /dev/zero
}

is_thawed() {	# Only a file system that is not frozen can be frozen.
	on b sh -c 'fsfreeze -f /mnt && fsfreeze -u /mnt'
}

freezes() {
	on b cat /var/log/syslog | grep -c 'vol=fs: its file system is frozen'
}

froze_more_than() {
	[ "$(freezes)" -gt "$1" ]
}

# Node c does not vote, so the file system on b stays frozen. Sets STALLED to the command's job.
snapshot_stalls() {	# snapshot_stalls NODE: the command is typed there
	local before
	before=$(freezes)
	check "vxconfigd of c stands still" lab pause c vxconfigd
	on "$1" vxassist -g "$GROUP" snapshot fs fs-snap >"$WORK/stalled" 2>&1 &
	STALLED=$!
	wait_for 10 "b freezes the file system" froze_more_than "$before"
	check "... and it is frozen" not is_thawed
}

succeeded() {	# succeeded JOB FILE: the file has the job's output
	wait "$1" || { cat "$2"; return 1; }
}

# A frozen file system would outlive the lab.
test_cleanup() {
	[ -z "${STALLED:-}" ] || on b timeout 5 fsfreeze -u /mnt >/dev/null 2>&1
	kill $(jobs -pr) 2>/dev/null
	rm -rf "$WORK"
}

lab_start 3 --disks 4 --size 256
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
done
check "a joins first, and is the master" on a vxclustadm startnode
for node in b c; do
	check "$node joins" on "$node" vxclustadm startnode
done
wait_for 60 "all are members" settled 3 a b c
check "a group with three volumes" on a sh -ec "vxdisk setup d1 d2 d3 d4; vxdg -s init $GROUP d1=d1 d2=d2 d3=d3 d4=d4 newvolumes=shared
	vxassist -g $GROUP make vol1 64m layout=mirror init=active; vxassist -g $GROUP make wal 4m
	vxassist -g $GROUP make fs 16m block=on"
wait_for 20 "all nodes have the devices" on_all test -f "$DEVICE" -a -b "$BLK/fs"

echo "# V84: one point in time"
writers_begin a b c
check "no snapshot without a snapshot mirror" fails_with 'snapstart vol1' b vxassist -g "$GROUP" snapshot vol1 snap1
check "a snapshot mirror is added" on b vxassist -g "$GROUP" -b snapstart vol1
check "another node waits for it" on c vxassist -g "$GROUP" snapwait vol1
check "it is ready" listed c ' plex mirror vol1 SNAPDONE'
check "a dry run" on c vxassist -g "$GROUP" --dry-run snapshot vol1 snap1
check "... makes no volume" not on c vxprint -g "$GROUP" snap1
check "the snapshot is taken" timed on c vxassist -g "$GROUP" snapshot vol1 snap1
check "the writers go on" writers_advance a b c
check "it holds that moment, on another node" holds_the_moment b snap1

echo "# V85: only the changes of both sides are copied back"
check "the snapshot is written" scribble a snap1 100
check "it cannot return while it is open" fails_with 'snap1 is open' b \
	sh -c "exec 3<$DSK/snap1; vxassist -g $GROUP snapback snap1"
check "it returns" on b vxassist -g "$GROUP" snapback snap1
check "the regions of both sides were copied" copied 5 $((BAND + 4 + AHEAD))
check "a second volume is prepared" on c sh -ec "vxsnap -g $GROUP prepare wal; vxsnap -g $GROUP addmir wal"
# Each number goes to the end of vol1, and then to wal. At one point in time vol1 is at most one ahead.
on b sh -c "i=1; while [ ! -e /run/enough ]; do
	for to in '$DEVICE seek=16383' $DSK/wal; do echo \$i | dd of=\$to bs=4k conv=sync,notrunc status=none || exit; done
	i=\$((i + 1)); touch /run/counting; done; dd if=/dev/zero of=$DEVICE seek=16383 bs=4k count=1 conv=notrunc status=none" &
counter=$!
wait_for 10 "b writes to both in turn" on b test -e /run/counting
check "both are taken together" on a vxsnap -g "$GROUP" make source=vol1/newvol=snap1 source=wal/newvol=wal-snap
check "b is told to stop" on b touch /run/enough
check "... and has met no error" wait $counter
check "the two snapshots are of one moment" on c sh -xec "first=\$(tail -c 4096 $DSK/snap1 | head -n 1)
	second=\$(head -n 1 $DSK/wal-snap); [ \$second -gt 0 ]; [ \$first = \$second ] || [ \$first = \$((second + 1)) ]"
check "the snapshot is refreshed" timed on b vxsnap -g "$GROUP" refresh snap1
check "... by copying the changes" copied 1 $((BAND + 1 + AHEAD))
check "it holds the new moment" holds_the_moment a snap1
check "... and not what was written to it" is_blank a snap1 100
first_taken=$TAKEN
check "a second snapshot mirror is added" on a vxsnap -g "$GROUP" addmir vol1
check "a second snapshot is taken" timed on b vxsnap -g "$GROUP" make source=vol1/newvol=snap2
check "the writers go on" writers_advance a b c
check "it holds its own moment" holds_the_moment c snap2
check "it is removed" on b vxassist -g "$GROUP" remove volume snap2
TAKEN=$first_taken

echo "# V87: a mounted file system"
check "b makes a file system" on b mkfs.ext4 -q "$BLK/fs"
check "it gets a snapshot mirror" on c vxassist -g "$GROUP" snapstart fs
check "a snapshot, while it is mounted in a namespace of its own" on b unshare -m sh -ec "mount $BLK/fs /mnt
	vxassist -g $GROUP snapshot fs fs-snap; vxassist -g $GROUP snapback fs-snap"
check "... has frozen it" froze_more_than 0
wait_for 10 "b mounts it" on b mount "$BLK/fs" /mnt
check "b writes a file, without a sync" on b sh -c 'echo cached >/mnt/file'
check "c takes the snapshot" on c vxassist -g "$GROUP" snapshot fs fs-snap
within 10 "the file system is thawed" is_thawed
wait_for 10 "c has the snapshot's block device" on c test -b "$BLK/fs-snap"
check "its journal needs no replay" on c sh -c "dumpe2fs -h $BLK/fs-snap | grep features | grep has_journal | grep -v needs_recovery"
check "c mounts it, and finds the file" on c sh -ec "mount $BLK/fs-snap /mnt; grep cached /mnt/file; umount /mnt"
wait_for 10 "it returns" on c vxassist -g "$GROUP" snapback fs-snap
check "an administrator freezes the file system" on b fsfreeze -f /mnt
check "a snapshot is taken" on c vxassist -g "$GROUP" snapshot fs fs-snap
check "... and returns" on c vxassist -g "$GROUP" snapback fs-snap
check "that freeze has lasted" on b fsfreeze -u /mnt
snapshot_stalls a
check "the process that froze it is killed" lab kill b vxiod-freeze
within 10 "the file system is thawed" is_thawed
check "vxconfigd of c goes on" lab cont c vxconfigd
check "the snapshot fails" not wait "$STALLED"
check "... and says why" grep 'node b.*thawed' "$WORK/stalled"

echo "# V86: a restore"
check "it is refused while the volume is open" fails_with 'vol1 is open' a vxsnap -g "$GROUP" restore vol1 source=snap1
writers_stop a b c
sed 's/^/# /' "$WORK"/writer.*
check "no write to the origin is missing, its plexes are in sync" data_is_intact
check "the origin is damaged" scribble c vol1 200
check "b unmounts the file system" on b umount /mnt
wait_for 10 "the group is deported" on a vxdg deport "$GROUP"
check "... and imported" on a vxdg -s import "$GROUP"
wait_for 20 "all nodes have the devices" on_all test -f "$DEVICE" -a -b "$BLK/fs"
read -r path sector <<<"$(place_of vol1-01 $((240 * 512)))"
check "an unchanged region is marked on a disk" on a sh -c "yes | dd of=$path bs=512 seek=$sector count=8 iflag=fullblock oflag=direct conv=notrunc"
check "it is restored" on c vxsnap -g "$GROUP" restore vol1 source=snap1
check "... by copying the changes, so the mark stays" output_has '^y$' on a vxplex -g "$GROUP" dump vol1-01 $((240 * 512)) 8
check "the mark is erased" on a dd if=/dev/zero of="$path" bs=512 seek="$sector" count=8 oflag=direct conv=notrunc
check "it holds the moment of the snapshot" holds_the_moment b vol1
check "the damage is gone" is_blank a vol1 200
check "... from all plexes" plexes_equal
check "the snapshot is still there" holds_the_moment a snap1

echo "# vxiod is killed while a file system is frozen"
check "b mounts the file system again" on b mount "$BLK/fs" /mnt
check "b writes to the snapshot of vol1" scribble b snap1 150
snapshot_stalls a
check "vxiod of b is killed" lab kill b vxiod
within 10 "the file system is no longer frozen" not on b sh -c 'find /run/vxha -name "vxiod.frozen.*" -size +0 | grep .'
check "... as the kernel confirms" fails_with 'Invalid argument' b fsfreeze -u /mnt
check "vxconfigd of c goes on" lab cont c vxconfigd
check "the others take the snapshot without b" succeeded "$STALLED" "$WORK/stalled"
check "... and bring it back" on c vxassist -g "$GROUP" snapback fs-snap
check "the logs of snap1 still cover its changes" listed c '^snap1 .* changes '
check "b unmounts it" on b umount /mnt
check "b is switched off" lab crash b
check "... and on" lab boot b
check "its daemons start" daemons_start b
wait_for 60 "it joins" on b vxclustadm startnode
wait_for 60 "all are members" settled 3 a b c
wait_for 20 "all nodes have the devices" on_all test -f "$DEVICE"

echo "# the master loses power in the middle of a copy and of a snapshot"
rm "$WORK"/journal.*
writers_begin a b c
check "the master writes to the snapshot" scribble a snap1 100
check "b mounts the file system again" on b mount "$BLK/fs" /mnt
mark=$(log_mark a vxha/vxconfigd.log)
on c vxassist -g "$GROUP" -o slow=1000,iosize=256k snapback snap1 >"$WORK/back" 2>&1 &
back=$!
wait_for 20 "vxtask shows the copy" output_has 'ATCOPY.* 0/[0-9]+/[1-9]' on b vxtask list
check "the copy is paused" copy_pause
# Otherwise this transaction would wait for the vote of c, and the snapshot would wait behind it.
wait_for 20 "... and its resume point is committed" logged_after "$mark" 'seq=[0-9]+ vxconfigd reached vol1 '
check "a is the master" role_is a MASTER
snapshot_stalls b
check "the master loses power" lab crash a
check "vxconfigd of c goes on" lab cont c vxconfigd
wait_writers a
wait_for 60 "the others go on" view_without a
check "the new master takes the snapshot" succeeded "$STALLED" "$WORK/stalled"
within 10 "the file system is thawed" is_thawed
check "b unmounts it" on b umount /mnt
wait_for 10 "the copy is no longer throttled" on b vxtask set slow=0 vol1
check "the copy is resumed" copy_resume
check "the snapback ends well" succeeded $back "$WORK/back"
# The 4 regions that the restore has written count as changed too.
check "only the changes were copied" copied 5 $((BAND + 12 + 3 * AHEAD))
check "the next snapshot is taken" timed on b vxassist -g "$GROUP" snapshot vol1 snap1
check "what a wrote to the snapshot before its crash is gone" is_blank c snap1 100
check "... and what b wrote before its crash" is_blank c snap1 150
check "the writers go on" writers_advance b c
check "it holds that moment" holds_the_moment c snap1
writers_stop b c
check "no write to the origin is missing, its plexes are in sync" data_is_intact
check "the snapshot becomes an ordinary volume" on c vxsnap -g "$GROUP" dis snap1
check "... which is no longer listed" not listed b '^snap1 '
NODES="b c"
check "the configuration is the same on both" same_config
for node in b c; do
	check "no daemon of $node met an impossible state" on "$node" sh -c '! ls /var/lib/vxha/*.blackbox'
done
