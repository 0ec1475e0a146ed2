#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=34 cpu=6
#
# Devices as a real machine has them: names that differ by node, claims, multipath, foreign disks, volumes that look like
# disks, larger sectors and a dead disk (D5, D27, D28, D29).
#
#	a (master)	/dev/lun/one -> d1, two -> d2		both: /dev/lun/d3, d4, and big (d5 with sectors of 4 KiB)
#	b		/dev/lun/one -> d2, two -> d1
#
# The kernel needs no device mapper: loop devices with one WWID are the paths and the map, and the test tells sysfs so.
# Without Pacemaker (fencing = unsafe-none).
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b"
LUNPATH=$TREE/build/tests/lunpath

node_start() {	# node_start NODE ONE TWO
	on "$1" sh -ec "mkdir /dev/lun; cd /dev/lun; ln -s ../vxdisk/$2 one; ln -s ../vxdisk/$3 two; ln -s ../vxdisk/d3 ../vxdisk/d4 .
		ln -s one wwn-one; $LUNPATH /dev/vxdisk/d5 big 4096
		printf 'disks = /dev/lun/*\nfencing = unsafe-none\ncompat = 2\n' >/etc/vxha/vxha.conf; cd /; vxiod; vxconfigd; vxclustd"
}

kernel_name() {	# kernel_name NODE PATH
	basename "$(on "$1" readlink -f "$2")"
}

is_claimed() {	# is_claimed NODE PATH: wipefs would erase nothing there, but opens it as mkfs does
	fails_with 'busy' "$1" wipefs -a "$2"
}

vxiod_has() {	# vxiod_has NODE KERNEL-NAME
	output_has "/dev/$2$" on "$1" sh -c 'ls -l /proc/$(pidof vxiod)/fd'
}

lab_start 2 --disks 5 --size 48
check "the daemons of a start" node_start a d1 d2
check "the daemons of b start" node_start b d2 d1
on a vxclustadm startnode >/dev/null &
check "both nodes join" on b vxclustadm startnode
wait_for 30 "... in one view" settled 2 a b
master=$(master_node) slave=$(slave_nodes)

echo "# names"
check "setup takes a kernel name" on "$slave" vxdisk setup "$(kernel_name "$slave" /dev/lun/one)" privlen=1m
check "... a link outside the patterns, and a node" on "$slave" vxdisk setup /dev/vxdisk/d3 "/dev/$(kernel_name "$slave" /dev/lun/two)" big privlen=1m
check "two names of one disk are refused" fails_with 'twice' a vxdisk -n setup one wwn-one
check "a group is made on the slave, of its second link to a disk" on "$slave" vxdg -s init data x=wwn-one
check "... which is the disk that it meant" output_has '^one +auto:cdsdisk +x +data' on "$slave" vxdisk list
check "... and has another name on the master" output_has '^two +auto:cdsdisk +x +data' on "$master" vxdisk list
check "list takes a kernel name" output_has '^disk: +name=x ' on "$slave" vxdisk list "$(kernel_name "$slave" /dev/lun/one)"
check "adddisk takes one" on "$slave" vxdg -g data adddisk "y=$(kernel_name "$slave" /dev/lun/two)" z=d3 k=big
check "a volume" on a vxassist -g data make vol1 8m block=on z

echo "# claims"
for n in $NODES; do
	wait_for 5 "a disk without a volume is claimed on $n" is_claimed "$n" /dev/lun/one
	check "mkfs refuses a disk on $n" fails_with 'in use' "$n" mkfs.ext4 -q /dev/lun/d3
done
check "vxconfigd of the slave stops" on "$slave" vxdctl stop
check "... and the claim stays" is_claimed "$slave" /dev/lun/one
check "it starts again" on "$slave" vxconfigd
wait_for 20 "a disk leaves the group" on a vxdg -g data rmdisk y
check "... and is free at once" on "$slave" wipefs -a /dev/lun/two

echo "# foreign disks"
check "a file system on a free disk" on a mkfs.ext4 -q /dev/lun/d4
check "the other node lists it as such" output_has '^d4 +auto:ext4 +- +- +foreign$' on b vxdisk list
check "... and does not initialise it" fails_with 'carries an ext2, ext3 or ext4' b vxdisk setup d4
check "... unless forced" on b vxdisk -f setup d4 privlen=1m
check "a disk leaves the group while it is away" on a vxdg -g data adddisk w=d4
inject "... from both nodes" lab_everywhere disk-fail d4
wait_for 30 "... by rmdisk" on "$master" sh -c 'vxdisk scandisks && vxdg -g data rmdisk w'
check "it comes back with its label" lab_everywhere disk-heal d4
check "setup refuses that" fails_with 'owned by disk group data' b vxdisk setup d4
check "-f takes it" on b vxdisk -f setup d4 privlen=1m
check "... but no disk of the group" fails_with 'owned by disk group data' b vxdisk -f setup d3

