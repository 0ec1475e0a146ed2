#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=12 cpu=10
#
# YAML turns 0640 into 416, and off into false. The modules must not pass such a value on as if the user had typed it.
# A playbook runs them against mock commands, which record their words.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../lab/testlib.sh"
command -v ansible-playbook >/dev/null || skip "ansible-playbook is not installed"
WORK=$(mktemp -d)

test_cleanup() {
	rm -rf "$WORK"
}

mock() {	# mock PROGRAM [OUTPUT]
	printf '#!/bin/sh\necho "%s $*" >>%s\necho '\''%s'\''\n' "$1" "$WORK/typed" "${2:-}" >"$WORK/bin/$1"
	chmod +x "$WORK/bin/$1"
}

play() {
	PATH=$WORK/bin:$PATH LC_ALL=C.UTF-8 ANSIBLE_HOME=$WORK/home ANSIBLE_REMOTE_TMP=$WORK/remote ANSIBLE_COLLECTIONS_PATH=$WORK \
		ansible-playbook "$WORK/play.yml" </dev/null 2>&1 | tr -s '\n ' ' ' | tee "$WORK/said"
	grep -q 'unreachable=0 failed=0' "$WORK/said"
}

typed() {
	output_has "$1" cat "$WORK/typed"
}

said() {
	output_has "$1" cat "$WORK/said"
}

mkdir -p "$WORK/bin" "$WORK/ansible_collections/vxha"
cp -r "$TEST_DIR/../../packaging/ansible" "$WORK/ansible_collections/vxha/cluster"
mock vxdg '{"groups": [{"name": "data"}]}'
mock vxassist
mock vxstatus '{"volumes": [{"group": "data", "name": "old", "state": "started"}]}'
mock crm_attribute
mock crm_mon '<result><resources><resource id="fence" role="Started"><node name="a"/></resource></resources></result>'
mock cibadmin '<cib><primitive id="fence" type="fence_x"><instance_attributes>
	<nvpair name="pcmk_reboot_action" value="off"/><nvpair name="ssl" value="false"/></instance_attributes></primitive></cib>'
cat >"$WORK/play.yml" <<'END'
- hosts: localhost
  gather_facts: false
  vars: {number: 0640}
  tasks:
    # The role storage hands the attributes on in this way.
    - vxha.cluster.volume: {group: data, name: "{{ item.name }}", size: 8m, attributes: "{{ item.attributes }}"}
      ignore_errors: true
      loop:
        - {name: octal, attributes: {mode: 0640}}
        - {name: decimal, attributes: {mode: 640}}
        - {name: quoted, attributes: {mode: "0640", user: 1000, ncol: 2, block: off}}
        - {name: short, attributes: {mode: "640"}}
        - {name: template, attributes: {mode: "{{ number | string }}"}}
        - {name: text, attributes: {comment: no}}
    - vxha.cluster.volume: {group: data, name: old, attributes: {mode: 0640}}
    - vxha.cluster.properties: {properties: {stonith-action: off, maintenance-mode: off}}
    - vxha.cluster.resource:
        id: fence
        members: [{id: fence, agent: "stonith:fence_x", params: {pcmk_reboot_action: off, ssl: off}}]
      ignore_errors: true
END

check "the playbook runs" play
check "a mode that YAML has converted makes no volume" not typed 'make octal '
check "... and the message says what to write" said 'Volume octal: mode must be in quotes'
check "a number that no conversion gives is passed on" typed 'make decimal .* mode=640$'
check "a quoted mode, numbers and switches are passed on" typed 'make quoted .* mode=0640 user=1000 ncol=2 block=off$'
check "... also a mode without its zero" typed 'make short .* mode=640$'
check "... and without a warning" not said 'Volume (quoted|short):'
check "a mode that a template may have converted gets a warning" said 'WARNING.: Volume template: mode 416 .* 0640'
check "... and so does a text that YAML has converted" said 'WARNING.: Volume text: comment '
check "a volume that exists gets a warning, and no failure" said 'WARNING.: Volume old: .*vxedit -g data set mode=MODE old'
check "the action off stays a word" typed 'stonith-action --update off$'
check "... also for a fence device" not said 'has another value'
check "a switch is still false" typed 'maintenance-mode --update false$'
