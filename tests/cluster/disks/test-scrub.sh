#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=19 cpu=5
#
# A scrub records its date and result, and rewrites unreadable sectors, but chooses between no two versions (V44).
#
#	a (master), b	d1 d2: the mirrors of v and w
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

PRIVATE_SECTORS=2048

status_is() {	# status_is JQ: of volume v
	on b sh -c 'vxstatus --json || true' | json_is ".volumes[] | select(.name == \"v\") | $1"
}

lab_start 2 --disks 2 --size 48 --array
check "both nodes join" start_all
head -c 4M /dev/urandom >"$WORK/data"
check "two mirrored volumes and a plain one are made" on a sh -ec "vxdisk setup d1 d2 privlen=1m; vxdg -s init data d1=d1 d2=d2
	for volume in v w; do vxassist -g data make \$volume 4m layout=mirror logtype=none; done; vxassist -g data make plain 1m
	dd if=$WORK/data of=/dev/vx/rdsk/data/v bs=1M oflag=direct conv=notrunc"
wait_for 20 "they are in sync" all_attached data
check "status knows of no verification" status_is '.verify_result == "none" and .verified_ms == 0'
check "v is verified" on a vxvol -g data verify v
wait_for 10 "status has the date and the result" status_is '.verify_result == "equal" and now - .verified_ms / 1000 < 60'
check "so have the metrics" output_has '^vxha_volume_verified_timestamp_seconds\{.*volume="v"\} [1-9]' on b vxstat --prometheus
check "... and vxprint" output_has '^verified: date=.* differences=0$' on b vxprint -g data -l v
check_is "verifyall takes only what is due" "w: 2 plexes are equal" "$(on b vxvol verifyall age=30)"
check "two nodes may run it at once" eval 'on a vxvol -o slow=500,iosize=1m verifyall & on b vxvol -o slow=500,iosize=1m verifyall && wait $!'
check "a wrong age is refused" fails_with 'number of days' b vxvol verifyall age=soon

for disk in d2 d1; do
	echo "# an unreadable sector on $disk"
	inject "it goes bad" lab disk-bad $disk $((PRIVATE_SECTORS + 800)) 8
	check "the scrub finds it" fails_with 'being rewritten' b vxvol -g data verifyall
	wait_for 20 "status says that it was repaired" status_is '.verify_result == "repaired" and .mismatches == 0'
	wait_for 20 "the disk has the data again" on a sh -c \
		"dd if=/dev/vxdisk/$disk bs=1M skip=1 count=4 iflag=direct status=none | cmp - $WORK/data"
	check "the next scrub finds nothing" on b vxvol -g data verifyall
	wait_for 10 "status says so" status_is '.verify_result == "equal"'
done

echo "# two versions"
check "a mirror is changed past vxha" on a dd if=/dev/urandom of=/dev/vxdisk/d2 bs=4k seek=300 count=1 oflag=direct conv=notrunc
for round in first second; do
	check "the $round scrub finds that, and leaves it" fails_with 'v: its plexes differ' b vxvol verifyall
done
wait_for 10 "status counts it" status_is '.verify_result == "differs" and .mismatches == 1'
check "... and warns" output_has 'mirrors of volume data/v differ' on b sh -c 'vxstatus || true'
# Remedy: volume.mismatch: See where
check "its remedy shows the place" fails_with 'differs from plex' b vxvol -g data verify v
check "V253: -o fix asks for the source" fails_with 'Plex v-02: the block at .* on disk d2' b vxvol -o fix verifyall
check "... and repairs from it" on b vxvol -g data -o fix verify v source=v-01
wait_for 10 "the warning is gone" status_is '.mismatches == 0'
