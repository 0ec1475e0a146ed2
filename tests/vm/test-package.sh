#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# What the package does with udev, dpkg and systemd, on two nodes with iSCSI and multipath (vxha-system(7)).
# The parts share one lab, because its start takes longer than most of them. PARTS names some of them.
#
#	n1 ==+== san1, san2 == d1 d2 (data), LUN 3 (free)
#	n2 ==+
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/package-parts.sh
. "$VM_DIR/lib/package-parts.sh"

vm_start 2 --luns 3
cluster_start
check "a shared group is made" make_group data 1 2
check "a mirrored volume is made" make_volume data vol1 16m
check "a volume with a block device is made" make_volume data blk 24m block=on
for part in ${PARTS:-marks stacks upgrade reboot cold_boot}; do
	"part_$part"
done
