#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The commands of docs/from-serviceguard.md and crm-examples/procedures that need pcsd, systemd or a quorum device.
# n1 plays the pages' node a, and n2 plays c and d.
#
#	n1 --+-- ring, qnetd, d1
#	n2 --+
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

# types COMMAND [MORE]: n1 types a command that $PAGE shows for node a. MORE is appended: options for the lab, or a check of the output.
types() {
	check "$PAGE: a# $1" types_quietly "$@"
}

types_quietly() {
	grep -xF "    a# $1" "$TREE/$PAGE" && on n1 "$(sed -E 's/ [cd]( |$)/ n2\1/' <<<"$1") ${2:-}"
}

starts_at_boot() {
	on_all "[ \"\$(SYSTEMCTL_SKIP_SYSV=1 systemctl is-enabled corosync pacemaker | uniq)\" = $1 ]"
}

LOGIN='-u hacluster -p lab-password'
PATIENTLY=--request-timeout=600 # under emulation, pcsd needs more than a minute to enable or disable units

vm_start 2 --luns 1 --size 64
check "the packages install" install_packages
check "the nodes log in" login_iscsi 10.91.2.254
check "Corosync is configured" configure_corosync --qdevice
check "Pacemaker has all nodes" start_pacemaker
check "the power switch is the fence device" add_power_fencing
check "all nodes join" start_vxha
check "pcsd runs" on_all 'echo hacluster:lab-password | chpasswd; systemctl start pcsd'
wait_for 300 "pcs knows both nodes" on n1 "pcs host auth n1 n2 $LOGIN"

PAGE=docs/from-serviceguard.md
types 'pcs quorum status' '| grep "Qdevice$"'
types 'pcs quorum device status' '| grep "State:.*Connected"'
types 'journalctl -u corosync -u pacemaker' '| grep vxclustd >/dev/null'
check "n1 edits corosync.conf" on n1 'sed -i "s/to_syslog: yes/&\n\ttimestamp: on/" /etc/corosync/corosync.conf'
types 'pcs cluster sync'
types 'pcs cluster reload corosync'
wait_for 60 "n2 runs with the change" on n2 'corosync-cmapctl -g logging.timestamp'
types 'pcs cluster enable --all' $PATIENTLY
expect "the cluster starts at boot" starts_at_boot enabled
types 'pcs cluster disable --all' $PATIENTLY
expect "the cluster does not start at boot" starts_at_boot disabled
types 'pcs cluster stop --all'
expect "no daemon is left" on_all '! pidof corosync vxclustd vxconfigd vxiod'
types 'pcs cluster start --all'
wait_for 600 "both nodes are members" members_are n1 n1 n2
types 'pcs cluster stop c'
wait_for 120 "n1 goes on alone" members_are n1 n1

PAGE=crm-examples/procedures/replace-node.md
types 'pcs host auth c' "$LOGIN"
types 'pcs cluster enable c' $PATIENTLY
types 'pcs cluster start c'
wait_for 600 "n2 is a member again" members_are n1 n1 n2

# pcs would fetch a certificate for the new node from pcsd on the quorum server, which has none in the lab.
check "the quorum device is removed" on n1 pcs quorum device remove $PATIENTLY
check "n2 is removed" on n1 "pcs cluster node remove n2 $PATIENTLY; vxclustadm reinit"
expect "corosync.conf no longer lists it" on n1 '! grep n2 /etc/corosync/corosync.conf'
PAGE=crm-examples/procedures/add-node.md
types 'pcs host auth d' "$LOGIN"
types 'pcs cluster node add d --start --enable' $PATIENTLY
wait_for 600 "n2 is a member" members_are n1 n1 n2
check_is "no node was fenced" 0 "$(fence_count)"
