#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Types the recipes of docs/moving-in.md for DRBD, with both ways back, and for LVM. A writer runs while the data is copied.
#
#	LUN 1 (vg0), LUN 3 (vg1) -- n1 -- ring network -- n2 -- LUN 2 (vg0)
#
# Each node has only its own LUNs. Pacemaker runs DRBD and a mount before vxha gets a disk.
# shellcheck disable=SC2016 # the guests expand these
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"
# shellcheck source=tests/vm/lib/settings.sh
. "$VM_DIR/lib/settings.sh" # again, for its 'retry'

PAGE=docs/moving-in.md
PAGE_PROMPT='^(n[12])# (.+)$' PAGE_WAIT_S=600
WITHOUT_NEW_WRITES='/^To keep what was written/,/^Restore Pacemaker/s/.*//'

page_shell() {
	on "$1" "$2"
}

# keep_luns NODE LUN...: they become sda, sdb and so on, and the node loses the others.
keep_luns() {
	on "$1" "for disk in /sys/block/sd*; do echo 1 >\$disk/device/delete; done; udevadm settle
		host=\$(ls /sys/class/iscsi_host)
		for lun in ${*:2}; do echo 0 0 \$lun >/sys/class/scsi_host/\$host/scan; udevadm settle; done"
}

# The logical volume "more" is the room for the recipe of LVM.
prepare_nodes() {
	head -c 256 /dev/urandom >"$STATE/share/authkey"
	keep_luns n1 1 3 && keep_luns n2 2 &&
		on_all 'vgcreate vg0 /dev/sda; lvcreate -y -n r0 -L 128m vg0; lvcreate -y -n more -L 160m vg0
			echo "disks = /dev/vg0/*" >>/etc/vxha/vxha.conf
			install -m 400 /share/authkey /etc/corosync/; mkdir /srv/db /srv/files'
}

# The page calls pcs about 40 times, and each start of it would take 20 s under emulation.
keep_pcs_loaded() {
	cp "$TEST_DIR/prefork/pcs" "$STATE/share/" && on n1 install /share/pcs /usr/local/sbin/
}

# configure_drbd DISK-OF-N2
configure_drbd() {
	cat >"$STATE/share/r0.res" <<-EOF
		resource r0 {
			device /dev/drbd0;
			meta-disk internal;
			disk { c-plan-ahead 0; c-min-rate 0; resync-rate 8M; }
			net { protocol C; ping-timeout 100; timeout 300; ping-int 40; connect-int 40; }
			on n1 { address 10.91.1.1:7788; disk /dev/vg0/r0; }
			on n2 { address 10.91.1.2:7788; disk $1; }
		}
	EOF
	on_all 'cp /share/r0.res /etc/drbd.d/'
}

make_drbd() {
	configure_drbd /dev/vg0/r0 &&
		on_all 'echo "global { usage-count no; } include \"/etc/drbd.d/r0.res\";" >/etc/drbd.conf
			modprobe drbd; drbdadm create-md --force r0; drbdadm up r0' &&
		on n1 'drbdadm wait-connect r0; drbdadm -- --clear-bitmap new-current-uuid r0/0; drbdadm primary r0
			mkfs.ext4 -q -b 4096 /dev/drbd0'
}

manage_drbd() {
	cib_add <<-EOF
		<resources>
		<clone id="r0-clone">
		$(primitive_xml r0 ocf:linbit:drbd drbd_resource=r0 |
			sed 's|</operations>|<op id="r0-promoted" name="monitor" role="Promoted" interval="59s" timeout="120s"/>&|')
		<meta_attributes id="r0-meta">
		<nvpair id="r0-promotable" name="promotable" value="true"/><nvpair id="r0-notify" name="notify" value="true"/>
		</meta_attributes>
		</clone>
		<group id="db">$(primitive_xml db-fs ocf:heartbeat:Filesystem device=/dev/drbd0 directory=/srv/db fstype=ext4)</group>
		</resources>
		<constraints>
		<rsc_order id="db-order" first="r0-clone" first-action="promote" then="db" then-action="start"/>
		<rsc_colocation id="db-with" rsc="db" with-rsc="r0-clone" with-rsc-role="Promoted" score="INFINITY"/>
		</constraints>
		<op_defaults><meta_attributes id="defaults"><nvpair id="timeout" name="timeout" value="120s"/></meta_attributes></op_defaults>
	EOF
}

# is_mounted DIRECTORY DEVICE: sets 'node' to the node that has it.
is_mounted() {
	for node in $NODES; do
		! on "$node" "test \$(mountpoint -d $1) = \$(mountpoint -x \$(realpath $2))" || return 0
	done
	return 1
}

wait_for_drbd_mount() {
	check "DRBD's file system is mounted" retry 300 is_mounted /srv/db /dev/drbd0
}

# add_file DIRECTORY NAME: its checksum is kept outside of the file system.
add_file() {
	on "$node" "dd if=/dev/urandom of=$1/$2 bs=1M count=8 conv=fsync; sha256sum $1/$2 >/share/$2.sum"
}

