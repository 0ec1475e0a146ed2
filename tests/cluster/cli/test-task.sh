#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=shared seconds=23 cpu=6
#
# vxtask while a node does not answer: an attach that ends while vxtask waits for that node is not shown as running, and who is
# waited for has a name.
# Rules: V20.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

runs() {	# runs NODE REGEX
	output_has "ATCOPY/R .*$2" on "$1" vxtask -q list
}

has_mail() {	# has_mail NODE DAEMON: that it has not read
	on "$1" ss -Hxp | awk -v daemon="\"$2\"" '$3 > 0 && index($0, daemon) { found = 1 } END { exit !found }'
}

lab_start 3 --pacemaker --disks 3
story_need volume
check "resyncs are slow" set_resync_delay 1000 $NODES
check "a plex is detached" on a vxplex -g "$GROUP" det vol1-02
check "enough is written for ten windows" on a dd if=/dev/zero of="$DEVICE" bs=1M count=40 oflag=direct conv=notrunc
check "the plex is attached" on a vxplex -g "$GROUP" -b att "$VOLUME" vol1-02
wait_for 20 "it is copied" runs a "PLXATT $VOLUME vol1-02"
check "vxconfigd of node c hangs" lab pause c vxconfigd
on a vxtask -q list >"$WORK/list" 2>&1 &
asked=$!
within 4 "the list is asked for, and waits for c" has_mail c vxconfigd
check "the attach ends meanwhile" set_resync_delay 0 $NODES
wait "$asked" || true
check "... and is not shown as running" not grep ATCOPY "$WORK/list"
check "vxconfigd of node c goes on" lab cont c vxconfigd
wait_for 60 "all is in sync" volume_synced

check "resyncs are slow" set_resync_delay 1000 $NODES
check "a plex is detached" on a vxplex -g "$GROUP" det vol1-02
check "it is written" on a dd if=/dev/zero of="$DEVICE" bs=1M count=200 oflag=direct conv=notrunc
check "the plex is attached" on a vxplex -g "$GROUP" -b att "$VOLUME" vol1-02
wait_for 20 "it is copied" runs a "PLXATT $VOLUME vol1-02"
# A second without the vxiod of another node, and the five in which vxtask waits for its report: nobody is fenced for that.
copier=$(resync_owner)
other=$(others_of "$copier" | tail -n 1)
check "a vxiod hangs for a moment" lab pause "$other" vxiod
wait_for 5 "the copy waits for it" output_has "^task .*node $other" on "$copier" "$IODCTL" query
check "... and vxtask names it" runs "$copier" "waits for node $other"
check "it goes on" lab cont "$other" vxiod
check "the copy is quick" set_resync_delay 0 $NODES
wait_for 60 "all is in sync" volume_synced
