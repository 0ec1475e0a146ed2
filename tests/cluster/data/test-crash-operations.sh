#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=107 cpu=44 needs=faults
#
# A snapshot, a refresh, a restore, a move or a hot relocation is interrupted at a point of base/fault.h (V81, V82, V84, V86,
# V95). Afterwards the data is that from before or after it, as the utility has said. An operation that has begun ends without
# a command, no acknowledged write is lost, and the mirrors are equal. When a copy-on-write is interrupted (V132), the
# instant snapshot keeps its data.
#
#	a, b, c with Pacemaker	d1 d2: the mirrors of vol1; d3: its snapshot; d4: free, or a mirror of the cache; d5: its log
#
#	test-crash-operations.sh		the rows of tests/crash/operations that are marked "check"
#	test-crash-operations.sh "ROW" ...	these: "move C1_WINDOW power"
# shellcheck disable=SC2086 # lists of nodes are split on purpose
export LAB_BUILD=build-faults
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/crash/crashlib.sh
. "$TEST_DIR/../crash/crashlib.sh"

# The writers have the first 3 MiB of the volume. The other 9 MiB, in three windows of a copy, are filled once or twice.
fill() {
	on a sh -ec "head -c 9M /dev/urandom >/tmp/data
		dd if=/tmp/data of=$DEVICE bs=1M seek=3 oflag=direct conv=notrunc,fsync status=none; md5sum </tmp/data"
}

content_of() {	# content_of VOLUME: prints old, new or damaged; all nodes must agree
	local node sums
	sums=$(for node in $NODES; do
		on "$node" sh -c "dd if=${DEVICE%/*}/$1 bs=1M skip=3 iflag=direct status=none | md5sum"
	done | sort -u)
	case $sums in
	"$NEW") echo new ;;
	"$OLD") echo old ;;
	*) echo damaged ;;
	esac
}

listing() {
	on "$(master_node)" vxprint -g "$GROUP" -ht | tr -s ' '
}

listed() {
	listing | grep -E "^$1" >/dev/null
}

# Nothing is copied or detached, and the volume has two mirrors.
is_at_rest() {
	local records
	records=$(listing | tee /dev/stderr) && ! grep -Eq 'DETACHED|DISABLED|STALE|TEMP|SNAPATT|SYNC| WO$' <<<"$records" &&
		[ "$(grep -Ec "^pl $VOLUME-0[12] $VOLUME ENABLED ACTIVE " <<<"$records")" = 2 ] && volume_synced
}

has_snapshot() {
	local node
	for node in $NODES; do
		on "$node" test -s "${DEVICE%/*}/snap" || return 1
	done
}

has_left_d2() {
	listed 'dg ' && ! listed "sd [^ ]+ [^ ]+ d2 "
}

group_make() {
	on a sh -ec "! vxprint -g $GROUP >/dev/null 2>&1 || { vxvol -g $GROUP stopall; vxdg destroy $GROUP; }
		vxdisk -f setup d1 d2 d3 d4 d5 privlen=1m; vxdg -s init $GROUP d1 d3 d4 d5 d2 newvolumes=shared; vxedit -g $GROUP set reserve=on d3 d5
		vxassist -g $GROUP make $VOLUME 12m layout=mirror,nolog init=zero d1 d2; vxassist -g $GROUP addlog $VOLUME d5"
}

# The writers' part is filled too, so that a snapshot with a lost copy cannot pass by showing zeroes.
instant_make() {	# instant_make cached|full
	on a "$STAMP" write "$DEVICE" --volume "$VOLUME" --node a --count 768 --sequential --writes 768 || return 1
	TAKEN=$(checksum_of a "$DEVICE" 12)
	case $1 in
	cached) on a vxsnap -g "$GROUP" make "source=$VOLUME/newvol=snap/cachesize=16m/ncachemirror=2" alloc=d3,d4 ;;
	full) on a sh -ec "vxassist -g $GROUP make snap 12m d3; vxsnap -g $GROUP make source=$VOLUME/snapvol=snap/syncing=no" ;;
	esac
}

