#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=46 cpu=5
#
# vxvol hold keeps an exclusive volume (V46) for a node, and never keeps that node from leaving. The agent ocf:vxha:vxvol
# runs against the real daemons. vxedit checks its accounts.
#
#	a, b without Pacemaker		data/vol1: exclusive, data/shared: not
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES='a b'

holds() {	# holds NODE COUNT
	[ "$(on "$1" vxclustadm volumes | tee /dev/stderr | grep -o 'held by vxvol hold' | wc -l)" = "$2" ]
}

reads() {
	on "$1" dd if="$DEVICE" of=/dev/null count=1
}

agent_exits() {	# agent_exits STATUS NODE ACTION [PARAMETER=VALUE...]
	local status=0 parameters=("${@:4}")

	on "$2" env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=test OCF_RESKEY_diskgroup=data OCF_RESKEY_volume=vol1 \
		"${parameters[@]/#/OCF_RESKEY_}" /usr/lib/ocf/resource.d/vxha/vxvol "$3" 2>&1 || status=$?
	echo "exit status $status"
	[ $status = "$1" ]
}

lab_start 2 --disks 2 --size 128
for node in $NODES; do
	check "the daemons of $node start" daemons_start "$node"
	check "$node joins" on "$node" vxclustadm startnode
done
check "the agent's probe of a group that does not exist says stopped" agent_exits 7 a monitor
check "... and its stop succeeds" agent_exits 0 a stop
check "a group with two volumes is made" on a sh -ec 'vxdisk setup d1 d2; vxdg -s init data d1=d1 d2=d2
	vxassist -g data make vol1 8m exclusive=on; vxassist -g data make shared 8m block=on exclusive=off'
wait_for 30 "both nodes have the device" device_there

echo "# vxedit"
check "an unknown user is refused" fails_with 'knows no such user' b vxedit -g data set user=no-such-name vol1
check "so is an unknown group" fails_with 'knows no such group' b vxassist -g data make new 1m group=no-such-name
check "known ones are set on node b" on b vxedit -g data set user=nobody group=nogroup mode=660 vol1
check "node a shows them" output_has '^perms: +user=nobody group=nogroup mode=0660$' on a vxprint -g data -l vol1

echo "# hold and release"
check "a volume that does not exist is refused" fails_with 'not found' a vxvol -g data hold none
check "node a holds the volume, twice" on a sh -ec 'vxvol -g data hold vol1; vxvol -g data hold vol1'
check "... which is one hold" holds a 1
check "node a reads it" reads a
check "node b cannot" not reads b
check "... nor hold it, and is told the holder" fails_with 'node a: data/vol1: held by vxvol hold' b vxvol -g data hold vol1
check "a release on node b succeeds" on b vxvol -g data release vol1
check "... and leaves the hold of node a" holds a 1
check "the volume cannot be stopped" fails_with 'node a: volume vol1 is open: held' b vxvol -g data stop vol1
check "vxconfigd of node a is restarted" on a vxconfigd -k
wait_for 60 "... and serves the group" group_enabled
check "the hold is still there" not reads b
check "one release ends it" on a vxvol -g data release vol1
check "node b holds the volume" on b vxvol -g data hold vol1
wait_for 30 "node b deactivates the group in spite of that" on b vxdg -g data set activation=off
check "... which ends the hold" holds b 0
check "... and allows no new one" fails_with 'not activated' b vxvol -g data hold vol1
check "node b activates the group and holds the volume" on b sh -ec 'vxdg -g data set activation=sw; vxvol -g data hold vol1'
check "node b leaves in spite of that" on b vxclustadm stopnode --timeout 60
wait_for 30 "node a gets the volume" reads a
check "node b joins again" on b vxclustadm startnode
wait_for 30 "... and has the device" device_there
check "... but no hold" holds b 0

echo "# the resource agent"
check "the volume is stopped" on a vxvol -g data stop vol1
check "a stopped volume cannot be held" fails_with 'not started' a vxvol -g data hold vol1
check "the resource is stopped" agent_exits 7 a monitor
check "start" agent_exits 0 a start
check "start again" agent_exits 0 a start
check "the resource runs on node a" agent_exits 0 a monitor
check "... and not on node b" agent_exits 7 b monitor
check "a start on node b fails and names node a" output_has '^ocf-exit-reason:.*node a' agent_exits 1 b start
check "exclusive is switched off" on a vxvol -g data set exclusive=off vol1
check "the resource is degraded" agent_exits 190 a monitor
check "a volume that is not exclusive is a configuration error" agent_exits 6 b start volume=shared
check "... unless that is allowed" agent_exits 0 b start volume=shared require_exclusive=0
check "... and it runs" agent_exits 0 b monitor volume=shared require_exclusive=0
check "a clone is a configuration error" agent_exits 6 b validate-all CRM_meta_clone_max=2
check "so is a volume without a name" agent_exits 6 b validate-all volume=
inject "vxconfigd of node a hangs" lab pause a vxconfigd
check "the resource still runs" agent_exits 0 a monitor
check "stop replaces vxconfigd" agent_exits 0 a stop
check "the resource is stopped" agent_exits 7 a monitor
check "stop again" agent_exits 0 a stop
