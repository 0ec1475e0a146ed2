# SPDX-License-Identifier: GPL-2.0-or-later
---
# Variables for the role ha_cluster of the Linux System Roles. They declare the resources that the role storage
# would make of inventory.yml. Add your fence devices, and the other variables that ha_cluster needs.
vxha_manage_resources: false

ha_cluster_cluster_properties:
  - attrs:
      - {name: stonith-enabled, value: "true"}
      - {name: no-quorum-policy, value: freeze}
      - {name: load-threshold, value: 0%}

ha_cluster_resource_primitives:
  - id: vxclust
    agent: ocf:vxha:vxclust
    meta_attrs:
      - attrs:
          - {name: failure-timeout, value: 120s}
  - id: vxdg-data
    agent: ocf:vxha:vxdg
    instance_attrs:
      - attrs:
          - {name: diskgroup, value: data}
          - {name: activation, value: sw}
    meta_attrs:
      - attrs:
          - {name: failure-timeout, value: 60s}
  - id: db-vol
    agent: ocf:vxha:vxvol
    instance_attrs:
      - attrs:
          - {name: diskgroup, value: data}
          - {name: volume, value: db}
  - id: db-fs
    agent: ocf:heartbeat:Filesystem
    instance_attrs:
      - attrs:
          - {name: device, value: /dev/vx/dsk/data/db}
          - {name: directory, value: /srv/db}
          - {name: fstype, value: xfs}

ha_cluster_resource_groups:
  - id: db
    resource_ids: [db-vol, db-fs]
    meta_attrs:
      - attrs:
          - {name: resource-stickiness, value: "100"}
          - {name: failure-timeout, value: 300s}

ha_cluster_resource_clones:
  - resource_id: vxclust
    meta_attrs:
      - attrs:
          - {name: interleave, value: "true"}
  - resource_id: vxdg-data
    meta_attrs:
      - attrs:
          - {name: interleave, value: "true"}

ha_cluster_constraints_order:
  - resource_first: {id: vxclust-clone}
    resource_then: {id: vxdg-data-clone}
  - resource_first: {id: vxdg-data-clone}
    resource_then: {id: db}

ha_cluster_constraints_colocation:
  - resource_leader: {id: vxclust-clone}
    resource_follower: {id: vxdg-data-clone}
  - resource_leader: {id: vxdg-data-clone}
    resource_follower: {id: db}
