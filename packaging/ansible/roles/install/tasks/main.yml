# SPDX-License-Identifier: GPL-2.0-or-later
---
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
  ansible.builtin.lineinfile:
    path: /etc/vxha/vxha.conf
    regexp: '^\s*{{ item.key | regex_escape }}\s*='
    line: "{{ item.key }} = {{ item.value | ternary('yes', 'no') if item.value is boolean else item.value }}"
    create: true
    mode: "0644"
  loop: "{{ vxha_conf | dict2items }}"
