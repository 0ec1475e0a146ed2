# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Install the package from the repositories
  ansible.builtin.package:
    name: vxha
    state: "{{ 'latest' if vxha_upgrade else 'present' }}"
  when: vxha_package_file == ""

- name: Install the package from its file
  when: vxha_package_file != ""
  vars:
    vxha_package_copy: /root/{{ vxha_package_file | basename }}
  block:
    - name: Copy the file
      ansible.builtin.copy:
        src: "{{ vxha_package_file }}"
        dest: "{{ vxha_package_copy }}"
        mode: "0644"

    - name: Install it with apt
      ansible.builtin.apt:
        deb: "{{ vxha_package_copy }}"
      when: vxha_package_file.endswith(".deb") and not ansible_check_mode

    - name: Install it with dnf
      ansible.builtin.dnf:
        name: "{{ vxha_package_copy }}"
        disable_gpg_check: true
      when: vxha_package_file.endswith(".rpm") and not ansible_check_mode
