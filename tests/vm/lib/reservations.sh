# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# reservations.sh - the steps that the tests of fence_scsi and fence_mpath share
#
# The fence device lists the LUNs 1 and 2, which hold the mirrors of data/vol1. LUN 3 is not listed at first.

CONTESTED_BLOCK=4096 # lies behind the blocks of writers.sh

# cluster_start_with_keys AGENT PARAMETER OPTION: a parameter of its example, and an option of the fence device.
cluster_start_with_keys() {
	tools_install
	check "Corosync is configured" configure_corosync
	check "Pacemaker has all nodes" start_pacemaker
	check "$1 is the fence device" add_key_fencing "$@"
	check "all nodes join" start_vxha
	check "a shared group is made" make_group data 1 2
	check "a mirrored volume is made" make_volume data vol1 20m
	check "the reservations cover it" output_has 'cover 2 of 2 disks' on n2 vxclustadm coverage
}

# tgt has PREEMPT, but not PREEMPT AND ABORT. The agents get tools that send the first in place of the second.
tools_install() {
	cat >"$STATE/share/sg_persist" <<-'END'
		#!/bin/sh
		exec "$(basename "$0")" $(echo " $* " | sed 's/ -A / -P /; s/ --preempt-abort / --preempt /')
	END
	chmod +x "$STATE/share/sg_persist"
	cp "$STATE/share/sg_persist" "$STATE/share/mpathpersist"
}

add_key_fencing() {
	# Pacemaker gives the agent 5 s for its metadata, which a first run under emulation exceeds.
	on_all "$1 -o metadata >/dev/null"
	load_example "${1/_/-}" "DEVICES=$(lun 1),$(lun 2) $2" "$3" pcmk_on_timeout=300s pcmk_off_timeout=300s power_timeout=120 &&
		retry 300 on_all "stonith_admin --list-registered | grep -w ${1#fence_}"
}

# keys_are COUNT PATHS: vxdisk shows the reservation of d1, and so many keys with so many paths each.
keys_are() {
	on n1 vxdisk -g data list d1 | awk -v count="$1" -v paths="paths=$2" '{ print }
		$1 == "scsi3pr:" { reserved = $2 == "type=write-exclusive-registrants-only" }
		$1 == "key:" { keys++; good += $3 == paths }
		END { exit !reserved || keys != count || good != count }'
}

# n2 writes one block without a pause, so its region stays dirty and the next write goes straight to the mirrors.
contested_writer_start() {
	on n2 "setsid /share/stamp write /dev/vx/dsk/data/vol1 --volume vol1 --node n2 --from $CONTESTED_BLOCK --count 1 \
		--rate 5 --journal /share/contested.n2.journal >/share/contested.n2.out 2>&1 </dev/null &" &&
		writer_advances n2 contested
}

has_writes_queued() {
	on "$1" "cat /sys/block/sd*/inflight | awk '{ writes += \$2 } END { exit !writes }'"
}

# n2 is paused with a write queued, n1 fences it, and then writes the same block.
fence_paused_writer() {
	check "n1 writes" writer_start n1 data vol1
	check "n2 writes one block again and again" contested_writer_start
	vm cut n2 san1
	vm cut n2 san2
	wait_for 60 "a write of n2 waits in its kernel" has_writes_queued n2
	vm pause n2
	# shellcheck disable=SC2034 # the steps of cluster.sh read it
	NODES=n1
	wait_for 600 "n1 goes on alone" members_are n1 n1
	check "n1 writes again" writer_advances n1 vol1
	wait_for 300 "the dirty regions are resynchronized" volume_in_sync data vol1
	head -c 4096 /dev/urandom >"$STATE/share/newer"
	check "n1 overwrites that block" on n1 \
		"dd if=/share/newer of=/dev/vx/dsk/data/vol1 bs=4k seek=$CONTESTED_BLOCK oflag=direct conv=notrunc,fsync"
}

check_newer_data_stays() {
	check "n1 saw no I/O error" writer_stop n1 vol1
	check "the block has the data of n1" on n1 \
		"dd if=/dev/vx/dsk/data/vol1 bs=4k skip=$CONTESTED_BLOCK count=1 iflag=direct | cmp - /share/newer"
	check "the mirrors are equal on the LUNs" plexes_equal data vol1
}

has_reset_itself() {
	is_off "$1" && grep -aF 'it resets itself' "$STATE/$1/console"
}
