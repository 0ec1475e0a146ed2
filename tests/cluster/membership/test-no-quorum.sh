#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=110 cpu=35
#
# R55: with no-quorum-policy=stop, the nodes are cut off from each other while a file system is written. Pacemaker stops it
# without a failed stop. When the network is back, it runs again and nobody is fenced.
#
#	a, b, c with Pacemaker: a writer -> ext4 -> /dev/vx/dsk/data/fs on a
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

is_mounted() {
	on a grep ' /mnt ' /proc/mounts
}

has_stopped_everything() {
	controller_is_idle a && not on a cibadmin --query --xpath \
		"//node_state[@uname='a']//lrm_resource[@provider]/lrm_rsc_op[contains(@id,'_last_0') and (@operation='start' or @op-status='-1')]"
}

lab_start 3 --pacemaker --disks 3
story_need group
check "a file system is made" on a sh -ec "vxassist -g data make fs 32m layout=mirror logtype=drl exclusive=on init=active
	mkfs.ext4 -q /dev/vx/dsk/data/fs"
check "the disk group is a resource" load_example crm shared-group DG=data
check "the service is configured" on a crm -F configure load update - <<'END'
primitive vol ocf:vxha:vxvol params diskgroup=data volume=fs op stop timeout=120s
primitive fs ocf:heartbeat:Filesystem params device=/dev/vx/dsk/data/fs directory=/mnt fstype=ext4 op stop timeout=60s
group service vol fs
order after-data Mandatory: vxdg-data-clone service
colocation with-data inf: service vxdg-data-clone
location on-a service inf: a
property no-quorum-policy=stop
END
wait_for 60 "it runs on a" is_mounted
check "a writer runs" on a sh -ec 'echo kept >/mnt/file; sync /mnt/file /mnt
	setsid sh -c "while date >>/mnt/log; do sync /mnt/log; sleep 0.2; done" </dev/null >/dev/null 2>&1 &'
inject "the network fails" eval 'lab cut b & lab cut c; wait $!'
wait_for 60 "a aborts" on a grep 'aborts: quorum is lost' /var/log/vxha/vxclustd.log
wait_for 60 "Pacemaker stops everything there" has_stopped_everything
check "... with no failed stop" not output_has 'stop on' failed_operations a
check "the network is back" eval 'lab heal b && lab heal c'
wait_for 150 "the service runs again" is_mounted
check "... with its data" on a grep kept /mnt/file
wait_for 60 "all nodes are members" all_members
check_is "nobody was fenced" 0 "$(fenced_sum)"
