#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=39 cpu=8
#
# A disk is as healthy as its I/O: an unreadable sector on the only source (V98), and a disk that refuses writes (V97, D48).
#
#	a, b without Pacemaker		d1 to d4: the shared group data
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

V=/dev/vx/rdsk/data/vol1
PRIVATE_SECTORS=2048 BAD_BLOCK=300

block_reads() {	# block_reads NODE BLOCK
	on "$1" dd if=$V bs=4k skip="$2" count=1 iflag=direct status=none |
		cmp - <(dd if="$WORK/data" bs=4k skip="$2" count=1 status=none)
}

has_problem() {	# has_problem ID
	on b sh -c 'vxstatus --json || true' | jq -e --arg id "$1" '.problems | any(.id == $id)'
}

subdisk_spoil() {	# subdisk_spoil RECORD SECTOR: of its first subdisk
	local disk sector

	read -r disk sector < <(on a vxprint -g data -ht "$1" | awk '$1 == "sd" { print $4, $5; exit }')
	lab disk-bad "$disk" $((PRIVATE_SECTORS + sector + $2)) 8
}

is_redundant() {
	on a vxinfo -g data -r vol1 | tee /dev/stderr | grep -qw full
}

lab_start 2 --disks 4 --size 48 --array
setting relocation_delay_s 5
check "both nodes join" start_all
head -c 4M /dev/urandom >"$WORK/data"
check "a volume gets data on one disk" on a sh -ec "vxdisk setup d1 d2 d3 d4 privlen=1m
	vxdg -s init data d1=d1 d2=d2 d3=d3 d4=d4; vxassist -g data make vol1 4m d1
	dd if=$WORK/data of=$V bs=1M oflag=direct conv=notrunc"
check "blkid sees that the disk is in use (D49)" output_has 'TYPE="vxfs"' on b blkid -p /dev/vxdisk/d1

echo "# an unreadable sector"
inject "it goes bad" lab disk-bad d1 $((PRIVATE_SECTORS + 8 * BAD_BLOCK + 1))
check "a mirror is made all the same" on a vxassist -g data mirror vol1 d2
check "the source is marked, and not the target" output_has '^d1$' \
	on a sh -c "vxdisk list | awk '/failing/ { print \$3 }' | xargs"
check "the status names the disk" has_problem disk.failing
check "... and the sector" has_problem volume.unreadable
check "the source is removed" on a vxplex -g data -o rm dis vol1-01
check "the group is deported and imported" on a sh -ec "vxdg deport data; vxdg -s import data"
wait_for 30 "the block before it has its data" block_reads b $((BAD_BLOCK - 1))
check "... and so has the one after it" block_reads b $((BAD_BLOCK + 1))
check "the block itself fails on the healthy disk" not on b dd if=$V of=/dev/null bs=4k skip=$BAD_BLOCK count=1 iflag=direct
check "it is written again" on b dd if="$WORK/data" of=$V bs=4k skip=$BAD_BLOCK seek=$BAD_BLOCK count=1 oflag=direct conv=notrunc
check "... and the other node reads the whole volume" on a cmp $V "$WORK/data"
check "... which lists nothing any more" not has_problem volume.unreadable

