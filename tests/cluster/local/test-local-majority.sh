#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=110 cpu=35
#
# Two hosts have the mirrors, and the third node has only a small file. A host is cut off and writes on, as slave and as master,
# and its fencing does not succeed. The others go on, no acknowledged write is lost, and the host later gets only the changes.
# Rules: R57, V206.
# shellcheck disable=SC2046 # lists are split on purpose
LOCAL=1
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

goes_on_without() {	# goes_on_without NODE
	local n
	for n in $(others_of "$1"); do
		output_has "some volumes go on, and the rest waits for node $1 to be fenced" on "$n" vxclustadm nodestate && return
	done
	return 1
}

lose() {	# lose NODE HOW...
	local victim=$1 survivors
	shift
	survivors=$(others_of "$victim")
	writers_start
	wait_for 30 "all nodes write" writers_acked
	check "the power switch is out of order" on c pcs stonith disable fence --wait=30
	wait_for 30 "the disks have had some heartbeats" passed_since $SECONDS 3
	lab autoboot off
	inject_now "$victim is cut off and runs on ($1)" lab "$@"
	wait_for 60 "the others go on without its fencing" goes_on_without "$victim"
	check "... and their writes are acknowledged" writers_grow $(others_of "$victim")
	check "... and the status says so" output_has "I/O goes on for $GROUP/$VOLUME\. " not on c vxstatus
	inject_now "$victim is switched off" lab crash "$victim"
	wait_writers "$victim"
	check "an administrator confirms that" on c pcs stonith confirm "$victim" --force
	wait_for 60 "an ordinary view follows" view_without "$victim"
	check "the power switch works again" on c pcs stonith enable fence
	# shellcheck disable=SC2086 # a list of nodes
	writers_stop $survivors
	check "no acknowledged write of any node is missing" stamps_good c
	lab heal "$victim"
	story_boot_all
	wait_for 150 "$victim returns" all_members
	wait_for 60 "the volume is redundant again" volume_is_redundant
	check "only the changes were copied" only_changes_were_copied c
	check "the mirrors are equal" plexes_equal
	check "... and $victim reads all writes" stamps_good "$victim"
}

setting io_while_fencing all
lab_start 3 --pacemaker --local-disks 1
story_need cluster
check "two hosts export a disk" disks_set_up a1 b1
check "the third node exports a small file" on c sh -ec "truncate -s 33m /var/lib/third; echo 'disks = /var/lib/third' >>/etc/vxha/vxha.conf
	vxdctl enable; vxdisk setup third; vxdisk export third"
wait_for 10 "the others see it" output_has c_third on a vxdisk list
check "the group is made" on a vxdg -s -o fss init "$GROUP" $(disk_pairs a a1 b1) third=c_third newvolumes=shared
check "the file gets no data" on a vxedit -g "$GROUP" set reserve=on third
check "a mirrored volume is made" on a vxassist -g "$GROUP" make "$VOLUME" 200m
wait_for 30 "all nodes have its device" device_there
check "Pacemaker manages the group" load_example crm shared-group DG="$GROUP"

lose b cut b
check "a is the master" test "$(master_node)" = a
lose a pause a corosync
