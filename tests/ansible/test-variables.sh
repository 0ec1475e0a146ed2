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
		ansible-playbook -i "$2" "$1" </dev/null 2>&1 | tee "$WORK/said"
}

refuses() {	# refuses PLAYBOOK HOST...
	echo "{vxha: {hosts: {$(printf '%s,' "${@:2}")}}}" >"$WORK/inventory.yml"
	play "vxha.cluster.$1" "$WORK/inventory.yml"
	grep -q 'failed=1' "$WORK/said" && [ ! -e "$WORK/contacted" ]
}

accepts() {
	play vxha.cluster.site "$1"
	[ -e "$WORK/contacted" ] && ! grep 'failed=[1-9]' "$WORK/said"
}

said() {	# said HOST REGEX
	output_has "^(fatal|failed): .$1.[: ].*$2" cat "$WORK/said"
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

echo "# what only a node can tell: this machine is the node, with a mock cibadmin, and check mode keeps it unchanged"
mkdir "$WORK/bin"
ln -s "$COLLECTION/../../build/bin/vxconfigd" "$WORK/bin"
cat >"$WORK/bin/cibadmin" <<'END'
#!/bin/sh
echo '<resources><primitive id="db-fs"><instance_attributes><nvpair name="device" value="/dev/vx/dsk/data/db"/></instance_attributes></primitive></resources>'
END
chmod +x "$WORK/bin/cibadmin"
cat >"$WORK/validate.yml" <<END
- hosts: vxha
  gather_facts: false
  connection: local
  check_mode: true
  environment: {PATH: "$WORK/bin:$PATH"}
  module_defaults: {vxha.cluster.conf: {path: $WORK/vxha.conf}}
  vars: {ansible_python_interpreter: /usr/bin/python3, ansible_remote_tmp: $WORK/tmp, vxha_conf: {disks: $WORK/lun*}}
  tasks:
    - include_role: {name: vxha.cluster.storage, tasks_from: validate}
    - include_role: {name: vxha.cluster.install, tasks_from: validate}
END
exported='vxha_groups: [{name: data, disks: {d1: {host: server, device: sdb}, d2: server_sdc}}]'
echo "{vxha: {hosts: {san: {vxha_groups: [{name: data, disks: {d1: sdb}}]}, server: {$exported}, diskless: {$exported},
	remover: {vxha_volumes: [{$db, state: absent}]}}}}" | tr -d '\t' >"$WORK/inventory.yml"
play "$WORK/validate.yml" "$WORK/inventory.yml" >/dev/null || true
check "a pattern without a match is refused with a SAN" said san 'No device'
check "... and on the host of a local disk" said server 'No device'
check "... but not on a node without disks" output_has '^diskless .*failed=0' cat "$WORK/said"
check "the removal of a volume with resources is refused" said remover 'resources use it: db-fs'

echo "# the token: n1 has the given corosync.conf, and n2 is in no cluster"
printf '#!/bin/sh\necho %s\n' "'"'[{"ifname": "eth0", "addr_info": [{"local": "192.0.2.1"}, {"local": "192.0.2.2"}]}]'"'" >"$WORK/bin/ip"
chmod +x "$WORK/bin/ip"
cat >"$WORK/token.yml" <<END
- hosts: vxha
  gather_facts: false
  connection: local
  environment: {PATH: "$WORK/bin:$PATH"}
  module_defaults: {vxha.cluster.corosync_info: {path: "$WORK/{{ inventory_hostname }}.conf", cib_path: $WORK/cib.xml}}
  vars: {ansible_python_interpreter: /usr/bin/python3, ansible_remote_tmp: $WORK/tmp}
  tasks:
    - include_role: {name: vxha.cluster.corosync, tasks_from: validate, public: true}
    - template: {src: $COLLECTION/roles/corosync/templates/corosync.conf.j2, dest: $WORK/new.conf}
      when: inventory_hostname == "n2"
    - debug: {msg: "firewall {{ vxha_manage_firewall | bool }}"}
END

forms_with() {	# forms_with VARIABLES: succeeds if the role would give n2 the file new.conf
	rm -f "$WORK/new.conf"
	echo "{vxha: {vars: {$1}, hosts: {n1: {vxha_node_address: 192.0.2.1}, n2: {vxha_node_address: 192.0.2.2}}}}" >"$WORK/inventory.yml"
	play "$WORK/token.yml" "$WORK/inventory.yml" && ! grep 'failed=[1-9]' "$WORK/said" && [ -e "$WORK/new.conf" ]
}

check "a new cluster is formed without the variable" forms_with ''
check "... and has Corosync's default" not grep token "$WORK/new.conf"
check "... and its ports are opened, although it has one link" grep 'firewall True' "$WORK/said"
sed 's/^\tcrypto_hash.*/&\n\ttoken: 10000/' "$WORK/new.conf" >"$WORK/n1.conf"
check "a node is installed again in a cluster that release 0.5.0 has formed" forms_with ''
check "... and gets the same file, with the token of 10 s" cmp "$WORK/n1.conf" "$WORK/new.conf"
check "another token is refused there" not forms_with 'vxha_token_ms: 5000'
check "... because it would change the cluster" said n1 'another corosync.conf'
