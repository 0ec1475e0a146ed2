#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Each upgrade that is not supported is refused with its step, and the release goes on serving.
# test: tier=ci lab=own seconds=35 cpu=8 needs=released-0.5.0,released-0.6.0
#
#	a, b without Pacemaker. Node a runs a release with the shared group data on d1 and d2, and b tries the new daemons.
#	Before that, b has the private group local on d3.
# Rules: R21, V69.
RELEASE=0.5.0
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/released.sh
. "$TEST_DIR/released.sh"
DANGER='/dev/vx/dsk now has a page cache.*/dev/vx/rdsk, then set compat = 2'
NODES='a b'
JOIN='vxiod; vxconfigd; vxclustd; vxclustadm startnode'

prefix() {	# prefix RELEASE
	echo "$TREE/build/released-$1/root/usr"
}

under() {	# under RELEASE NODE COMMANDS: they run the programs of that release
	on "$2" env PATH="$(prefix "$1")/sbin:/usr/bin" sh -ec "$3"
}

conf_write() {	# conf_write NODE [LINE]
	on "$1" sh -c "mkdir -p /etc/vxha && printf 'disks = /dev/vxdisk/*\nfencing = unsafe-none\n${2:-}\n' >/etc/vxha/vxha.conf"
}

serves() {	# serves RELEASE NODE GROUP: the vxiod of that release writes to the group's volume
	runs_build "build/released-$1" "$2" vxiod && { [ "$3" = local ] || under "$1" "$2" "vxdg -g $3 set activation=sw"; } &&
		on "$2" dd if="$WORK/block" of="/dev/vx/rdsk/$3/vol1" bs=4k oflag=direct conv=notrunc,nocreat,fsync
}

join_is_refused() {	# join_is_refused REGEX DAEMON...: b starts these, and ends them again
	local reason=$1 status=0
	shift

	fails_with "$reason" b sh -ec 'for daemon; do $daemon; done; vxclustadm startnode' sh "$@" || status=1
	on b vxclustadm daemons --stop && return "$status"
}

package_refuses() {	# package_refuses INSTALLED-RELEASE NODE REGEX
	fails_with "$3" "$2" env VXHA_PREFIX="$(prefix "$1")" "$TREE/packaging/upgrade-check" upgrade
}

package_accepts() {	# package_accepts INSTALLED-RELEASE NODE
	on "$2" env VXHA_PREFIX="$(prefix "$1")" "$TREE/packaging/upgrade-check" upgrade
}

node_stop() {
	on "$1" sh -ec 'vxclustadm stopnode; vxclustadm daemons --stop'
}

cluster_is_refused() {	# cluster_is_refused RELEASE: node a runs it alone, at protocol 27
	local old

	old=$(prefix "$1")/sbin
	check "the package refuses the cluster" package_refuses "$1" a 'runs a protocol below 28'
	check "the new program cannot join" join_is_refused 'protocol version out of range' vxiod vxconfigd vxclustd
	check "a new vxconfigd refuses the view of an old vxclustd" join_is_refused 'protocol below 28' "$old/vxiod" vxconfigd "$old/vxclustd"
	wait_for 60 "node a goes on alone" runs_with 1 a
	check "so does a new vxiod" join_is_refused 'protocol below 28' vxiod "$old/vxconfigd" "$old/vxclustd"
	wait_for 60 "node a goes on alone" runs_with 1 a
	wait_for 30 "the release still serves" serves "$1" a data
}

released_need
RELEASE=0.6.0 released_need
export LAB_BUILD=$NEW_BUILD
lab_start 2 --disks 3 --size 192
wait_for 60 "Corosync sees both nodes" sees_members a 2
head -c 4k /dev/urandom >"$WORK/block"

echo "# daemons of 0.5.0 that were not restarted when 0.6.0 was installed"
check "node b has compat = 2" conf_write b 'compat = 2'
check "... and runs 0.5.0 with a private group" under 0.5.0 b 'vxiod; vxconfigd; vxdisk setup d3; vxdg init local d3=d3; vxassist -g local make vol1 4m'
check "the package refuses the node" package_refuses 0.6.0 b 'vxiod that runs on this node is of release 0.5.0'
check "vxconfigd alone is restarted" under 0.6.0 b 'vxconfigd -k'
check "... which is not enough" package_refuses 0.6.0 b 'vxiod that runs on this node is of release 0.5.0'
wait_for 30 "the release still serves" serves 0.5.0 b local
check "both daemons are restarted" under 0.6.0 b 'vxdg deport local; vxclustadm daemons --stop; vxiod; vxconfigd'
check "the package accepts the node" package_accepts 0.6.0 b
check "its daemons stop" on b vxclustadm daemons --stop

echo "# release 0.5.0 at level 1"
check "node a has no key compat" conf_write a
check "... and runs the release with a volume" under 0.5.0 a "$JOIN; vxdisk setup d1 d2; vxdg -s init data d1=d1 d2=d2; vxassist -g data make vol1 4m"
check "the package refuses the cluster" package_refuses 0.5.0 a 'runs a protocol below 28'
wait_for 30 "... and the release still serves" serves 0.5.0 a data
check "it stops" node_stop a
check "the package refuses the stopped node" package_refuses 0.5.0 a 'does not say compat = 2'
check "the file gets compat = 1" conf_write a 'compat = 1'
check "the package refuses that" package_refuses 0.5.0 a 'does not say compat = 2'
check "... and so does the new vxiod" fails_with "compat = 1 has ended: $DANGER" a vxiod
on a cibadmin --empty >"$WORK/cib.xml" # The agent asks this file whether fencing is enabled.
check "... and the agent" fails_with "^ocf-exit-reason:.*$DANGER" a env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=vxclust \
	CIB_file="$WORK/cib.xml" /usr/lib/ocf/resource.d/vxha/vxclust start
check "the file gets compat = 2" conf_write a 'compat = 2'
check "the package accepts the stopped node" package_accepts 0.5.0 a

echo "# a cluster of 0.5.0"
check "node a runs the release" under 0.5.0 a "$JOIN"
cluster_is_refused 0.5.0

echo "# a cluster of 0.6.0 that still runs protocol 27"
check "node b joins with 0.6.0" under 0.6.0 b "$JOIN"
check "node a stops" node_stop a
check "... and joins with 0.6.0" under 0.6.0 a "$JOIN"
check "the cluster has kept its protocol" protocol_is 27
check "node b stops" node_stop b
cluster_is_refused 0.6.0

echo "# the step"
check "the protocol is raised" under 0.6.0 a 'vxdctl upgrade'
wait_for 20 "the package accepts the running node" package_accepts 0.6.0 a
inject "its vxconfigd stands still" lab pause a vxconfigd
check "... so the package cannot tell the protocol, and refuses" package_refuses 0.6.0 a 'protocol of its cluster cannot be found out'
check "vxconfigd goes on" lab cont a vxconfigd
check "node b loses the key compat" conf_write b
check "... and joins with the new program" on b sh -ec "$JOIN"
check "node a stops" node_stop a
check "... and joins with the new program, and with compat = 2" on a sh -ec "$JOIN"
for node in $NODES; do
	check "node $node runs the new daemons" runs_build "$NEW_BUILD" "$node"
	wait_for 30 "... activates the group" on "$node" vxdg -g data set activation=sw
	wait_for 30 "... has the block device" on "$node" test -b /dev/vx/dsk/data/vol1
	check "... and reads what the releases wrote" on "$node" cmp -n 4096 "$WORK/block" /dev/vx/rdsk/data/vol1
done
check "no daemon has crashed" no_daemon_crashed
