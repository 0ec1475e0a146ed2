#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=40 cpu=8
#
# vxresize changes a volume and its file system together, and a refusal changes neither.
#
#	a, b without Pacemaker		data/ext: ext4, declared shared; data/xfs: XFS, exclusive; both mirrored
# Rules: V33, V46, V56.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES='a b'
EXT=/dev/vx/blk/data/ext XFS=/dev/vx/blk/data/xfs

length_mib() {
	on a vxprint -g data -l "$1" | awk -F = '/^info:/ { print $2 / 2048; exit }'
}

ext4_mib() {
	on "$1" dumpe2fs -h $EXT 2>/dev/null | awk '/^Block count/ { n = $3 } /^Block size/ { print n * $3 / 1048576 }'
}

xfs_mib() {
	on b xfs_info /mnt | sed -nE 's/^data .*bsize=([0-9]+) +blocks=([0-9]+).*/\1 \2/p' | awk '{ print $1 * $2 / 1048576 }'
}

lengths() {
	echo "$(length_mib ext) $(length_mib xfs)"
}

# Prints the order of the steps of a dry run on the volume ext. Any line but "run" is about the volume's records.
steps() {	# steps LENGTH
	on b vxresize -g data -n ext "$1" | awk '!/^dry run/ { print $1 == "run" ? $2 : "volume" }' | uniq | xargs
}

refuses() {	# refuses REGEX NODE COMMAND...
	local before
	before=$(lengths)
	fails_with "$@" && [ "$(lengths)" = "$before" ]
}

lab_start 2 --disks 3 --size 1024
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
	check "$node joins" on "$node" vxclustadm startnode
done
check "a group with two volumes is made" on a sh -ec 'vxdisk setup d1 d2 d3; vxdg -s init data d1=d1 d2=d2 d3=d3
	vxassist -g data make ext 40m layout=mirror logtype=drl init=active exclusive=off
	vxassist -g data make xfs 320m layout=mirror logtype=drl init=active'
wait_for 30 "node b has the block devices" on b test -b $EXT -a -b $XFS

check "-F refuses a volume without a file system" refuses 'holds no known file system' a vxresize -g data -F ext4 ext +8m
check "swap space is refused" refuses 'holds swap' a sh -c "mkswap $EXT && vxresize -g data ext +8m"
check "so is a volume that does not exist" refuses 'not found' a vxresize none +1m

echo "# ext4"
check "an ext4 with 16 MiB of data is made" on a sh -ec "mkfs.ext4 -Fq $EXT; mount $EXT /mnt
	head -c 16M /dev/urandom >/mnt/file; md5sum /mnt/file >/tmp/sum"
check "it cannot shrink while it is mounted" refuses 'unmount it first' a vxresize -g data ext 32m
check "another node is told where it is mounted" refuses 'node a: volume ext is open: mounted at /mnt' b vxresize -g data ext +8m
if on a setpriv --dump | grep -q '^Capability bounding set:.*sys_resource'; then
	check "it grows while it is mounted" on a vxresize -g data ext +4m
	check_is "... with its volume" "44 44" "$(length_mib ext) $(ext4_mib a)"
else
	check "without CAP_SYS_RESOURCE it cannot grow while it is mounted" refuses CAP_SYS_RESOURCE a vxresize -g data ext +4m
	skip_part "growing a mounted ext4: needs CAP_SYS_RESOURCE"
fi
check "it is unmounted" on a umount /mnt
check "more than the disks have is refused" refuses 'cannot allocate' b vxresize -g data ext 10g
check "so is less than the data needs" refuses 'needs at least' b vxresize -g data ext 8m
check "so is a length of nothing" refuses 'not a possible size' b vxresize -g data ext -1g
check "so is a word" refuses 'not a size' b vxresize -g data ext +much
check "-x refuses to shrink" refuses 'not greater' b vxresize -g data -x ext 32m
check "-s refuses to grow" refuses 'not smaller' b vxresize -g data -s ext +1m
check "-F refuses another type" refuses 'holds ext4, not xfs' b vxresize -g data -F xfs ext +1m
# shellcheck disable=SC2016 # the node expands it
check "a missing program is named" refuses 'resize2fs is not installed' b unshare -m sh -c \
	'mount --bind /dev/null "$(command -v resize2fs)" && vxresize -g data ext +8m'
