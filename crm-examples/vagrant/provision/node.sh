#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# node.sh - makes this machine a node: packages, disks, the means of fencing, Corosync and Pacemaker
#
# Run it on each node in the order of NODES, and then cluster.sh on one of them. The cluster has no quorum until all
# nodes are there, and Pacemaker starts no resource until cluster.sh has given it a fence device.
# shellcheck source=crm-examples/vagrant/provision/lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=crm-examples/vagrant/provision/node-vxha.sh
. "$PROVISION/node-vxha.sh"
# shellcheck source=crm-examples/vagrant/provision/node-disks.sh
. "$PROVISION/node-disks.sh"
# shellcheck source=crm-examples/vagrant/provision/node-fencing.sh
. "$PROVISION/node-fencing.sh"
# shellcheck source=crm-examples/vagrant/provision/node-corosync.sh
. "$PROVISION/node-corosync.sh"
read_settings

NODE_INDEX=
for index in "${!NODE_NAMES[@]}"; do
	[ "${NODE_NAMES[index]}" != "${HOSTNAME%%.*}" ] || NODE_INDEX=$index
done
[ -n "$NODE_INDEX" ] || die "$SETTINGS: NODES does not name this machine, ${HOSTNAME%%.*}."
refuse_other_cluster

packages=("${COMMON_PACKAGES[@]}" "${NODE_PACKAGES[@]}")
if [ "$TOOL" = pcs ]; then packages+=("${PCS_PACKAGES[@]}"); else packages+=("${CRM_PACKAGES[@]}"); fi
if [ "$FENCE" = sbd ]; then packages+=("${SBD_PACKAGES[@]}"); else packages+=("${SCSI_PACKAGES[@]}"); fi
install_packages "${packages[@]}"
install_vxha
if is_local; then link_local_disks; else attach_shared_disks; fi
prepare_fencing
configure_corosync
start_cluster
sync
say "Corosync and Pacemaker are enabled and started on ${NODE_NAMES[NODE_INDEX]}."
