# SPDX-License-Identifier: GPL-2.0-or-later
---
vxha_node_names: "{{ groups['all'] | map('extract', hostvars, 'vxha_node_name') | select('defined') | list + groups['all'] }}"
vxha_needs_disks: "{{ vxha_groups | default([]) | vxha.cluster.needs_disks(inventory_hostname, vxha_node_names) }}"
