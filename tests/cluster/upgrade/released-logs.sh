# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# The logs of a release get change maps after a stop of the whole cluster, with a plex detached and, from 0.2.0 on, a snapshot taken.
# The master loses power when it has written the new logs, but not yet the configuration (V117).
# The test that sources this file sets RELEASE.
#
#	a, b, c without Pacemaker; d1 d2 d3: group data with vol1
# shellcheck disable=SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/released.sh
. "$TEST_DIR/released.sh"

NEW_BUILD="build-faults"
STAMPED=$UNCACHED/data/vol1
REGIONS=1024 # of 256 MiB. The writers have the first 96.

node_start() {
	on "$1" sh -c "$CONFIGURE && echo 'fencing = unsafe-none' >>/etc/vxha/vxha.conf && vxiod && vxconfigd && vxclustd &&
		vxclustadm startnode"
}

volume_is_usable() {	# volume_is_usable NODE
	on "$1" sh -c "vxdg -g data set activation=sw && test -e $DEVICE"
}

write_mib() {	# write_mib NODE DEVICE MIB
	on "$1" dd if=/dev/urandom of="$2" bs=1M seek="$3" count=1 iflag=fullblock oflag=direct conv=notrunc,fsync
}

has_maps() {	# has_maps NODE VOLUME
	output_has '^maps:' on "$1" vxprint -g data -l "$2"
}

copies_little() {	# copies_little PLEX
	on b vxtask --all list --json | tee /dev/stderr |
		json_is "[.tasks[] | select(.plex == \"$1\")] | last | .state == \"done\" and .total < $REGIONS / 4"
}

released_need
lab_start 3 --disks 3 --size 320
for node in $NODES; do
	wait_for 60 "Corosync of $node sees all nodes" sees_members "$node" 3
	check "node $node starts with the release" node_start "$node"
done
check "a mirror with a log is made" on a sh -ec 'vxdisk setup d1 d2 d3; vxdg -s init data d1=d1 d2=d2 d3=d3
	vxassist -g data make vol1 256m layout=mirror logtype=drl init=active d1 d2'
for node in $NODES; do
	wait_for 30 "node $node has it" volume_is_usable "$node"
done
stampers_start $NODES
if [ "$RELEASE" != 0.1.0 ]; then
	check "a snapshot is taken" on a sh -ec "vxsnap -g data addmir vol1 alloc=d3; vxsnap -g data make source=vol1/newvol=snap"
	wait_for 30 "... and written" write_mib a $SNAPSHOT 150
fi
check "a plex is detached" on a vxplex -g data det vol1-02
check "... and misses a write that nothing repeats" write_mib b $DEVICE 200

echo "# all nodes stop, and start with the new program"
stampers_write $NODES
for node in $NODES; do
	check "the writer of $node stops" stampers_stop "$node"
done
for node in c b a; do
	check "node $node stops" on "$node" sh -c 'vxclustadm stopnode && vxclustadm daemons --stop'
done
for node in $NODES; do
	lab product "$node" "$NEW_BUILD"
	lab crash "$node"
	lab boot "$node"
done
level_change
STAMPED=$UNCACHED/data/vol1
for node in $NODES; do
	wait_for 60 "Corosync of $node sees all nodes" sees_members "$node" 3
done

echo "# the conversion"
# Other transactions can come first, but only the conversion writes logs.
check "node a is to stop when it has written new logs" on a sh -c 'mkdir -p /run/vxha && echo P8_LOGS >/run/vxha/fault'
node_start a >/dev/null 2>&1 &
wait_for 60 "it starts as the master, and writes them" on a test -e /run/vxha/fault.hit
inject_now "it loses power" lab crash a
wait $! || true
for node in b c; do
	wait_for 60 "Corosync of $node has lost it" sees_members "$node" 2
	check "node $node starts with the new program" node_start "$node"
	wait_for 30 "... and has the volume" volume_is_usable "$node"
	stampers_start "$node"
done
wait_for 60 "the log has maps" has_maps b vol1
check "... by a conversion of the next master" daemon_logged b vxconfigd 'seq=[0-9]+ vxconfigd convertlogs'
stampers_write b c

check "the plex is attached" on b vxplex -g data att vol1 vol1-02
wait_for 60 "... with only the changes" copies_little vol1-02
if [ "$RELEASE" != 0.1.0 ]; then
	check "the snapshot has maps too" has_maps b snap
	mirror=$(on b vxprint -g data -ht snap | awk '$1 == "pl" && $5 != "LOG" { print $2 }')
	check "the snapshot returns" on b vxassist -g data snapback snap
	wait_for 60 "... with only the changes" copies_little "$mirror"
fi
for node in b c; do
	check "no write of $node has failed" stampers_stop "$node"
done
wait_for 30 "no copy runs" eval '[ -z "$(on b vxtask -q list)" ]'
check "all plexes are equal on the disks" on b "$TREE/tests/tools/plexcmp" data vol1 ${mirror:+--also $mirror}
check "every acknowledged write is there" on b "$STAMP" check $DEVICE --volume vol1 \
	--journal "$WORK/journal.vol1.a" --journal "$WORK/journal.vol1.b" --journal "$WORK/journal.vol1.c"
