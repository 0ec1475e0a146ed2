#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=12 cpu=2
#
# vxiod and vxdctl check say which driver makes the block devices, and why. The one node has no ublk in its /dev.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

start_with() {	# start_with DRIVER
	on a sh -c "vxclustadm daemons --stop && echo 'block_driver = $1' >/etc/vxha/vxha.conf && vxiod"
}

finds() {	# finds REGEX: the status and the text of the finding
	on a sh -c 'vxdctl --json check || true' |
		jq -r '.findings[] | select(.id == "kernel.block_driver") | [.[] | strings] | join(" ")' | tee /dev/stderr | grep -E "$1"
}

lab_start 1 --disks 1 --size 16
check "vxiod starts with auto" start_with auto
reason='/dev/ublk-control does not exist'
vxiod_has_io_uring a || reason='ublk needs io_uring'
check "the check says why it has chosen loop devices" finds "ok.*made by loop, because $reason"
wait_for 10 "so does the log" on a grep -r "made by loop, because $reason" /var/log/vxha
check "vxiod starts with loop" start_with loop
check "that choice needs no reason" finds 'ok.*made by loop\.'
check "vxiod starts with ublk" start_with ublk
check "the check reports an error" finds 'error.*no block devices: vxha.conf says block_driver = ublk'
check "... and a remedy" finds 'Set block_driver = auto in vxha.conf, and restart vxiod'
# Remedy: kernel.block_driver: Set block_driver = auto
check "vxiod starts with auto again" start_with auto
check "... which ends the error" finds 'ok.*made by loop'