for layout in mirror,log mirror,nolog; do
	echo "# a returning mirror keeps its version of such a sector (layout=$layout)"
	check "a mirror misses a write next to it" on a sh -ec "vxassist -g data make back 4m layout=$layout d3 d4
		dd if=$WORK/data of=${V%/*}/back bs=1M oflag=direct conv=notrunc; vxplex -g data det back-02
		dd if=$WORK/data of=${V%/*}/back bs=4k count=1 seek=$((BAD_BLOCK + 1)) oflag=direct conv=notrunc"
	inject "it goes bad on the other mirror" subdisk_spoil back-01 $((8 * BAD_BLOCK))
	check "the mirror is attached" on a vxplex -g data att back back-02
	check "... and the sector counts as lost" has_problem volume.unreadable
	check "... but can be dumped" cmp <(on a vxplex -g data dump back-02 $((8 * BAD_BLOCK)) 8) <(dd if="$WORK/data" bs=4k skip=$BAD_BLOCK count=1 status=none)
	check "the volume is removed" eval 'on a sh -ec "vxassist -g data remove volume back; vxedit -g data set failing=off d3 d4" && lab disk-heal all d3 && lab disk-heal all d4'
done

echo "# the last good copy of a sector"
check "a volume gets a snapshot" on a sh -ec "vxassist -g data make vol2 4m d3; vxsnap -g data addmir vol2 d4
	vxsnap -g data make source=vol2/newvol=snap"
inject "a sector of the origin goes bad" subdisk_spoil vol2-01 $((8 * BAD_BLOCK))
check "the snapshot is not refreshed" fails_with 'V-80-1-1684 .* disk d3 ' b vxsnap -g data refresh snap
check "... but the origin is restored from it" on b vxsnap -g data restore vol2 source=snap destroy=yes
check "the volume is removed" eval 'on a vxassist -g data remove volume vol2 && lab disk-heal all d3'
check "a mirror is put on the failing disk" on a vxassist -g data mirror vol1 d1
check "the healthy one is not given up" fails_with 'V-80-1-1660 ' a vxassist -g data remove mirror vol1 '!d2'
check "... and the failing one goes first" on a sh -ec "vxassist -g data remove mirror vol1; vxprint -g data -ht vol1 | grep '^sd.* d2 '"
check "a move to a failing disk that the command names ends, although the other mirror is on one too" on a sh -ec "
	vxassist -g data make moved 1m layout=mirror,nolog init=zero d1 d2; vxedit -g data set failing=on d4
	timeout 20 vxassist -g data move moved !d2 d4; vxassist -g data remove volume moved; vxedit -g data set failing=off d4"
# Sector 136 of the second column is sector 392 of the stripe.
check "a layered volume loses a block in its second column" eval "on a sh -ec 'vxassist -g data make wide 4m \
	layout=stripe-mirror,nolog ncol=2 stripeunit=64k init=zero d1 d2 d3 d4; vxassist -g data remove mirror wide' && subdisk_spoil wide-L02 136"
check "it is mirrored again" on a vxassist -g data mirror wide d1 d2 d3 d4
check "the status gives the sectors of the whole volume" output_has 'data/wide has lost .*: 392\+8\.' on a sh -c 'vxstatus || true'
check "... which are those that fail" not on b dd if=/dev/vx/rdsk/data/wide of=/dev/null bs=4k skip=49 count=1 iflag=direct
check "the volume is removed" on a sh -ec "vxassist -g data remove volume wide
	for disk in d2 d3 d4; do vxedit -g data set failing=off \$disk; done"

echo "# a disk that refuses writes"
check "a new mirror avoids the failing disk" on a sh -ec "vxedit -g data set reserve=on d4; vxassist -g data mirror vol1
	vxprint -g data -ht vol1 | grep '^sd.* d3 '; vxedit -g data set reserve=off d4"
check "d3 refuses writes" lab disk-readonly all d3
check "a write succeeds" on b dd if="$WORK/data" of=$V bs=1M oflag=direct conv=notrunc
wait_for 30 "d3 is marked" output_has 'd3 is failing: .*refuses writes' on a sh -c 'vxstatus || true'
wait_for 60 "its mirror is rebuilt on d4" output_has '^sd.* d4 ' on a vxprint -g data -ht vol1
wait_for 30 "... and is up to date" is_redundant
check "the group is deported and imported without a label on d3" on a sh -ec "vxdg deport data; vxdg -s import data"
wait_for 30 "... and has its data" on b cmp $V "$WORK/data"
check "d3 takes writes again" lab disk-heal all d3
check "the mark of d1 is cleared by hand" on a vxedit -g data set failing=off d1
wait_for 30 "... and that of d3 by itself" not has_problem disk.failing
