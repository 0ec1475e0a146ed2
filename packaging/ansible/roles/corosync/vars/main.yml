# SPDX-License-Identifier: GPL-2.0-or-later
---
vxha_nodes: "{{ ansible_play_hosts_all | sort | map('extract', hostvars, 'vxha_node') | list }}"
vxha_members: "{{ vxha_nodes | rejectattr('sum', '==', '') | list }}"
vxha_key_host: "{{ (vxha_members + vxha_nodes)[0].host }}"
