#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=439 cpu=128
#
# "Coming from Serviceguard" and the pages of crm-examples/procedures are typed as they stand, while nodes write.
# No writer on a surviving node sees an error, and no acknowledged write is lost.
# In the last page a node that corosync.conf did not list joins, and uses the volume.
#
#	a (master), b, c with Pacemaker; d is a spare machine		data: d1 d2 with the mirrors of vol1, and d3
# Rules: R6, R12, R22, T22, V6.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"
PAGE_PROMPT='^(all|[a-d]|)# (.+)$'
DEVICE=/dev/vx/rdsk/data/vol1
STAMP=$PAGE_TREE/build/tests/stamp
CONF=/etc/corosync/corosync.conf
JOURNALS=$PAGE_TREE/build/lab/$LAB/journals # all nodes see the tree

# ---- Writers: node N writes every fourth block ----

writer_starts() {
	local earlier=abcd

	earlier=${earlier%"$1"*}
	touch "$JOURNALS/$1"
	at "$1" "setsid -f $STAMP write $DEVICE --node $1 --volume vol1 --count 4096 --step 4 --phase ${#earlier} --random --rate 20 \
		--journal $JOURNALS/$1 </dev/null >/var/log/stamp 2>&1" && writer_advances "$1"
}

journal_exceeds() {
	[ "$(stat -c %s "$JOURNALS/$1")" -gt "$2" ]
}

writer_advances() {
	poll "$PAGE_WAIT_S" - journal_exceeds "$1" $(($(stat -c %s "$JOURNALS/$1") + 256)) || ! at "$1" 'cat /var/log/stamp'
}

writers_start() {
	local node

	for node; do
		check "node $node writes" writer_starts "$node"
	done
}

# A writer ends at its first I/O error.
writers_stop() {
	local node

	for node; do
		check "node $node still writes, so it saw no error" writer_advances "$node"
		lab kill "$node" stamp TERM
		check "... and stops" eventually "$node" '! pidof stamp'
	done
}

writes_are_intact() {
	check "node $1 reads every acknowledged write" at "$1" "$STAMP check $DEVICE --volume vol1 $(printf ' --journal %s' "$JOURNALS"/*)"
}

# The next writers begin on an empty volume.
writes_forget() {
	rm "$JOURNALS"/*
	check "the volume is cleared" at a "dd if=/dev/zero of=$DEVICE bs=1M count=16 conv=nocreat,notrunc,fsync"
}

# ---- Words for the pages ----

has_left() {
	eventually a "vxclustadm nidmap | grep '^$1 .*Out of Cluster'; crm_resource --wait --timeout 10s"
}

loses_with_its_fence_device() {
	at a 'crm_resource -r fence --meta -p target-role -v Stopped; crm_resource --wait' && at "$1" "rm $CONF" &&
		lab crash "$1" && eventually a "vxclustadm nodestate | grep ^reconfig:; crm_mon -1 | grep 'Node $1: UNCLEAN'"
}

# The lab starts the cluster only at a boot.
restarts() {
	lab crash "$1" && lab boot "$1"
}

# empty NODE: a node that has booted without corosync.conf forgets all that it knew.
empty() {
	eventually "$1" 'rm -rf /var/lib/vxha /var/lib/corosync/* /var/lib/pacemaker/cib/*'
}

copy_corosync_conf() {
	lab run a cat "$CONF" | lab run "$1" tee "$CONF"
}

reinstall() {
	empty "$1" && copy_corosync_conf "$1" && restarts "$1"
}

# What pcs and crmsh do with their daemons or ssh.
enlist() {
	local node

	at "$1" '! pidof corosync' && at a "! grep 'name: $1\$' $CONF" || return
	lab run a tar -C /etc -c vxha luns | lab run "$1" tar -C /etc -x || return
	at a "sed -i '\$ s/}/    node {\n        ring0_addr: $(lab run a awk -v name="$1" '$2 == name { print $1 }' /etc/hosts)\n\
        name: $1\n        nodeid: 4\n    }\n}/' $CONF" || return
	for node in b c "$1"; do
		copy_corosync_conf "$node" || return
	done
	at a 'corosync-cfgtool -R' && restarts "$1" && PAGE_NODES+=" $1"
}

# All nodes lose power, and return as an empty cluster with another name. Node a keeps the saved files.
rebuild_cluster() {
	local node

	lab autoboot off
	for node in $PAGE_NODES; do
		at "$node" "mv $CONF $CONF.old" || return
	done
	for node in $PAGE_NODES; do
		lab crash "$node" || return
	done
	for node in $PAGE_NODES; do
		lab boot "$node" && empty "$node" && at "$node" "sed 's/cluster_name: .*/cluster_name: recovery/' $CONF.old >$CONF" &&
			lab crash "$node" || return
	done
	for node in $PAGE_NODES; do
		lab boot "$node" || return
	done
	eventually a 'crm_mon -1 | grep -F "Online: [ a b c ]"; crm_mon -1 | grep "No active resources"'
}

for program in crm jq; do
	command -v $program >/dev/null || skip "$program is not installed"
done
page_cluster_start --spare
mkdir "$JOURNALS"
check "the group and the volume of the pages" at a 'vxdisk setup lun1 lun2 lun3
	vxdg -s init data d1=lun1 d2=lun2 d3=lun3
	vxassist -g data make vol1 16m layout=mirror logtype=drl exclusive=off d1 d2'
check "the group is a resource" at a "sh $PAGE_TREE/crm-examples/10-vxclust-demo.pcs.sh data"
check "... and is started" all_joined

page_run docs/from-serviceguard.md

writers_start a
page_run crm-examples/procedures/rolling-upgrade.md
writers_start b
page_run crm-examples/procedures/replace-node.md
writers_start c
check "node a has written all along" writer_advances a
check "node b has written all along" writer_advances b
page_run crm-examples/procedures/disaster-recovery.md
writes_are_intact b
writes_forget

writers_start a b c
page_run crm-examples/procedures/add-node.md
writers_stop a b c
writes_are_intact a
check "node d boots" lab boot d
check "... and has the volume again" eventually d "test -e $DEVICE"
writes_are_intact d
check "the resync ends" tasks_ended
check "the mirrors are in sync" at d 'vxvol -g data verify vol1'
