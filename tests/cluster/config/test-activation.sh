#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=shared seconds=14 cpu=5
#
# What each activation mode lets an application do, and what it leaves to the other node.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

activate() {	# activate NODE MODE
	on "$1" vxdg -g "$GROUP" set activation="$2"
}

may() {	# may NODE: prints r if it can read, w if it can write
	on "$1" dd if="$DEVICE" of=/dev/null bs=4k count=1 iflag=direct 2>/dev/null && printf r
	on "$1" dd if=/dev/zero of="$DEVICE" bs=4k count=1 oflag=direct conv=nocreat,notrunc 2>/dev/null && printf w
	echo
}

shows_dirty() {	# just after a write
	on a sh -c "dd if=/dev/zero of=$DEVICE bs=4k count=1 oflag=direct conv=nocreat,notrunc &&
		vxstat -g $GROUP --json $VOLUME | jq -e '.objects[0].dirty_regions > 0'"
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
wait_for 10 "vxstat shows the regions that a write makes dirty" shows_dirty
check "c stays out of it" activate c off

#	mode of a, what a may do, the modes that b can have then
while read -r -u 3 mode allowed others; do
	check "b is off" activate b off
	check "a is $mode" activate a "$mode"
	check_is "... and may: $allowed" "${allowed#nothing}" "$(may a)"
	check_is "... and b can be: $others" "$others" \
		"$(for other in ew ro sr sw; do activate b $other >/dev/null 2>&1 && echo $other; done | xargs)"
done 3<<EOF
ew	rw	sr
ro	r	ro sr
sr	r	ew ro sr sw
sw	rw	sr sw
off	nothing	ew ro sr sw
EOF
