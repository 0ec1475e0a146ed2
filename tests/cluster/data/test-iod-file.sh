#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=33 cpu=10
#
# test-iod-file.sh - the file of a volume under everyday tools: copies, truncations, umount, df
#
#	node a: iodctl -> vxiod -> d1, d2
# shellcheck source=tests/lab/iodlib.sh
. "$(dirname "$0")/../../lab/iodlib.sh"

OLD=/var/tmp/old

# after_old_data COMMAND: the volume has the data of $OLD when the command starts.
after_old_data() {
	sh_on "dd if=$OLD of=$FILE bs=1M conv=notrunc status=none && $1"
}

copies() { # copies IMAGE COMMAND
	after_old_data "$2" && sh_on "cmp -n \$(stat -c %s $1) $1 $FILE && cmp -i \$(stat -c %s $1) $OLD $FILE"
}

copies_or_fails() { # copies_or_fails IMAGE COMMAND
	! after_old_data "$2" || sh_on "cmp -n \$(stat -c %s $1) $1 $FILE"
}

changes_only() { # changes_only FROM TO COMMAND: in KiB
	after_old_data "$3" && sh_on "cmp -n $1K $OLD $FILE && cmp -i $2K $OLD $FILE && ! cmp -s $OLD $FILE"
}

works() {
	sh_on "cmp $OLD $FILE"
}

lab_start 1 --disks 2 --size 32
check "vxiod starts" on vxiod
check "a mirror" load_volume --disk $D1 --disk $D2
check "images with a hole at the start, in the middle, at the end, everywhere and nowhere" sh_on "cd /var/tmp &&
	head -c 8M /dev/urandom >old && head -c 5000001 /dev/urandom >dense &&
	truncate -s 8M start end empty && truncate -s 6M middle &&
	put() { dd if=dense of=\$1 bs=1M seek=\$2 count=1 conv=notrunc status=none; } &&
	put start 7 && put middle 0 && put middle 5 && put end 0"

echo "# copies (V65)"
for name in start middle end empty; do
	image=/var/tmp/$name
	check "$name: qemu-img convert" copies "$image" "qemu-img convert -O raw $image $FILE"
	for mode in falloc full; do
		check "$name: ... preallocation=$mode" copies_or_fails "$image" "qemu-img convert -O raw -o preallocation=$mode $image $FILE"
	done
	check "$name: nbdcopy" copies "$image" "nbdcopy $image $FILE"
	check "$name: cp --sparse=never" copies "$image" "cp --sparse=never $image $FILE"
	check "$name: cp" copies_or_fails "$image" "cp $image $FILE"
	check "$name: cp --sparse=always" copies_or_fails "$image" "cp --sparse=always $image $FILE"
	check "$name: dd conv=sparse" copies_or_fails "$image" "dd if=$image of=$FILE bs=64k conv=sparse"
	check "$name: truncate, then dd conv=sparse,notrunc" copies_or_fails "$image" \
		"truncate -s 0 $FILE && truncate -s 8M $FILE && dd if=$image of=$FILE bs=64k conv=sparse,notrunc"
done
check "the log says what to do" logged "expects zeroes after a truncation.*--sparse=never"
image=/var/tmp/dense
for command in "cp $image $FILE" "cat $image >$FILE" "dd if=$image of=$FILE" "dd if=$image of=$FILE bs=1M conv=sparse"; do
	check "no holes: $command" copies $image "$command"
done
check "a sparse image that is too long" fails_with "too large" sh_on "truncate -s 9M /var/tmp/end && cp /var/tmp/end $FILE"
check "dd changes only what it writes" changes_only 0 4 "dd if=/dev/zero of=$FILE bs=4k count=1"
check "... with seek= too" changes_only 400 404 "dd if=/dev/zero of=$FILE bs=4k count=1 seek=100"
check "... and after a truncation by another program" changes_only 400 404 \
	"truncate -s 0 $FILE && dd if=/dev/zero of=$FILE bs=4k count=1 seek=100"
check "a write behind a gap fails" fails_with "Illegal seek" after_old_data "dd if=/dev/zero bs=4k count=1 seek=100 >$FILE"
check "... and zeroes nothing" works
check "df lists no volume" not output_has "$FILE" on df

echo "# umount (V66); without a block device, whose loop device would keep the volume's file busy"
check "vxiod stops" on vxclustadm daemons --stop vxiod
check "it starts where loop devices cannot be made" sh_on "mount --bind /dev/null /dev/loop-control && vxiod"
check "the mirror is loaded again" load_volume --disk $D1 --disk $D2
check "the volume is unmounted" on umount $FILE
wait_for 5 "... and comes back" works
check "a program that has it open outlives a lazy unmount" sh_on "exec 3<$FILE && umount -l $FILE &&
	until test -f $FILE; do sleep 0.1; done && cmp $OLD - <&3"
check "the volume is unmounted by force" on umount -f $FILE
wait_for 5 "... and comes back" works
check "... with no open left" not output_has "^open " ctl query
check "loop devices can be made again" on umount /dev/loop-control
wait_for 30 "it gets a block device" on test -b $BLOCK
check "it is unmounted below the block device" on umount -l $FILE
wait_for 5 "... and comes back" works
check "the block device still works" sh_on "cmp $OLD $BLOCK"
check "the volume goes" ctl unload
wait_for 5 "nothing is left" not sh_on "grep /dev/vx/ /proc/mounts || test -e $FILE"
