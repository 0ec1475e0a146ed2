# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# A running cluster of the released program is upgraded node by node, while the other nodes write.
# The test that sources this file sets RELEASE.
#
#	a, b, c with Pacemaker; the volumes of released.sh
#
# A node is upgraded as a package does it: the files change under the running daemons. Then the new utilities and a new
# vxconfigd meet the old vxiod and vxclustd, and then the node leaves and joins. While the cluster is mixed it loses a
# new node and an old one. No write of a node that stays may fail, and none that was acknowledged may be lost.
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/released.sh
. "$TEST_DIR/released.sh"

all_serve() {
	wait_for 150 "all nodes are members" runs_with 3 $NODES
	wait_for 150 "... and Pacemaker has started all resources" pacemaker_is_idle
	wait_for 60 "... with all devices" devices_there
	wait_for 90 "... and mirrors in sync" all_in_sync
	private_group_start
}

upgrade() {
	local node=$1

	echo "# node $node is upgraded"
	mount_moves "$node"
	check "the new files are installed on $node" install_new "$node"
	check "the new utilities change the configuration through the old daemons" change "$node" "new utility on $node"
	check "... and show them" on "$node" sh -ec 'vxclustadm nodestate; vxclustadm daemons; vxdisk list; vxstat -g data'
	check "a new vxconfigd replaces the old one" on "$node" vxconfigd -k
	check "... beside the old vxiod and vxclustd" runs_build "$OLD_BUILD" "$node" vxiod vxclustd
	wait_for 30 "... and makes changes" change "$node" "new vxconfigd on $node"
	stampers_write $NODES
	check "no write of $node has failed" stampers_stop "$node"
	[ "$node" != a ] || private_group_close
	check "node $node goes to standby" on "$node" crm_standby -v on
	wait_for 100 "it has left" runs_with 2 $(others_of "$node")
	wait_for 60 "its daemons have ended" not on "$node" pgrep -x 'vxiod|vxconfigd|vxclustd'
	stampers_write $(others_of "$node")
	check "node $node comes back" on "$node" crm_standby -D
	all_serve
	check "it runs the new daemons" runs_build "$NEW_BUILD" "$node"
	mount_moves "$node"
	check "it reads all that was written" data_is_whole "$node" --live
	ongoing_write
	stampers_start "$node"
	stampers_write $NODES
}

lose() {	# lose NODE BUILD: it comes back with that program
	local node=$1

	lab autoboot off
	check "node $node loses power in the middle of its writes" lab crash "$node"
	stampers_reap "$node" || true
	wait_for 90 "the others go on without it" runs_with 2 $(others_of "$node")
	stampers_write $(others_of "$node")
	lab autoboot on
	check "node $node is switched on" lab boot "$node"
	all_serve
	check "it runs the program that it had" runs_build "$2" "$node"
	check "it reads all that was written" data_is_whole "$node" --live
	ongoing_write
	stampers_start "$node"
	stampers_write $NODES
}

# V238: an upgraded node has the file system mounted, and the master runs the released program.
mount_is_protected() {	# mount_is_protected NODE OLD_NODE
	local mounted

	mounted=$(mount_id "$1")
	wait_for 60 "the mounted volume has become exclusive" output_has '^on$' on "$2" vxprint -g data -F %exclusive files
	check_is "... without a restart" "$mounted" "$(mount_id "$1")"
	check "... so an old node cannot mount it" not on "$2" mount /dev/vx/blk/data/files /mnt
}

