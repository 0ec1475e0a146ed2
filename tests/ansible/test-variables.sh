#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=8 cpu=6
#
# The playbook site refuses wrong variables before it contacts a node. Each host of an inventory has one mistake.
# A mock takes the place of ssh. It records the attempt, and fails.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../lab/testlib.sh"
command -v ansible-playbook >/dev/null || skip "ansible-playbook is not installed"
WORK=$(mktemp -d)
COLLECTION=$TEST_DIR/../../packaging/ansible

test_cleanup() {
	rm -rf "$WORK"
}

play() {	# play PLAYBOOK INVENTORY
	rm -f "$WORK/contacted"
	LC_ALL=C.UTF-8 ANSIBLE_HOME=$WORK/home ANSIBLE_COLLECTIONS_PATH=$WORK ANSIBLE_SSH_EXECUTABLE=$WORK/ssh \
		ansible-playbook -i "$2" "vxha.cluster.$1" </dev/null 2>&1 | tee "$WORK/said"
}

refuses() {	# refuses PLAYBOOK HOST...
	echo "{vxha: {hosts: {$(printf '%s,' "${@:2}")}}}" >"$WORK/inventory.yml"
	play "$1" "$WORK/inventory.yml"
	grep -q 'failed=1' "$WORK/said" && [ ! -e "$WORK/contacted" ]
}

accepts() {
	play site "$1"
	[ -e "$WORK/contacted" ] && ! grep 'failed=[1-9]' "$WORK/said"
}

said() {	# said HOST REGEX
	output_has "^fatal: .$1.: .*$2" cat "$WORK/said"
}

mkdir -p "$WORK/ansible_collections/vxha"
cp -r "$COLLECTION" "$WORK/ansible_collections/vxha/cluster"
printf '#!/bin/sh\ntouch %s/contacted\nexit 255\n' "$WORK" >"$WORK/ssh"
chmod +x "$WORK/ssh"

db='group: data, name: db' mounted='name: db, fstype: xfs'
check "the argument specification refuses" refuses site \
	"typo: {vxha_volumes: [{$db, mirror: 3}]}" "nameless: {vxha_groups: [{disks: {d1: sdb}}]}" \
	"btrfs: {vxha_volumes: [{$db, fstype: btrfs}]}"
check "... a mistyped option" said typo 'vxha_volumes.mirror\. Supported'
check "... a missing one" said nameless 'missing required arguments: name'
check "... and a wrong choice" said btrfs 'must be one of: ext4, xfs'

check "the role's own rules refuse" refuses site \
	"bare: {vxha_volumes: [{$db, mount: /srv}]}" "unit: {vxha_volumes: [{$db, size: 16MB}]}" \
	"ids: {vxha_volumes: [{group: one, $mounted, mount: /one}, {group: two, $mounted, mount: /two}]}" \
	"twice: {vxha_groups: [{name: one, disks: {d1: sdb}}, {name: two, disks: {d1: sdb}}]}" \
	"stranger: {vxha_groups: [{name: data, disks: {d1: {host: n9, device: sdb}}}]}"
check "... a mount without a file system" said bare 'data/db: mount needs fstype'
check "... a size in another form" said unit 'data/db: size needs a number'
check "... two mounts with one id" said ids 'would have the id db\. The option resource'
check "... a device in two groups" said twice 'Device sdb is declared twice'
check "... and a disk of an unknown host" said stranger 'has no host n9'

check "a second link on only one node is refused" refuses site 'n1: {vxha_node_data_address: 198.51.100.1}' 'n2: {}'
check "... with the variable's name" said n2 'vxha_node_data_address for all nodes'
check "the upgrade refuses a time that is no number" refuses upgrade 'n1: {vxha_upgrade_stop_wait_s: 1h}'
check "the example with a SAN is accepted" accepts "$COLLECTION/examples/inventory.yml"
check "the example with local disks is accepted" accepts "$COLLECTION/examples/local-disks.yml"
