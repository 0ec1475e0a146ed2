#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=40 cpu=25
#
# A change that is larger than a packet reaches all nodes and the disks (R18). An export beyond the limit is refused with
# that limit, and no daemon keeps a disk open that is offline.
#
#	a (master), b		d1 to d3: the group data; d4 to d68: exports
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b" COUNT=120

has_snapshots() {	# has_snapshots NODE
	[ "$(on "$1" vxprint -g data -v | grep -c '^v  *s[0-9]* ')" = "$COUNT" ]
}

keeps_disks_closed() {	# keeps_disks_closed NODE
	# shellcheck disable=SC2016 # the node expands these
	on "$1" sh -c 'for disk in d1 d2 d3; do
		! find "/proc/$(pidof -s vxconfigd)/fd" -lname "$(readlink -f /dev/vxdisk/$disk)" | grep . || exit 1
	done'
}

refuses_last_export() {
	! on a vxdisk export d{4..68} 2>"$WORK/refusal" && grep "d68: node a exports 64 disks already" "$WORK/refusal"
}

setting fencing unsafe-none
lab_start 2 --disks 68 --size 256 --memory $((68 * 256)) --encrypt
for node in $NODES; do
	check "node $node starts" eval "daemons_start $node && on $node vxclustadm startnode"
done
check "a group has $COUNT volumes" on a sh -ec "vxdisk setup d1 d2 d3; vxdg -s init data d1=d1 d2=d2 d3=d3
	seq $COUNT | xargs -P 4 -I% vxassist -g data make v% 64k layout=mirror logtype=drl block=off"
mapfile -t tuples < <(seq "$COUNT" | sed 's|.*|source=v&/newvol=s&/cachesize=1m|')
check "the slave takes snapshots of all in one change" on b vxsnap -g data make "${tuples[@]}"
check "... which the master has" has_snapshots a
check "... and the slave" has_snapshots b
check "the group is deported and imported" on b sh -ec "vxdg deport data; vxdg -s import data"
check "... and still has them" has_snapshots b

check "the group is deported" on a vxdg deport data
check "a reconfiguration reads its copies" on a vxclustadm setmaster b
for node in $NODES; do
	check "node $node takes the disks offline" on "$node" vxdisk offline d1 d2 d3
	check "... and has closed them" keeps_disks_closed "$node"
done

check "65 disks are set up" on a vxdisk setup d{4..68} privlen=1m
check "the last export is refused" refuses_last_export
