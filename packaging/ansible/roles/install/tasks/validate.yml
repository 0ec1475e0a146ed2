# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Check the name of the package file
  ansible.builtin.assert:
    that: vxha_package_file == "" or vxha_package_file.endswith((".deb", ".rpm"))
    fail_msg: vxha_package_file must name a .deb or an .rpm.
    quiet: true

# The parser comes with the package. A node that gets the package first checks the file before it writes it.
- name: Check the new vxha.conf on all nodes before one of them writes it
  vxha.cluster.conf:
    settings: "{{ vxha_conf }}"
    needs_disks: "{{ vxha_needs_disks }}"
  check_mode: true
  diff: false
  changed_when: false
  when: not vxha_upgrade | bool
