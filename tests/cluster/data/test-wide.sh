#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=44 cpu=15
#
# The widest mirror, on disks with sectors of 4 KiB (V9), and what vxstat counts of it.
# shellcheck disable=SC2046 # lists of disks are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

PLEXES=32 # logs count as plexes

fio_on() {	# fio_on NODE OPTION...: requests that are no whole sectors
	on "$1" fio --disk_util=0 --name=f \
		--filename="$DEVICE" --ioengine=libaio --direct=1 --rw=randwrite --bs=4608 --iodepth=16 --size=2m \
		--verify=crc32c --verify_state_save=0 "${@:2}"
}

write_blocks() {	# write_blocks NODE COUNT
	on "$1" dd if=/dev/urandom of="$DEVICE" bs=4k seek=1024 count="$2" oflag=direct conv=notrunc
}

disk_sysfs() {	# disk_sysfs FILE: of a disk, as node a has it
	cat "/sys/dev/block/$(on a stat -L -c %Hr:%Lr /dev/vxdisk/d1)/$1"
}

flushes() {
	disk_sysfs stat | awk '{ print $16 }'
}

fua_flushes() {	# fua_flushes VOLUME: 20 writes, and no flush of the client, not even at its end
	local before command writes=()
	before=$(flushes)
	for command in $(seq 20); do
		writes+=(-c "write -f -P $command 0 4k")
	done
	on a qemu-io -f raw -t writeback "${writes[@]}" -c "sigraise 9" "nbd+unix:///$GROUP/$1?socket=/run/vxha/nbd.sock" || true
	[ "$(flushes)" -ge $((before + 20)) ]
}

counted() {	# counted FILTER OPTION...: of jq, over the objects
	on c vxstat -g "$GROUP" --json "${@:2}" | jq -c ".objects | $1" | xargs
}

lab_start 3 --pacemaker --disks $((PLEXES + 1)) --size 48 --4k
check_is "the sectors of the disks" 4096 "$(on a blockdev --getss /dev/vxdisk/d1)"
story_need group
check "more disks are set up" on b vxdisk setup $(seq -f d%g 4 $((PLEXES + 1)))
check "... and come into the group" on b vxdg -g "$GROUP" adddisk $(seq 4 $((PLEXES + 1)) | sed 's/.*/d&=d&/')
check "one plex too many is refused" not on a vxassist -g "$GROUP" make "$VOLUME" 8m layout=mirror,nolog nmirror=$((PLEXES + 1))
check "the volume is made" on a vxassist -g "$GROUP" make "$VOLUME" 8m layout=mirror,nolog nmirror=$PLEXES
wait_for 30 "the device is there on all nodes" device_there
wait_for 60 "the mirrors are in sync" volume_synced

echo "# sectors"
check "NBD tells them" output_has "block_size_minimum: 4096" on b nbdinfo "nbd+unix:///$GROUP/$VOLUME?socket=/run/vxha/nbd.sock"
check_is "FUSE tells them" 4096 "$(on b stat -f -c %S "$DEVICE")"
check "a part of one is refused with O_DIRECT" output_has "Invalid argument" \
	on a sh -c "! dd if=/dev/zero of=$DEVICE bs=512 count=1 oflag=direct conv=notrunc 2>&1"
check "... but not whole ones that the kernel cuts" on a python3 -c "import mmap, os
assert os.pwrite(os.open('$DEVICE', os.O_WRONLY | os.O_DIRECT), memoryview(mmap.mmap(-1, 1 << 20))[512:][:256 << 10], 0) == 256 << 10"
check "a writes parts of them" fio_on a
check "b reads that" fio_on b --verify_only
check "all plexes are equal on the disks" plexes_equal

echo "# a flush reaches a disk that has a cache"
check_is "the disk has one" "write back" "$(disk_sysfs queue/write_cache)"
check "a writes" write_blocks a 1
before=$(flushes)
check "... and flushes" on a sync "$DEVICE"
check "the disk was flushed" test "$(flushes)" -gt "$before"
check "so it is for each write with FUA" fua_flushes "$VOLUME"
check "a layered volume is made" on a vxassist -g "$GROUP" make layered 2m layout=stripe-mirror,nolog ncol=2 init=active d1 d2 d3 d4
check "... and passes FUA on" fua_flushes layered
wait_for 10 "it is removed" on a vxassist -g "$GROUP" remove volume layered

echo "# vxstat"
check "the counters are set to zero" on a vxstat -g "$GROUP" -r
check "a writes 10 blocks, b writes 5" eval 'write_blocks a 10 && write_blocks b 5'
wait_for 10 "c shows the sum" output_has "^vol $VOLUME +0 +15 +0 +120 " on c vxstat -g "$GROUP" -v
check_is "... of some nodes" 5 "$(counted '.[0].writes' -n b,c)"
check_is "... by how long they took" 15 "$(counted '.[0].write_took | add')"
check_is "... for each plex" $PLEXES "$(counted 'map(select(.writes == 15)) | length' -p)"
check_is "... and each of their disks" $PLEXES "$(counted 'map(select(.writes >= 15)) | length' -d)"
check_is "an interval shows what happened in it" "15 0" "$(counted '.[0].writes' -i 1 -c 2)"

echo "# the last plex fails, and a writer dies"
disk=$(on a vxprint -g "$GROUP" -ht | awk -v plex="$VOLUME-$PLEXES" '$1 == "sd" && $3 == plex { print $4 }')
inject "its disk fails" lab_everywhere disk-fail "$disk"
check "a write succeeds" write_blocks a 300
wait_for 10 "it is detached" output_has "^pl $VOLUME-$PLEXES .*DETACHED" on a vxprint -g "$GROUP" -ht
check "the disk is back" lab_everywhere disk-heal "$disk"
wait_for 30 "it is attached" eval 'on a vxrecover -g $GROUP && volume_synced && not output_has DETACHED on a vxprint -g $GROUP -ht'
check "a log takes the place of a plex" on a sh -c "vxplex -g $GROUP -o rm dis $VOLUME-01 && vxassist -g $GROUP addlog $VOLUME nlog=1"
victim=$(slave_nodes | tail -n 1) at=$(now_ms)
check "$victim loses power after a write" eval 'write_blocks $victim 300 && lab crash $victim'
wait_for 90 "what it had dirty is made equal" resync_finished "$victim" "$at"
check "all plexes are equal on the disks" plexes_equal

master=$(master_node)
wait_for 60 "it becomes a block device" on "$master" vxvol -g "$GROUP" set block=on "$VOLUME"
wait_for 10 "... with the same sectors" output_has '^4096$' on "$master" blockdev --getss "/dev/vx/blk/$GROUP/$VOLUME"
