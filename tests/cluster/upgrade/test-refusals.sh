#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Each upgrade that is not supported is refused with its step, and the release goes on serving.
# test: tier=ci lab=own seconds=13 cpu=3 needs=released-0.4.0,released-0.5.0
#
#	a, b without Pacemaker. Node a runs a release, and b tries the new daemons.
# Rules: R21, V69.
RELEASE=0.4.0
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/released.sh
. "$TEST_DIR/released.sh"
DANGER='/dev/vx/dsk now has a page cache.*/dev/vx/rdsk, then set compat = 2'

conf_write() {	# conf_write NODE [LINE]
	on "$1" sh -c "mkdir -p /etc/vxha && printf 'disks = /dev/vxdisk/*\nfencing = unsafe-none\n${2:-}\n' >/etc/vxha/vxha.conf"
}

release_start() {	# release_start [LINE of vxha.conf]
	conf_write a "$@" && on a env PATH="$old/sbin:/usr/bin" sh -ec 'vxiod; vxconfigd; vxclustd; vxclustadm startnode'
}

release_serves() {
	on a sh -ec "cmp /proc/\$(cat /run/vxha/vxiod.pid)/exe $old/sbin/vxiod; vxdg -g data set activation=sw
		dd if=/dev/zero of=/dev/vx/rdsk/data/vol1 bs=4k count=1 oflag=direct conv=notrunc,nocreat,fsync"
}

join_is_refused() {	# join_is_refused REGEX DAEMON...: b starts these, and ends them again
	local reason=$1 status=0
	shift

	fails_with "$reason" b sh -ec 'for daemon; do $daemon; done; vxclustadm startnode' sh "$@" || status=1
	on b vxclustadm daemons --stop && return "$status"
}

package_refuses() {	# package_refuses REGEX
	fails_with "$1" a env VXHA_PREFIX="$old" "$TREE/packaging/upgrade-check" upgrade
}

node_stop() {
	on "$1" sh -ec 'vxclustadm stopnode; vxclustadm daemons --stop'
}

released_need
RELEASE=0.5.0 released_need
export LAB_BUILD=$NEW_BUILD
lab_start 2 --disks 2 --size 192
wait_for 60 "Corosync sees both nodes" sees_members a 2

echo "# a cluster of protocol 26"
old=$TREE/build/released-0.4.0/root/usr
check "node a runs release 0.4.0" release_start 'compat = 2'
check "... with a volume" on a "$old/sbin/vxdisk" setup d1 d2
check "..." on a env PATH="$old/sbin:/usr/bin" sh -ec 'vxdg -s init data d1=d1 d2=d2; vxassist -g data make vol1 4m'
check "the package refuses the cluster" package_refuses 'runs a protocol below 27'
check "node b has compat = 2" conf_write b 'compat = 2'
check "the new program cannot join" join_is_refused 'protocol version out of range' vxiod vxconfigd vxclustd
check "a new vxconfigd refuses the view of an old vxclustd" join_is_refused 'protocol below 27' vxiod vxconfigd "$old/sbin/vxclustd"
wait_for 60 "node a goes on alone" runs_with 1 a
check "so does a new vxiod" join_is_refused 'protocol below 27' vxiod "$old/sbin/vxconfigd" "$old/sbin/vxclustd"
check "a new vxconfigd refuses an old vxiod" join_is_refused '^vxconfigd: .*vxiod is older than release 0.5.0' "$old/sbin/vxiod" vxconfigd
check "so does a new vxclustd" join_is_refused 'vxiod is older than release 0.5.0' "$old/sbin/vxiod" "$old/sbin/vxconfigd" vxclustd
wait_for 30 "the release still serves" release_serves
check "it stops" node_stop a

echo "# release 0.5.0 at level 1"
old=$TREE/build/released-0.5.0/root/usr
check "node a runs it without the key" release_start
check "the package refuses the node" package_refuses 'does not say compat = 2'
wait_for 30 "... and the release still serves" release_serves
check "node b is installed anew" eval 'on b rm -r /var/lib/vxha && conf_write b'
check "it is refused by protocol 27" join_is_refused "protocol 27.*$DANGER" vxiod vxconfigd vxclustd
check "... also with its own state" join_is_refused "protocol 27.*$DANGER" vxiod vxconfigd vxclustd
wait_for 30 "the release still serves" release_serves
check "it stops" node_stop a
check "the new vxiod refuses its state" fails_with "may have run here at level 1: $DANGER" a vxiod
check "... also after a new vxconfigd has run" fails_with 'may have run here' a sh -c 'vxconfigd && vxclustadm daemons --stop && vxiod'
check "the file gets compat = 1" conf_write a 'compat = 1'
check "vxiod refuses that" fails_with "compat = 1 has ended: $DANGER" a vxiod
on a cibadmin --empty >"$WORK/cib.xml" # The agent asks this file whether fencing is enabled.
check "... and so does the agent" fails_with "^ocf-exit-reason:.*$DANGER" a env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=vxclust \
	CIB_file="$WORK/cib.xml" /usr/lib/ocf/resource.d/vxha/vxclust start

echo "# the step"
check "the file gets compat = 2" conf_write a 'compat = 2'
for node in a b; do
	check "node $node joins with the new program" on $node sh -ec 'vxiod; vxconfigd; vxclustd; vxclustadm startnode'
done
check "vxconfigd keeps its log after it has asked vxiod" on b sh -c \
	'grep "vxconfigd\[$(cat /run/vxha/vxconfigd.pid)\] notice: started" /var/log/vxha/vxconfigd.log'
check "node a stops, and loses the line" eval 'node_stop a && conf_write a'
check "it remembers the level" on a sh -ec 'vxiod; vxconfigd; vxclustd; vxclustadm startnode; vxdg -g data set activation=sw'
wait_for 30 "... and has the block device" on a test -b /dev/vx/dsk/data/vol1
