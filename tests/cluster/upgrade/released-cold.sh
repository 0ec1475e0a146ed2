# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# The new program takes over disks and state files from the released one, which lost power on all nodes while they wrote.
# The test that sources this file sets RELEASE.
#
#	a, b, c without Pacemaker; the volumes of released.sh, and a deported group on d9
# shellcheck disable=SC2086 # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/released.sh
. "$TEST_DIR/released.sh"

cluster_start() {
	local node

	for node in $NODES; do
		wait_for 60 "Corosync of $node sees all nodes" sees_members "$node" 3
		check "the daemons of $node start" on "$node" sh -c "$CONFIGURE &&
			echo 'fencing = unsafe-none' >>/etc/vxha/vxha.conf && vxiod && vxconfigd && vxclustd"
	done
	for node in $NODES; do
		on "$node" vxclustadm startnode >/dev/null &
	done
	wait_for 90 "all are members" settled 3 $NODES
}

groups_activate() {
	local node

	for node in $NODES; do
		on "$node" sh -ec 'for group; do vxdg -g $group set activation=sw; done' sh $SHARED_GROUPS || return 1
	done
}

rescue_is_whole() {
	local device

	for device in $STAMPED dsk/more/fixed dsk/away/vol; do
		on a sh -c "vxrescue copy ${device#*/} $WORK/rescued.${device##*/} /dev/vxdisk/*" || return 1
	done
	for device in $STAMPED; do
		stamps_are_whole a "$WORK/rescued.${device##*/}" "${device##*/}" || return 1
	done
	cmp "$WORK/fixed" "$WORK/rescued.fixed" && cmp "$WORK/fixed" "$WORK/rescued.vol"
}

released_need
lab_start 3 --disks $DISK_COUNT --size 192
cluster_start
check "they are the released ones" runs_build "$OLD_BUILD" a
volumes_make
check "a group gets data and is deported" on a sh -ec "vxdisk setup d9; vxdg -s init away d9=d9; vxassist -g away make vol 4m
	dd if=$WORK/fixed of=/dev/vx/dsk/away/vol bs=1M oflag=direct conv=notrunc; vxdg deport away"
stampers_start $NODES
stampers_write $NODES
additions_make
ongoing_start
backups_make
files_make
cause_make
check "a plex is detached, and misses writes" on b vxplex -g data det block-02
stampers_write $NODES
layout=$(layout_print a) epoch=$(epoch_of a) place=$(second_plex)
audit=$(on a vxdctl audit -g data --json | jq -c '[.changes[].command]')

echo "# all nodes lose power, and boot with the new program"
for node in $NODES; do
	check "node $node stands still" lab pause "$node" vxclustd # so that none goes on without the others
done
# With most regions marked, vxiod would clear this one's mark within a second.
check "node c writes a block, and its vxiod stands still" on c sh -ec "vxiod=\$(pidof vxiod)
	dd if=/dev/zero of=$DEVICE bs=4k seek=$SPARE_BLOCK count=1 oflag=direct conv=notrunc; kill -STOP \$vxiod"
check "... and loses power with that block on one mirror only" power_off_torn c "$place" $SPARE_BLOCK
lab crash a
lab crash b
for node in $NODES; do
	stampers_reap "$node" || true
	lab product "$node" "$NEW_BUILD"
	lab boot "$node"
done
check "vxrescue gets every acknowledged write from the disks alone" rescue_is_whole
level_change
cluster_start
for node in $NODES; do
	check "node $node runs the new program" runs_build "$NEW_BUILD" "$node"
done
check "the epochs go on from the stored one" test "$(epoch_of a)" -gt "$epoch"
wait_for 60 "the groups are activated" groups_activate
wait_for 60 "their devices are on all nodes" devices_there
check_is "the layout is the same" "$layout" "$(layout_print b)"
check "the audit trail is kept" output_has true jq -n "$audit | length > 4 and . - \$now == []" \
	--argjson now "$(on a vxdctl audit -g data --json | jq -c '[.changes[].command]')"
check "the detached plex is still detached" output_has '^pl +block-02 .* DETACHED ' on a vxprint -g data -ht block
check "... and is attached" on c vxplex -g data att block block-02
wait_for 90 "all mirrors are in sync" all_in_sync
check "all mirrors are equal on the disks" mirrors_are_equal
check "the block that was in doubt is cleared" on a dd if=/dev/zero of=$DEVICE bs=4k seek=$SPARE_BLOCK count=1 \
	oflag=direct conv=notrunc
for node in $NODES; do
	check "every acknowledged write is there, seen from $node" data_is_whole "$node"
done
check "the deported group is imported on b" on b sh -c 'vxdg -s import away && vxdg -g away set activation=sw && vxvol -g away startall'
wait_for 30 "... with its data" on b cmp "$WORK/fixed" /dev/vx/dsk/away/vol
wait_for 60 "each label has got the identity of its disk" disks_have_udid c d{1..6} d9
stampers_start $NODES
stampers_write $NODES
for node in $NODES; do
	check "no write of $node fails" stampers_stop "$node"
done
check "the new writes are there, too" data_is_whole a
additions_check
ongoing_finish
backups_check
files_check
cause_check
check "no daemon has crashed" no_daemon_crashed
