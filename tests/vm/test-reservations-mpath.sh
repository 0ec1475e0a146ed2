#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# fence_mpath: a paused node is fenced, and wakes up while multipath still queues its write. Pacemaker would unfence it,
# and the write would land when a path returns. So the node must reset itself (R27).
#
#	n1 ==+== san1, san2 == d1 d2 d3
#	n2 ==+
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/reservations.sh
. "$VM_DIR/lib/reservations.sh"

vm_start 2 --luns 3
check "the packages install" install_packages
check "each node has a key of its own" on_all \
	'printf "defaults {\n\tfind_multipaths yes\n\tno_path_retry queue\n\treservation_key 0x%s\n}\n" "${HOSTNAME#n}" >/etc/multipath.conf'
check "each LUN has a map with two paths" attach_luns
cluster_start_with_keys fence_mpath "KEYS='n1:1;n2:2'" mpathpersist_path=/share/mpathpersist
expect "vxdisk shows the keys of both nodes on both paths" keys_are 2 2

fence_paused_writer
expect "the key of n2 is gone" keys_are 1 2
vm resume n2
wait_for 300 "n2 resets itself" has_reset_itself n2
expect "... before it was unfenced" keys_are 1 2
vm heal n2 san1
vm heal n2 san2
check_newer_data_stays
