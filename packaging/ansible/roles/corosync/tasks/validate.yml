# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Describe the node to the others
  ansible.builtin.set_fact:
    vxha_node:
      host: "{{ inventory_hostname }}"
      name: "{{ vxha_node_name }}"
      address: "{{ vxha_node_address }}"
      data_address: "{{ vxha_node_data_address }}"

- name: Check that all nodes have the same links
  ansible.builtin.assert:
    that: vxha_nodes | selectattr("data_address") | list | length in [0, vxha_nodes | length]
    fail_msg: Set vxha_node_data_address for all nodes or for none.
    quiet: true

- name: Find out whether the node is in a cluster, and check the addresses
  vxha.cluster.corosync_info:
    nodes: "{{ vxha_nodes }}"
    host: "{{ inventory_hostname }}"
  register: vxha_corosync

- name: Tell the others whether the node is in a cluster
  ansible.builtin.set_fact:
    vxha_node: "{{ vxha_node | combine({'sum': vxha_corosync.sum, 'token_ms': vxha_corosync.token_ms}) }}"

- name: Check that the nodes can form a cluster
  when: vxha_nodes | selectattr("sum", "==", "") | list | length > 0
  block:
    - name: Refuse to change a cluster that exists
      ansible.builtin.assert:
        that: vxha_node.sum in ["", lookup("ansible.builtin.template", "corosync.conf.j2") | hash("sha1")]
        fail_msg: >-
          This node is in a cluster with another corosync.conf, and other nodes of the play are in none.
          Add them by hand first, as examples/procedures/add-node.md shows.
        quiet: true

    - name: Refuse to form a cluster of only some of the nodes
      ansible.builtin.assert:
        that: ansible_play_hosts_all | length == groups[vxha_hosts | default("vxha")] | length
        fail_msg: Some nodes are in no cluster yet. Run the playbook without --limit.
        quiet: true
