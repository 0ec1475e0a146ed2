#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# test-iod-disks.sh - how vxiod treats its disks: claims and identity
#
#	node a: iodctl -> vxiod -> d1, d2, d3, and loop devices of the test
# shellcheck source=tests/lab/iodlib.sh
. "$(dirname "$0")/iodlib.sh"

test_cleanup() {
	detach_loops
}

is_free() {
	on python3 -c 'import os, sys; os.open(sys.argv[1], os.O_RDONLY | os.O_EXCL)' "$1"
}

is_claimed() {
	fails_with "Device or resource busy" sh_on "python3 -c 'import os; os.open(\"$1\", os.O_RDONLY | os.O_EXCL)'"
}

put() { # put WORD: into the first block of the volume
	sh_on "yes $1 | dd of=$FILE bs=4k count=1 iflag=fullblock oflag=direct conv=notrunc,fsync"
}

disk_has() { # disk_has DISK WORD
	output_has "^$2\$" sh_on "dd if=$1 bs=4k skip=$((DATA_OFFSET / 4096)) count=1 iflag=direct status=none | head -n 1"
}

lab_start 1 --disks 3 --size 32
check "vxiod starts" on vxiod

echo "# claims (V59)"
check "a file, and a second name of d1" sh_on "truncate -s 16M /var/tmp/file && ln -s $D1 /dev/link"
check "two names of a disk and a file are no failure" ctl claim --disk $D1 --disk /dev/link --disk /var/tmp/file
check "mke2fs refuses the disk" fails_with "in use" sh_on "mke2fs -q $D1 </dev/null"
check "a volume works on it" load_volume --disk $D1
check "... and can punch holes" on fallocate -p -l 1M $FILE
check "the volume goes" ctl unload
check "one name leaves the list" ctl claim --disk /dev/link
check "... and the disk stays claimed" is_claimed $D1
check "the name leads to d2 now" on ln -sf $D2 /dev/link
check "the same list again" ctl claim --disk /dev/link
check "... claims d2" is_claimed $D2
check "... and releases d1" is_free $D1
check "d3 is mounted" sh_on "mke2fs -q -F $D3 && mount $D3 /mnt"
check "the reply names it" fails_with "cannot claim $D3: it is mounted" ctl claim --disk $D3 --disk $D1
check "... and the other disk is claimed" is_claimed $D1
check "d3 is unmounted" on umount /mnt
check "the next list tries again" ctl claim --disk $D3 --disk $D1
check "... with success" is_claimed $D3
check "an empty list" ctl claim
check "... releases all" is_free $D3

echo "# identity (V60)"
check "a LUN" sh_on "truncate -s 16M /var/tmp/lun /var/tmp/snapshot && ln -sf /var/tmp/lun /dev/link && python3 -c '
import os
for name in (\"lun\", \"snapshot\"): os.setxattr(\"/var/tmp/\" + name, \"user.vxha.wwid\", name.encode())'"
check "it is loaded under its identity" load_volume --disk /dev/link --udid wwid:lun
check "... and written" put one
check "its snapshot takes its name" on ln -sf /var/tmp/snapshot /dev/link
check "the next load" load_volume --disk /dev/link --udid wwid:lun
check "... keeps the open device" put two
check "... which has the write" disk_has /var/tmp/lun two
check "the volume goes" ctl unload
check "a load that finds the snapshot" load_volume --disk /dev/link --udid wwid:lun
check "... treats the disk as absent" fails_with "Input/output error" put three
check "... and says why" logged "/dev/link is the device wwid:snapshot, not wwid:lun"
check "the snapshot is untouched" on cmp -n 16M /var/tmp/snapshot /dev/zero
check "a load asks for the snapshot" load_volume --disk /dev/link --udid wwid:snapshot
check "the LUN gets its name back" on ln -sf /var/tmp/lun /dev/link
check "the same path with another identity" load_volume --disk /dev/link --udid wwid:lun
check "... is another device" put four
check "... which has the write" disk_has /var/tmp/lun four
check "the volume goes" ctl unload
