# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Set vxha up
  hosts: "{{ vxha_hosts | default('vxha') }}"
  become: true
  any_errors_fatal: true
  gather_facts: false
  roles:
    - vxha.cluster.install
    - vxha.cluster.corosync
    - vxha.cluster.storage
