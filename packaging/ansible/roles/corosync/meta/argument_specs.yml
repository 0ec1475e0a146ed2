# SPDX-License-Identifier: GPL-2.0-or-later
---
argument_specs:
  main: &main
    short_description: Forms a cluster of nodes that are in none
    options:
      vxha_cluster_name:
        description: The name of a new cluster.
        type: str
      vxha_token_ms:
        description: Corosync's token time-out in a new cluster. Without it, the cluster gets Corosync's default.
        type: int
      vxha_node_name:
        description: The host name of the node.
        type: str
      vxha_node_address:
        description: The node's address on link 0.
        type: str
      vxha_node_data_address:
        description: The node's address on link 1, which the data of local disks prefer.
        type: str
      vxha_manage_firewall:
        description: Whether the role opens the ports of the cluster in a running firewalld. It does by default.
        type: bool
  validate: *main