echo "# volumes are no disks"
wait_for 20 "a has the block device" on a test -b /dev/vx/blk/data/vol1
check "links lead to the volume, and to a device on it" on a sh -ec "ln -s $DEVICE /dev/lun/file; ln -s /dev/vx/blk/data/vol1 /dev/lun/pv
	ln -s /dev/\$(basename \$(readlink /sys/dev/block/\$(stat -Lc %Hr:%Lr /dev/lun/pv))) /dev/lun/pv-node
	[ -e /dev/lun/pv-node ] || cp -a /dev/vx/blk/data/vol1 \$(readlink /dev/lun/pv-node); $LUNPATH /dev/lun/pv-node /dev/lun/lv"
check "none is listed" not output_has '^(file|pv|pv-node|lv) ' on a vxdisk list
check "they go" on a sh -c 'rm /dev/lun/file /dev/lun/pv /dev/lun/pv-node /dev/lun/lv; kill $(pgrep -n lunpath)'

echo "# sectors"
check "a mirror on larger sectors is refused" fails_with 'fixed sector size of 512 bytes, and disk k' b vxassist -g data mirror vol1 k
check "a volume on them has them" on b vxassist -g data make wide 4m k
check "... says vxprint" output_has '^iosize: +min=4096' on a vxprint -g data -l wide
check "... and keeps them on a smaller disk" on a vxassist -g data mirror wide x
wait_for 20 "... once the first plex is gone" on a vxplex -g data -o rm dis wide-01
check "... across a restart" on a sh -c 'vxvol -g data stop wide && vxvol -g data start wide'
check_is "... as the device says" 4096 "$(on a stat -f -c %S /dev/vx/rdsk/data/wide)"

echo "# multipathd starts late on the slave"
path=$(kernel_name "$slave" /dev/lun/d3)
check "d3 gets a second path" on "$slave" sh -ec "$LUNPATH /dev/vxdisk/d3 /dev/lun/a-path; vxdisk scandisks"
wait_for 5 "... which is claimed too" is_claimed "$slave" /dev/lun/a-path
check "... and listed as the same disk, on the path in use" output_has '^d3 +auto:cdsdisk +z ' on "$slave" vxdisk list
check "multipath is installed" on "$slave" sh -c 'touch /etc/multipath.conf && vxdisk scandisks'
wait_for 5 "... and could take the paths" not is_claimed "$slave" /dev/lun/d3
check "it makes a map, which no pattern matches" on "$slave" sh -ec "$LUNPATH /dev/vxdisk/d3 /dev/mpatha; cd /sys/devices/virtual/block
	map=\$(basename \$(readlink /dev/mpatha)); mkdir -p /tmp/map/dm /tmp/holders; echo mpath-d3 >/tmp/map/dm/uuid
	ln -s \$PWD/\$map /tmp/holders/; mount --bind /tmp/map \$map
	for path in $path \$(basename \$(readlink /dev/lun/a-path)); do mount --bind /tmp/holders \$path/holders; done"
map=$(kernel_name "$slave" /dev/mpatha)
wait_for 25 "vxiod moves to the map, and nobody types a word" vxiod_has "$slave" "$map"
wait_for 5 "... and leaves the path" not vxiod_has "$slave" "$path"
wait_for 5 "the map is claimed" is_claimed "$slave" /dev/mpatha
check "the map's name works" output_has '^disk: +name=z ' on "$slave" vxdisk list mpatha
check "the slave writes" on "$slave" dd if=/dev/urandom of=$DEVICE bs=4k count=4 oflag=direct conv=notrunc,fsync

echo "# a disk dies"
inject "d3 fails on the slave" lab disk-fail "$slave" d3
check "... which notices that" on "$slave" vxdisk scandisks
check "... and does not call the disk lost" not output_has NODEVICE on "$slave" vxprint -g data
check "d3 fails everywhere" lab_everywhere disk-fail d3
for line in 'dm z .* NODEVICE$' 'v +vol1 .* NODEVICE ' 'pl vol1-01 .* NODEVICE ' 'sd z-01 .* NDEV$'; do
	wait_for 25 "vxprint has: $line" output_has "^$line" on "$slave" vxprint -g data -ht
done
check "... and not for the other volume" not output_has 'NODEVICE|NDEV' on "$slave" vxprint -g data -ht wide
check "d3 is back" lab_everywhere disk-heal d3
wait_for 25 "... and so it says" not output_has NODEVICE on "$slave" vxprint -g data
