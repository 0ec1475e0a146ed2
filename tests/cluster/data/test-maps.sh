#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=187 cpu=70
#
# A copy of a volume of 4 TiB costs what was written, and keeps thin disks thin (V110 to V119).
#
#	a (master), b	d1 d2 d3 d4, sparse, with a little more than 4 TiB each: group data
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

SCATTER=$TREE/tests/tools/scatter
RAW=/dev/vx/rdsk/data

# Each set is 320 blocks of 4 KiB at random places, so a copy of it has 80 MiB.
write_set() {	# write_set NODE VOLUME SET
	on "$1" "$SCATTER" write "$RAW/$2" "$3" 320
}

has_sets() {	# has_sets NODE VOLUME SET...
	local set

	for set in "${@:3}"; do
		on "$1" "$SCATTER" check "$RAW/$2" "$set" 320 || return 1
	done
}

plex_has_sets() {	# plex_has_sets PLEX SET...
	on a vxvol -g data rdpol prefer v "$1" && has_sets b v "${@:2}"
}

disks_read_mib() {
	on a vxstat -g data -d --json | jq '[.. | .read_blocks? // empty] | (add // 0) / 2048 | floor'
}

reads_between() {	# reads_between LEAST-MIB MOST-MIB COMMAND...: on a, counted on the disks of all nodes
	local before read

	before=$(disks_read_mib) && on a timeout 100 "${@:3}" && read=$(($(disks_read_mib) - before)) || return 1
	echo "the command has read $read MiB"
	[ "$read" -ge "$1" ] && [ "$read" -le "$2" ]
}

allocated_below() {	# allocated_below MIB DISK
	local used

	used=$(du -m "/proc/$(cat "$TREE/build/lab/$LAB/pid")/root$TREE/build/lab/$LAB/rack/disks/images/$2" | cut -f 1)
	echo "$2 has $used MiB"
	[ "$used" -lt "$1" ]
}

reads_zeroes() {	# reads_zeroes NODE VOLUME FIRST-MIB
	on "$1" cmp -n 8M -i "$3M:0" "$RAW/$2" /dev/zero
}

lab_start 2 --disks 4 --size $((4 * 1024 * 1024 + 2048))
check "both nodes join" start_all
check "a group is made" on a sh -ec "vxdisk setup d1 d2 d3 d4 privlen=1m; vxdg -s init data d1=d1 d2=d2 d3=d3 d4=d4 newvolumes=shared"
check "a volume leaves other data on each disk" on a sh -ec "for d in d1 d2 d3; do
	vxassist -g data make old 8m \$d; dd if=/dev/urandom of=$RAW/old bs=1M count=8 oflag=direct conv=notrunc
	vxedit -g data -rf rm old; done"

echo "# new space"
check "a mirrored volume of 2 TiB is made without reading" reads_between 0 8 vxassist -g data make v 2t layout=mirror logtype=drl d1 d2
check "it has change maps" output_has '^maps: +regionsize=512$' on b vxprint -g data -l v
check "it grows to 4 TiB without reading" reads_between 0 8 vxassist -g data growto v 4t d1 d2
for plex in v-01 v-02; do
	check "$plex is preferred" on a vxvol -g data rdpol prefer v $plex
	check "... and has zeroes in place of the old data" reads_zeroes b v 0
done
check "the second disk is still empty" allocated_below 16 d2

echo "# a plex returns"
check "a writes" write_set a v 1
check "a plex is detached after the writes have become old" on a sh -ec "vxvol -g data stop v; vxvol -g data start v; vxplex -g data det v-02"
check "b writes" write_set b v 2
check "the group is deported and imported" on a sh -ec "vxdg deport data; vxdg -s import data; vxvol -g data startall"
wait_for 20 "b has the volume again" on b test -e $RAW/v
check "a writes, just before the attach" write_set a v 3
check "the attach copies those two sets" reads_between 150 170 vxplex -g data att v v-02
check "the plex has everything" plex_has_sets v-02 1 2 3

echo "# a new mirror, and snapshots (V118)"
check "a snapshot mirror copies the three sets" reads_between 230 250 vxassist -g data snapstart v d3
check "... and has zeroes in place of the old data" plex_has_sets "$(on a vxprint -g data -ht | awk '/SNAPDONE/ { print $2 }')" 1 2 3
check "... as the others have" reads_zeroes b v 0
check "its disk has little more than those grains" allocated_below 300 d3
check "the snapshot is taken" on a vxassist -g data snapshot v one
check "b writes the origin" write_set b v 4
check "a second snapshot is taken" on a sh -ec "vxassist -g data snapstart v d4; vxassist -g data snapshot v two"
wait_for 20 "b has it" on b test -e $RAW/two
check "b writes the second snapshot" write_set b two 5
check "it returns with its own changes only" reads_between 0 8 vxassist -g data snapback two
check "the first one returns with those of the origin" reads_between 75 90 vxassist -g data snapback one
check "a verification reads the written grains of the four plexes" reads_between 1200 1320 vxvol -g data verify v

echo "# a discard"
check "b writes 256 MiB, and discards them" on b sh -ec "dd if=/dev/urandom of=$RAW/v bs=1M seek=1024 count=256 oflag=direct conv=notrunc
	fallocate --punch-hole --offset 1G --length 256M $RAW/v"
check "the cluster is restarted" restart_all
wait_for 60 "all plexes are in use" all_attached data
check "a full copy leaves those out" reads_between 300 330 sh -ec "vxplex -g data dis v-02; vxplex -g data att v v-02"
check "the plex has everything" plex_has_sets v-02 1 2 3 4

echo "# a discard of a stripe goes by column (V9)"
check "the large volume is removed" on a vxassist -g data remove volume v
head -c 16M /dev/urandom >"$WORK/data"
cp "$WORK/data" "$WORK/punched"
fallocate --punch-hole --offset 100K --length 13000K "$WORK/punched"
for layout in mirror-stripe stripe-mirror; do
	check "a $layout gets data" on a sh -ec "vxassist -g data make s 1t layout=$layout ncol=2 logtype=drl
		dd if=$WORK/data of=$RAW/s bs=1M oflag=direct conv=notrunc"
	check "a range and all its rest are discarded" on a timeout 60 sh -ec "
		fallocate --punch-hole --offset 100K --length 13000K $RAW/s; fallocate --punch-hole --offset 16M --length 1023G $RAW/s"
	check "only that range has zeroes" on b cmp -n 16M "$WORK/punched" $RAW/s
	check "its mirrors are equal" on a "$TREE/tests/tools/plexcmp" data s --mib 16
	check "it is removed" on a vxassist -g data remove volume s
done
