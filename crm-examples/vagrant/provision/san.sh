#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# san.sh - makes this machine the storage server and the quorum server
#
# Each LUN is a sparse file, exported to the nodes by iSCSI on each address in PORTALS. Only what is missing is made.
# shellcheck source=crm-examples/vagrant/provision/lib.sh
. "$(dirname "$0")/lib.sh"
read_settings
files=/var/lib/vxha-lab/luns
configfs=/sys/kernel/config/target
group=/iscsi/$TARGET/tpg1
group_directory=$configfs/iscsi/$TARGET/tpgt_1

# lun_commands NUMBER NAME WWID SIZE
lun_commands() {
	[[ $3 =~ ^36001405[0-9a-f]{25}$ ]] ||
		die "LIO cannot give $2 the WWID $3. Use 36001405 and 25 hexadecimal digits in $SETTINGS."
	# Without write_back a write is in the file before the target acknowledges it.
	compgen -G "$configfs/core/fileio_*/$2" >/dev/null ||
		echo "/backstores/fileio create $2 $files/$2 $4 write_back=false wwn=${3#36001405}"
	[ -d "$group_directory/lun/lun_$1" ] || echo "$group/luns create /backstores/fileio/$2 lun=$1"
}

# Prints the commands of targetcli that make what is missing.
missing_commands() {
	local entry number=0
	[ -d "$group_directory" ] || printf '%s\n' 'set global auto_add_default_portal=false' "/iscsi create $TARGET"
	for entry in "${NODE_NAMES[@]}"; do
		[ -d "$group_directory/acls/${TARGET%:*}:$entry" ] || echo "$group/acls create ${TARGET%:*}:$entry"
	done
	lun_commands 0 sbd "$SBD_DISK" 16M
	for entry in $DISKS; do
		lun_commands $((++number)) "${entry%=*}" "${entry#*=}" 1G
	done
	for entry in $PORTALS; do
		[ -d "$group_directory/np/$entry:3260" ] || echo "$group/portals create $entry"
	done
}

export_luns() {
	local commands
	mkdir -p $files
	# A portal can only be restored when its address is there.
	write_file /etc/systemd/system/rtslib-fb-targetctl.service.d/vxha-lab.conf <<-EOF
		[Unit]
		Wants=network-online.target
		After=network-online.target
	EOF
	enable_units rtslib-fb-targetctl.service
	systemctl start rtslib-fb-targetctl
	commands=$(missing_commands)
	[ -n "$commands" ] || return 0
	targetcli <<<"$commands"$'\n/ saveconfig\nexit'
	echo
	# targetcli succeeds even if a command on its standard input has failed.
	commands=$(missing_commands)
	[ -z "$commands" ] || die "these commands of targetcli have failed: $commands"
}

[ -n "$PORTALS" ] || die "$SETTINGS: set PORTALS to the addresses on which this machine exports the LUNs."
install_packages "${COMMON_PACKAGES[@]}" "${SAN_PACKAGES[@]}"
export_luns
enable_units corosync-qnetd.service
systemctl start corosync-qnetd
sync
say "The LUNs ${DISK_NAMES[*]} and sbd are exported on $PORTALS, and corosync-qnetd runs."
