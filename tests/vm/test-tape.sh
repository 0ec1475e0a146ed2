#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# crm-examples/tape: one node at a time holds a shared tape drive. The drive follows the resource, also after a power
# loss of the holder, and the archives on the tape stay readable. The drive is tgt's, with the reservations of mktgtd.
#
#	n1 --+-- san1 -- tape
#	n2 --+
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

TAPE_LUN=9
TAPE=/dev/tape/by-id/scsi-360000000000000000e0000000001000$TAPE_LUN-nst
# shellcheck disable=SC2016 # the guest expands it
GENERIC='/dev/$(ls /sys/class/scsi_tape/nst0/device/scsi_generic)'
RESERVATION_CONFLICT=24 # an exit code of sg3_utils

add_tape() {
	tgtimg --op new --device-type tape --barcode VXHA01 --size 64 --type data --thin-provisioning --file "$STATE/tape.img" &&
		tgtadm --mode logicalunit --op new --tid 1 --lun $TAPE_LUN --device-type tape --bstype ssc --backing-store "$STATE/tape.img"
}

# agent NODE ACTION [DEVICE]: runs the agent without Pacemaker, and prints its exit code last. Its monitor is a recurring one.
agent() {
	on "$1" "OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=tape OCF_RESKEY_CRM_meta_timeout=300000 OCF_RESKEY_CRM_meta_interval=60000 \
		OCF_RESKEY_device=${3:-$TAPE} /usr/lib/ocf/resource.d/vxha/vxtape $2 2>&1 && echo exit 0 || echo exit \$?"
}

# persist NODE OPTION...: the first command takes a unit attention, if there is one.
persist() {
	on "$1" "sg_turs $GENERIC >/dev/null 2>&1 || true; sg_persist --no-inquiry ${*:2} $GENERIC"
}

runs_on() {
	on "$1" 'crm_mon -1' | tee /dev/stderr | grep -E "tape.*Started $1\$"
}

# appends NODE NAME [COUNT]: writes an archive with a file of that name, behind COUNT others.
appends() {
	on "$1" "cd /tmp; echo $2 >$2; mt -f $TAPE rewind; [ ${3:-0} = 0 ] || mt -f $TAPE fsf ${3:-0}; tar -cf $TAPE $2"
}

# archives_are NODE NAME...
archives_are() {
	on "$1" "number=0; for name in ${*:2}; do
		mt -f $TAPE rewind; [ \$number = 0 ] || mt -f $TAPE fsf \$number
		[ \$(tar -xOf $TAPE) = \$name ]; number=\$((number + 1)); done"
}

# The write would destroy the first archive, which a later check reads.
is_refused() {
	on "$1" "! mt -f $TAPE rewind && ! tar -cf $TAPE /etc/hosts && ! dd if=$TAPE of=/dev/null bs=10k count=1 &&
		{ sg_turs $GENERIC || [ \$? = $RESERVATION_CONFLICT ]; } && ! sg_turs $GENERIC"
}

check "tgtd is built with reservations for tapes" "$VM_DIR/mktgtd" "$VM_CACHE/tape"
PATH=$VM_CACHE/tape:$PATH
vm_start 2 --luns 1 --size 64
check "the target has a tape drive" add_tape
check "the packages install" install_packages
check "the nodes log in" login_iscsi 10.91.2.254
check "Corosync is configured" configure_corosync
check "Pacemaker has all nodes" start_pacemaker
check "the power switch is the fence device" add_power_fencing

echo "# the agent alone"
expect "a disk is no tape" output_has 'no character device' agent n1 start "$(lun 1)"
expect "... nor is its generic device" output_has 'no SCSI tape drive' agent n1 start /dev/sg1
check "another host reserves the drive" eval 'persist n2 --out --register --param-sark=0xabc &&
	persist n2 --out --reserve --param-rk=0xabc --prout-type=3'
expect "the agent does not take it away" output_has 'outside this cluster, with the key 0xabc' agent n1 start
check "that host releases it" persist n2 --out --register --param-rk=0xabc
check "the agent starts" output_has '^exit 0' agent n1 start
expect "a stop on the other node succeeds" output_has '^exit 0' agent n2 stop
expect "... and leaves the reservation" output_has '^exit 0' agent n1 monitor
check "n1 gets a new connection, as after a boot" on n1 "iscsiadm -m node -u; udevadm settle; iscsiadm -m node -l
	timeout 300 sh -c 'until [ -e $TAPE ]; do sleep 1; done'"
expect "the old reservation with its key does not count" output_has '^exit 7' agent n1 monitor
check "a start takes it over" output_has '^exit 0' agent n1 start
check "n1 writes an archive" appends n1 first
check "the agent stops" output_has '^exit 0' agent n1 stop
expect "no key is left" output_has 'NO registered' persist n2 --in --read-keys

echo "# the example"
cp "$TREE/crm-examples/tape/tape.pcs.sh" "$STATE/share/"
check "n1 is preferred" cib_add <<<'<constraints><rsc_location id="prefer" rsc-pattern="backup" node="n1" score="50"/></constraints>'
check "it loads" on n1 "TAPE=$TAPE sh /share/tape.pcs.sh"
wait_for 300 "n1 holds the drive" runs_on n1
check "n1 writes a second archive" appends n1 second 1
check "the drive refuses n2" is_refused n2
check "a program keeps the drive open" on n1 "setsid sleep 999 <$TAPE >/dev/null 2>&1 & echo \$! >/run/user.pid"
expect "the monitor passes meanwhile" output_has '^exit 0' agent n1 monitor
check "the program ends" on n1 'kill $(cat /run/user.pid)'

check "the resource is banned from n1" on n1 crm_resource --resource backup --ban --node n1
wait_for 300 "n2 holds the drive" runs_on n2
check "the drive refuses n1" is_refused n1
check "n2 writes a third archive" appends n2 third 2
check "the ban ends" on n1 'crm_resource --resource backup --clear; crm_resource --wait --timeout 300s'
expect "the drive stays with n2" runs_on n2
note "$(on n1 crm_mon -1 | grep -A 1 'Resource Group' | xargs -d '\n')"

check "n1 can fence" on n1 'stonith_admin --list-registered | grep -w power'
check "n2 loses power" vm off n2
expect "its reservation outlasts it" is_refused n1
wait_for 600 "n1 holds the drive" runs_on n1
check_is "n2 was fenced" 1 "$(fence_count)"
check "n1 writes a fourth archive" appends n1 fourth 3
check "n1 reads all four" archives_are n1 first second third fourth
expect "only the key of n1 is left" output_has ' 1 registered' persist n1 --in --read-keys
check "n2 boots" vm on n2
check "... and logs in" on n2 "timeout 600 sh -c 'until [ -e $TAPE ]; do sleep 2; done'"
check "the drive refuses n2" is_refused n2
expect "no operation of the resource has failed" not output_has tape on n1 crm_mon -1 --exclude=all --include=failures
