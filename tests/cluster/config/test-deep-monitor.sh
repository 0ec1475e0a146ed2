#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=84 cpu=10
#
# V79: the deep monitor of ocf:vxha:vxdg fails only for what a restart or a move would repair. The test calls the agent as
# Pacemaker does, beside the real daemons.
#
#	a (master), b		data: vol1 (mirrored on d1 and d2), plain (d3), the cache pool (d4), and later pair (d4 and d5)
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b"
OCF_SUCCESS=0 OCF_ERR_GENERIC=1 OCF_DEGRADED=190

agent_returns() {	# agent_returns ACTION STATUS [REGEX]: on node b
	local reason status=0

	reason=$(on b env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=vxdg-data OCF_RESKEY_diskgroup=data OCF_CHECK_LEVEL=10 \
		OCF_RESKEY_io_test="${IO_TEST:-}" OCF_RESKEY_CRM_meta_interval=120000 \
		/usr/lib/ocf/resource.d/vxha/vxdg "$1" 2>&1) || status=$?
	echo "exit status $status: $reason"
	[ $status = "$2" ] && [[ $reason =~ ${3:-} ]]
}

is_unreadable() {
	fails_with 'Input/output error' b dd if="/dev/vx/rdsk/data/$1" of=/dev/null bs=4k count=1 iflag=direct
}

overwrite() {	# overwrite VOLUME MIB
	on b dd if=/dev/urandom of="/dev/vx/rdsk/data/$1" bs=1M count="$2" conv=notrunc,fsync status=none
}

lab_start 2 --disks 5 --size 64 --array
setting outage_wait_s 30 # A read of the mirror waits that long for its last up-to-date plex.
for node in $NODES; do
	check "$node starts its daemons" daemons_start "$node"
	check "$node joins" on "$node" vxclustadm startnode
done
check "a group with two volumes and a cache" on a sh -ec 'vxdisk setup d1 d2 d3 d4 d5; vxdg -s init data d1 d2 d3 d4 d5
	vxassist -g data make vol1 8m layout=mirror logtype=drl d1 d2; vxassist -g data make plain 1m d3
	vxassist -g data make cachevol 2m d4; vxmake -g data cache pool cachevolname=cachevol maxautogrow=4m; vxcache -g data start pool'
check "the resource starts" agent_returns start $OCF_SUCCESS
check "the volume has data" overwrite vol1 8

echo "# a cache overflows"
check "a snapshot" on a vxsnap -g data make source=vol1/newvol=mon/cache=pool
check "the monitor succeeds" agent_returns monitor $OCF_SUCCESS
check "the origin is overwritten" overwrite vol1 8
check "the snapshot is unreadable" is_unreadable mon
check "the monitor reports it, and does not fail" agent_returns monitor $OCF_DEGRADED 'invalid snapshots.*: mon'
check "the resource stops" agent_returns stop $OCF_SUCCESS
check "and starts beside the invalid snapshot" agent_returns start $OCF_SUCCESS
check "the snapshot is refreshed" on a vxsnap -g data refresh mon
check "the monitor succeeds again" agent_returns monitor $OCF_SUCCESS

echo "# io_test names a volume that the group does not have"
IO_TEST="gone vol1" check "the monitor reports it, and does not fail" agent_returns monitor $OCF_DEGRADED 'in io_test.*: gone'
check "the resource stops" agent_returns stop $OCF_SUCCESS
IO_TEST="gone vol1" check "and starts without that volume" agent_returns start $OCF_SUCCESS

echo "# the first sector of a volume without a mirror is bad"
check "the volume has data" overwrite plain 1
inject "the sector goes bad" lab disk-bad d3 65536
check "the volume is unreadable" is_unreadable plain
check "the monitor reports it, and does not fail" agent_returns monitor $OCF_DEGRADED 'would not repair.*: plain'
check "the sector is readable again" lab disk-heal all d3

echo "# only this node loses a disk"
inject "b loses d3" lab disk-fail b d3
wait_for 90 "the monitor fails, because a can read the volume" agent_returns monitor $OCF_ERR_GENERIC 'volume plain .* cannot be read'
check "b has d3 again" lab disk-heal b d3
wait_for 90 "the monitor succeeds again" agent_returns monitor $OCF_SUCCESS

echo "# all nodes lose the disk of the cache, and with it the last good plex of a mirror"
check "a mirror" on a vxassist -g data make pair 1m layout=mirror,nolog init=active d4 d5
inject "b loses d5" lab disk-fail b d5
check "b writes the mirror" overwrite pair 1
wait_for 90 "the plex that only a can access is detached" has_record b 'pl pair-0. pair DETACHED'
check "the cache has the snapshot's first block" overwrite vol1 1
inject "d4 fails" lab disk-fail all d4
check "the snapshot is unreadable" is_unreadable mon
check "the mirror is unreadable" is_unreadable pair
IO_TEST=mon wait_for 90 "the monitor reports the snapshot, and does not fail" agent_returns monitor $OCF_DEGRADED ': mon'
wait_for 90 "the monitor reports the mirror, and does not fail" agent_returns monitor $OCF_DEGRADED 'no node sees.* pair'
