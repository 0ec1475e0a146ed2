#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=36 cpu=5
#
# V136: a cache that hangs keeps the writes to its origin waiting for one time-out, and then its snapshot is invalid.
# The disk answers each request just after the time-out, so every new try would begin and hang again.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

DEVICE=/dev/vx/rdsk/dg/v

write_region() {	# write_region NODE REGION
	on "$1" timeout 25 dd if=/dev/urandom of=$DEVICE bs=64k seek="$2" count=1 oflag=direct conv=notrunc
}

lab_start 3 --disks 3 --size 64 --array
setting io_timeout_s 5 # the shipped limit is a minute
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
	check "$node joins" on "$node" vxclustadm startnode
done
wait_for 60 "all are members" settled 3 a b c
check "a mirrored volume has a snapshot with its cache on d3" on a sh -ec "vxdisk setup d1 d2 d3 privlen=1m
	vxdg -s init dg d1=d1 d2=d2 d3=d3
	vxassist -g dg make v 8m layout=mirror logtype=drl d1 d2; vxsnap -g dg make source=v/newvol=s/cachesize=8m/alloc=d3"
wait_for 20 "the device is there on all nodes" on_all test -e $DEVICE
check "a first write succeeds" write_region b 0
check "d3 begins to hang" lab disk-slow all d3 6000
check "a first write still succeeds" write_region b 1
check "the snapshot is invalid" eval "on c vxsnap -g dg list | grep INVALID"
check "the other nodes write too" eval "write_region a 2 && write_region c 3"
check "d3 answers again" lab disk-heal all d3
check "the snapshot gives errors" not on a dd if=/dev/vx/rdsk/dg/s of=/dev/null bs=4k count=1 iflag=direct
