# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Check the variables
  ansible.builtin.include_tasks: validate.yml
  when: not vxha_validated | default(false)

- name: Look for vxha
  ansible.builtin.stat:
    path: /usr/sbin/vxconfigd
  register: vxha_installed

- name: Install vxha
  ansible.builtin.include_tasks: package.yml
  when: vxha_upgrade | bool or not vxha_installed.stat.exists

- name: Install the further packages
  ansible.builtin.package:
    name: "{{ vxha_packages }}"
  when: vxha_packages | length > 0

- name: Set the keys of vxha.conf, which the daemons read at their next start
  vxha.cluster.conf:
    settings: "{{ vxha_conf }}"
    needs_disks: "{{ vxha_needs_disks }}"
