#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=111 cpu=50
#
# test-examples-services.sh - the examples of applications, loaded by pcs and crmsh and played by crm_simulate
# shellcheck disable=SC2317 # functions are called by check
set -u
# shellcheck source=tests/ocf/examplelib.sh
. "${0%/*}/examplelib.sh"

members_start() {
	new_cluster 3 && load crm three-nodes && settles && cp "$cib" "$work/three-nodes.xml"
}

standby() {
	crm_attribute --type nodes --node "$1" --name standby --update on
}

# The resources leave a node on which the disk group may no longer run, before that stops.
loses_disk_group() {
	cibadmin --create --scope constraints --xml-text \
		"<rsc_location id=\"ban\" rsc=\"vxdg-data-clone\" node=\"$2\" score=\"-INFINITY\"/>" &&
		settles && in_order "$1 stop on $2, vxdg-data stop on $2" && ! node_of "$1" | grep -x "$2"
}

group_restarts() {
	plays 'Recover vxdg-data n2' --op-inject vxdg-data_monitor_20000@n2=7 &&
		standby n3 && settles && in_order 'vxdg-data stop on n3, vxclust stop on n3'
}

service_fails_over() {
	fails_over "$@" && loses_disk_group "$1" "$(node_of "$1")"
}

# A monitor of the agent crypt reads the volume, so it would fail while I/O waits.
vault_fails_over() {
	equal "recurring monitors of LUKS" "$(value "count(//primitive[@type='crypt']//op[@name='monitor' and @interval!='0s'])")" 0 &&
		service_fails_over vault-vol vault-crypt vault-fs
}

others_stay_mounted() {
	equal policy "$(value "//nvpair[@name='no-quorum-policy']/@value")" freeze &&
		equal colocation "$(value "//rsc_colocation[@rsc='gfs2-clone']/@with-rsc")" vxdg-data-clone &&
		plays 'Fence n3, Stop vxclust n3, Stop vxdg-data n3, Stop dlm n3, Stop gfs2-fs n3' --node-fail n3 &&
		plays 'Start vxclust n3, Start vxdg-data n3, Start dlm n3, Start gfs2-fs n3' --node-up n3 &&
		in_order 'vxdg-data start on n3, dlm start on n3, gfs2-fs start on n3' &&
		loses_disk_group gfs2-fs n2
}

guest_migrates() {
	from=$(node_of guest-web) && standby "$from" && settles &&
		in_order "guest-web migrate_to on $from, guest-web migrate_from on $(node_of guest-web), vxdg-data stop on $from"
}

# The database is restarted first, because its stickiness outweighs the preference.
site_is_lost() {
	crm_resource -r db --meta -p target-role -v Stopped && settles && crm_resource -r db --meta -d target-role && settles &&
		equal "node at first" "$(node_of db-server)" n1 && fails_over db-vol db-fs db-ip db-server &&
		equal "node after the loss" "$(node_of db-server)" n2
}

check "three members start" members_start
example shared-group three-nodes "a failure restarts the group on one node" group_restarts
example file-system shared-group "the file system fails over" service_fails_over files-vol files-fs
example postgresql shared-group "the database fails over" service_fails_over db-vol db-fs db-ip db-server
example nfs shared-group "the server fails over" service_fails_over nfs-vol nfs-fs nfs-server nfs-export nfs-ip
example luks shared-group "the encrypted file system fails over, and no monitor reads LUKS" vault_fails_over
example gfs2 shared-group "the loss of a node unmounts nothing on the others" others_stay_mounted
example libvirt shared-group "the guest migrates before its disk group stops" guest_migrates
example two-sites postgresql "the database moves to the other site" site_is_lost
finish
