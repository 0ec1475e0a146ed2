# SPDX-License-Identifier: GPL-2.0-or-later
---
vxha_base_properties:
  stonith-enabled: "true"
  no-quorum-policy: freeze
  load-threshold: 0%
vxha_states: "{{ ansible_play_batch | map('extract', hostvars, 'vxha_state') | list }}"
vxha_active_hosts: "{{ ansible_play_batch | zip(vxha_states) | selectattr('1.member') | map('first') | list }}"
vxha_awake_hosts: "{{ ansible_play_batch | zip(vxha_states) | rejectattr('1.standby') | map('first') | list }}"