# V238: the protocol was raised while Pacemaker has the file system mounted on that node, and all nodes write the raw volumes.
sharing_check() {	# sharing_check NODE MOUNT_ID
	local other

	other=$(others_of "$1" | xargs | cut -d' ' -f1)
	wait_for 60 "the volume with the file system has become exclusive" output_has '^on$' on "$other" vxprint -g data -F %exclusive files
	check "... with a line in the audit" output_has 'makeexclusive.*files' on "$other" vxdctl audit
	check_is "... and without a restart" "$2" "$(mount_id "$1")"
	check "... so another node cannot mount it" not on "$other" mount /dev/vx/blk/data/files /mnt
	check "vxdctl check lists the raw volumes" output_has 'volumes.sharing.*vol1' on "$other" sh -c 'vxdctl check --json | jq -c ".findings[]"; true'
	stampers_write $NODES
	mount_moves "$other"
	# Remedy: volumes.sharing: Run
	check "one of them is declared shared" on "$other" vxvol -g data set exclusive=off vol1
	check "... and is not listed any more" not output_has 'volumes.sharing.*vol1' on "$other" sh -c 'vxdctl check --json | jq -c ".findings[]"; true'
}

# Prints when Pacemaker has last started the file system, and the kernel's id of its mount.
mount_id() {
	on "$1" sh -c "cibadmin -Q --xpath \"//lrm_rsc_op[@id='files_last_0'][@on_node='$1']\" | grep -o 'call-id=[^ ]*'; findmnt -no ID /mnt"
}

restart_all() {
	local node

	for node in $NODES; do
		check "no write of $node has failed" stampers_stop "$node"
	done
	private_group_close
	check "the cluster is stopped" on a crm_resource -r vxclust-clone --meta -p target-role -v Stopped
	for node in $NODES; do
		wait_for 100 "the daemons of $node have ended" not on "$node" pgrep -x 'vxiod|vxconfigd|vxclustd'
	done
	lab autoboot off
	for node in $NODES; do
		lab crash "$node"
	done
	story_boot_all
	wait_for 120 "all nodes have booted" pacemaker_online a $NODES
	check "the cluster is started" on a crm_resource -r vxclust-clone --meta -d target-role
	all_serve
}

released_need
lab_start 3 --pacemaker --disks $DISK_COUNT --size 192
story_need cluster
for node in $NODES; do
	check "node $node runs the released program" runs_build "$OLD_BUILD" "$node"
done
volumes_make
stampers_start $NODES
stampers_write $NODES
additions_make
backups_make
files_make
cause_make
check "Pacemaker manages the shared groups" on a sh "$TREE/crm-examples/10-vxclust-demo.pcs.sh" $SHARED_GROUPS
wait_for 150 "... and has started their monitors" pacemaker_is_idle
mount_make
ongoing_start
layout=$(layout_print a)

last=$(master_node)
read -r first second <<<"$(others_of "$last" | xargs)"
upgrade "$first"
mount_is_protected "$first" "$last"
protocol_stays "$first"
echo "# two old nodes lose the new one"
lose "$first" "$NEW_BUILD"
echo "# an old node and a new one lose the old master"
lose "$last" "$OLD_BUILD"
upgrade "$second"
echo "# a new master serves an old node"
[ "$(master_node)" != "$last" ] || check "node $first becomes the master" on "$first" vxclustadm setmaster "$first"
wait_for 30 "a change typed on the old node is made" change "$last" "typed on the old node"
check "old and new nodes print the same configuration" same_config
check "an old node sees no damaged disk" output_has '^ *6$' on "$last" sh -c 'vxdisk scandisks; vxdisk list | grep -c "^d[1-6] .*online shared$"'
upgrade "$last"

mounted=$(mount_id "$last")
protocol_raise "$second"
sharing_check "$last" "$mounted"
for node in $NODES; do
	wait_for 60 "each label has got the identity of its disk, seen from $node" disks_have_udid "$node" d{1..6}
done
stampers_write $NODES

echo "# everything is restarted"
restart_all
for node in $NODES; do
	check "node $node runs the new program" runs_build "$NEW_BUILD" "$node"
	check "every acknowledged write is there, seen from $node" data_is_whole "$node"
	check_is "... in the layout of the released program" "$layout" "$(layout_print "$node")"
done
check "all mirrors are equal on the disks" mirrors_are_equal
additions_check
ongoing_finish
backups_check
files_check
cause_check
check "no daemon has crashed" no_daemon_crashed
