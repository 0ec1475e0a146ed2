# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # other files read the lists
#
# packages.sh - the Debian packages of each role in the release $SUITE, apart from those that vxha depends on

COMMON_PACKAGES=(openssh-client openssh-server)
SAN_PACKAGES=(targetcli-fb dbus corosync-qnetd)
NODE_PACKAGES=(corosync corosync-qdevice pacemaker pacemaker-cli-utils resource-agents
	open-iscsi multipath-tools sg3-utils nftables)
PCS_PACKAGES=(pcs)
CRM_PACKAGES=(crmsh)
# Debian 12 has all fence agents in one package.
if [ "$SUITE" = bookworm ]; then
	SBD_PACKAGES=(sbd fence-agents)
	SCSI_PACKAGES=(watchdog fence-agents)
else
	SBD_PACKAGES=(sbd fence-agents-sbd)
	SCSI_PACKAGES=(watchdog fence-agents-mpath)
fi
