# SPDX-License-Identifier: GPL-2.0-or-later
---
# With false, something else configures Pacemaker, such as the role ha_cluster.
vxha_manage_resources: true
# They are added to stonith-enabled=true, no-quorum-policy=freeze and load-threshold=0%, or replace those.
vxha_cluster_properties: {}
# Each has id, agent and params.
vxha_fence_devices: []
# Each has name and disks. A disk is a device that all nodes share, or a mapping with host and device.
vxha_groups: []
# Each has the options of the module volume. With mount and fstype, Pacemaker mounts it on one node.
vxha_volumes: []
# The least time-out for the stop of vxha in a cluster with local disks. It has to cover the longest resync.
vxha_stop_timeout_s: 3600
