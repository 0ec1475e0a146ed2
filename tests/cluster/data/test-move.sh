#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=46 cpu=18
#
# Subdisks move while three nodes write (V82): a column of an unmirrored stripe, during which the master loses power;
# then a part of a mirror and a log. A move that is aborted, or whose new disk fails, leaves the data where it was.
#
#	a (master), b, c with Pacemaker		data: d1 d2 columns of vol1, d3 to d6 targets, mirror and logs
# shellcheck disable=SC2046  # lists of nodes are split on purpose
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

disk_is_empty() {	# disk_is_empty DISK
	on "$(first_member)" vxprint -g "$GROUP" -st | tee /dev/stderr |
		awk -v disk="$1" '$1 == "sd" { any = 1; if ($4 == disk) found = 1 } END { exit found || !any }'
}

task_is() {	# task_is JQ: the one task of the group meets the condition
	on "$(first_member)" vxtask --json list | tee /dev/stderr | json_is ".tasks | length == 1 and (.[0] | $1)"
}

task_command() {	# task_command WORD...: vxtask for the task of the volume
	local node
	node=$(first_member)
	on "$node" vxtask "$@" "$(on "$node" vxtask --json list | jq '.tasks[0].id')"
}

move_begin() {	# move_begin NODE COMMAND...: it runs in the background, and leaves its status in a file
	rm -f "$WORK/move.status"
	(
		status=0
		on "$@" >"$WORK/move.out" 2>&1 </dev/null || status=$?
		echo "$status" >"$WORK/move.status"
	) &
}

move_succeeded() {
	cat "$WORK/move.out"
	[ "$(cat "$WORK/move.status")" = 0 ]
}

move_failed() {
	grep 'V-.*1310.* was not moved' "$WORK/move.out" && [ "$(cat "$WORK/move.status")" -gt 0 ]
}

lab_start 3 --pacemaker --disks 6 --size 256
story_need group
check "more disks are set up" on b vxdisk setup d4 d5 d6
check "... and come into the group" on b vxdg -g "$GROUP" adddisk d4=d4 d5=d5 d6=d6

# ---- zeroes and holes cross the edge of what moves ----
small=${DEVICE%/*}/small
check "a small stripe is made" on a vxassist -g "$GROUP" make small 8m layout=stripe ncol=2 d1 d2
check "... and filled" on a dd if=/dev/urandom of="$small" bs=1M count=8 oflag=direct conv=notrunc
check "its move begins" on b vxassist -g "$GROUP" -b -o slow=1000,iosize=256k move small '!d1' d3
wait_for 20 "... and has copied a part" task_is '.done > 2 and .done < .total'
check "... and is paused" task_command pause
check "a hole is punched into that part" on c fallocate -p -o 32K -l 512K "$small"
sum=$(checksum_of c "$small" 8)
check "the same command waits for it" on c sh -c "timeout 2 vxassist -g $GROUP move small '!d1' d3; [ \$? = 124 ]"
check "the move is throttled no more" task_command set slow=0
check "... and resumed" task_command resume
wait_for 60 "... and ends" on c sh -c "! vxprint -g $GROUP -ht small | grep -E '^sd d1-|TEMPRMSD'"
check_is "the data is the same" "$sum" "$(checksum_of a "$small" 8)"
check "the small stripe is removed" on a vxassist -g "$GROUP" remove volume small

# ---- a column of an unmirrored stripe; the master loses power ----
check "a stripe is made" on b vxassist -g "$GROUP" make "$VOLUME" 160m layout=stripe ncol=2 d1 d2
wait_for 30 "the device is there on all nodes" device_there
writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked
check "a dry run shows the new subdisk" output_has 'sd d3-01' on b vxevac -g "$GROUP" -n d1 d3
check "... and adds none" disk_is_empty d3
master=$(master_node)
slave=$(others_of "$master" | xargs -n 1 | tail -n 1)
move_begin "$slave" vxevac -g "$GROUP" -o slow=2000,iosize=4m d1 d3
wait_for 30 "vxtask shows the move" attach_is_partway vol1-02
check "the copy is paused" copy_pause
check "the old subdisk is in use meanwhile" has_record "$slave" 'sd d1-01 vol1-01 d1 '
lab autoboot off
check "the master $master loses power" lab crash "$master"
wait_writers "$master"
wait_for 60 "the others go on" view_without "$master"
check "vxevac is still waiting" test ! -e "$WORK/move.status"
wait_for 15 "the move is still a task" task_is '.done < .total'
check "it is throttled less" task_command set slow=20
check "the copy is resumed" copy_resume
wait_for 60 "vxevac succeeds" move_succeeded
check "the disk is empty" disk_is_empty d1
check "the column is on the new disk" has_record "$slave" 'sd d3-01 vol1-01 d3 0 163840 0/0 '
wait_for 15 "the writers make progress" writers_grow $(others_of "$master")

# ---- a part of a mirror, and a log ----
check "a mirror on two disks is added" on "$slave" sh -c \
	"vxassist -g $GROUP make filler 140m d4 && vxassist -g $GROUP make filler2 140m d5 &&
	vxassist -g $GROUP mirror $VOLUME layout=concat,nolog d4 d5 && vxassist -g $GROUP addlog $VOLUME nlog=1 d5"
wait_for 60 "... and is in sync" plex_state_is vol1-02 ENABLED ACTIVE RW
check "a move beside the other mirror is refused" fails_with 'd2 has another mirror' \
	"$slave" vxassist -g "$GROUP" move "$VOLUME" '!d5' d2
move_begin "$slave" vxassist -g "$GROUP" -o slow=2000,iosize=4m move "$VOLUME" '!d5' d6
wait_for 30 "only the regions of that subdisk are copied" task_is '.done > 0 and .total < .all_regions / 2'
check "both mirrors stay up to date" plex_state_is vol1-02 ENABLED ACTIVE RW
check "the task is aborted" task_command abort
wait_for 20 "vxassist reports that" move_failed
move_begin "$slave" vxassist -g "$GROUP" -o slow=2000,iosize=4m move "$VOLUME" '!d5' d1
wait_for 30 "the move begins again" task_is '.done > 0 and .done < .total'
check "a path to its new disk fails" lab disk-fail "$slave" d1
wait_for 30 "vxassist reports that" move_failed
check "the path is back" lab disk-heal "$slave" d1
check "the disk is emptied" on "$slave" vxevac -g "$GROUP" -o slow=20 d5 d6
check "... and can leave the group" on "$slave" vxdg -g "$GROUP" rmdisk d5
check "the log has kept its name" has_record "$slave" 'sd d6-0[0-9] vol1-03 d6 .* LOG '
wait_for 15 "the writers make progress" writers_grow $(others_of "$master")
check "no acknowledged write is missing, both plexes are equal" data_is_intact_after_writers
check "the configuration is the same everywhere" same_config $(others_of "$master")
