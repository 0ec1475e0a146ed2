#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=36 cpu=6
#
# A new volume that is asked to keep the old bytes, and shows an old file system's signature says so (V102).
#
#	a (master), b	d1 d2 d3 d4, on an array that can be slow: group data
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

RAW=/dev/vx/rdsk/data/v

warns() {	# warns NODE TYPE COMMAND...: it succeeds, and says that on standard error only
	on "$1" sh -c '"$@" 2>/tmp/err >/tmp/out' - "${@:3}" && on "$1" test ! -s /tmp/out &&
		output_has "1711 Volume v: .* $2 .*wipefs -a /dev/vx/dsk/data/v.*init=zero" on "$1" cat /tmp/err
}

is_silent() {
	on a sh -c '"$@" 2>/tmp/err' - "$@" && not output_has . on a cat /tmp/err
}

remove() {
	on a vxedit -g data -rf rm v
}

leave_behind() {	# leave_behind "MKFS" ATTRIBUTE...
	on a sh -ec "vxassist -g data make v 4m init=zero ${*:2}; $1 $RAW" && remove
}

lab_start 2 --disks 4 --size 48 --array
check "both nodes join" start_all
check "a group is made" on a sh -ec "vxdisk setup d1 d2 d3 d4 privlen=1m; vxdg -s init data d1 d2 d3 d4"
for disk in d1 d2 d3 d4; do	# Otherwise each volume would avoid the space of the one before.
	check "4 MiB are left on $disk" on a sh -ec "vxassist -g data make rest$disk maxsize init=active $disk; vxassist -g data -f shrinkby rest$disk 4m"
done
check "a volume on clean disks gives no warning" is_silent vxassist -g data make v 4m init=active d1
check "it is removed" remove

for layout in "d1" "layout=mirror,nolog d1 d2" "layout=stripe ncol=3 stripeunit=8k" "layout=stripe-mirror,nolog ncol=2"; do
	check "ext4 is left behind: $layout" leave_behind "mkfs.ext4 -qF" "$layout"
	# shellcheck disable=SC2086 # several attributes
	check "... and is found" warns a ext4 vxassist -g data make v 4m init=active $layout
	check "... and not erased" output_has ext4 on a blkid -p "$RAW"
	check "it is removed" remove
done

check "the first disk is zeroed" on a sh -ec "vxassist -g data make v 4m init=zero d1; vxedit -g data -rf rm v"
check "swap is left behind on the second" leave_behind "mkswap -q" d2
check "a dry run says nothing" is_silent vxassist -g data -n make v 4m init=active d2
check "a mirror that is not synchronized shows it" warns a swap vxassist -g data make v 4m layout=mirror,nolog init=active d1 d2
check "it is removed" remove
check "b deactivates the group" on b vxdg -g data set activation=off
check "b finds it in an exclusive volume" warns b swap vxassist -g data make v 4m init=active exclusive=on d2
check "it is removed" remove
check "vxmake finds it" warns a swap sh -c "vxmake -g data sd s d2,\$(vxprint -g data -F %len restd2),4m && vxmake -g data plex p sd=s && vxmake -g data vol v plex=p"
check "it is removed" remove
check "a volume that comes back from a backup is meant to have it" is_silent vxmake -g data --from-backup v
check "wipefs erases it" on a sh -ec "vxvol -g data start v; wipefs -qa /dev/vx/dsk/data/v; vxedit -g data -rf rm v"
check "... for good" is_silent vxassist -g data make v 4m init=active d2
check "it is removed" remove
check "ext4 is left behind" leave_behind "mkfs.ext4 -qF" d2
check "init=zero gives no warning" is_silent vxassist -g data make v 4m init=zero d2
check "it is removed" remove
check "ext4 is left behind" leave_behind "mkfs.ext4 -qF" d2
check "an ordinary volume gives none either" is_silent vxassist -g data -b make v 4m d2
check "it is removed" remove

# The search would read 256 stripe units, one after the other.
check "a disk is slow" lab disk-slow a d4 300
check "the command does not wait for the search" on a timeout 30 vxassist -g data make v 4m init=active layout=stripe ncol=2 stripeunit=8k d3 d4
check "the disk recovers" lab disk-heal a d4
