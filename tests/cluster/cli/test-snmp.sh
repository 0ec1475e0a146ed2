#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=38 cpu=5
#
# vxsnmpd serves what the MIB describes, keeps comments as text, and outlives snmpd and its own children.
#
#	a (snmpd, snmptrapd, vxsnmpd), b	d1 to d4: the shared group dg1
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/cli/vxvmlib.sh
. "$TEST_DIR/../cluster/cli/vxvmlib.sh"
# shellcheck source=tests/lab/snmplib.sh
. "$TEST_DIR/snmplib.sh"
COMMENT='%n%s "q" $(id) <b>ä'

# net-snmp prints a number for an OID or a value that the MIB lacks, and "Wrong Type" for another type.
walk_fits_mib() {
	local walk object

	walk=$(snmp_walk a) && echo "$walk" || return
	! grep -E 'Wrong Type|^vxha[A-Za-z]*(Entry|Cluster|Agent|Objects)\.|(State|Role|Redundancy)\..* = [0-9]+$' <<<"$walk" || return
	while read -r object; do
		grep -q "^$object\." <<<"$walk" || { echo "$object is missing" && return 1; }
	done < <(awk '/ OBJECT-TYPE$/ { name = $1 } /MAX-ACCESS +read-only/ { print name }' "$TREE/packaging/snmp/VXHA-MIB.txt")
}

reason=$(snmp_missing) && skip "$reason"
lab_start 2 --disks 6 --size 160
check "node a starts" node_start a
check "node b starts" node_start b
fixture
check "a volume gets a comment" vxedit -g dg1 set "comment=$COMMENT" vol1
check "the SNMP programs start" snmp_start a --stale-after 5
wait_for 30 "the comment is served as it was typed" snmp_is a 'vxhaVolumeComment."dg1"."vol1"' "$COMMENT"
check "a walk has each object of the MIB, with its type" walk_fits_mib
check "the master is named" snmp_is a vxhaMaster.0 a
check "a volume has its size" snmp_is a 'vxhaVolumeSize."dg1"."big"' 32

check "snmpd is killed" snmp_signal a snmpd KILL
wait_for 30 "vxsnmpd notices it" on a grep disconnected "$SNMP_DIR/vxsnmpd.log"
check "a volume is stopped meanwhile" vxvol -g dg1 stop big
check "snmpd starts again" snmp_run a snmpd
wait_for 60 "the trap has waited for it" snmp_trapped a vxhaVolumeStopped 'vxhaEventObject.0 = big'
wait_for 30 "the tables are back" snmp_is a 'vxhaVolumeState."dg1"."big"' stopped

check "vxnotify is killed" lab kill a vxnotify
wait_for 30 "a trap says that events may be missing" snmp_trapped a vxhaEventsMissed restarted
check "the volume is started" vxvol -g dg1 start big
wait_for 30 "the new vxnotify brings the clearing trap" snmp_trapped a vxhaVolumeStarted 'vxhaEventObject.0 = big'

check "vxstatus hangs" lab pause a vxstatus
wait_for 30 "the data becomes stale" snmp_is a vxhaDataState.0 stale
wait_for 30 "a trap says so" snmp_trapped a vxhaDataStale
check "the tables still answer" snmp_is a 'vxhaVolumeMirrors."dg1"."mvol"' 2
wait_for 60 "vxsnmpd replaces vxstatus, and a trap clears the other" snmp_trapped a vxhaDataCurrent

check "vxsnmpd gets SIGTERM" snmp_signal a vxsnmpd TERM
wait_for 30 "it ends with its children" not on a pgrep -r RSDT -x 'vxsnmpd|vxstatus|vxnotify'