snapshot_is_unchanged() {
	local node
	for node in $NODES; do
		[ "$(checksum_of "$node" "${DEVICE%/*}/snap" 12)" = "$TAKEN" ] || { echo "it differs on $node"; return 1; }
	done
}

prepare() {	# prepare OPERATION
	check "a group with a mirrored volume is made" group_make
	wait_for 30 "all nodes have its device" device_there
	OLD=$(fill)
	case $1 in
	snapshot | refresh | restore) check "it gets a snapshot mirror" on a vxsnap -g "$GROUP" addmir "$VOLUME" d3 ;;&
	cached | full) check "it gets an instant snapshot" instant_make "$1" ;;
	refresh | restore) check "... and a snapshot" on a vxsnap -g "$GROUP" make "source=$VOLUME/newvol=snap" ;;
	esac
	case $1 in
	cached | full) NEW=none ;; # The writers make the first copies.
	*) NEW=$(fill) ;;
	esac
	wait_for 30 "all is at rest" is_at_rest
}

load_start() {
	local node first=0
	# shellcheck disable=SC2034 # writer_start and writers_stop use it
	WRITERS=''
	for node in $NODES; do
		writer_start "$node" "$node-own" --from "$first" --count 256
		first=$((first + 256))
	done
}

load_is_running() {
	local node
	for node in $NODES; do
		[ "$(stat -c %s "$WORK/journal.$node-own")" -gt 4096 ] || return 1
	done
}

begin() {	# begin OPERATION NODE
	case $1 in
	snapshot) command_begin "$2" vxsnap -g "$GROUP" make "source=$VOLUME/newvol=snap" ;;
	refresh) command_begin "$2" vxsnap -g "$GROUP" refresh snap ;;
	restore) command_begin "$2" vxsnap -g "$GROUP" restore "$VOLUME" source=snap destroy=yes ;; # Only this one copies between plexes (V86).
	move) command_begin "$2" vxassist -g "$GROUP" move "$VOLUME" '!d2' d4 ;;
	relocate) echo 0 >"$WORK/status" && : >"$WORK/said" ;;
	esac
}

strike() {	# strike ACTION DAEMON TYPIST
	local node
	case $1 in
	kill) lab kill "$STOPPED" "$2" ;;
	power) lab crash "$STOPPED" ;;
	utility) lab kill "$3" vxsnap && lab cont "$STOPPED" "$2" ;;
	all) for node in $NODES; do lab crash "$node" || return 1; done ;;
	esac
}

is_back_since() {	# is_back_since EPOCH: a node that was struck has been noticed, and is a member again
	all_back && [ "$(epoch_of a)" -gt "$1" ]
}

# Sets OUTCOME to "done" or "not done", and fails if the data fits neither, or the utility has claimed too much.
judge() {	# judge OPERATION
	local volume snapshot=none
	volume=$(content_of "$VOLUME")
	! listed 'v snap ' || snapshot=$(content_of snap)
	echo "the volume is $volume, and the snapshot $snapshot"
	case $1-$volume-$snapshot in
	snapshot-new-new | refresh-new-new | restore-old-none) OUTCOME='done' ;;
	snapshot-new-none) listed "pl [^ ]+ $VOLUME ENABLED SNAPDONE " && OUTCOME='not done' ;;
	refresh-new-old | restore-new-old) OUTCOME='not done' ;;
	move-new-none | relocate-new-none) if has_left_d2; then OUTCOME='done'; else OUTCOME='not done'; fi ;;
	*) false ;;
	esac && { [ "$OUTCOME" = 'done' ] || ! command_has_succeeded; }
}

# The coordinator of the copies need not be the master, so all nodes are armed.
row_instant() {	# row_instant cached|full POINT[:N] ACTION
	local epoch
	prepare "$1"
	rm -f "$WORK"/journal.*
	: >"$WORK/said"
	wait_for 30 "all nodes have the snapshot" has_snapshot
	epoch=$(epoch_of a)
	check "$2 is armed" arm "$2" $NODES
	load_start
	wait_for 60 "vxiod comes there" has_stopped $NODES
	check "$3 on $STOPPED" strike "$3" vxiod
	wait_for 150 "all nodes are members, with the group and the device" is_back_since "$epoch"
	wait_for 60 "... and the snapshot" has_snapshot
	wait_for 60 "all comes to rest without a command" is_at_rest
	writers_stop $NODES
	check "the snapshot is unchanged on every node" snapshot_is_unchanged
	check "every acknowledged write is in the origin" stamps_good a
	check "its mirrors are equal on the disks" plexes_equal
	check "b overwrites all of the origin" on b dd if=/dev/urandom of="$DEVICE" bs=1M count=12 iflag=fullblock oflag=direct conv=notrunc
	check "the snapshot is still unchanged" snapshot_is_unchanged
	check "the configuration is the same everywhere" same_config
	check "no daemon has met an impossible state" no_black_box
	OUTCOME=unchanged
}

row() {	# row OPERATION POINT[:N] ACTION
	local daemon armed typist epoch=0
	case $1 in
	cached | full) row_instant "$@"; return ;;
	esac
	daemon=$(daemon_of "$2") armed=$(master_node) typist=$(slave_nodes | tail -n 1)
	[ "$daemon" != vxiod ] || armed=$NODES

	prepare "$1"
	rm -f "$WORK"/journal.*
	if [ "$1" != restore ]; then # A restore needs a volume that is not open.
		load_start
		wait_for 30 "all nodes write" load_is_running
	fi
	if [ "$1" = relocate ]; then
		check "d2 fails" lab_everywhere disk-fail d2
		wait_for 30 "its mirror is detached" listed "pl $VOLUME-02 $VOLUME (DETACHED|DISABLED) "
		wait_for 30 "... and its copy of the configuration is given up" copies_online "$GROUP" 4
	fi
	case $3-$daemon in
	kill-vxconfigd | utility-*) ;;
	*) epoch=$(epoch_of a) ;;
	esac
	check "$2 is armed" arm "$2" $armed
	begin "$1" "$typist"
	wait_for 60 "$daemon comes there" has_stopped $armed
	check "$3 on $STOPPED" strike "$3" "$daemon" "$typist"
	wait_for 150 "all nodes are members, with the group and the device" is_back_since "$epoch"
	wait_for 90 "the utility has ended" command_has_ended

	case $1 in
	refresh) wait_for 60 "the snapshot is there" has_snapshot ;;
	restore) wait_for 60 "no snapshot mirror is left" not listed "pl [^ ]+ $VOLUME [A-Z]+ SNAP" ;;
	relocate) wait_for 60 "the mirror has left the failed disk" has_left_d2 ;;
	esac
	wait_for 60 "all comes to rest without a command" is_at_rest
	[ "$1" = restore ] || writers_stop $NODES
	wait_for 10 "the data is that from before or after it, as the utility has said" judge "$1"
	[ "$1" = restore ] || check "every acknowledged write is there" stamps_good a
	check "the mirrors are equal on the disks" plexes_equal
	check "the configuration is the same everywhere" same_config
	check "no daemon has met an impossible state" no_black_box
	[ "$1" != relocate ] || check "d2 is back" eval 'lab_everywhere disk-heal d2 && on a vxdisk scandisks'
}

lab_start 3 --pacemaker --disks 5 --size 64
setting relocation_delay_s 4 # the shipped delay is ten minutes
story_need cluster
rows_run 'snapshot|refresh|restore|move|relocate|cached|full' "$@"
