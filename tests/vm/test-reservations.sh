#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# fence_scsi: a disk that it does not list is refused. A paused node is fenced, and wakes up with a write queued.
#
#	n1 --+-- san1 -- d1 d2 d3
#	n2 --+
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/reservations.sh
. "$VM_DIR/lib/reservations.sh"

write_has_ended() {
	has_reset_itself n2 || grep . "$STATE/share/contested.n2.out"
}

vm_start 2 --luns 3
check "the packages install" install_packages
check "each LUN has one path" login_iscsi 10.91.2.254
cluster_start_with_keys fence_scsi "NODES='$NODES'" sg_persist_path=/share/sg_persist
expect "vxdisk shows the keys of both nodes" keys_are 2 1

check "LUN 3 is prepared" on n2 vxdisk setup "$(lun 3)"
expect "the group refuses it" output_has 'is not among the devices of fence device scsi' \
	on n2 "! vxdg -g data adddisk d3=$(lun 3) 2>&1"
check "it is added to the fence device" on n1 \
	crm_resource --resource scsi --set-parameter devices --parameter-value "$(lun 1),$(lun 2),$(lun 3)"
check "Pacemaker unfences the nodes and restarts vxha" on n1 crm_resource --wait --timeout 600s
wait_for 120 "the group takes it" on n2 vxdg -g data adddisk "d3=$(lun 3)"

fence_paused_writer
expect "the key of n2 is gone" keys_are 1 1
vm heal n2 san1
vm heal n2 san2
vm resume n2
wait_for 600 "the write of n2 has failed, or n2 has reset itself" write_has_ended
note "$(write_has_ended)"
check_newer_data_stays
