# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# scsilib.sh - replaces the power switch of the nodes a, b and c by a fence_scsi that only reports success

agent_install() {
	local node

	for node in $NODES; do
		on "$node" sh -ec 'mkdir /run/agent; cat >/run/agent/fence_scsi; chmod +x /run/agent/fence_scsi
			mount -t overlay -o lowerdir=/run/agent:/usr/sbin agent /usr/sbin' <<-'END' || return 1
			#!/bin/sh
			grep -q action=metadata || exit 0
			exec fence_vxlab -o metadata
		END
	done
}

devices_replace() {
	on a cibadmin --create --scope resources --xml-text '
		<primitive id="scsi" class="stonith" type="fence_scsi"><instance_attributes id="scsi-a">
		<nvpair id="scsi-hosts" name="pcmk_host_list" value="a b c"/>
		<nvpair id="scsi-devices" name="devices" value="/dev/vxdisk/d1"/>
		</instance_attributes></primitive>' &&
		on a crm_resource --resource fence --meta --set-parameter target-role --parameter-value Stopped
}

only_scsi_fences() {
	[ "$(on a stonith_admin --list c | grep -xE 'fence|scsi' | xargs)" = scsi ]
}
