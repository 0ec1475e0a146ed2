#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=133 cpu=29
#
# A disk fails on all nodes and comes back as a snapshot of itself. Nothing on it is trusted (V40, V58), whatever its volume
# did meanwhile, and whatever else the master misses or waits for. While some node still sees it, idle mirrors stay.
# The same of one that is set back while the group is deported, or while all nodes are stopped (D25).
# tests/lifesim/scripts/cases/stale-disks.life has the cases in which several disks fail, or a mirror's disk hangs.
#
#	data	d1 d2: plexes of each volume; d1 has those that a resync copies from
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

VOLUMES='written read idle stopped detached'

fill() {	# fill LETTER VOLUME
	on a sh -c "tr '\\0' $1 </dev/zero | dd of=${DEVICE%/*}/$2 bs=1M count=4 iflag=fullblock oflag=direct conv=notrunc,fsync"
}

reads() {	# reads VOLUME LETTER
	[ "$(on b sh -c "dd if=${DEVICE%/*}/$1 bs=64k iflag=direct | tr -cd $2 | wc -c")" = $((4 << 20)) ]
}

is_new() {	# is_new VOLUME [LETTER]: as it is read, and on both disks
	reads "$1" "${2:-N}" && VOLUME=$1 plexes_equal
}

group_deported() {
	on a vxdg deport "$GROUP"
}

open_deported() {
	on a vxdg -s import "$GROUP"
}

group_stopped() {
	on a pcs resource disable vxclust --wait=120
}

open_stopped() {
	set_target_role a vxclust Started
}

on_some() {	# on_some COMMAND...: it succeeds on a node
	on a "$@" || on b "$@" || on c "$@"
}

each() {	# each COMMAND...: with each volume as its last word
	local volume
	for volume in $VOLUMES; do
		"$@" "$volume" || return 1
	done
}

make_one() {
	on a vxassist -g "$GROUP" make "$1" 4m layout=mirror nmirror=2 logtype=drl init=active d1 d2
}

mirror_state_is() {	# mirror_state_is NUMBER "KSTATE STATE" VOLUME
	has_record b "pl $3-$1 $3 $2 "
}

copy_has_moved() {	# the master has looked
	! on "$master" vxdg list "$GROUP" | tee /dev/stderr | grep -q '^config disk d1 '
}

stays() {	# stays SECONDS COMMAND...: it is true all that time
	local end=$((SECONDS + $1))
	while [ $SECONDS -le $end ]; do
		"${@:2}" || return 1
	done
}

setting auto_reattach no # the test inspects the failed plexes before it types vxrecover
lab_start 3 --pacemaker --disks 6 --size 128
story_need group
master=$(master_node) slave=$(slave_nodes | head -n 1)
check "more disks, which will hold no volume" on a sh -c "vxdisk setup d4 d5 && vxdg -g $GROUP adddisk d4=d4 d5=d5"
check "mirrored volumes" each make_one
check "... are written" each fill O
check "a snapshot of d1 is taken" on a dd if=/dev/vxdisk/d1 of="$WORK/snapshot" bs=1M iflag=direct conv=sparse
check "they are written anew" each fill N
wait_for 30 "their logs have forgotten that" each no_marks a
check "one is stopped" on a vxvol -g "$GROUP" stop stopped
check "of one the plex on d1 is detached" on a vxplex -g "$GROUP" det detached-01

inject "the master alone loses one of the empty disks" lab disk-fail "$master" d4
check "... and d1" lab disk-fail "$master" d1
check "... and looks" on "$master" vxdctl enable
wait_for 30 "it knows" copy_has_moved
check "the idle mirror stays" stays 3 mirror_state_is 01 "ENABLED ACTIVE" idle

check "a disk that is in no group" on "$master" sh -c "vxdisk setup d6 && $TREE/build/tests/hangdisk /dev/vxdisk/d6"
check "... hangs on the master" lab pause "$master" hangdisk
check "all lose d1" lab_everywhere disk-fail d1
check "one volume is read on a slave" on "$slave" dd if="${DEVICE%/*}/read" of=/dev/null bs=64k iflag=direct
check "one is written" on a sh -c "printf N | dd of=${DEVICE%/*}/written conv=notrunc,fsync"
wait_for 30 "all plexes on it have failed" each mirror_state_is 01 "DETACHED IOFAIL"
check "the other one answers again" lab cont "$master" hangdisk
check "node $slave reaches the disk" lab disk-heal "$slave" d1
check "... and sets all of it back" on "$slave" dd if="$WORK/snapshot" of=/dev/vxdisk/d1 bs=1M oflag=direct
check "all reach all" lab_everywhere disk-heal d1 d4
check "vxrecover attaches them" on b vxrecover -g "$GROUP" -s d1
wait_for 60 "they are mirrors again" each mirror_state_is 01 "ENABLED ACTIVE"
check "no old data is left" each is_new

for way in deported stopped; do
	echo "# it is set back while the group is $way"
	check "a snapshot of d1 is taken" on a dd if=/dev/vxdisk/d1 of="$WORK/snapshot" bs=1M iflag=direct conv=sparse
	check "a volume is written anew" fill "${way:0:1}" idle
	check "the group is $way" "group_$way"
	wait_for 60 "... on all nodes" group_is ''
	check "d1 is set back" on a dd if="$WORK/snapshot" of=/dev/vxdisk/d1 bs=1M oflag=direct
	check "the group is opened" "open_$way"
	wait_for 60 "... on all nodes" group_enabled
	check "no old data is read" reads idle "${way:0:1}"
	check "all plexes on d1 have failed" each mirror_state_is 01 "DETACHED IOFAIL"
	check "... and no others" each mirror_state_is 02 "ENABLED ACTIVE"
	check "vxrecover attaches them" on b vxrecover -g "$GROUP" -s d1
	wait_for 60 "they are mirrors again" each mirror_state_is 01 "ENABLED ACTIVE"
	check "no old data is left" is_new idle "${way:0:1}"
	check "the group is $way again, with all disks as they are" "group_$way"
	wait_for 60 "... on all nodes" group_is ''
	check "... and opened" "open_$way"
	wait_for 60 "... on all nodes" group_enabled
	check "no plex has failed" each mirror_state_is 01 "ENABLED ACTIVE"
done
check "the log names the disk" on_some grep "disk d1 is stale" /var/log/vxha/vxconfigd.log
check "the configuration is the same everywhere" same_config
