# SPDX-License-Identifier: GPL-2.0-or-later
---
- name: Upgrade one node after the other
  hosts: "{{ vxha_hosts | default('vxha') }}"
  become: true
  any_errors_fatal: true
  gather_facts: false
  serial: 1
  tasks:
    - name: Check the variables
      ansible.builtin.validate_argument_spec:
        argument_spec:
          vxha_upgrade_package: {type: bool}
          vxha_upgrade_restart: {type: bool}
          vxha_upgrade_protocol: {type: bool}
          vxha_upgrade_despite_warnings: {type: bool}
          vxha_upgrade_wait_s: {type: int}
          vxha_upgrade_stop_wait_s: {type: int}

    # vxstatus also reports a node that is no member, and a mirror that is being resynchronized.
    - name: Wait until the cluster is healthy
      ansible.builtin.command: vxstatus
      register: vxha_status
      until: vxha_status.rc <= (1 if vxha_upgrade_despite_warnings | default(false) | bool else 0)
      retries: "{{ (vxha_upgrade_wait_s | default(600) | int) // 5 }}"
      delay: 5
      changed_when: false
      failed_when: vxha_status.rc > 1
      check_mode: false

    - name: Install the new package
      ansible.builtin.include_role:
        name: vxha.cluster.install
      vars:
        vxha_upgrade: "{{ vxha_upgrade_package | default(true) | bool }}"

    - name: Find the daemons that run a replaced program
      ansible.builtin.shell: for pid in $(pidof vxiod vxconfigd vxclustd); do readlink /proc/$pid/exe; done
      register: vxha_programs
      changed_when: false
      check_mode: false

    - name: Restart vxha on the node
      when: "'(deleted)' in vxha_programs.stdout or vxha_upgrade_restart | default(false) | bool"
      vars:
        vxha_stop_wait_s: "{{ vxha_upgrade_stop_wait_s | default(3600) | int }}"
      block:
        - name: Wait until no other node needs the disks of this one
          ansible.builtin.command: vxclustadm maystop --timeout {{ vxha_stop_wait_s }}
          changed_when: false

        - name: Put the node in standby, which moves its applications away
          ansible.builtin.shell: crm_standby --update on && crm_resource --wait --timeout 900s
          changed_when: true

        # A stop that waits for a resync may go on after Pacemaker has reported its end.
        - name: Wait until it has left the cluster
          ansible.builtin.command: vxclustadm nodestate
          register: vxha_state
          until: "'state: out of cluster' in vxha_state.stdout"
          retries: "{{ vxha_stop_wait_s | int // 5 + 1 }}"
          delay: 5
          changed_when: false
          when: not ansible_check_mode

        - name: Bring it back
          ansible.builtin.shell: crm_standby --delete && crm_resource --wait --timeout 900s
          changed_when: true

        - name: Check that it is a member
          ansible.builtin.command: vxclustadm nodestate
          register: vxha_state
          changed_when: false
          failed_when: "'state: cluster member' not in vxha_state.stdout"
          when: not ansible_check_mode

- name: Raise the protocol, after which the old release cannot join
  hosts: "{{ vxha_hosts | default('vxha') }}[0]"
  become: true
  gather_facts: false
  tasks:
    - name: Read the protocol
      ansible.builtin.command: vxdctl --json protocolversion
      register: vxha_mode
      changed_when: false
      check_mode: false

    - name: Raise it
      ansible.builtin.command: vxdctl upgrade
      changed_when: true
      when:
        - vxha_upgrade_protocol | default(true) | bool
        - (vxha_mode.stdout | from_json).protocol < (vxha_mode.stdout | from_json).protocol_maximum
