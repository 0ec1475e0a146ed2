#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=11 cpu=2
#
# udev's probe tells a snapshot from its origin, and names their nodes (V103). tests/vm/test-private.sh has udev itself.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES=a DSK=/dev/vx/dsk/data

probe_says() { # probe_says VOLUME ROLE
	[ "$(on a "$TREE/build/udev/vxha_id" "/tmp/$1" | tee /dev/stderr | xargs)" = \
		"VXHA_VOLUME=1 VXHA_ROLE=$2 VXHA_NODES=$DSK/$1 ${DSK/dsk/blk}/$1" ]
}

# udev names a device by a node outside /dev/vx.
node_copy() { # node_copy VOLUME
	on a sh -ec "test -b $DSK/$1; rm -f /tmp/$1; cp -a $DSK/$1 /tmp/$1"
}

lab_start 1 --disks 2
check "the daemons start" daemons_start a
check "a volume gets a snapshot" on a sh -ec 'vxdisk setup d1 d2; vxdg init data d1 d2
	vxassist -g data make vol1 4m d1; vxassist -g data snapstart vol1; vxassist -g data snapshot vol1 snap'
wait_for 30 "both have block devices" eval 'node_copy vol1 && node_copy snap'
check "the probe knows the origin" probe_says vol1 origin
check "... and the snapshot" probe_says snap snapshot
check "the snapshot is dissociated" on a vxsnap -g data dis snap
wait_for 30 "it is an ordinary volume now" probe_says snap origin
