# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Set vxha up
  hosts: "{{ vxha_hosts | default('vxha') }}"
  become: true
  any_errors_fatal: true
  gather_facts: false
  vars:
    vxha_validated: true  # The roles need not repeat the checks of pre_tasks.
  pre_tasks:
    - name: Check the variables of all roles before one of them changes anything
      ansible.builtin.include_role:
        name: vxha.cluster.{{ vxha_role }}
        tasks_from: validate
      loop: [storage, corosync, install]
      loop_control:
        loop_var: vxha_role
  roles:
    - vxha.cluster.install
    - vxha.cluster.corosync
    - vxha.cluster.storage
