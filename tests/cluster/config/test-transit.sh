#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=57 cpu=28
#
# vxdg split, join and move on real nodes (T25, T26, D51, D53): a snapshot visits another host and is refreshed by its
# changes, and a group whose records exceed a packet is split and joined.
#
#	a, b with Pacemaker	d1 d2: the mirror vol1; d3: its snapshot; d4 d5: many small volumes
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b"
MANY=200

scribble() {	# scribble NODE GROUP/VOLUME MIB
	on "$1" dd if=/dev/urandom "of=/dev/vx/rdsk/$2" bs=1M "seek=$3" count=1 oflag=direct conv=notrunc,fsync
}

sum_of() {	# sum_of NODE GROUP/VOLUME
	on "$1" sh -c "dd if=/dev/vx/rdsk/$2 bs=1M iflag=direct status=none | md5sum"
}

started_in() {	# started_in NODE GROUP: counts the devices
	on "$1" sh -c "ls /dev/vx/rdsk/$2 | wc -l"
}

lab_start 2 --pacemaker --disks 5 --size 256
story_need cluster
check "a mirror with a snapshot is made" on a sh -ec "vxdisk setup d1 d2 d3 d4 d5 privlen=2m; vxdg -s init data d1 d2 d3 d4 d5
	vxassist -g data make vol1 32m layout=mirror logtype=drl d1 d2
	dd if=/dev/urandom of=/dev/vx/rdsk/data/vol1 bs=1M count=32 oflag=direct conv=notrunc,fsync
	vxsnap -g data addmir vol1 d3; vxsnap -g data make source=vol1/newvol=snap"
before=$(sum_of a data/snap)

# ---- what is refused ----
check "listmove names the snapshot and its disk" output_has '^d3 snap ' on b vxdg listmove data side snap
check "... also as JSON" output_has '"disks": *\[ *"d3" *\]' eval 'on b vxdg --json listmove data side snap | tr -d "\n"'
check "one disk of a mirror does not move alone" fails_with 'disk d2 would have to move too' b vxdg split data side d1
check "a dry run lists what would move" output_has '^move +v +snap to dg side' on b vxdg --dry-run split data side snap
check "an open volume does not move" fails_with 'volume snap is open' b \
	sh -c 'exec 3</dev/vx/rdsk/data/snap; vxdg split data side snap'
check "none of that has made a group" not on a vxdg list side

# ---- off-host processing, as VxVM's guide types it ----
check "a slave splits the snapshot off" on b vxdg split data side snap
check "vxrecover -m and startall succeed" on b sh -ec 'vxrecover -g side -m snap; vxvol -g side startall'
check_is "the other node reads it there" "$before" "$(sum_of a side/snap)"
check "b imports it as a private group" on b sh -ec 'vxdg deport side; vxdg import side; vxvol -g side startall'
check "a private group does not join a shared one" fails_with 'one is shared and the other private' b vxdg join side data
check "both volumes are written" eval 'scribble b side/snap 3 && scribble a data/vol1 20'
check "the group returns and is joined" on b sh -ec 'vxdg deport side; vxdg -s import side; vxdg join side data
	vxrecover -g data -m snap; vxvol -g data startall'
check "the source is gone" not on a vxdg list side
check "the counters are reset" eval 'on a vxstat -g data -r && on b vxstat -g data -r'
check "the snapshot is refreshed" on a vxsnap -g data refresh snap
check_is "it equals its origin" "$(sum_of a data/vol1)" "$(sum_of b data/snap)"
# shellcheck disable=SC2016 # for awk
copied=$(for node in $NODES; do on "$node" vxstat -g data -d d3; done | awk '$2 == "d3" { sum += $6 } END { print int(sum / 2048) }')
check "only the two changes were copied ($copied MiB of 32)" test "$copied" -ge 2 -a "$copied" -le 6

# ---- a group that no packet holds ----
check "$MANY mirrors are made" on a sh -ec "for i in \$(seq $MANY); do
	vxassist -g data make v\$i-with-a-rather-long-name 64k layout=mirror logtype=drl init=active d4 d5; done"
check "they are split off" on b vxdg -o expand split data many d4
check_is "... and started" "$MANY" "$(started_in b many)"
check "the snapshot moves to them" on a vxdg move data many snap
check "they are joined again" on b vxdg join many data
check_is "... and all are started" "$((MANY + 2))" "$(started_in b data)"
check "the snapshot still knows its origin" output_has '^snap .* vol1 .*changes' on a vxsnap -g data print
check "the configuration is the same everywhere" same_config
