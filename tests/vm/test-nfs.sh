#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A cluster made only of the examples two-nodes-sbd, shared-group and nfs. The NFS server's node loses power while the
# other node writes to the export as a client.
#
#	n1, n2 == LUNs 1 and 2 (group data), LUN 3 (sbd)
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/hangs.sh
. "$VM_DIR/lib/hangs.sh"
ADDRESS=10.91.0.100

files() {
	wc -l <"$STATE/share/files"
}

files_exceed() {
	[ "$(files)" -gt "$1" ]
}

find_server() {
	on n1 crm_resource -Q --locate -r nfs-ip | grep .
}

vm_start 2 --luns 3 --size 400
check "the packages install" install_packages
check "the LUNs are attached" login_iscsi 10.91.2.254
check "the sbd disk is made" on n1 sbd -d "$(lun 3)" -1 20 -4 40 create
check "sbd is configured" configure_sbd "SBD_DEVICE=$(lun 3)"
check "Corosync is configured" configure_corosync
check "Pacemaker has all nodes" start_pacemaker
check "vxha knows the disks" on_all "echo 'disks = /dev/disk/by-id/wwn-*' >>/etc/vxha/vxha.conf; fence_sbd -o metadata"
check "two-nodes-sbd is loaded" load_example two-nodes-sbd "SBD_DEVICE=$(lun 3) SURVIVOR=n1"
wait_for 600 "both nodes join" members_are n1 n1 n2
check "the volume is prepared" on n1 "vxdisk setup $(lun 1) $(lun 2); vxdg -s init data d1=$(lun 1) d2=$(lun 2)
	vxassist -g data make nfs 320m layout=mirror logtype=drl exclusive=on init=active; mkfs.xfs -K /dev/vx/dsk/data/nfs
	mount /dev/vx/dsk/data/nfs /mnt; mkdir /mnt/state; mkdir -m 777 /mnt/export; umount /mnt"
check "shared-group is loaded" load_example shared-group DG=data
check "nfs is loaded" load_example nfs "DG=data VOLUME=nfs DIRECTORY=/srv/nfs CLIENTS=10.91.0.0/24 ADDRESS=$ADDRESS PREFIX_LENGTH=24"
RETRY_PAUSE=5 wait_for 400 "the server runs" find_server
server=$(find_server)
client=$([ "$server" = n1 ] && echo n2 || echo n1)
check "$client mounts the export, and creates files" on "$client" "mount -t nfs4 $ADDRESS:/ /mnt; : >/share/files
	setsid file-load create /mnt /share/files >/share/load 2>&1 & echo \$! >/run/load.pid"
wait_for 300 "it has created 20" files_exceed 20

check "$server loses power" vm off "$server"
wait_for 400 "$client goes on alone" members_are "$client" "$client"
wait_for 600 "the client creates files again" files_exceed $(($(files) + 20))
check "it saw no error" on "$client" 'kill $(cat /run/load.pid)'
check "all acknowledged files are on the volume" on "$client" file-load verify /srv/nfs/export /share/files
wait_for 300 "the mirrors are in sync" on "$client" vxvol -g data verify nfs
