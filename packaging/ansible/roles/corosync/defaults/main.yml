# SPDX-License-Identifier: GPL-2.0-or-later
---
vxha_cluster_name: vxha
vxha_token_ms: 10000
# Of each node. The name must be its host name, and the address that of the cluster's network.
vxha_node_name: "{{ inventory_hostname_short }}"
vxha_node_address: "{{ inventory_hostname }}"
