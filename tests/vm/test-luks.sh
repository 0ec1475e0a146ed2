#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# crm-examples/luks with its growth, a snapshot and a failover; and GFS2 on a LUKS volume that both nodes have open.
# LUKS and LVM on a volume with the default settings keep the other node out.
#
#	n1 or n2 -- XFS -- dm-crypt -- data/vault --+-- LUNs 1 and 2
#	n1, n2 ---- GFS2 - dm-crypt -- data/shared -+
# shellcheck disable=SC2016 # the guests expand these
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

KEY=/etc/vault.key DSK=/dev/vx/dsk/data
# The usual derivation of the key takes more memory and time than a guest has.
FORMAT="cryptsetup luksFormat -q --pbkdf pbkdf2 --pbkdf-force-iterations 1000 --key-file $KEY"

mounter() {
	local node

	for node in $NODES; do
		! on "$node" mountpoint -q /srv/vault || { echo "$node" && return; }
	done
	return 1
}

# keeps_out NODE VOLUME: that node can neither read nor overwrite the volume.
keeps_out() {
	local command

	for command in 'head -c 4k $v' 'dd if=/dev/zero of=$v bs=4k count=1 conv=notrunc' \
		'dd if=/dev/zero of=${v/dsk/rdsk} bs=4k count=1 conv=notrunc' 'mkfs.ext4 -qF $v'; do
		! on "$1" "v=$DSK/$2; $command >/dev/null" || ! echo "$command has succeeded" || return 1
	done
}

has_files() {	# has_files NAME COUNT
	[ "$(wc -l <"$STATE/share/files.$1")" -ge "$2" ]
}

start_files() {	# start_files NODE DIRECTORY NAME
	on "$1" ": >/share/files.$3; setsid file-load create $2 /share/files.$3 >/share/load.$3 2>&1 & echo \$! >/run/load.$3"
}

vm_start 2 --luns 2 --size 1024
check "the guests have cryptsetup, unless their image is old (vm image --rebuild)" on_all 'command -v cryptsetup'
head -c 64 /dev/urandom >"$STATE/share/key"
check "both nodes have the key" on_all "install -m 400 /share/key $KEY; sync"
check "the packages install" install_packages
check "the nodes get loop devices, which grow in use on every kernel" on_all 'echo "block_driver = loop" >>/etc/vxha/vxha.conf'
check "each node has one path to each LUN" login_iscsi 10.91.2.254
check "Corosync is configured" configure_corosync
check "Pacemaker has all nodes" start_pacemaker
check "the power switch is the fence device" add_power_fencing
check "all nodes join" start_vxha
check "a shared group is made" make_group data 1 2

check "... with the default for new volumes" on n1 vxdg -g data set newvolumes=exclusive

echo "# LVM"
check "a volume is made" make_volume data pv 32m
check "n1 activates a logical volume on it, and writes a text" on n1 "vgcreate one $DSK/pv; lvcreate -y -n lv -L 8m one
	yes LVM | head -c 4k | dd of=/dev/one/lv conv=fsync"
wait_for 60 "the device of n2 becomes read-only" output_has 1 on n2 blockdev --getro $DSK/pv
check "n2 is kept out, although no program has the volume open" keeps_out n2 pv
check "... and cannot activate the logical volume" not on n2 vgchange -ay one
check "n1 deactivates it" on n1 'udevadm settle; vgchange -an one; udevadm settle'
wait_for 120 "n2 activates it, and has the text" on n2 'vgchange -ay one; head -c 3 /dev/one/lv | grep LVM'
check "n2 deactivates it" on n2 'udevadm settle; vgchange -an one'

echo "# the example"
check "a volume is made" make_volume data vault 336m
check "it gets LUKS and XFS" on n1 "$FORMAT $DSK/vault; cryptsetup open --key-file $KEY $DSK/vault vault
	mkfs.xfs -q /dev/mapper/vault; udevadm settle; cryptsetup close vault; udevadm settle"
