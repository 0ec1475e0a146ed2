# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# A running cluster of the released program on local disks is upgraded: node by node under writes, or by a stop of
# all nodes if its protocol has ended.
# The test that sources this file sets RELEASE.
#
#	a, b, c with Pacemaker, and one exported disk each; the volumes ab, bc and ac have their mirrors on those hosts
#
# Each release serves its disks to the other (V187, V188). A host of the release asks a master of either release whether it
# may leave (R32), its mirrors are detached (T29), and the new program brings them up to date.
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
LOCAL=1
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/released.sh
. "$TEST_DIR/released.sh"
VOLUMES='ab bc ac' STAMPED='rdsk/data/ab rdsk/data/bc rdsk/data/ac' FIXED=$RAW/data/fixed
VALUE_FILES=/etc/vxha/defaultdg # Without a private group, no host stores its id.

all_are_redundant() {
	local VOLUME

	for VOLUME in $VOLUMES fixed; do
		volume_is_redundant || return 1
	done
}

upgrade() {
	local node=$1 others

	others=$(others_of "$node")
	echo "# node $node is upgraded"
	mount_moves "$node"
	check "the new files are installed on $node" install_new "$node"
	check "no write of $node has failed" stampers_stop "$node"
	check "it goes to standby" set_standby "$node" "$node" on
	wait_for 120 "it has left" runs_with 2 $others
	wait_for 60 "... and its daemons have ended" not on "$node" pgrep -x 'vxiod|vxconfigd|vxclustd'
	wait_for 60 "... and its mirrors are detached" has_record ${others%%[[:space:]]*} "pl .?$node.?-0[12] [a-c]+ (DETACHED|DISABLED) "
	stampers_write $others
	check "it comes back" set_standby "$node" "$node" off
	wait_for 150 "all nodes are members" runs_with 3 $NODES
	wait_for 60 "... with all devices" devices_there
	check "it runs the new daemons" runs_build "$NEW_BUILD" "$node"
	mount_moves "$node"
	check "... and reads all that was written" data_is_whole "$node" --live
	stampers_start "$node"
	stampers_write $NODES
}

# T36: a request that a new node withdraws is not carried out by a master of the release.
withdrawal_holds() {	# withdrawal_holds NODE: it runs the new program, and the master does not
	local master utility txid

	master=$(master_node)
	check "the master runs the released program" runs_build "$OLD_BUILD" "$master"
	inject_now "its vxconfigd stands still" lab pause "$master" vxconfigd
	on "$1" vxassist -g data make withdrawn 1m >"$WORK/said" 2>&1 &
	utility=$!
	wait_for 20 "a command on $1 waits for it" grep -q 'waits for vxconfigd of node' "$WORK/said"
	inject_now "... and is interrupted" lab kill "$1" vxassist INT
	wait "$utility" || true
	txid=$(grep -oE '[0-9a-f]{32}' "$WORK/said" | sed -n 1p)
	check "the master goes on" lab cont "$master" vxconfigd
	wait_for 30 "the request is aborted" output_has '^aborted$' on "$1" vxdctl outcome "$txid"
	check "... and its volume is not there" vol_missing "$1" withdrawn
}

# As docs/local-disks.md allows, the next node does not wait for the mirrors of the last one.
upgrade_rolling() {
	mount_make
	upgrade b
	protocol_stays b
	withdrawal_holds b
	upgrade a
	wait_for 60 "a new node becomes the master" on b vxclustadm setmaster b
	wait_for 30 "the data between the releases are encrypted" output_has '^ok +hosts.connect .*with TLS' on a sh -c 'vxdctl check || true'
	upgrade c
	protocol_raise a
}

upgrade_cold() {
	local node

	for node in $NODES; do
		check "no write of $node has failed" stampers_stop "$node"
	done
	# Release 0.4.0 does not record when a host has left, so the disks of the first ones would count as stale (D62).
	check "the group is deported" on a vxdg deport data
	check "the cluster is stopped" on a crm_resource -r vxclust-clone --meta -p target-role -v Stopped
	for node in $NODES; do
		wait_for 150 "the daemons of $node have ended" not on "$node" pgrep -x 'vxiod|vxconfigd|vxclustd'
		check "... and it gets the new files" install_new "$node"
	done
	wait_for 60 "Pacemaker has finished the stop" pacemaker_is_idle
	check "the cluster is started" on a crm_resource -r vxclust-clone --meta -d target-role
	wait_for 150 "all nodes are members" runs_with 3 $NODES
	wait_for 60 "the group is imported" on a vxdg -s import data
	check "... and its volumes start" on a vxvol -g data startall
	wait_for 60 "all nodes have the devices" devices_there
	for node in $NODES; do
		check "node $node runs the new daemons" runs_build "$NEW_BUILD" "$node"
	done
	stampers_start $NODES
}

released_need
lab_start 3 --pacemaker --local-disks 1 --size 192 --encrypt
story_need group
for node in $NODES; do
	check "node $node runs the released program" runs_build "$OLD_BUILD" "$node"
done
for volume in $VOLUMES; do
	check "volume $volume is made" on a vxassist -g data make $volume 24m host:${volume:0:1} host:${volume:1}
done
head -c 4M /dev/urandom >"$WORK/fixed"
check "a volume on all hosts gets random bytes" on a sh -ec "vxassist -g data make fixed 4m nmirror=3
	dd if=$WORK/fixed of=$FIXED bs=1M oflag=direct conv=notrunc,nocreat"
wait_for 60 "all nodes have the devices" devices_there
wait_for 90 "all volumes are redundant" all_are_redundant
check "the old vxbackup makes a backup" on a sh -ec "mkdir $WORK/backups; vxbackup -g data make $WORK/backups ab"
files_make
stampers_start $NODES
stampers_write $NODES

if [ "$OLD_PROTOCOL" -lt 28 ]; then
	upgrade_cold
else
	upgrade_rolling
fi
stampers_write $NODES
for node in $NODES; do
	wait_for 30 "the data of $node are encrypted" output_has '^ok +hosts.connect .*with TLS' on "$node" sh -c 'vxdctl check || true'
done

wait_for 90 "all volumes are redundant again" all_are_redundant
for node in $NODES; do
	check "no write of $node has failed" stampers_stop "$node"
done
for node in $NODES; do
	check "every acknowledged write is there, seen from $node" data_is_whole "$node"
done
check "the new vxbackup goes on with an increment" output_has 'is an increment' on b vxbackup make "$WORK/backups"
check "... and keeps no snapshot" not output_has vxb- on b vxprint -g data
check "... and the chain equals the volume" on c vxbackup -o compare verify "$WORK/backups"
for volume in $VOLUMES fixed; do
	check "the mirrors of $volume are equal on the disks" on a "$TREE/tests/tools/plexcmp" data $volume
done
files_check
check_is "no node was fenced" 0 "$(fenced_sum)"
check "no daemon has crashed" no_daemon_crashed
