# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Check the groups, the volumes and the ids of their resources
  ansible.builtin.assert:
    that: vxha_errors | length == 0
    fail_msg: "{{ vxha_errors | join(' ') }}"
    quiet: true
  vars:
    vxha_errors: >-
      {{ vxha_groups | vxha.cluster.storage_errors(vxha_volumes, vxha_fence_devices, groups['all'], vxha_manage_resources | bool) }}

- name: Check that no resource uses a volume that is to be removed
  vxha.cluster.volume_unused:
    group: "{{ item.group }}"
    name: "{{ item.name }}"
  loop: "{{ vxha_volumes | selectattr('state', 'defined') | selectattr('state', 'eq', 'absent') | list }}"
  loop_control:
    label: "{{ item.group }}/{{ item.name }}"
