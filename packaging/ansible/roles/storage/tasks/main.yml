# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Check the variables
  ansible.builtin.include_tasks: validate.yml
  when: not vxha_validated | default(false)

- name: Configure the cluster
  when: vxha_manage_resources | bool and inventory_hostname == ansible_play_batch[0]
  block:
    # crmadmin --dc_lookup would never get an answer if it asked before the election of a controller.
    - name: Wait until Pacemaker has a controller and quorum
      ansible.builtin.command: crm_mon --one-shot --exclude all --include dc,nodes
      register: vxha_controller
      until: "'partition with quorum' in vxha_controller.stdout"
      retries: 60
      delay: 3
      changed_when: false
      when: not ansible_check_mode

    - name: Set the properties of the cluster
      vxha.cluster.properties:
        properties: "{{ vxha_base_properties | combine(vxha_cluster_properties) }}"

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

- name: Wait until the node is a member, unless it is in standby
  vxha.cluster.member:
  register: vxha_state

- name: Refuse to go on if all nodes are in standby
  ansible.builtin.fail:
    msg: All nodes of the play are in standby, so none can make a change. Bring one back with pcs node unstandby.
  when: vxha_awake_hosts | length == 0

# Check mode may find no member, because it has not started vxha.
- name: Choose the node that makes the changes
  ansible.builtin.set_fact:
    vxha_leader: "{{ (vxha_active_hosts + vxha_awake_hosts)[0] }}"

- name: Set up and export the local disks
  vxha.cluster.export:
    devices: "{{ vxha_groups | vxha.cluster.local_devices(inventory_hostname) }}"
  register: vxha_exports
  when: not vxha_state.standby and vxha_groups | vxha.cluster.local_devices(inventory_hostname) | length > 0

- name: Declare the disk groups
  when: inventory_hostname == vxha_leader
  block:
    - name: Make the disk groups, and add their disks
      vxha.cluster.diskgroup:
        name: "{{ item.name }}"
        disks: "{{ item.disks | vxha.cluster.with_disk_ids(hostvars) }}"
      loop: "{{ vxha_groups }}"
      loop_control:
        label: "{{ item.name }}"
      register: vxha_group_results

    # A node with exported disks stops only when no resync reads from them.
    - name: Give the stop of vxha the time of a resync
      when:
        - vxha_manage_resources | bool
        - vxha_group_results.results | selectattr("fss", "defined") | selectattr("fss") | list | length > 0
      block:
        - name: Raise the time-out of that stop
          vxha.cluster.resource:
            id: vxclust-clone
            kind: clone
            members:
              - id: vxclust
                agent: ocf:vxha:vxclust
                stop_timeout_s: "{{ vxha_stop_timeout_s }}"

        - name: Let Pacemaker wait for it when it stops itself
          vxha.cluster.properties:
            properties:
              shutdown-escalation: "{{ vxha_stop_timeout_s | int + 300 }}s"
          when: "'shutdown-escalation' not in vxha_cluster_properties"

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
    group_pending: "{{ item.group in vxha_changed_groups }}"
  vars:
    vxha_changed_groups: >-
      {{ hostvars[vxha_leader].vxha_group_results.results | select('changed') | map(attribute='item.name') | list }}
    vxha_mounters: >-
      {{ ansible_play_batch | map('extract', hostvars) | selectattr('vxha_state.mounts', 'contains', item.mount | default(''))
      | map(attribute='inventory_hostname') | list }}
  when: inventory_hostname == (vxha_mounters + [vxha_leader])[0]
  loop: "{{ vxha_volumes }}"
  loop_control:
    label: "{{ item.group }}/{{ item.name }}"

- name: Let Pacemaker mount the file systems
  vxha.cluster.resource:
    id: "{{ vxha_resource }}"
    kind: group
    members:
      - id: "{{ vxha_resource }}-vol"
        agent: ocf:vxha:vxvol
        params:
          diskgroup: "{{ item.group }}"
          volume: "{{ item.name }}"
      - id: "{{ vxha_resource }}-fs"
        agent: ocf:heartbeat:Filesystem
        params:
          device: "/dev/vx/dsk/{{ item.group }}/{{ item.name }}"
          directory: "{{ item.mount }}"
          fstype: "{{ item.fstype }}"
    meta:
      resource-stickiness: "100"
      failure-timeout: 300s
    after: vxdg-{{ item.group }}-clone
  vars:
    vxha_resource: "{{ item.resource | default(item.name) }}"
  loop: "{{ vxha_volumes | selectattr('mount', 'defined') | list }}"
  loop_control:
    label: "{{ item.group }}/{{ item.name }}"
  when:
    - vxha_manage_resources | bool and inventory_hostname == vxha_leader
    - item.state | default("present") == "present"
