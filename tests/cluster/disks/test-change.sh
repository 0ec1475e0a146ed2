#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=29 cpu=7
#
# Disks are replaced (D32), resized (D33) and taken offline while both nodes write.
#
#	a (master), b	d1 d2 d3: group data, a mirror on d1 and d2	d4: the new disk	lun: a file that grows
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

# Node b reaches the file through a loop device, which keeps its size until it is told to read it again.
# The loop device goes with its only lasting user, a process of b.
attach_lun() {
	truncate -s 8M "$WORK/lun" && on a ln -s "$WORK/lun" /dev/vxdisk/lun || return 1
	# shellcheck disable=SC2016 # the node expands it
	on b bash -c 'for _ in 1 2 3 4 5; do
			loop=$(losetup -f) && loop=${loop%% *}
			[ -e "$loop" ] || mknod "$loop" b 7 "${loop#/dev/loop}"
			losetup "$loop" "$0" && exec 3<"$loop" && break
		done
		[ -e /dev/fd/3 ] && losetup -d "$loop" && ln -s "$loop" /dev/vxdisk/lun &&
			{ setsid sleep infinity <&3 >/dev/null 2>&1 & }' "$WORK/lun"
}

lab_start 2 --disks 4 --size 48
check "both nodes join" start_all
check "a mirror on d1 and d2, and a plain volume on d3" on a sh -ec "vxdisk setup d1 d2 d3 d4 privlen=1m
	vxdg -s init data m1=d1 m2=d2 m3=d3 newvolumes=shared; vxassist -g data make vol1 4m layout=mirror logtype=drl init=active m1 m2
	vxassist -g data make plain 2m m3"
wait_for 20 "both have the device" device_there
load_start
wait_for 20 "both write" load_goes_on

echo "# a dead disk is replaced"
check "a disk that works is not replaced in one step" fails_with 'm2: is still accessible' b vxdg -g data -k adddisk m2=d4
check "d2 dies" lab_everywhere disk-fail d2
wait_for 30 "its plex is detached" plex_is_detached vol1-02
check "a dry run" on b vxdg -g data -k --dry-run adddisk m2=d4
check "... leaves d4 free" listed a 'd4 auto:cdsdisk - - online'
check "d4 takes its place" on b vxdg -g data -k adddisk m2=d4
check "the plexes are attached, with FastResync where that is possible" on b vxrecover -g data -o fmr
wait_for 30 "... and become active" all_attached
check "d2 comes back" lab_everywhere disk-heal d2
check "... and is obsolete" listed b 'd2 auto:cdsdisk - - online obsolete'
check "... while d4 is the disk" listed b 'd4 auto:cdsdisk m2 data online shared'

echo "# a working disk is removed, and put back"
check "the only plex of a volume stays" fails_with 'last accessible, up-to-date plex of volume plain' b vxdg -g data -k rmdisk m3
check "m1 is removed" on b vxdg -g data -k rmdisk m1
check "... and listed so" listed a '- - m1 data removed was:d1'
check "... and its device is free" listed a 'd1 auto:cdsdisk - - online'
check "the other mirror stays" fails_with 'last accessible, up-to-date plex of volume vol1' a vxdg -g data -k rmdisk m2
check "vxrecover names the next command" fails_with 'disk m1 is removed .vxdg -k adddisk' b vxrecover -g data
check "both write" load_goes_on
check "the obsolete disk is set up anew, and takes its place" \
	on a sh -c 'vxdisk -f setup d2 privlen=1m && vxdg -g data -k adddisk m1=d2 && vxrecover -g data -o fmr'
wait_for 30 "the plexes become active" all_attached

echo "# a LUN grows"
check "both nodes get a LUN of 8 MiB" attach_lun
check "a volume on it" on a sh -ec 'vxdisk setup lun privlen=1m; vxdg -g data adddisk m4=lun; vxassist -g data make big 4m m4'
check "the LUN grows" truncate -s 24M "$WORK/lun"
check "b still has the old size" fails_with 'refused by node b: disk m4 needs 49152 sectors' a vxdisk -g data resize m4
check "b reads the size again" on b losetup -c /dev/vxdisk/lun
check "a dry run" on b vxdisk -n resize lun
check "... gives no space" not on a vxassist -g data growto big 20m m4
check "the disk is resized" on b vxdisk resize lun
check "the volume grows" on a vxassist -g data growto big 20m m4
wait_for 20 "b writes to the new space" on b sh -ec 'head -c 1M /dev/urandom >/tmp/end
	dd if=/tmp/end of=/dev/vx/rdsk/data/big bs=1M seek=19 oflag=direct conv=notrunc,fsync status=none'
check_is "a reads that" "$(on b sh -c 'md5sum </tmp/end')" \
	"$(on a sh -c 'dd if=/dev/vx/rdsk/data/big bs=1M skip=19 iflag=direct status=none | md5sum')"
check "the disk does not shrink into a subdisk" fails_with 'cannot shrink below 43008 sectors' b vxdisk -g data resize m4 length=20m
check "... but down to it" on b vxdisk -g data resize m4 length=21m
check "... and its label follows" output_has 'public: .*len=40960' on a vxdisk list lun
check "no write was lost" load_is_intact
check "the mirrors are in sync" plexes_equal

echo "# devices are taken out of use on one node"
check "a disk in use is not taken offline" fails_with 'in use by disk group data' b vxdisk offline d4
check "... nor dropped" fails_with 'in use by disk group data' b vxdisk rm d4
check "a dry run" on b vxdisk -n offline d1
check "... leaves d1 online" listed b 'd1 auto:cdsdisk - - online'
check "d1 goes offline on b" on b vxdisk offline d1
check "m1 is removed, and the cluster restarts" eval 'on a vxdg -g data -k rmdisk m1 && restart_all'
wait_for 20 "the volume is back without it" stamps_good b
check "d1 is still offline" listed b 'd1 .* offline'
check "... and joins no group" fails_with 'refused by node b' a vxdg -g data -k adddisk m1=d1
check "d1 goes online" on b vxdisk online d1
check "... and joins" on a vxdg -g data -k adddisk m1=d1
check "d2 is dropped" on b vxdisk rm d2
check "... from the list" not listed b 'd2 .*'
check "... until the next scandisks" eval 'on b vxdisk scandisks && listed b "d2 auto:cdsdisk - - online"'

echo "# the only plex of a volume is given up"
check "m3 is replaced by force" on b sh -c 'vxdg -g data -f -k rmdisk m3 && vxdg -g data -k adddisk m3=d2'
check "the volume does not start by itself" not on b vxvol -g data start plain
check "... but when its plex is chosen" on b sh -c 'vxmend -g data fix clean plain-01 && vxvol -g data start plain'
