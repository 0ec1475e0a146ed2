# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Configure the cluster
  when: vxha_manage_resources | bool and inventory_hostname == ansible_play_batch[0]
  block:
    - name: Wait for Pacemaker
      ansible.builtin.command: crmadmin --dc_lookup --timeout 10000
      register: vxha_controller
      until: vxha_controller.rc == 0
      retries: 30
      delay: 5
      changed_when: false
      when: not ansible_check_mode

    - name: Set the properties of the cluster
      vxha.cluster.properties:
        properties: "{{ vxha_cluster_properties }}"

    - name: Declare the fence devices
      vxha.cluster.resource:
        id: "{{ item.id }}"
        members:
          - id: "{{ item.id }}"
            agent: stonith:{{ item.agent }}
            params: "{{ item.params | default({}) }}"
        meta:
          failure-timeout: 120s
      loop: "{{ vxha_fence_devices }}"
      loop_control:
        label: "{{ item.id }}"

    - name: Declare the daemons of vxha
      vxha.cluster.resource:
        id: vxclust-clone
        kind: clone
        members:
          - id: vxclust
            agent: ocf:vxha:vxclust
        meta:
          interleave: "true"
          failure-timeout: 120s

- name: Wait until the node is a member
  ansible.builtin.command: vxclustadm nodestate
  register: vxha_state
  until: "'state: cluster member' in vxha_state.stdout"
  retries: 100
  delay: 3
  changed_when: false
  failed_when: "'state: cluster member' not in vxha_state.stdout"
  when: not ansible_check_mode

- name: Declare the disk groups
  when: inventory_hostname == ansible_play_batch[0]
  block:
    - name: Make the disk groups, and add their disks
      vxha.cluster.diskgroup:
        name: "{{ item.name }}"
        disks: "{{ item.disks }}"
      loop: "{{ vxha_groups }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Let Pacemaker activate them
      vxha.cluster.resource:
        id: vxdg-{{ item.name }}-clone
        kind: clone
        members:
          - id: vxdg-{{ item.name }}
            agent: ocf:vxha:vxdg
            params:
              diskgroup: "{{ item.name }}"
              activation: sw
        meta:
          interleave: "true"
          failure-timeout: 60s
        after: vxclust-clone
      loop: "{{ vxha_groups }}"
      loop_control:
        label: "{{ item.name }}"
      when: vxha_manage_resources | bool

- name: List the mount points
  ansible.builtin.command: findmnt --list --noheadings --output TARGET
  register: vxha_mounts
  changed_when: false
  check_mode: false

# A file system grows on the node that has it mounted.
- name: Declare the volumes
  vxha.cluster.volume:
    group: "{{ item.group }}"
    name: "{{ item.name }}"
    state: "{{ item.state | default(omit) }}"
    size: "{{ item.size | default(omit) }}"
    mirrors: "{{ item.mirrors | default(omit) }}"
    disks: "{{ item.disks | default(omit) }}"
    attributes: "{{ item.attributes | default(omit) }}"
    exclusive: "{{ true if 'mount' in item else item.exclusive | default(omit) }}"
    fstype: "{{ item.fstype | default(omit) }}"
    shrink: "{{ item.shrink | default(omit) }}"
  vars:
    vxha_mounters: >-
      {{ ansible_play_batch | map('extract', hostvars) | selectattr('vxha_mounts.stdout_lines', 'contains', item.mount | default(''))
      | map(attribute='inventory_hostname') | list }}
  when: inventory_hostname == (vxha_mounters + ansible_play_batch)[0]
  loop: "{{ vxha_volumes }}"
  loop_control:
    label: "{{ item.group }}/{{ item.name }}"

- name: Let Pacemaker mount the file systems
  vxha.cluster.resource:
    id: "{{ item.name }}"
    kind: group
    members:
      - id: "{{ item.name }}-vol"
        agent: ocf:vxha:vxvol
        params:
          diskgroup: "{{ item.group }}"
          volume: "{{ item.name }}"
      - id: "{{ item.name }}-fs"
        agent: ocf:heartbeat:Filesystem
        params:
          device: /dev/vx/dsk/{{ item.group }}/{{ item.name }}
          directory: "{{ item.mount }}"
          fstype: "{{ item.fstype }}"
    meta:
      resource-stickiness: "100"
      failure-timeout: 300s
    after: vxdg-{{ item.group }}-clone
  loop: "{{ vxha_volumes | selectattr('mount', 'defined') | list }}"
  loop_control:
    label: "{{ item.group }}/{{ item.name }}"
  when:
    - vxha_manage_resources | bool and inventory_hostname == ansible_play_batch[0]
    - item.state | default("present") == "present"
