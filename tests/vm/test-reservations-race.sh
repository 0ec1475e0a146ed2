#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# fence_scsi reports successes that protect nothing: after a node has left Corosync's list (R26), and when a fenced
# node fences the other one in turn (R28). The second needs fence-agents 4.13, and so Debian 13.
#
#	n1 --+-- san1 -- d1 d2
#	n2 --+
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/reservations.sh
. "$VM_DIR/lib/reservations.sh"

has_finding() {
	on n1 'vxdctl --json check || true' | jq -e --arg id "$1" '.. | objects | select(.id == $id and .status != "ok")'
}

set_key_value() {
	on n1 "crm_resource --resource scsi --set-parameter key_value --parameter-value $1; crm_resource --wait --timeout 900s"
}

vm_start 2 --luns 2
check "the packages install" install_packages
check "each LUN has one path" login_iscsi 10.91.2.254
tools_install
check "Corosync is configured" configure_corosync
check "... with a third node in the first place" on_all "sed -i -e '/two_node/d' \
	-e 's/^nodelist {/&\nnode {\nname: n3\nnodeid: 3\nring0_addr: 10.91.1.3\n}/' /etc/corosync/corosync.conf"
check "Pacemaker has the two others" start_pacemaker
check "fence_scsi is the fence device, with keys by place" add_key_fencing fence_scsi "NODES='n1 n2 n3'" \
	'sg_persist_path=/share/sg_persist'
check "... by place" set_key_value id
check "both nodes join" start_vxha
check "a shared group is made" make_group data 1 2
check "a mirrored volume is made" make_volume data vol1 20m
check "the reservations cover it" output_has 'cover 2 of 2 disks' on n2 vxclustadm coverage
expect "vxdctl check warns of such keys" has_finding fencing.keys

check "the third node is removed" on_all 'cp /share/corosync.conf /etc/corosync/'
check "Corosync reads its list again" on n1 'corosync-cfgtool -R; crm_node --force --remove n3'
wait_for 120 "the shifted keys cover nothing" output_has 'key_value=hash' on n1 '! vxclustadm coverage'
check "the keys are made from the names" set_key_value hash
wait_for 600 "both nodes have the group again" runs_everywhere vxdg-data
wait_for 120 "the reservations cover it again" output_has 'cover 2 of 2 disks' on n2 vxclustadm coverage

on n1 'dpkg --compare-versions "$(dpkg-query -W -f \${Version} fence-agents-common)" ge 4.13' 2>/dev/null ||
	skip "the fence_scsi of this release lets no fenced node fence"
expect "vxdctl check reports the race" has_finding fencing.race
check "n1 is the master" on n1 'vxclustadm setmaster n1 || vxdctl -c mode | grep MASTER'
check "n1 writes" writer_start n1 data vol1
vm pause n2
vm cut n2 ring
wait_for 600 "n1 fences n2, and goes on alone" members_are n1 n1
check "n1 writes again" writer_advances n1 vol1
check "n1 saw no I/O error" writer_stop n1 vol1
vm resume n2
wait_for 600 "n2 fences n1 in turn" on n2 'stonith_admin --history n1 | grep -i "successful\|succeeded"'
wait_for 300 "... but aborts" on n2 'grep "aborts: .*this node was fenced" /var/log/vxha/vxclustd.log'
check "n2 has never gone on alone" not on n2 "grep 'members=1 .*leavers=1' -A 30 /var/log/vxha/vxclustd.log | grep ' runs: '"
check "the mirrors are equal on the LUNs" cmp -i $((33 << 20)) -n $((20 << 20)) "$(lun_file 1)" "$(lun_file 2)"
