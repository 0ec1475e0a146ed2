#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=135 cpu=60
#
# Instant snapshots while three nodes write stamped blocks. Each holds one point in time (V131, V139), also after the loss of the
# node that coordinates the copies (V132, V133). Snapshots share a cache (V135), which grows, fills up and dies (V136).
#
#	a (master and coordinator), b, c	d1 d2: vol1 (mirrored) and lay (layered)	d3 d4: lay, full-sized snapshots, pool
#						d5: only the cache that dies
#
# Neighbouring blocks belong to different nodes, so all nodes write in each region. They leave out the last MiB.
# shellcheck disable=SC2034,SC2086  # lists of nodes are split on purpose; WRITERS is of check.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

DSK=/dev/vx/rdsk/$GROUP
MIB=16
POOL_MIB=$((36 * MIB)) # On a slow machine the writers can overwrite the origin between any two of 31 snapshots.
WRITERS='' WRITTEN=''
declare -A TAKEN=() ORIGIN=()

writers_begin() {	# writers_begin VOLUME...
	local n volume
	WRITERS='' WRITTEN=$*
	for volume; do
		for n in $NODES; do
			VOLUME=$volume DEVICE=$DSK/$volume writer_start "$n" "$n-$volume" --count $(((MIB - 1) * 256)) --step 3 \
				--phase $(($(printf %d "'$n") - 97))
		done
	done
	wait_for 30 "all nodes write to $*" writers_advance
}

writers_advance() {	# writers_advance [BYTES]: each journal grows by so much
	local n volume journal
	local -A size=()
	for n in $NODES; do
		for volume in $WRITTEN; do
			journal=$WORK/journal.$n-$volume
			size[$journal]=$(stat -c %s "$journal") || return 1
		done
	done
	for journal in "${!size[@]}"; do
		timeout 30 sh -c "until [ \$(stat -c %s $journal) -gt $((size[$journal] + ${1:-1024})) ]; do sleep 0.02; done" || return 1
	done
}

# A writer ends by itself only after an error.
writers_end() {
	local writer n
	for n in $NODES; do
		lab kill "$n" stamp TERM || return 1
	done
	for writer in $WRITERS; do
		[[ $NODES != *${writer%%-*}* ]] || wait "${writer#*:}" || { cat "$WORK/writer.${writer%:*}"; return 1; }
	done
}

stamps_of() {	# stamps_of NODE NAME ORIGIN [OPTION...]
	local journal journals=()
	for journal in "$WORK"/journal.?-"$3"; do
		journals+=(--journal "$journal")
	done
	on "$1" "$STAMP" check "$DSK/$2" --volume "$3" "${journals[@]}" "${@:4}"
}

timed() {	# timed "SNAPSHOT..." NODE WORD...: runs vxsnap, and notes the times before and after it for these snapshots
	local from name
	from=$(date +%s%N)
	on "$2" vxsnap -g "$GROUP" "${@:3}" || return 1
	for name in $1; do
		TAKEN[$name]=$from,$(date +%s%N)
	done
}

