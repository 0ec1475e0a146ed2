#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# sbd with a disk is the only fencing. A node whose Corosync or kernel hangs is reset before the other goes on.
#
#	n1, n2 == LUNs 1 and 2 (group data), LUN 3 (sbd)
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/hangs.sh
. "$VM_DIR/lib/hangs.sh"

vm_start 2 --luns 3
check "the packages install" install_packages
check "each LUN has a map with two paths" attach_luns
check "the sbd disk is made" on n1 sbd -d "$(lun 3)" -1 20 -4 40 create
check "sbd is configured" configure_sbd "SBD_DEVICE=$(lun 3)"
check "Corosync is configured" configure_corosync
check "Pacemaker has all nodes" start_pacemaker
check "fencing may take as long as sbd waits" on n1 crm_attribute --name stonith-timeout --update 180
check "the disk is the fence device" add_fence_device sbd fence_sbd "devices=$(lun 3)" power_timeout=90
check "all nodes join" start_vxha
expect "vxdisk refuses the sbd disk" not on n1 vxdisk setup "$(lun 3)"
check "a shared group is made" make_group data 1 2
check "a mirrored volume is made" make_volume data vol1 16m
expect "vxdctl check finds the node fit" on n1 vxdctl check

check_hangs corosync kernel
