#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# cluster.sh - configures fencing and vxha in Pacemaker, and makes the group data with the mirrored volume vol1
#
# Run it on one node, after node.sh has run on all. What exists already is left as it is.
# shellcheck source=crm-examples/vagrant/provision/lib.sh
. "$(dirname "$0")/lib.sh"
read_settings
# shellcheck source=crm-examples/vagrant/provision/cluster-pcs.sh
. "$PROVISION/cluster-$TOOL.sh"

has_resource() { cibadmin --query --xpath "//primitive[@id='$1']" >/dev/null 2>&1; }

all_online() {
	[ "$(crm_mon --output-as=xml | grep -c '<node name=.* online="true"')" = ${#NODE_NAMES[@]} ] &&
		[ "$(crm_node --quorum)" = 1 ]
}

# The group gets the first three disks. vxdisk setup refuses a disk that holds anything else.
make_san_group() {
	local disk members=()
	for disk in "${DISK_NAMES[@]:0:3}"; do
		vxdisk setup "/dev/mapper/$disk"
		members+=("$disk=/dev/mapper/$disk")
	done
	vxdg -s init data "${members[@]}"
}

# The group gets the first disk of each node. The other nodes know an exported disk as HOST_DISK.
make_local_group() {
	local index node device disk=${DISK_NAMES[0]} members=()
	for index in "${!NODE_NAMES[@]}"; do
		node=${NODE_NAMES[index]} device=$disk
		[ "$node" = "${HOSTNAME%%.*}" ] || device=${node}_$disk
		on "${NODE_ADDRESSES[index]}" "vxdisk setup $disk && vxdisk export $disk"
		wait_for 60 "the disk $disk of $node (see vxdisk list)" vxdisk list "$device"
		members+=("$node-$disk=$device")
	done
	vxdg -s -o fss init data "${members[@]}"
}

make_group() { vxdg list data >/dev/null 2>&1 || "make_${STORAGE}_group"; }

make_volume() {
	vxprint -g data vol1 >/dev/null 2>&1 || vxassist -g data make vol1 200m layout=mirror nmirror=2 logtype=drl
}

say "Waiting for all nodes to be online."
wait_for 240 "Pacemaker to have quorum and all nodes online (see crm_mon -1 and corosync-quorumtool)" all_online
if ! has_resource vxclust; then
	say "Configuring fencing ($FENCE) and vxclust with $TOOL."
	describe_fence_device
	configure_membership
fi
wait_for 300 "all nodes to join (see crm_mon -1 and vxclustadm nodestate)" all_joined
if ! has_resource vxdg-data; then
	say "Making the disk group data and the volume vol1."
	make_group
	make_volume
	configure_group
fi
wait_for 200 "vxdg-data to start on all nodes (see crm_mon -1)" runs_everywhere vxdg-data-clone
connect_tool
crm_mon -1
vxprint -g data -ht
