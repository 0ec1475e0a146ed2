#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# One playbook turns two nodes without vxha and without a cluster into a cluster with a mirrored, mounted volume.
#
#	n1, n2 -- iSCSI -- LUNs 1 to 3
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
ANSIBLE_WORK=$STATE/ansible LAB_PROGRAM=$VM_DIR/vm
# shellcheck source=tests/lab/ansiblelib.sh
. "$TEST_DIR/ansiblelib.sh"

vm_start 2 --luns 3 --size 512
check "each node has one path to each LUN" login_iscsi 10.91.2.254
check "the collection installs" collection_install
cat >"$ANSIBLE_WORK/inventory.yml" <<END
vxha:
  hosts: {n1: {}, n2: {}}
  vars:
    vxha_package_file: $(list_packages)
    vxha_conf: {disks: /dev/disk/by-id/wwn-*}
    vxha_fence_devices:
      - {id: power, agent: fence_vxlab, params: {pcmk_host_list: n1 n2, pcmk_host_check: static-list, pcmk_delay_base: "n1:15s"}}
    vxha_groups:
      - {name: data, disks: {d1: $(basename "$(lun 1)"), d2: $(basename "$(lun 2)"), d3: $(basename "$(lun 3)")}}
    vxha_volumes:
      - {group: data, name: db, size: 64m, fstype: ext4, mount: /srv/db}
END
check "the playbook succeeds" play site
check "both nodes are members" members_are n1 n1 n2
check "the volume is mirrored" volume_in_sync data db
check "... and mounted" on "$(on n1 crm_resource --resource db-fs --locate --quiet)" mountpoint /srv/db
check "a second run changes nothing" play_changes_nothing site
