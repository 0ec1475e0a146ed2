#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=26 cpu=5
#
# V26: an import recovers each started mirror that has no log, whichever node owns its resync (V25). Of three volumes with
# consecutive minor numbers each node owns one. Their second plexes get other data, as a host that crashes in a write leaves it.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

lab_start 3 --disks 2 --size 64
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
	check "$node joins" on "$node" vxclustadm startnode
done
wait_for 60 "all are members" settled 3 a b c
check "three mirrors without a log" on a sh -ec "vxdisk setup d1 d2 privlen=1m; vxdg -s init $GROUP d1=d1 d2=d2
	for name in v1 v2 v3; do vxassist -g $GROUP make \$name 2m layout=mirror,nolog init=active; done"
check "the group is deported" on a vxdg deport "$GROUP"
check "the mirrors differ" on a dd if=/dev/urandom of=/dev/vxdisk/d2 bs=1M seek=2 count=6 oflag=direct conv=notrunc
check "the group is imported" on b vxdg -s import "$GROUP"
for VOLUME in v1 v2 v3; do
	wait_for 10 "the mirrors of $VOLUME are made equal" plexes_equal
done