take() {	# take NODE ORIGIN/newvol=NAME/...|ORIGIN/snapvol=NAME/...: all in one command
	local tuple name names='' tuples=("${@:2}")
	for tuple in "${tuples[@]}"; do
		name=${tuple#*vol=} name=${name%%/*}
		ORIGIN[$name]=${tuple%%/*} names+=" $name"
	done
	timed "$names" "$1" make "${tuples[@]/#/source=}"
}

holds_moment_of() {	# holds_moment_of SNAPSHOT NODE NAME: that volume is the origin as it was when the snapshot was taken
	stamps_of "$2" "$3" "${ORIGIN[$1]}" --taken "${TAKEN[$1]}"
}

hold_their_moments() {	# hold_their_moments SNAPSHOT...: on every node
	local name n
	for name; do
		for n in $NODES; do
			echo "$name on $n:"
			holds_moment_of "$name" "$n" "$name" || return 1
		done
	done
}

sum_of() {	# sum_of NAME: fails unless all nodes read the same
	local n sums
	sums=$(for n in $NODES; do
		on "$n" bash -o pipefail -c "dd if=$DSK/$1 bs=1M iflag=direct status=none | md5sum" || echo "$n cannot read it"
	done | sort -u)
	echo "$sums"
	[[ $sums =~ ^[0-9a-f]{32}\ +-$ ]]
}

has_sum() {	# has_sum NAME SUM
	[ "$(sum_of "$1" | tee /dev/stderr)" = "$2" ]
}

gives_errors() {	# gives_errors SNAPSHOT: on every node, for a read and for a write
	local n
	for n in $NODES; do
		fails_with 'Input/output error' "$n" dd if="$DSK/$1" of=/dev/null bs=4k count=1 iflag=direct &&
			fails_with 'Input/output error' "$n" dd if=/dev/zero of="$DSK/$1" bs=4k count=1 oflag=direct conv=notrunc || return 1
	done
}

status_is() {	# status_is JQ
	on b vxstatus --json | jq '{ problems, snapshots, caches }' | tee /dev/stderr | json_is "$1"
}

state_is() {	# state_is SNAPSHOT STATE
	status_is "any(.snapshots[]; .name == \"$1\" and .state == \"$2\")"
}

pauses_are_below() {	# pauses_are_below MS: of the writers that have ended
	sed -n 's/.*longest_pause_ms=\([0-9]*\).*/\1/p' "$WORK"/writer.?-vol1 | tee /dev/stderr |
		awk -v most="$1" '$1 >= most { is_long = 1 } END { exit is_long || NR != 3 }'
}

remove() {
	on b vxedit -g "$GROUP" -rf rm "$@"
}

lab_start 3 --disks 5 --size 768
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
	check "$node joins" on "$node" vxclustadm startnode
done
wait_for 60 "all are members" settled 3 a b c
check "a group with its volumes and a mirrored cache" on a sh -ec "vxdisk setup d1 d2 d3 d4 d5 privlen=1m
	vxdg -s init $GROUP d1=d1 d2=d2 d3=d3 d4=d4 d5=d5 newvolumes=shared; vxedit -g $GROUP set reserve=on d5
	vxassist -g $GROUP make vol1 ${MIB}m layout=mirror logtype=drl d1 d2
	vxassist -g $GROUP make lay ${MIB}m layout=stripe-mirror ncol=2 logtype=drl
	for name in full lay-full late-full; do vxassist -g $GROUP make \$name ${MIB}m d3; vxsnap -g $GROUP prepare \$name d3; done
	vxassist -g $GROUP make first 1m d1; vxassist -g $GROUP make second 1m d2
	vxassist -g $GROUP make poolvol ${POOL_MIB}m layout=mirror logtype=drl d3 d4
	vxmake -g $GROUP cache pool cachevolname=poolvol; vxcache -g $GROUP start pool"
wait_for 20 "all nodes have the devices" on_all test -f "$DSK/vol1" -a -f "$DSK/lay" -a -f "$DSK/second"

echo "# V139: one point in time"
writers_begin vol1 lay
# Each number goes to first, and then to second. At one point in time first is at most one ahead.
on c sh -c "i=1; while [ ! -e /run/enough ]; do
	for to in first second; do echo \$i | dd of=$DSK/\$to bs=4k conv=sync,notrunc status=none || exit; done
	i=\$((i + 1)); touch /run/counting; done" &
counter=$!
wait_for 10 "c writes to two volumes in turn" on c test -e /run/counting
check "one command takes both kinds of snapshots, of a mirrored and of a layered volume" take b \
	vol1/newvol=small/cache=pool vol1/snapvol=full/syncing=no lay/newvol=lay-small/cachesize=20m lay/snapvol=lay-full \
	first/newvol=first-snap/cache=pool second/newvol=second-snap/cache=pool
check "the writers go on" writers_advance
check "c is told to stop" on c touch /run/enough
check "... and has met no error" wait $counter
check "the snapshots of its two volumes are of one moment" on a sh -xec "first=\$(head -n 1 $DSK/first-snap)
	second=\$(head -n 1 $DSK/second-snap); [ \$second -gt 0 ]; [ \$first = \$second ] || [ \$first = \$((second + 1)) ]"
check "the others hold that moment, on every node" hold_their_moments small full lay-small lay-full
check "the origin, which has gone on, fails that check" output_has '^[0-9]+ violations' holds_moment_of small b vol1

echo "# V132, V133: the coordinator loses power while it copies"
check "more snapshots are taken" take c vol1/newvol=late/cache=pool vol1/snapvol=late-full/syncing=no lay/newvol=lay-late/cache=pool
check "a, the oldest member, loses power" lab crash a
wait_writers a
wait_for 60 "the others go on" view_without a
NODES="b c"
check "... and so do their writers" writers_advance
wait_for 30 "the next snapshots are taken" take c vol1/newvol=after/cache=pool lay/newvol=lay-after/cache=pool
check "the writers go on" writers_advance
check "... and have met no error" writers_end
check "a is switched on" lab boot a
check "its daemons start" daemons_start a
wait_for 60 "it joins" on a vxclustadm startnode
NODES="a b c"
wait_for 60 "all are members" settled 3 a b c
wait_for 20 "all nodes have the devices" on_all test -f "$DSK/vol1" -a -f "$DSK/lay-after"
check "each snapshot holds its moment, on every node" hold_their_moments small full lay-small lay-full late late-full lay-late \
	after lay-after
check "the fills end" on a sh -ec "vxsnap -g $GROUP syncresume full late-full; vxsnap -g $GROUP syncwait full late-full lay-full"
check "... and change nothing" hold_their_moments full late-full lay-full
check "no write to the layered origin is missing" stamps_of a lay lay
rm "$WORK"/journal.?-lay
wait_for 30 "the mirrors are recovered" volume_synced
check "no write to the mirrored origin is missing, its plexes are in sync" data_is_intact
check "... and so are those of the cache" on b "$TREE/tests/tools/plexcmp" "$GROUP" poolvol

echo "# V135: a write to a snapshot"
check "most snapshots are removed" remove late late-full lay-late lay-after lay-small lay-full first-snap second-snap
check "two snapshots share all their data" take a vol1/newvol=twin/cache=pool vol1/newvol=written/cache=pool
check "c writes across the border of two regions of one, and of a copy of it" on c sh -ec "cp $DSK/written /tmp/model
	head -c 8k /dev/urandom >/tmp/piece
	for to in $DSK/written /tmp/model; do dd if=/tmp/piece of=\$to bs=4k seek=15 conv=notrunc,fsync status=none; done"
written_sum=$(on c sh -c 'md5sum </tmp/model')
check "the origin does not have that write" stamps_of b vol1 vol1
writers_begin vol1
check "every node reads it, and the old data around it" has_sum written "$written_sum"
check "the other snapshot does not have it" hold_their_moments twin

echo "# refresh"
check "both kinds are refreshed" timed "written full" b refresh written full
check "the writers go on" writers_advance
check "they hold the new moment, and the others their old one" hold_their_moments written full small twin

echo "# V135: 30 snapshots of one origin"
check "room is made" remove twin written after
many=$(echo many{1..30})
for name in $many; do
	take b "vol1/newvol=$name/cache=pool" >"$TEST_OUTPUT" 2>&1 || report 1 "$name is taken"
done
check "the writers go on" writers_advance
NODES=c check "each holds its moment" hold_their_moments $many
check "every second one is removed" remove many{2..30..2}
check "the writers go on" writers_advance
check "... and have met no error" writers_end
NODES=a check "the rest have kept their data" hold_their_moments many{1..30..4}
check "they are removed" remove many{1..30..2}

echo "# restore"
for name in small full; do
	before=$(sum_of $name)
	check "the origin is restored from $name" on c vxsnap -g "$GROUP" restore vol1 source=$name syncing=no
	check "it has that data at once, on every node" has_sum vol1 "$before"
	check "b writes to it, and to a copy of it" on b sh -ec "cp $DSK/vol1 /tmp/model; head -c 8k /dev/urandom >/tmp/piece
		for to in $DSK/vol1 /tmp/model; do dd if=/tmp/piece of=\$to bs=4k seek=15 conv=notrunc,fsync status=none; done"
	check "the restore ends" on a sh -ec "vxsnap -g $GROUP syncresume vol1; vxsnap -g $GROUP syncwait vol1"
	check "the origin has that data and the write" has_sum vol1 "$(on b sh -c 'md5sum </tmp/model')"
	check "... in both plexes" plexes_equal
	check "both snapshots are as they were" hold_their_moments small full
done
check "they are removed" remove small full
check "the origin is cleared" on a dd if=/dev/zero of="$DEVICE" bs=1M count=$MIB oflag=direct conv=notrunc
rm "$WORK"/journal.*

echo "# V136: a cache is away while the origin is not written"
check "a snapshot with its cache on d5" take b first/newvol=away/cachesize=2m/alloc=d5
before=$(sum_of first)
check "the origin is overwritten" on b dd if=/dev/urandom of="$DSK/first" bs=64k count=4 oflag=direct conv=notrunc
inject "d5 fails" lab_everywhere disk-fail d5
check "the snapshot gives an error" not on b dd if="$DSK/away" of=/dev/null bs=4k count=1 iflag=direct
wait_for 30 "vxstatus calls it unreachable" status_is 'any(.snapshots[]; .name == "away" and .state == "unreachable") and
	any(.problems[]; .id == "snapshot.unreachable")'
check "d5 is back" eval 'lab_everywhere disk-heal d5 && on_all vxdisk scandisks'
wait_for 30 "the snapshot is valid again" state_is away valid
wait_for 30 "... and has its data" has_sum away "$before"
check "it is removed" remove away

echo "# V136: a cache grows, and another is full"
writers_begin vol1
check "a cache that may grow to the size of the origin" on a sh -ec "vxassist -g $GROUP make growvol 2m d3
	vxmake -g $GROUP cache grows cachevolname=growvol maxautogrow=32m autogrowby=2m; vxcache -g $GROUP start grows"
check "a snapshot in it, and one in a cache that does not grow" take b vol1/newvol=roomy/cache=grows \
	vol1/newvol=tight/cachesize=2m/autogrow=no
wait_for 30 "the first cache has grown threefold" status_is 'any(.caches[]; .name == "grows" and .size_bytes >= 6291456)'
check "its snapshot holds its moment" hold_their_moments roomy
wait_for 30 "the other snapshot is invalid" state_is tight invalid
check "... and gives errors" gives_errors tight
check "no write to the origin has failed" writers_end
check "... or waited as long as for a cache that might grow" pauses_are_below 8000

echo "# V136: a cache dies"
writers_begin vol1
check "a snapshot with its cache on d5" take b vol1/newvol=doomed/cachesize=20m/alloc=d5
inject "d5 fails" lab_everywhere disk-fail d5
# The writers may have had all their regions copied by now, and then the snapshot would only be unreachable.
check "a region is written that the cache does not have" on b dd if=/dev/zero of="$DEVICE" bs=4k seek=$((MIB * 256 - 1)) count=1 \
	oflag=direct conv=notrunc
wait_for 30 "the snapshot is invalid" state_is doomed invalid
check "the writers go on" writers_advance
check "the snapshot gives errors" gives_errors doomed
check "d5 is back" lab_everywhere disk-heal d5
check "the snapshot still gives errors" gives_errors doomed
check "the snapshot in another cache holds its moment" hold_their_moments roomy
check "no write to the origin has failed" writers_end
sed 's/^/# /' "$WORK"/writer.?-vol1
check "... or waited much longer than the 20 s in which the disk could return (V214)" pauses_are_below 28000
check "... or is missing, and its plexes are in sync" data_is_intact
check "the configuration is the same everywhere" same_config
check "no daemon met an impossible state" on_all sh -c '! ls /var/lib/vxha/*.blackbox'
