#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=90 cpu=37
#
# Maintenance and random accidents at the same time, on three nodes with Pacemaker, while all of them write. Each round
# takes a snapshot and runs one other operation, and the accidents hit both in the middle. Afterwards each operation must
# have had its effect, and the volume must be redundant again without vxrecover. Every acknowledged write must be there,
# the mirrors must be equal, and the snapshot must hold one point in time.
#
#	test-maintenance.sh				two rounds of one seed
#	test-maintenance.sh LAYOUT SEED ROUNDS		LAYOUT is a mirrored one of accidentlib.sh. Eight rounds run each
#							operation once. OPERATIONS="evacuate ..." chooses among them.
# Rules: V77, V82, V84, V85.
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/cluster/data/accidentlib.sh
. "$TEST_DIR/../cluster/data/accidentlib.sh"

LAYOUT=${1:-mirror} ROUNDS=${3:-2}
RANDOM=${2:-1}
WORDS=$(layout_words "$LAYOUT") || { echo "no layout $LAYOUT"; exit 2; }
read -ra OPERATION <<<"${OPERATIONS:-relocate evacuate flap replace move relabel resize remake}"
SNAPSHOT=snap1
SNAPSHOT_DEVICE=${DEVICE%/*}/$SNAPSHOT

# ---- what the records say ----

listing() {
	on "$(any_member)" timeout 10 vxprint -g "$GROUP" -ht 2>/dev/null | tr -s ' '
}

listed() {	# listed REGEX: a line of the listing begins with it
	listing | grep -E "^$1" >/dev/null
}

unlisted() {	# unlisted REGEX: the group can be listed, and no line begins with it
	local lines
	lines=$(listing) && grep -q '^dg ' <<<"$lines" && ! grep -E "^$1" <<<"$lines"
}

disk_of_mirror() {	# a disk of the first or the second mirror
	local plex
	any plex 01 02
	listing | awk -v plex="$VOLUME-$plex" '$1 == "sd" && $3 == plex { print $4; exit }'
}

device_of() {	# device_of DISK
	listing | awk -v disk="$1" '$1 == "dm" && $2 == disk { print $3 }'
}

holds_no_mirror() {	# holds_no_mirror DISK
	unlisted "sd [^ ]+ $VOLUME-0[12] $1 "
}

all_plexes_attached() {
	unlisted 'pl .* (DETACHED|DISABLED|STALE|TEMPRMSD|SNAPATT|IOFAIL|NODEVICE|REMOVED) '
}

# ---- operations: each runs in the background, and goes on after accidents as an administrator would ----

# achieve CONDITION COMMAND: types the command on any node until the condition holds. After an accident, nobody knows
# whether a command that failed has had its effect.
achieve() {
	local node deadline=$((SECONDS + 400))
	until eval "$1" >/dev/null 2>&1; do
		[ "$SECONDS" -lt "$deadline" ] || { tell "never true: $1"; listing; return 1; }
		any node $NODES
		if ! is_member "$node"; then
			sleep 1
		elif said=$(on "$node" timeout 90 sh -c "$2" 2>&1); then
			[[ $2 == sleep* ]] || tell "$node# $2"
		else
			tell "$node# $2: ${said##*$'\n'}"
			sleep 2
		fi
	done
}

insist() {	# insist COMMAND: until it has succeeded once; it must be harmless to repeat
	local marker=$WORK/done.$BASHPID
	rm -f "$marker"
	achieve "test -e $marker" "$1 && touch $marker"
}

await_repair() {	# await_repair CONDITION: it becomes true with no command typed
	achieve "$1" "sleep 1"
}

operation_evacuate() {
	local disk
	disk=$(disk_of_mirror)
	achieve "holds_no_mirror $disk" "vxevac -g $GROUP $disk"
}

operation_move() {
	local disk
	disk=$(disk_of_mirror)
	achieve "holds_no_mirror $disk" "vxassist -g $GROUP move $VOLUME '!$disk'"
}

operation_relocate() {
	local disk device
	disk=$(disk_of_mirror) device=$(device_of "$disk")
	tell "disk $disk fails on all nodes"
	lab_everywhere disk-fail "$device"
	await_repair "holds_no_mirror $disk && plex_pair_active"
	await_repair "listed 'sd [^ ]+ $VOLUME-0[12] spare '"
	tell "disk $disk is back"
	lab_everywhere disk-heal "$device"
	achieve "listed 'sd [^ ]+ $VOLUME-0[12] $disk ' && unlisted 'sd [^ ]+ $VOLUME-0[12] spare '" \
		"vxdisk scandisks; vxunreloc -g $GROUP $disk"
}

plex_pair_active() {
	[ "$(listing | grep -cE "^pl $VOLUME-0[12] $VOLUME ENABLED ACTIVE ")" = 2 ]
}

operation_flap() {
	local node device
	device=$(device_of "$(disk_of_mirror)")
	any node $NODES
	for _ in 1 2; do
		tell "the path of $node to $device fails for a moment"
		lab disk-fail "$node" "$device"
		sleep 1
		lab disk-heal "$node" "$device"
		await_repair plex_pair_active
	done
}

# The device that leaves the group is the replacement of the next time.
operation_replace() {
	local disk old new
	disk=$(disk_of_mirror) old=$(device_of "$disk") new=$(cat "$WORK/outside")
	achieve "listed 'dm $disk .*REMOVED'" "vxdg -g $GROUP -k rmdisk $disk"
	insist "vxdisk -f setup $new"
	achieve "listed 'dm $disk $new '" "vxdg -g $GROUP -k adddisk $disk=$new"
	achieve "plex_pair_active && unlisted 'pl .* (DETACHED|DISABLED) '" "vxrecover -g $GROUP -b && sleep 1"
	echo "$old" >"$WORK/outside"
}

operation_relabel() {
	local device
	device=$(device_of "$(disk_of_mirror)")
	tell "the label of $device is overwritten"
	insist "dd if=/dev/zero of=/dev/vxdisk/$device bs=4k count=2 oflag=direct status=none"
	achieve "has_label $device" "vxdg flush $GROUP"
	achieve "plex_pair_active && unlisted 'pl .* (DETACHED|DISABLED) '" "vxrecover -g $GROUP -b && sleep 1"
}

has_label() {	# has_label DEVICE
	on "$(any_member)" sh -c "dd if=/dev/vxdisk/$1 bs=4k count=1 iflag=direct status=none | tr -d '\\0' | grep -q ."
}

operation_resize() {
	local disk length
	disk=$(disk_of_mirror)
	length=$(listing | awk -v disk="$disk" '$1 == "dm" && $2 == disk { print $6 }')
	achieve "unlisted 'dm $disk [^ ]+ [^ ]+ [^ ]+ $length '" "vxdisk -g $GROUP resize $disk length=500m"
	achieve "listed 'dm $disk [^ ]+ [^ ]+ [^ ]+ $length '" "vxdisk -g $GROUP resize $disk"
}

# The second volume has disks of its own, so that nothing else is written in its place while it is removed.
operation_remake() {
	local device=${DEVICE%/*}/side
	achieve "test -s $WORK/side.desc" "vxprint -g $GROUP -hmvps side >$WORK/side.new && mv $WORK/side.new $WORK/side.desc"
	achieve "unlisted 'v side '" "vxassist -g $GROUP remove volume side"
	achieve "listed 'v side '" "vxmake -g $GROUP -d $WORK/side.desc"
	achieve "listed 'v side [^ ]+ ENABLED '" "vxvol -g $GROUP start side"
	insist "dd if=$device bs=1M iflag=direct status=none | cmp - $WORK/side.data"
	rm "$WORK/side.desc"
}

# The snapshot of the last round comes back first. The file "taken" gets the times between which the new one was taken.
take_snapshot() {
	local from
	achieve "unlisted 'v $SNAPSHOT '" "vxassist -g $GROUP -b snapback $SNAPSHOT"
	achieve "listed 'pl .* $VOLUME .* SNAP(ATT|DONE) '" "vxassist -g $GROUP -b snapstart $VOLUME layout=concat snapdisk"
	await_repair "listed 'pl .* $VOLUME ENABLED SNAPDONE '"
	achieve "listed 'v $SNAPSHOT '" \
		"cd $WORK; date +%s%N >from; vxassist -g $GROUP snapshot $VOLUME $SNAPSHOT && date +%s%N >until"
	from=$(cat "$WORK/from")
	echo "$from,$(cat "$WORK/until" 2>/dev/null || date +%s%N)" >"$WORK/taken"
	rm -f "$WORK/until"
}

snapshot_is_one_point_in_time() {
	local journal journals=()
	for journal in "$WORK"/journal.*; do
		journals+=(--journal "$journal")
	done
	on "$(any_member)" "$STAMP" check "$SNAPSHOT_DEVICE" --volume "$VOLUME" "${journals[@]}" --taken "$(cat "$WORK/taken")"
}

# If the next snapback missed these blocks, the check of the next snapshot would find them.
change_snapshot() {
	local node
	any node $NODES
	on "$node" dd if=/dev/urandom of="$SNAPSHOT_DEVICE" bs=64k count=4 seek=$((RANDOM % 1800)) oflag=direct conv=notrunc,nocreat
}

seeded() {	# seeded SEED COMMAND: a subshell would otherwise choose a seed of its own
	RANDOM=$1
	"$2"
}

round() {	# round OPERATION
	local operation snapshot pause seed=$RANDOM
	round_begins
	seeded "$seed" "operation_$1" &
	operation=$!
	seeded "$seed" take_snapshot &
	snapshot=$!
	any pause 0.5 1 2 4
	sleep "$pause"
	accidents_of_round power power_master power_master power_all cable kill kill hang abort master change
	repair_nodes
	check "the operation has had its effect" wait "$operation"
	check "the snapshot is taken" wait "$snapshot"
	wait_for 120 "every plex is attached" all_plexes_attached
	round_ends
	check "the snapshot holds the writes acknowledged before it, and none begun after it" snapshot_is_one_point_in_time
	check "the snapshot is changed" change_snapshot
}

lab_start 3 --pacemaker --disks 10 --size 512
setting relocation_delay_s 10 # the shipped delay is ten minutes
story_need group
check "more disks are set up" on b vxdisk setup d4 d5 d6 d7 d9 d10
check "... and added to the group" on b vxdg -g "$GROUP" adddisk d4=d4 d5=d5 spare=d6 snapdisk=d7 side1=d9 side2=d10
echo d8 >"$WORK/outside"
check "one is a spare" on c vxedit -g "$GROUP" set spare=on spare
check "three are reserved, for the snapshot and a second volume" on c vxedit -g "$GROUP" set reserve=on snapdisk side1 side2
check "the second volume is made" on c vxassist -g "$GROUP" make side 8m layout=mirror logtype=drl side1 side2
head -c 8M /dev/urandom >"$WORK/side.data"
check "... and filled" on c dd if="$WORK/side.data" of="${DEVICE%/*}/side" bs=1M oflag=direct conv=notrunc,nocreat
check "the volume is made: $WORDS" on a vxassist -g "$GROUP" make "$VOLUME" 200m $WORDS
wait_for 30 "the device is there on all nodes" device_there
wait_for 60 "the mirrors are in sync" volume_synced
PLEXES=$(plexes | wc -w)
first=$((RANDOM % ${#OPERATION[@]}))
for ((number = 1; number <= ROUNDS; number++)); do
	operation=${OPERATION[(first + number) % ${#OPERATION[@]}]}
	echo "# round $number of $LAYOUT: $operation"
	round "$operation"
done