before=$(lengths)
check "a dry run shows the steps" output_has "^run +resize2fs /dev/vx/dsk/data/ext 131072s" on b vxresize -g data -n ext 64m
check_is "... the volume grows first" "e2fsck volume resize2fs" "$(steps +8m)"
check_is "... and shrinks last" "e2fsck resize2fs volume" "$(steps -1m)"
check_is "... and changes nothing" "$before" "$(lengths)"
check "it grows, with VxVM's options and without -g" on b vxresize -b -F ext4 -t tag1 ext 64m d1 d2 d3
check_is "... with its volume" "64 64" "$(length_mib ext) $(ext4_mib b)"
check "a volume that has grown alone" on b vxassist -g data growto ext 72m
check "... has its file system follow" on b vxresize -g data ext 72m
check_is "... to its length" 72 "$(ext4_mib b)"
typed b "vxresize -g data --json ext -16m"
check "it has shrunk, and the result is JSON" json_is '.old_length == 147456 and .length == 114688 and .fstype == "ext4"' <<<"$OUT"
check_is "... with its volume" "56 56" "$(length_mib ext) $(ext4_mib b)"
check "it becomes exclusive" on b vxvol -g data set exclusive=on ext
check "a resize2fs that has the device open for long" on b sh -ec 'mkdir /tmp/slow; cd /tmp/slow; cat >resize2fs; chmod +x resize2fs' <<'END'
#!/bin/sh
[ "$1" = -P ] || { exec 3<>"$1"; touch /tmp/slow/open; while [ -e /tmp/slow/open ]; do sleep 0.1; done; }
PATH=${PATH#*:} exec resize2fs "$@"
END
on b sh -c 'PATH=/tmp/slow:$PATH vxresize -g data ext -4m' &
resizing=$!
wait_for 60 "... is under way" on b test -e /tmp/slow/open
check "node a cannot mount meanwhile" not on a mount $EXT /mnt
check "resize2fs goes on" on b rm /tmp/slow/open
check "... and vxresize ends" wait $resizing
check "it grows again" on b vxresize -g data ext 56m
check "the file system is consistent, and has its data" on a sh -ec "e2fsck -fn $EXT; mount $EXT /mnt; md5sum -c /tmp/sum; umount /mnt"

echo "# an exclusive volume that is held"
check "node a holds it" on a vxvol -g data hold ext
check "node b cannot resize it" refuses 'node a: .*held by vxvol hold' b vxresize -g data ext +8m
check "node a can" on a vxresize -g data ext +8m
check_is "... with its volume" "64 64" "$(length_mib ext) $(ext4_mib a)"
check "node a releases it" on a vxvol -g data release ext
wait_for 30 "node b can resize it then" on b vxresize -g data ext 68m
check_is "... with its volume" "68 68" "$(length_mib ext) $(ext4_mib b)"

echo "# XFS"
check "an XFS is made" on b mkfs.xfs -q $XFS
check "it cannot grow while it is not mounted" refuses 'mount it first' b vxresize -g data xfs +80m
check "it is mounted for reading" on b mount -o ro $XFS /mnt
check "it cannot grow then" refuses 'read-only' b vxresize -g data xfs +80m
check "it is mounted for writing" on b sh -ec 'mount -o remount,rw /mnt; head -c 4M /dev/urandom >/mnt/file; md5sum /mnt/file >/tmp/sum'
check "it cannot shrink" refuses 'XFS cannot shrink' b vxresize -g data xfs -8m
check "it grows while it is mounted" on b vxresize -g data xfs +80m
check_is "... with its volume" "400 400" "$(length_mib xfs) $(xfs_mib)"
check "the file system is consistent, and has its data" on b sh -ec "md5sum -c /tmp/sum; umount /mnt; xfs_repair -n $XFS"
