#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=110 cpu=70
#
# The playbooks of the Ansible collection. tests/vm/test-ansible.sh also lets them install the package and form the cluster.
#
#	a, b with Pacemaker and a fence device, but without vxha		d1 to d3
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b" ANSIBLE_WORK=$WORK LAB_PROGRAM=$TEST_DIR/lab
# shellcheck source=tests/lab/ansiblelib.sh
. "$TEST_DIR/ansiblelib.sh"
MOUNT=/var/tmp/files

declare_volumes() {	# declare_volumes VOLUME...: each is the rest of a mapping
	cat >"$WORK/inventory.yml" <<-END
		{vxha: {hosts: {a: {}, b: {}}, vars: {
		vxha_conf: {disks: /dev/vxdisk/*, debug: false},
		vxha_groups: [{name: data, disks: {d1: d1, d2: d2, d3: d3}}],
		vxha_volumes: [$(printf '{group: data, %s},' "$@")]}}}
	END
}

volumes_are() {	# volumes_are "NAME:MIB:MIRRORS..."
	on a vxstatus --json | jq -r '[.volumes[] | "\(.name):\(.size_bytes / 1048576):\(.mirrors)"] | sort | join(" ")' |
		tee /dev/stderr | grep -qxF "$1"
}

mounter() {
	on a crm_resource --resource files-fs --locate --quiet
}

files="name: files, fstype: xfs, mount: $MOUNT"
lab_start 2 --pacemaker --disks 3 --size 768
check "the collection installs" collection_install
declare_volumes "$files, size: 320m" "name: raw, size: 16m, mirrors: 1" "name: large, size: 32m" "name: old, size: 8m"
check "check mode works on nodes without vxha" play site --check
check "... and changes nothing" on a sh -c '! cibadmin --query | grep vxclust && ! grep ^disks /etc/vxha/vxha.conf'
check "the playbook sets the cluster up" play site
check "it has the volumes" volumes_are 'files:320:2 large:32:2 old:8:2 raw:16:1'
check "one is mounted, and gets a file" on "$(mounter)" sh -c "mountpoint $MOUNT && echo kept >$MOUNT/file"
check "a second run changes nothing" play_changes_nothing site

echo "# the upgrade, and changes"
before=$(epoch_of a)
check "the upgrade restarts one node after the other" play upgrade -e "vxha_upgrade_package=false vxha_upgrade_restart=true"
check "... so the cluster has a new view" others_reconfigured b "$before"
check "the file system moves to the second node" on a sh -ec 'crm_resource -r files --move -N b || true; crm_resource --wait'
declare_volumes "$files, size: 400m" "name: raw, size: 24m, mirrors: 2" "name: large, size: 16m, mirrors: 1" "name: old, state: absent"
check "the playbook applies new variables" play site
check "it has grown and removed as told, and has shrunk nothing" volumes_are 'files:400:2 large:32:2 raw:24:2'
check "... which it says" grep 'large has more space than declared' "$WORK/output"
check "the file system has grown, and has its file" on b sh -c \
	"grep kept $MOUNT/file && test \$(df -m --output=size $MOUNT | tail -n 1) -gt 320"
check "no node was fenced" test "$(fenced_sum)" = 0
