#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=28 cpu=6
#
# A removed volume and a wiped disk group come back with their data (V83, D36, D37).
#
#	a (master), b	d1 d2 d3: group data, a mirror on d1 and d2, other volumes on d3
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

wipe() {
	local disk
	for disk in d1 d2 d3; do
		on a dd if=/dev/zero of="/dev/vxdisk/$disk" bs=1M count=1 oflag=direct conv=notrunc status=none || return 1
	done
}

layout() {
	on a vxprint -g data -hmqQ vol1 | grep -Ev '^.(rid|attach|maps|dcoregionsz|generation|unwritten_from)='
}

lab_start 2 --disks 3 --size 48
check "both nodes join" start_all
check "a group with a mirror and a stripe" on a sh -ec "vxdisk setup d1 d2 d3 privlen=1m
	vxdg -s init data m1=d1 m2=d2 m3=d3
	vxassist -g data make vol1 4m layout=mirror logtype=drl init=active m1 m2
	vxassist -g data make stripe 2m layout=stripe ncol=2; vxedit -g data set mode=0660 'comment=a \"b\"' vol1"
wait_for 20 "both have the device" device_there
data=$(fill a data/vol1) striped=$(fill a data/stripe) before=$(layout)

check "a description is saved as on Windows, and the volume is removed" on b sh -ec "
	{ printf '\357\273\277# saved\n\n'; vxprint -g data -hmvps vol1; } | sed 's/\$/\r/' >/tmp/vol1.desc
	vxedit -g data -rf rm vol1"
check "one mirror is damaged meanwhile" on a \
	dd if=/dev/urandom of=/dev/vxdisk/d2 bs=1M seek=4 count=1 oflag=direct conv=notrunc status=none
check "vxmake makes it again" on b sh -ec "vxmake -g data -d /tmp/vol1.desc; vxvol -g data start vol1"
wait_for 30 "it is resynchronized" all_attached data
check "... with its data" all_read data/vol1 "$data"
check "... its mirrors are in sync" on a vxvol -g data verify vol1
check "... and its records are the same" test "$(layout)" = "$before"

check "the first mirror falls behind" on a vxplex -g data det vol1-01
data=$(fill a data/vol1)
check "both volumes are removed" on a sh -ec "vxassist -g data remove volume vol1; vxassist -g data remove volume stripe"
check "the old description's plex is found outdated" output_has 'vol1-01: is made as a stale plex' \
	on b sh -c "vxmake -g data -d /tmp/vol1.desc 2>&1"
check "the other volume comes from a backup" on b sh -ec "vxmake -g data --from-backup stripe; vxvol -g data startall"
wait_for 30 "the stale plex is attached" all_attached data
check "the newest data has won" all_read data/vol1 "$data"
check "the stripe has its data" all_read data/stripe "$striped"
check "the list names the removed volumes" output_has 'vol1\+1' on a vxconfigbackup --list data
check "... and has a change at once" output_has 'comment=second' on a sh -ec "vxedit -g data set comment=first stripe
	vxedit -g data set comment=second stripe; vxconfigbackup --list data"

check "a volume is built by hand" on b sh -ec "vxmake -g data sd s1 m3,20m,1m; vxmake -g data sd s2 m3,22m,1m
	vxmake -g data sd s3 m3,24m,1m; vxmake -g data sd spare m3,26m,1m; vxmake -g data plex p sd=s1
	vxsd -g data assoc p s2; vxmake -g data -U gen vol hand plex=p; vxvol -g data init clean hand
	vxvol -g data start hand; vxprint -ht; vxprint -l; vxprint --json; vxinfo -g data; vxrecover -g data m3"
hand=$(fill b data/hand)
check "taken space is refused" fails_with 'is used by subdisk s1' a vxmake -g data sd s4 m3,20m,2m
check "a subdisk in use stays" fails_with 'would not cover' a vxsd -g data dis s2
check "a subdisk moves" on a vxsd -g data mv s1 s3
check "... and is gone" not on a vxprint -g data s1
check "... with the data in its place" all_read data/hand "$hand"

check "an imported group is not restored" fails_with 'it is imported' a vxconfigrestore -p data
check "a backup is exported" on a vxconfigbackup -l /tmp/saved data
check "the group changes again" on a vxvol -g data set comment=later hand
check "all private regions are wiped while the cluster is down" restart_all wipe
check "-c needs -p" fails_with 'no restore is prepared' b vxconfigrestore -c data
check "an outdated backup is refused" fails_with 'backup is outdated' a vxconfigrestore -l /tmp/saved -p data
check "another group takes a disk" on a sh -ec "vxdisk setup d3 privlen=1m; vxdg -s init other o=d3"
check "... which is refused" fails_with 'disk group other' b vxconfigrestore -p data
check "the other group goes" on a vxdg destroy other
check "-p shows the disks" output_has 'm1 +d1 +restore +has lost its label' on b vxconfigrestore -p data
check "b has stopped first, so a refuses its backup" fails_with 'remembers a newer' b vxconfigrestore -c data
check "the backup of a restores the group" on a sh -ec "vxconfigrestore -p data; vxconfigrestore -c data"
wait_for 30 "the mirror is resynchronized" all_read data/vol1 "$data"
check "the stripe has its data again" all_read data/stripe "$striped"
check "so has the volume built by hand" all_read data/hand "$hand"
check "a dissociated subdisk is removed" on a vxedit -g data rm spare
wait_for 30 "all plexes are in use" all_attached data
check "the mirrors are in sync" on a vxvol -g data verify vol1

check "the disk that another group had leaves" on a sh -ec "vxedit -g data -rf rm hand stripe; vxdg -g data rmdisk m3"
check "all private regions are wiped while the group is imported" wipe
wait_for 60 "the group is disabled" on a sh -c "vxdisk scandisks; vxdg list | grep -q disabled"
check "vxdg flush enables it" on b sh -ec "vxdg flush data; vxrecover -g data; vxvol -g data set comment=again vol1"
wait_for 30 "the mirror is whole" all_attached data
check "the group survives a deport" on a sh -ec "vxdg deport data; vxdg -s import data"
wait_for 30 "... with its data" all_read data/vol1 "$data"
