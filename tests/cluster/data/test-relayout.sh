#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=65 cpu=16
#
# A volume goes through all layouts while three nodes write stamped blocks to it. The master is lost in the middle of a copy
# (V160), a disk of a new mirror fails (V161), and the volume is converted with requests in flight (V162, V163).
#
# Neighbouring blocks belong to different nodes, so all nodes write in each stripe unit.
# shellcheck disable=SC2034  # WRITERS is of check.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

MIB=16
WRITERS=''

writers_advance() {	# each journal grows
	local n size
	for n in $NODES; do
		size=$(stat -c %s "$WORK/journal.$n-all") &&
			timeout 30 sh -c "until [ \$(stat -c %s $WORK/journal.$n-all) -gt $((size + 1024)) ]; do sleep 0.02; done" || return 1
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

progress_is() {	# progress_is JQ
	on b vxrelayout -g "$GROUP" --json status | tee /dev/stderr | json_is "$1"
}

mirrors_are() {	# mirrors_are COUNT LAYOUT: the up-to-date mirrors, as in "STRIPE 2/128"
	on b vxprint -g "$GROUP" -ht | tee /dev/stderr |
		awk -v count="$1" -v layout="$2" '$1 == "pl" && $5 == "ACTIVE" && $7 " " $8 == layout { n++ } END { exit n != count }'
}

target_disk() {	# the first disk of the mirror that is being filled
	on b vxprint -g "$GROUP" -ht | awk '$1 == "pl" { is_new = $5 == "TEMPRMSD" } $1 == "sd" && is_new { print $4; exit }'
}

lab_start 3 --disks 8 --size 96
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
	check "$node joins" on "$node" vxclustadm startnode
done
wait_for 60 "all are members" settled 3 a b c
check "a group with a mirrored volume" on a sh -ec "vxdisk setup d1 d2 d3 d4 d5 d6 d7 d8 privlen=1m
	vxdg -s init $GROUP d1=d1 d2=d2 d3=d3 d4=d4 d5=d5 d6=d6 d7=d7 d8=d8 newvolumes=shared
	vxassist -g $GROUP make $VOLUME ${MIB}m layout=mirror logtype=drl d1 d2"
wait_for 20 "all nodes have the device" on_all test -f "$DEVICE"
for node in $NODES; do
	writer_start "$node" "$node-all" --count $((MIB * 256)) --step 3 --phase $(($(printf %d "'$node") - 97))
done
wait_for 30 "all nodes write" writers_advance

echo "# V160: the master is lost"
check "a layout without room is refused" fails_with 'needs a successor' b vxassist -g "$GROUP" relayout "$VOLUME" ncol=5
check "a dry run says how much room it needs" output_has 'up to 1[67] MiB more space' \
	on b vxassist -g "$GROUP" -n relayout "$VOLUME" ncol=3
check "neither has changed anything" progress_is '.relayouts == []'
on b vxassist -g "$GROUP" -o slow=1000,iosize=512k relayout "$VOLUME" layout=stripe-mirror ncol=3 >"$WORK/command" 2>&1 &
command=$!
wait_for 30 "the first copy is under way" progress_is '.relayouts[0] | .state == "running" and .percent > 0 and .mirrors_done == 0'
check "the copy is paused" copy_pause
check "a, the master, loses power" lab crash a
wait_writers a
wait_for 60 "the others go on" view_without a
NODES="b c"
check "... and so do their writers" writers_advance
check "the copy is no longer throttled" on b vxtask -g "$GROUP" set slow=0 "$VOLUME"
check "the copy is resumed" copy_resume
check "the command on b ends well" wait $command
check "the volume is a stripe of three subvolumes" mirrors_are 1 'STRIPE 3/128'
check "... of two mirrors each" mirrors_are 6 'CONCAT -'
check "the writers go on" writers_advance
check "a is switched on" lab boot a
check "its daemons start" daemons_start a
wait_for 60 "it joins" on a vxclustadm startnode
wait_for 60 "all are members" settled 3 a b c

echo "# V162, V163: conversions"
for layout in mirror-stripe stripe-mirror mirror-stripe; do
	check "it becomes a $layout" on c vxassist -g "$GROUP" convert "$VOLUME" layout=$layout
	check "the writers go on" writers_advance
done
check "it has two striped mirrors" mirrors_are 2 'STRIPE 3/128'

echo "# V161: a disk of the new mirror fails"
check "a slow relayout begins" on c vxassist -g "$GROUP" -b -o slow=1000,iosize=256k relayout "$VOLUME" layout=concat
wait_for 30 "its first copy runs" output_has '^d[1-8]$' target_disk
disk=$(target_disk)
check "$disk fails" lab_everywhere disk-fail "$disk"
wait_for 40 "the master begins that mirror again elsewhere" eval "[[ \$(target_disk) == d[!${disk#d}] ]]"
check "both old mirrors are up to date" mirrors_are 2 'STRIPE 3/128'
check "the task is aborted" on b vxtask -g "$GROUP" abort "$VOLUME"
check "the relayout has stopped" progress_is '.relayouts[0].state == "stopped"'
check "vxstatus warns" output_has 'relayout of volume .* does not go on' on b vxstatus
check "it is started again" on a vxrelayout -g "$GROUP" -o slow=0 start "$VOLUME"
check "the volume has two concatenated mirrors" mirrors_are 2 'CONCAT -'
check "$disk is back" lab_everywhere disk-heal "$disk"

check "the writers go on" writers_advance
check "... and have met no error" writers_end
NODES="a b c"
wait_for 30 "the mirrors are recovered" volume_synced
check "no acknowledged write is missing, and the plexes are in sync" data_is_intact
check "the configuration is the same everywhere" same_config
check "no daemon met an impossible state" on_all sh -c '! ls /var/lib/vxha/*.blackbox'
