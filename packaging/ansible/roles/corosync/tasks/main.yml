# SPDX-License-Identifier: GPL-2.0-or-later
---
# Debian starts a cluster of one node when it installs Corosync. That counts as none while it has no resource.
- name: Find out whether the node is in a cluster
  ansible.builtin.shell: |
    conf=/etc/corosync/corosync.conf
    if [ -e $conf ] && ! { grep -q 'cluster_name: debian$' $conf && grep -q 'ring0_addr: 127.0.0.1$' $conf; } ||
        grep -qs '<primitive' /var/lib/pacemaker/cib/cib.xml; then
      sum=$(sha1sum <$conf) || sum=none
      echo "${sum%% *}"
    fi
  register: vxha_corosync_sum
  changed_when: false
  check_mode: false

- name: Describe the node to the others
  ansible.builtin.set_fact:
    vxha_node:
      host: "{{ inventory_hostname }}"
      name: "{{ vxha_node_name }}"
      address: "{{ vxha_node_address }}"
      sum: "{{ vxha_corosync_sum.stdout }}"

- name: Form the cluster
  ansible.builtin.include_tasks: form.yml
  when: vxha_nodes | selectattr("sum", "==", "") | list | length > 0

- name: Look for systemd, which a container may lack
  ansible.builtin.stat:
    path: /run/systemd/system
  register: vxha_systemd

- name: Start the cluster, now and at each boot
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: [corosync, pacemaker]
  when: vxha_systemd.stat.exists and not (ansible_check_mode and vxha_node.sum == "")
