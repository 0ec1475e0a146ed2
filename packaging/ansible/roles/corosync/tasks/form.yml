# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Configure the nodes that are in no cluster
  when: vxha_node.sum == "" and not ansible_check_mode
  block:
    - name: Stop Debian's cluster of one node
      ansible.builtin.systemd:
        name: "{{ item }}"
        state: stopped
      loop: [pacemaker, corosync]
      when: vxha_corosync.systemd

    - name: Remove its empty configuration
      ansible.builtin.command: find /var/lib/pacemaker/cib -type f -delete
      changed_when: true

    - name: Make a new key, unless another node has the cluster's
      ansible.builtin.command: corosync-keygen
      when: inventory_hostname == vxha_key_host
      changed_when: true

    - name: Read the key
      ansible.builtin.slurp:
        src: /etc/corosync/authkey
      delegate_to: "{{ vxha_key_host }}"
      register: vxha_key
      no_log: true

    # The module copy would take the key for text.
    - name: Write the key
      ansible.builtin.shell:
        cmd: umask 277 && base64 -d >/etc/corosync/authkey.new && mv /etc/corosync/authkey.new /etc/corosync/authkey
        stdin: "{{ vxha_key.content }}"
      changed_when: true
      no_log: true

- name: Write corosync.conf
  ansible.builtin.template:
    src: corosync.conf.j2
    dest: /etc/corosync/corosync.conf
    mode: "0644"
  when: vxha_node.sum == ""
