#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# sbd with a watchdog alone is the only fencing. A node whose kernel, vxclustd, Corosync or Pacemaker hangs resets
# itself before the other goes on.
#
#	qnetd -- n1, n2 == LUNs 1 and 2
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/hangs.sh
. "$VM_DIR/lib/hangs.sh"

vm_start 2 --luns 2
check "the packages install" install_packages
check "each LUN has a map with two paths" attach_luns
# sbd trusts a quorum device only if the watchdog outlasts its sync_timeout of 30 s.
check "sbd is configured" configure_sbd SBD_WATCHDOG_TIMEOUT=35
check "Corosync is configured with a quorum device" configure_corosync --qdevice
check "the quorum device starts with Corosync" on_all 'systemctl -q add-wants corosync.service corosync-qdevice.service; sync'
check "Pacemaker has all nodes" start_pacemaker
check "Pacemaker relies on the watchdog" on n1 'crm_attribute --name stonith-timeout --update 90s
	crm_attribute --name stonith-watchdog-timeout --update 70s'
check "all nodes join" start_vxha
check "a shared group is made" make_group data 1 2
check "a mirrored volume is made" make_volume data vol1 16m
expect "vxdctl check finds the node fit" on n1 vxdctl check

check_hangs vxclustd kernel corosync 'pacemaker.*'
