# SPDX-License-Identifier: GPL-2.0-or-later
---
vxha_cluster_name: vxha
# Without vxha_token_ms a new cluster gets Corosync's default, and a node that is installed again gets its cluster's token.
# Of each node. The name must be its host name, and the address that of the cluster's network.
vxha_node_name: "{{ inventory_hostname_short }}"
vxha_node_address: "{{ inventory_hostname }}"
# Its address on a second link, which the data of local disks prefer. Set it for all nodes or for none.
vxha_node_data_address: ""
# Whether the role opens the ports of the cluster in a running firewalld.
vxha_manage_firewall: true
