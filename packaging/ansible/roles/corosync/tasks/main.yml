# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Check the variables
  ansible.builtin.include_tasks: validate.yml
  when: not vxha_validated | default(false)

- name: Open the ports of the cluster on each link
  vxha.cluster.firewall:
    addresses: "{{ [vxha_node_address, vxha_node_data_address] | select | list }}"
  when: vxha_manage_firewall | bool

- name: Form the cluster
  ansible.builtin.include_tasks: form.yml
  when: vxha_nodes | selectattr("sum", "==", "") | list | length > 0

- name: Start the cluster, now and at each boot
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: [corosync, pacemaker]
  when: vxha_corosync.systemd and not (ansible_check_mode and vxha_node.sum == "")
