#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=240 cpu=70
#
# The manual's pages about two nodes and about moving out are typed as they stand, with the vxha.conf of the package.
#
#	a, b	each has the disk sdb; c joins near the end
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"

PAGE_NODES='a b' CONF=/etc/corosync/corosync.conf
declare -A NUMBER=([a]=1 [b]=2)

runs_on() {	# runs_on NODE: the file system is mounted there, and is moved there if it runs elsewhere
	eventually "$1" 'crm_resource --wait --timeout 10s; crm_resource -r files-fs --locate | grep "is running"' || return
	at "$1" "mountpoint /srv/files || { crm_resource -r files --move --node $1; crm_resource --wait; crm_resource -r files --clear; }" &&
		eventually "$1" 'crm_resource --wait --timeout 10s; mountpoint /srv/files'
}

writes() {	# writes NODE NAME
	at "$1" "mountpoint /srv/files; cd /srv/files; echo $2 >$2; head -c 2M /dev/urandom >$2.data; sha256sum $2.data >$2.sum; sync -f ."
}

has() {	# has NODE NAME...
	at "$1" "cd /srv/files; for name in ${*:2}; do sha256sum -c \$name.sum; done"
}

image_has() {	# image_has NODE IMAGE NAME
	at "$1" "mkdir -p /mnt/image; mount -o loop,nouuid $2 /mnt/image; trap 'umount /mnt/image' EXIT; (cd /mnt/image; sha256sum -c $3.sum)"
}

is_redundant() {
	tasks_ended && eventually a 'vxinfo -r data/files | grep -w full' && at a 'vxvol verify data/files'
}

power_cycle() {	# power_cycle NODE...
	local node

	for node; do
		lab crash "$node" || true # It may be off already.
	done
	for node; do
		lab boot "$node" || return
	done
	eventually "$1" "crm_mon -1 | grep 'Online.* $1 '; stonith_admin --list-registered"
}

all_lose_power() {
	lab crash a && lab crash b && lab crash c && lab boot a && not lab run a pgrep '^vx'
}

# This does what pcs cluster node add does.
enlist_c() {
	local node old

	old=$(lab run a cat $CONF)
	for node in a b c; do
		{
			sed 's/two_node: 1/two_node: 0/; $d' <<<"$old"
			sed -n '/ node {/,/}/ { s/\.1$/.3/; s/name: a/name: c/; s/nodeid: 1/nodeid: 3/; p; /}/q }' <<<"$old"
			echo '}'
		} | lab run $node tee $CONF || return
	done
	at a 'corosync-cfgtool -R; crm_resource -r fence -p pcmk_host_list -v "a b c"' && lab crash c && lab boot c && PAGE_NODES+=' c'
}

# A node's /dev is new at each boot and lacks the loop devices, and its /srv and /mnt are read-only.
lab() {
	LAB=$LAB "$TEST_DIR/lab" "$@" || return
	[[ $1 != boot || $2 == c ]] || disks_name "$2"
}

disks_name() {
	at "$1" "mkdir -p /dev/disk/by-id; ln -s /dev/vxdisk/${1}1 /dev/disk/by-id/wwn-0x500${NUMBER[$1]}
		ln -s /dev/vxdisk/${1}1 /dev/sdb; ln -s /dev/vxdisk/${1}2 /dev/sdc; mount -t tmpfs none /srv; mount -t tmpfs none /mnt
		for n in \$(seq 0 255); do [ -e /dev/loop\$n ] || mknod /dev/loop\$n b 7 \$n; done"
}

lab_start 2 --pacemaker --spare --local-disks 2 --size 512 --encrypt --no-autoboot
for node in $PAGE_NODES; do
	check "node $node has the disks sdb and sdc" disks_name "$node"
done
page_run docs/two-nodes.md
page_run docs/moving-out.md
