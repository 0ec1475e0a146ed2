#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=39 cpu=9
#
# vxdisk reclaim gives free space back, but keeps what a removed volume had lately (V121).
#
#	a (master), b	d1 d2, sparse, with 1 TiB each: group data
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

RAW=/dev/vx/rdsk/data

allocated_between() {	# allocated_between LEAST-MIB MOST-MIB: by d1
	local used

	used=$(du -m "/proc/$(cat "$TREE/build/lab/$LAB/pid")/root$TREE/build/lab/$LAB/rack/disks/images/d1" | cut -f 1)
	echo "d1 has $used MiB"
	[ "$used" -ge "$1" ] && [ "$used" -le "$2" ]
}

has_data() {	# has_data VOLUME
	on a cmp "$WORK/data" "$RAW/$1"
}

lab_start 2 --disks 2 --size $((1024 * 1024))
check "both nodes join" start_all
head -c 16M /dev/urandom >"$WORK/data"
check "node b is away" on b sh -c 'vxclustadm stopnode'
check "a disk has old data, a volume in use and a removed one, of 16 MiB each" on a sh -ec "
	dd if=$WORK/data of=/dev/vxdisk/d1 bs=1M seek=5000 oflag=direct conv=notrunc
	vxdisk setup d1 d2 privlen=1m; vxdg -s init data one=d1 two=d2
	for volume in gone stays; do
		vxassist -g data make \$volume 16m one; dd if=$WORK/data of=$RAW/\$volume bs=1M oflag=direct conv=notrunc
	done
	vxassist -g data remove volume gone"
check "node b joins, and has no backup of the removed volume" on b vxclustadm startnode
check "the disks are listed as thin" output_has '^d1 +1048576 +N/A +data +thinrclm$' on b vxdisk -o thin list
check "an unknown name is refused" fails_with 'nine: no disk of an imported group' b vxdisk reclaim one nine
check "a dry run tells the amounts" output_has '^one: would reclaim 1023.*g; kept 16.00m' on b vxdisk -n reclaim d1
check "... and discards nothing" allocated_between 48 50

check "the group is reclaimed" output_has '^two: reclaimed ' on b vxdisk reclaim data
check "the old data is gone" allocated_between 32 34
check "no record is left of that" not output_has vxreclaim on a vxprint -g data -ht
check "the removed volume comes back" on a sh -ec "vxmake -g data --from-backup gone; vxvol -g data start gone"
check "... with its data" has_data gone
check "it is removed again" on a vxassist -g data remove volume gone
check "a node without backups refuses" fails_with 'missing or damaged' b sh -c \
	'for file in /var/lib/vxha/backup*/*/*.cfg; do echo damaged >$file; done; vxdisk reclaim one'
check "-o all takes its space too" eval "on b vxdisk -o all --json reclaim one | json_is '.disks[0].kept_bytes == 0'"
check "only the volume in use is left" allocated_between 16 18
check "... with its data" has_data stays

echo "# a large mirror without a log"
check "it is made" on a vxassist -g data make big 512g layout=mirror logtype=none init=active
check "vxdctl check says what a crash would cost" output_has 'volumes.logs.*data/big' on b sh -c 'vxdctl check --json | jq -c ".findings[]"; true'
# Remedy: volumes.logs: Run
check "it gets a log" on a vxassist -g data addlog big
check "the finding is gone" not output_has 'volumes.logs' on b sh -c 'vxdctl check --json; true'
