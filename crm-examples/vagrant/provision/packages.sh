# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # other files read the lists
#
# packages.sh - the Debian packages of each role, apart from those that vxha's own package depends on

COMMON_PACKAGES=(openssh-client openssh-server)
SAN_PACKAGES=(targetcli-fb dbus corosync-qnetd)
NODE_PACKAGES=(corosync corosync-qdevice pacemaker pacemaker-cli-utils resource-agents fence-agents
	open-iscsi multipath-tools sg3-utils nftables)
SBD_PACKAGES=(sbd)
SCSI_PACKAGES=(watchdog)
PCS_PACKAGES=(pcs)
CRM_PACKAGES=(crmsh)
