#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# test-lab-san.sh - the lab's disks as thin LUNs of an array: huge, write-protected, unreadable, slow and full
#
#	a --- b     disks d1, d2 of 16 TiB each, in 8 MiB of memory
#
# test: tier=check lab=own seconds=28 cpu=4
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"

DISK=/dev/vxdisk
LAST_SECTOR=$((16777216 * 2048 - 1))

# put NODE DISK SECTOR TEXT
put() {
	printf '%-512s' "$4" | lab run "$1" dd of="$DISK/$2" seek="$3" iflag=fullblock oflag=direct status=none
}

# get NODE DISK SECTOR: prints the text, or EIO.
get() {
	lab run "$1" dd if="$DISK/$2" skip="$3" count=1 iflag=direct status=none 2>&1 |
		sed 's|.*Input/output error|EIO|' | tr -d ' \0'
}

# readable NODE SECTOR...: prints those sectors of d1 that the node can read.
readable() {
	local sector

	for sector in "${@:2}"; do
		[ "$(get "$1" d1 "$sector")" = EIO ] || echo "$sector"
	done | xargs
}

refused() {
	! lab "${@:2}" 2>"$TEST_OUTPUT" && grep -q -e "$1" "$TEST_OUTPUT"
}

# Counts the writes at the lower loop device of a's path to d1.
writes_in_flight() {
	[ "$(awk '{ print $2 }' "/sys/block/loop$lower/inflight")" = "$1" ]
}

check "a disk of more than 16 TiB is refused" refused 'not between' up --size 16777217
lab_start 2 --disks 2 --size 16777216 --memory 8 --array
lower=$(awk '$1 == "a" && $2 == "d1" { print $4 }' "$TEST_DIR/../../build/lab/$LAB/disks")

echo "# sparse disks"
check_is "a disk has 16 TiB" $((1 << 44)) "$(lab run a blockdev --getsize64 $DISK/d1)"
check "a reads more than the memory holds" lab run a dd if=$DISK/d1 of=/dev/null bs=1M count=16 iflag=direct
check_is "that allocates nothing" 0 "$(lab disk-used d1)"
put a d1 $LAST_SECTOR last
check_is "b reads what a wrote to the last sector" last "$(get b d1 $LAST_SECTOR)"
check_is "that allocates one page" $(($(getconf PAGESIZE) / 1024)) "$(lab disk-used d1)"

echo "# disk-readonly"
put a d1 0 before
lab disk-readonly a d1
check "a cannot write" not put a d1 0 after
check "a cannot discard" not lab run a blkdiscard -l 1M $DISK/d1
check_is "a reads the old data" before "$(get a d1 0)"
check "b can write" put b d1 0 from-b
lab disk-readonly all d1
check "with 'all', b cannot write" not put b d1 0 after
check "status shows it" output_has '^disk d1 refuses the writes of node b$' lab status
lab disk-heal all d1
check "after disk-heal a writes" put a d1 0 healed

echo "# disk-bad"
check "sectors beyond the end are refused" refused 'not between' disk-bad d1 $LAST_SECTOR 2
lab disk-bad d1 101 3
check_is "a cannot read exactly those sectors" "100 104" "$(readable a {100..104})"
put a d1 102 rewritten
check_is "nor can b, but for the one that a has rewritten" "100 102 104" "$(readable b {100..104})"
check_is "status shows the rest" "101-101 103-103" "$(lab status | sed -n 's/^disk d1 has unreadable sectors //p' | xargs)"
lab disk-heal a d1
check_is "after disk-heal all are readable" "101 103" "$(readable b 101 103)"

echo "# disk-slow"
lab disk-slow a d1 300
started_us=${EPOCHREALTIME/[.,]/}
check_is "a slow read succeeds" healed "$(get a d1 0)"
check "it takes at least the delay" test $((${EPOCHREALTIME/[.,]/} - started_us)) -ge 300000
check "status shows it" output_has '^disk d1 answers node a after 300 ms$' lab status
lab disk-slow a d1 600000
for sector in $(seq 0 16 240); do
	put a d1 "$sector" delayed &
done
wait_for 60 "16 writes of a wait" writes_in_flight 16
check_is "b is not held up, and reads the old data" healed "$(get b d1 0)"
check "a's other disk is not held up" put a d2 0 other
lab disk-heal a d1
wait
check_is "disk-heal lets the writes through" delayed "$(get b d1 0)"

echo "# disk-holes and disk-full"
put a d2 8192 kept
lab disk-holes d2 fail
check "a hole fails" not lab run a fallocate -p -o 4M -l 4K $DISK/d2
lab disk-holes d2 lie 100
check "a hole succeeds" lab run a fallocate -p -o 4M -l 4K $DISK/d2
check_is "... and has kept the data" kept "$(get b d2 8192)"
lab disk-full d2
check "a write to new space fails with ENOSPC" grep 'No space left' <(put a d2 9000 new 2>&1)
check "an overwrite works" put a d2 8192 again
check_is "status shows both" "holes that lie after 100 ms a full pool" "$(lab status | sed -n 's/^disk d2 has //p' | xargs)"
lab disk-heal a d2
check "after disk-heal a hole works" lab run a fallocate -p -o 4M -l 4K $DISK/d2
check_is "... and gives zeroes" "" "$(get b d2 8192)"

echo "# a power-off with a delayed write, and one in the page cache"
lab run a sh -c "printf cached >$DISK/d2"
lab disk-slow a d1 600000
lab run a fio --name=late --filename=$DISK/d1 --ioengine=io_uring --direct=1 --rw=write --size=4k \
	--buffer_pattern='"late"' >/dev/null 2>&1 &
wait_for 60 "an asynchronous write of a waits" writes_in_flight 1
lab disk-slow a d1 2000
check "a loses power" lab crash a
check "no write is in flight afterwards" writes_in_flight 0
check "the delayed write has landed already" output_has '^late' get b d1 0
check_is "so has the cached one" cached "$(get b d2 0)"
wait

echo "# the cap on the memory"
lab run b sh -c 'head -c 16M /dev/urandom >/tmp/data'
written=$(lab run b dd if=/tmp/data of=$DISK/d2 bs=1M oflag=direct 2>&1 | awk '/ bytes/ { print $1 }')
check_is "the write that reaches the cap fails" $((7 << 20)) "$written"
check "all acknowledged data is there" lab run b cmp -n "$written" /tmp/data $DISK/d2
check "status shows use and cap" output_has '^the disks use 8 of 8 MiB of memory$' lab status
check "a write to an unallocated block of the other disk fails" not put b d1 100000 new
check "a write to an allocated block works" put b d1 0 again
check "b discards" lab run b blkdiscard -f -l 16M $DISK/d2
check_is "that frees the memory" 0 "$(lab disk-used d2)"
check "the write that failed works now" put b d1 100000 new