# file_writer_start DIRECTORY NAME: as writer_start, on a file.
file_writer_start() {
	on "$node" "dd if=/dev/zero of=$1/$2 bs=1M count=16 conv=fsync
		setsid /share/stamp write $1/$2 --volume $2 --node $node --count 4096 --rate 5 --journal /share/$2.$node.journal \
			>/share/$2.$node.out 2>&1 </dev/null & echo \$! >/run/writer.$2" && writer_advances "$node" "$2"
}

# file_writer_end NAME
file_writer_end() {
	writer_advances "$node" "$1" && writer_stop "$node" "$1"
}

# has_data DIRECTORY WRITTEN-FILE FILE...
has_data() {
	on "$node" "echo 1 >/proc/sys/vm/drop_caches; for name in ${*:3}; do sha256sum -c /share/\$name.sum; done
		/share/stamp check $1/$2 --volume $2 --journal /share/$2.*.journal"
}

drbd_is_in_sync() {
	output_has '^UpToDate/UpToDate$' on n1 drbdadm dstate r0
}

# The first 120 MiB hold no metadata of DRBD. The mount may be written meanwhile, so a caller tries again.
drbd_copies_are_equal() {
	local read='bs=1M count=120 iflag=direct status=none | md5sum'

	[ "$(on n1 "dd if=/dev/vg0/r0 $read")" = "$(on n2 "dd if=/dev/vx/dsk/data/db $read")" ]
}

# switch_over FILE...
switch_over() {
	page_run_section $PAGE '2. Switch over'
	check "the volume is mounted" is_mounted /srv/db /dev/vx/dsk/data/db
	check "it has all data" has_data /srv/db during-fill "$@"
}

# go_back SED-SCRIPT FILE...
go_back() {
	page_run_section $PAGE 'The way back' "$1"
	wait_for_drbd_mount
	wait_for 600 "DRBD has copied" drbd_is_in_sync
	check "it has the data" has_data /srv/db during-fill "${@:2}"
	wait_for 120 "its copies are equal" drbd_copies_are_equal
}

start_with_drbd() {
	check "the packages install" install_packages
	check "pcs stays loaded" keep_pcs_loaded
	check "the nodes log in to the array" login_iscsi 10.91.2.254
	check "each node has its own disks" prepare_nodes
	check "Corosync is configured" configure_corosync
	check "Pacemaker has all nodes" start_pacemaker
	check "the power switch is the fence device" add_power_fencing
	check "DRBD has a file system" make_drbd
	check "Pacemaker gets DRBD and the mount" manage_drbd
	wait_for_drbd_mount
	check "it gets a file" add_file /srv/db first
	check "vxha starts beside DRBD" start_vxha
}

test_fill() {
	check "a writer runs" file_writer_start /srv/db during-fill
	page_run_section $PAGE '1. Let DRBD fill a volume'
	wait_for 600 "DRBD has filled the volume" drbd_is_in_sync
	check "the writer has run all the time" file_writer_end during-fill
}

test_back_to_old_data() {
	switch_over first
	check "the volume gets a file" add_file /srv/db given-up
	go_back "$WITHOUT_NEW_WRITES" first
	check "the new file is gone" on "$node" test ! -e /srv/db/given-up
}

test_back_with_new_data() {
	switch_over first
	check "the volume gets a file" add_file /srv/db kept
	go_back '' first kept
}

test_mirror() {
	switch_over first kept
	check "a writer runs" file_writer_start /srv/db during-mirror
	page_run_section $PAGE '3. Mirror the volume'
	check "the writer has run all the time" file_writer_end during-mirror
	check "all data is there" has_data /srv/db during-mirror first kept
	check "the mirrors are equal" on n1 vxvol -g data verify db
}

test_lvm() {
	node=n1
	check "the disk group gets more room" eval 'on_all "vxdisk setup more; vxdisk export more" &&
		on n1 vxdg -g data adddisk more1=more && on n2 vxdg -g data adddisk more2=more'
	check "n1 has a volume group with a file system" on n1 'echo ,96M | sfdisk -q /dev/sdb; udevadm settle
		vgcreate vg1 /dev/sdb1; lvcreate -y -n files -l 100%FREE vg1
		mkfs.ext4 -q -b 4096 /dev/vg1/files; mount /dev/vg1/files /srv/files'
	check "it gets a file" add_file /srv/files old
	check "a writer runs" file_writer_start /srv/files during-pvmove
	page_run_section $PAGE 'From LVM'
	check "n2 has the file system" is_mounted /srv/files /dev/vg1/files
	check "it has all data" has_data /srv/files during-pvmove old
	check "n1 cannot activate it as well" not on n1 'vgchange -ay vg1; test -b /dev/vg1/files'
}

vm_start 2 --luns 3 --size 400
start_with_drbd
test_fill
test_back_to_old_data
test_back_with_new_data
test_mirror
test_lvm
check "no node was fenced" test "$(fence_count)" = 0
