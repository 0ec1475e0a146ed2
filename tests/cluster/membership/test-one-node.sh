#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=70 cpu=25
#
# A cluster whose node list has one node does all that a larger one does, grows to two nodes, and shrinks back.
# knet has no links then, so vxclustd asks Corosync for the node's own addresses (R37). data_link names the second one.
#
#	a, and the spare machine b		data: the exported disks a1, a2 and later b1		san: d1 and d2
# shellcheck disable=SC2016 # the nodes expand these
LOCAL=1
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES=a RAW=/dev/vx/rdsk CONF=/etc/corosync/corosync.conf

fill() {	# fill NODE: writes new random bytes to both volumes
	head -c 8M /dev/urandom >"$WORK/data"
	on "$1" sh -ec "for group in data san; do
		dd if=$WORK/data of=$RAW/\$group/vol1 bs=1M oflag=direct conv=notrunc,nocreat,fsync; done"
}

has_data() {	# has_data NODE
	on "$1" sh -ec "cmp $WORK/data $RAW/data/vol1; cmp $WORK/data $RAW/san/vol1"
}

serves() {	# serves NODE
	wait_for 150 "node $1 has the data" has_data "$1"
	wait_for 90 "... and Pacemaker has started all resources" on "$1" crm_resource --wait --timeout 10s
}

has_only_one_warning() {
	on a sh -c 'vxstatus --json || true' | jq .problems | tee /dev/stderr |
		json_is 'length == 1 and (.[0] | tostring | contains("All mirrors of volume data/vol1 depend on host a"))'
}

is_healthy() {
	wait_for 60 "vxstatus warns only that the exported mirrors are on one host" has_only_one_warning
	check "vxdctl check passes" on a vxdctl check
}

link_address() {	# link_address NUMBER: of node a
	on a getent ahostsv4 "$(on a corosync-cmapctl -g "nodelist.node.0.ring$1_addr" | sed 's/.* = //')" | awk 'NR == 1 { print $1 }'
}

listens_for_data() {	# listens_for_data [NUMBER]: node a listens on that link, or on link 1, and on no other
	local address

	address=$(link_address "${1:-1}")
	[ "$(on a ss -Hltn 'sport = 10810' | tee /dev/stderr | awk '{ print $4 }')" = "$address:10810" ]
}

power_cycle() {
	inject "node a loses power" lab crash a
	check "... and boots" lab boot a
	serves a
}

# These two do what pcs cluster node add and remove do. The lab has no pcsd.
list_add() {
	on a cat $CONF >"$WORK/one.conf"
	{
		sed 's/two_node: 0/two_node: 1/; $d' "$WORK/one.conf"
		sed -n '/ node {/,$ { s/\.1$/.2/; s/name: a/name: b/; s/nodeid: 1/nodeid: 2/; p }' "$WORK/one.conf"
	} >"$WORK/two.conf"
	on b cp "$WORK/two.conf" $CONF && on a sh -ec "cp $WORK/two.conf $CONF; corosync-cfgtool -R"
}

list_remove() {
	on a sh -ec "cp $WORK/one.conf $CONF; corosync-cfgtool -R"
}

lab_start 1 --pacemaker --spare --disks 2 --local-disks 2 --size 128 --encrypt --no-autoboot
for node in a b; do
	check "node $node is configured" on $node sh -c "$CONFIGURE && echo 'data_link = 1' >>/etc/vxha/vxha.conf"
done

echo "# one node"
check "the shipped example is loaded" load_example pcs local-disks
wait_for 150 "node a is the master" role_is a MASTER
check "it exports its disks" disks_set_up a1 a2
wait_for 30 "a group is made of them" on a vxdg -s -o fss init data a1 a2 newvolumes=shared
check "... and another of shared disks" on a sh -ec 'vxdisk setup d1 d2; vxdg -s init san d1 d2 newvolumes=shared'
check "each gets a mirrored volume" on a sh -ec 'vxassist -g data make vol1 8m layout=mirror logtype=drl mirror=disk
	vxassist -g san make vol1 8m layout=mirror logtype=drl'
for group in data san; do
	check "the group $group becomes a resource" load_example pcs shared-group DG=$group
done
wait_for 90 "the volumes take data" fill a
serves a
wait_for 30 "vxiod listens on the link of data_link" listens_for_data
check "a snapshot has the data" on a sh -ec "vxsnap -g data make source=vol1/newvol=snap/cachesize=8m; cmp $WORK/data $RAW/data/snap"
check "... and is removed" on a vxassist -g data remove volume snap
check "a backup equals the volume" on a sh -ec "mkdir $WORK/backups; vxbackup -g san make $WORK/backups vol1
	vxbackup -o compare verify $WORK/backups"
is_healthy
check "the node goes to standby" set_standby a a on
wait_for 90 "... and its daemons end" not on a pgrep -x 'vxiod|vxconfigd|vxclustd'
check "it comes back" set_standby a a off
serves a
power_cycle

echo "# two nodes"
NODES='a b'
check "node b is added to the node list" list_add
inject_now "... and boots" eval 'lab crash b && lab boot b'
serves b
check "it exports a disk" disks_set_up b1
wait_for 30 "... which joins the group" on a vxdg -g data adddisk b1=b_b1
check "... and gets a mirror" on a vxassist -g data mirror vol1 host:b
check "node b writes" fill b
check "node a reads that" has_data a
check "the mirrors are equal on the disks" on a "$TREE/tests/tools/plexcmp" data vol1

echo "# one node again"
check "the disk of b leaves the group" on a sh -ec "vxassist -g data remove mirror vol1 '!b1'
	vxassist -g data remove log vol1 '!b1'; vxdg -g data rmdisk b1"
check "node b goes to standby" set_standby a b on
wait_for 90 "... and its daemons end" not on b pgrep -x 'vxiod|vxconfigd|vxclustd'
inject "it stops Pacemaker" lab kill b pacemakerd TERM
wait_for 60 "... in order" not on b pgrep -x pacemakerd
inject_now "it is switched off" lab crash b
NODES=a
check "it is removed from the node list" list_remove
wait_for 30 "... and from Pacemaker" on a crm_node -R b --force
check "node a writes with its old node list" fill a
check "... and still listens" listens_for_data
check "it reads the list again" on a vxclustadm reinit
check "... and writes" fill a
wait_for 30 "... and still listens" listens_for_data
is_healthy
check "no resource has failed" not output_has returned failed_operations a
check "link 1 gets a host name in place of its address" on a sh -ec "
	sed -i '/ring1_addr/d; s/ring0_addr: .*/ring0_addr: $(link_address 1)\n ring1_addr: a/' $CONF; sync"
power_cycle
wait_for 30 "vxiod listens on the address of that name" listens_for_data
is_healthy

echo "# the transport udpu, which has one link and no encryption"
check "Corosync is configured for it" on a sh -ec "sed -i '/ring1_addr/d; s/: knet/: udpu/; s/\(crypto_[a-z]*\):.*/\1: none/' $CONF
	sed -i /data_link/d /etc/vxha/vxha.conf; sync"
power_cycle
wait_for 30 "vxiod listens on that link" listens_for_data 0
check "no daemon has crashed" on a sh -c '! ls /var/lib/vxha/*.blackbox'
