# SPDX-License-Identifier: GPL-2.0-or-later
---
# With false, something else configures Pacemaker, such as the role ha_cluster.
vxha_manage_resources: true
vxha_cluster_properties:
  stonith-enabled: "true"
  no-quorum-policy: freeze
  load-threshold: 0%
# Each has id, agent and params.
vxha_fence_devices: []
# Each has name and disks, as the module diskgroup.
vxha_groups: []
# Each has the options of the module volume. With mount and fstype, Pacemaker mounts it on one node.
vxha_volumes: []