check "crm-examples/luks is loaded" load_example luks "DG=data VOLUME=vault KEY_FILE=$KEY DIRECTORY=/srv/vault"
wait_for 600 "Pacemaker mounts it" mounter
first=$(mounter)
check "it gets a text" on "$first" 'yes TOP-SECRET | head -c 1M >/srv/vault/text; sync -f /srv/vault'
check "... which is not on the LUNs" not grep -c TOP-SECRET "$(lun_file 1)" "$(lun_file 2)"
check "the other node is kept out" keeps_out "$([ "$first" = n1 ] && echo n2 || echo n1)" vault
check "it grows in use" on "$first" "vxassist -g data growby vault 64m; udevadm settle; cryptsetup resize --key-file $KEY vault
	xfs_growfs /srv/vault; test \$(df -m --output=size /srv/vault | tail -n 1) -gt 300"
check "a snapshot is taken while the file system is frozen" on "$first" 'echo late >/srv/vault/late
	fsfreeze -f /srv/vault; vxsnap -g data make source=vault/newvol=snap/cachesize=64m; fsfreeze -u /srv/vault'
wait_for 120 "it has a device" on "$first" "test -b $DSK/snap"
check "it opens with the same key, and has the files" on "$first" "cryptsetup open --key-file $KEY $DSK/snap snap; mkdir -p /mnt/snap
	mount -o nouuid /dev/mapper/snap /mnt/snap; cmp /mnt/snap/text /srv/vault/text; grep late /mnt/snap/late
	umount /mnt/snap; udevadm settle; cryptsetup close snap; udevadm settle"
wait_for 60 "it is removed" on "$first" vxedit -g data -rf rm snap

echo "# GFS2"
check "a shared volume is made" make_volume data shared 144m exclusive=off
check "DLM is added" eval "on_all 'cd /usr/lib/x86_64-linux-gnu; [ -e libstonithd.so.26 ] || ln -s libstonithd.so.56 libstonithd.so.26' &&
	add_clone - dlm ocf:pacemaker:controld && retry 600 runs_everywhere dlm"
check "the volume gets LUKS" on n1 "$FORMAT $DSK/shared"
check "both nodes open it" on_all "cryptsetup open --key-file $KEY $DSK/shared shared"
check "it gets GFS2" on n1 'mkfs.gfs2 -O -K -p lock_dlm -t lab:shared -j 2 -J 8 /dev/mapper/shared'
check "both nodes mount it" on_all 'mkdir -p /mnt/shared; mount -t gfs2 /dev/mapper/shared /mnt/shared'
check "both append to one file under flock" on_all 'file-load append /mnt/shared/log 15 lock >/share/appended.$HOSTNAME'
check_is "no record is lost" $(($(cat "$STATE"/share/appended.n? | paste -sd +))) \
	"$(on n1 "grep -E '^n[0-9] [0-9]{12}\$' /mnt/shared/log | sort -u | wc -l")"

echo "# a power loss"
check "files are written to both file systems" eval \
	"start_files n1 /mnt/shared n1 && start_files n2 /mnt/shared n2 && start_files $first /srv/vault vault"
wait_for 600 "each writer has made 20" eval 'has_files n1 20 && has_files n2 20 && has_files vault 20'
vm off "$first"
NODES=$(tr ' ' '\n' <<<"$NODES" | grep -vx "$first")
wait_for 600 "the other node mounts the XFS" on "$NODES" mountpoint /srv/vault
check "it has every acknowledged file, and the new size" on "$NODES" 'file-load verify /srv/vault /share/files.vault
	test $(df -m --output=size /srv/vault | tail -n 1) -gt 300'
wait_for 600 "it goes on in the GFS2" has_files "$NODES" $(($(wc -l <"$STATE/share/files.$NODES") + 10))
check "... which has the acknowledged files of both nodes" on "$NODES" "kill \$(cat /run/load.$NODES)
	for node in n1 n2; do file-load verify /mnt/shared /share/files.\$node; done"
wait_for 120 "the GFS2 is unmounted" on "$NODES" umount /mnt/shared
check "fsck finds nothing" on "$NODES" fsck.gfs2 -n /dev/mapper/shared
