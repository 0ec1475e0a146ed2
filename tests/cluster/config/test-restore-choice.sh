#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=33 cpu=5
#
# After a restore from an old backup, nothing is copied over a mirror that differs until the administrator has chosen (V100).
#
#	a, b	d1 d2 d3 d4: the private group data, which moves from a to b, so that the backup of a gets old
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

V=/dev/vx/dsk/data/vol1

wipe() {
	local disk
	for disk; do
		on a dd if=/dev/zero of="/dev/vxdisk/$disk" bs=1M count=1 oflag=direct conv=notrunc status=none || return 1
	done
}

# The public regions of d1 and d2 begin with the plexes of vol1.
plex_sums() {
	on a sh -c 'for d in d1 d2; do dd if=/dev/vxdisk/$d bs=1M skip=1 count=4 iflag=direct status=none | md5sum; done'
}

shows() {
	[ "$(on a sh -ec "mount -o ro,noload $V /mnt; cat /mnt/word; umount /mnt")" = "$1" ]
}

reads() {
	[ "$(on a sh -c "dd if=/dev/vx/rdsk/data/$1 bs=1M count=2 iflag=direct status=none | md5sum")" = "$2" ]
}

write_word() {
	on "$1" sh -ec "mount $V /mnt; echo $2 >/mnt/word; umount /mnt"
}

lab_start 2 --disks 4 --size 48 --array
check "both nodes join" start_all
check "a private group with mirrors of three layouts" on a sh -ec "vxdisk setup d1 d2 d3 d4 privlen=1m; vxdg init data d1 d2 d3 d4
	vxassist -g data make vol1 4m layout=mirror logtype=none d1 d2
	vxassist -g data make equal 2m layout=mirror-stripe,nolog ncol=2; vxassist -g data make layers 2m layout=stripe-mirror,nolog ncol=2
	vxassist -g data make gone 2m layout=mirror,nolog d3 d4; mkfs.ext4 -q $V"
check "it gets the old data" write_word a old
equal=$(fill a data/equal) layers=$(fill a data/layers)
check "a removes a volume, and deports the group" on a sh -ec "vxassist -g data remove volume gone; vxdg deport data"

check "on b the first mirrors are detached" on b sh -ec "vxdg import data; vxvol -g data startall; vxplex -g data det vol1-01"
check "... and the volume gets new data" write_word b new
check "b deports the group" on b vxdg deport data
before=$(plex_sums)

check "all private regions are wiped" wipe d1 d2 d3 d4
check "the restore names the plexes that differ" fails_with 'vol1-02 differs from vol1-01.*fix clean' a \
	sh -ec "vxconfigrestore -p data; vxconfigrestore -c data"
check "the striped mirror has started" reads equal "$equal"
check "... and so has the layered one" reads layers "$layers"
check "a start is refused" fails_with 'plexes vol1-01, vol1-02' a vxvol -g data start vol1
check "... and so is vxrecover" not on a vxrecover -g data -s
check "the state survives a new import" on a sh -ec "vxdg deport data; vxdg import data; ! vxvol -g data startall"
check "vxinfo names the way out" output_has 'vol1-01, vol1-02.*fix clean' on a sh -c "vxinfo -g data 2>&1"
check "... and so does vxstatus" output_has 'volume.undecided' on a vxstatus --json
# Remedy: volume.undecided: vxvol
check "vxvol verify compares again" fails_with 'differs from vol1-01' a vxvol -g data verify vol1

check "the first plex is looked at" on a sh -ec "vxmend -g data off vol1-02; vxmend -g data fix clean vol1-01
	vxvol -g data start vol1; vxrecover -g data"
check "... and has the old data" shows old
check "the second plex is looked at" on a sh -ec "vxvol -g data stop vol1; vxmend -g data -f off vol1-01
	vxmend -g data on vol1-02; vxmend -g data fix clean vol1-02; vxvol -g data start vol1"
check "... and has the new data" shows new
check_is "neither has been written" "$before" "$(plex_sums)"
check "the second is copied over the first" on a sh -ec "vxmend -g data on vol1-01; vxrecover -g data vol1; vxvol -g data verify vol1"
check "the new data stands" shows new

check "a removes a volume again" on a sh -ec "vxmake -g data --from-backup gone; vxvol -g data start gone
	vxvol -g data resync gone; vxassist -g data remove volume gone; vxdg deport data"
check "b makes it from a description, and detaches its first mirror" on b sh -ec "vxdg import data
	vxmake -g data -d /dev/stdin gone <<'END'
$(on a sh -c 'cat "$(grep -l "^vol gone" /var/lib/vxha/backup/data.*/*.cfg | xargs ls -t | head -1)"')
END
	vxvol -g data start gone; vxvol -g data resync gone; vxplex -g data det gone-01"
gone=$(fill b data/gone)
check "b removes it" on b sh -ec "vxassist -g data remove volume gone; vxdg deport data"
check "on a, vxmake finds that its mirrors differ" output_has 'gone-02 differs from gone-01' on a sh -ec "vxdg import data
	vxmake -g data --from-backup gone 2>&1"
check "the second mirror is chosen" on a sh -ec "vxmend -g data fix clean gone-02; vxrecover -g data -s gone; vxvol -g data verify gone"
check "... and has the newest data" reads gone "$gone"

check "the mirrors of vol1 come to differ, and the group is deported" on a sh -ec "vxvol -g data startall; vxplex -g data det vol1-01
	mount $V /mnt; echo newer >/mnt/word; umount /mnt; vxdg deport data"
check "a backup that all copies confirm needs no choice" on a sh -ec "vxconfigrestore -p data; vxconfigrestore -c data"
check "... and the volume has its data" shows newer

check "a larger mirror is made, and the group is deported" on a sh -ec "vxedit -g data -rf rm vol1 equal layers gone
	vxassist -g data make large 40m layout=mirror,nolog init=zero d3 d4; vxdg deport data"
check "all private regions are wiped" wipe d1 d2 d3 d4
# It lies behind the 4 MiB that were just freed (V246).
check "its last MiB is changed on one disk" on a dd if=/dev/urandom of=/dev/vxdisk/d4 bs=1M seek=44 count=1 oflag=direct
check "the restore finds that" fails_with 'at sector 79872' a sh -ec "vxconfigrestore -p data; vxconfigrestore -c data"
check "a disk is slow" lab disk-slow a d4 1000
on a sh -c "vxvol -g data verify large 2>/tmp/progress" >/dev/null 2>&1 &
comparison=$!
wait_for 60 "another comparison shows its progress" on a grep -E '^large: [0-9]+ of 40 MiB compared' /tmp/progress
check "... and is suspended, so that it cannot reach the difference first" lab kill a vxvol STOP
check "the disk recovers" lab disk-heal a d4
check "a plex is chosen meanwhile" on a vxmend -g data fix clean large-01
check "the comparison is resumed" lab kill a vxvol CONT
check "... and ends without an error" wait "$comparison"
