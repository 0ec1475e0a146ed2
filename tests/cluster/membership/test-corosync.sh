#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=27 cpu=5
#
# vxclustd and its Corosync, on three nodes without Pacemaker:
#	- the token is followed across a reload (R11)
#	- a member that cannot write its state file stays a member (R7)
#	- a shutdown of Corosync is vetoed; a forced one is a clean leave, or an abort if a volume is open (R25)
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NEXT_STATE=/var/lib/vxha/vxclustd.state.new

set_token() {
	local n
	for n in $NODES; do
		on "$n" sed -i "s/token: .*/token: 30000/; s/consensus: .*/consensus: 36000/" /etc/corosync/corosync.conf || return 1
	done
	on a corosync-cfgtool -R
}

lab_start 3 --disks 3 --token 1000
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
done
for node in $NODES; do
	check "$node joins" on "$node" vxclustadm startnode
done
story_need volume

echo "# a long token"
check "Corosync reloads a token of 30 s" set_token
wait_for 10 "vxclustd follows it" daemon_logged c vxclustd "Corosync may stall for 66000 ms"

echo "# a read-only state file"
check "the state file of a becomes read-only" on a sh -c "mount --bind $NEXT_STATE $NEXT_STATE && mount -o remount,bind,ro $NEXT_STATE"
check "a new view is made" on b vxclustadm setmaster b
wait_for 10 "a is in it" settled 3 a b c
check "... and says what it could not write" daemon_logged a vxclustd "vxclustd.state cannot be written: Read-only"
check "the file is writable again" on a umount "$NEXT_STATE"

echo "# Corosync is shut down"
check "the shutdown on c is refused" output_has 'Could not shutdown' on c sh -c 'corosync-cfgtool -H 2>&1'
wait_for 5 "... and vxclustd says why" daemon_logged c vxclustd "shutdown of Corosync was vetoed"
check "... and all stay members" settled 3 a b c
check "it is forced, as systemd does" on c corosync-cfgtool -H --force
wait_for 20 "c has left cleanly" daemon_logged a vxclustd "node=c left: clean"
on b sh -c "exec 3<$DEVICE; touch /run/holding; exec sleep 60" &
wait_for 10 "a volume is open on b" on b test -e /run/holding
check "the shutdown is forced on b" on b corosync-cfgtool -H --force
within 20 "b has aborted in time, so it needs no fencing" daemon_logged a vxclustd "node 2 aborts: Corosync was shut down"
