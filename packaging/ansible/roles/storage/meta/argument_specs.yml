# SPDX-License-Identifier: GPL-2.0-or-later
---
argument_specs:
  main: &main
    short_description: Declares disk groups and volumes with their resources
    options:
      vxha_manage_resources:
        description: With false, something else configures Pacemaker, such as the role ha_cluster.
        type: bool
      vxha_cluster_properties:
        description: Properties of Pacemaker, beside the three that the role sets. The value null leaves a property as it is.
        type: dict
      vxha_stop_timeout_s:
        description: The least time-out for the stop of vxha in a cluster with local disks.
        type: int
      vxha_fence_devices:
        description: The fence devices.
        type: list
        elements: dict
        options:
          id: {description: The id of the resource., type: str, required: true}
          agent: {description: "The fence agent, such as fence_ipmilan.", type: str, required: true}
          params: {description: The parameters of the agent., type: dict}
      vxha_groups:
        description: The shared disk groups.
        type: list
        elements: dict
        options:
          name: {description: The name of the group., type: str, required: true}
          disks:
            description: Each disk under its name in the group. It is a shared device, or a mapping with host and device.
            type: dict
            required: true
      vxha_volumes:
        description: The volumes. The module vxha.cluster.volume describes the options that it shares.
        type: list
        elements: dict
        options:
          group: {description: The disk group., type: str, required: true}
          name: {description: The name of the volume., type: str, required: true}
          state: {description: Whether it exists., type: str, choices: [present, absent]}
          size: {description: "A number with the unit k, m, g or t.", type: str}
          mirrors: {description: The number of copies., type: int}
          disks: {description: The disks on which new space may lie., type: list, elements: str}
          attributes: {description: Further attributes of vxassist make., type: dict}
          exclusive: {description: Whether only one node at a time may use it. False declares it shared., type: bool}
          fstype: {description: Its file system., type: str, choices: [ext4, xfs]}
          shrink: {description: Whether it may lose space and mirrors., type: bool}
          mount: {description: Where Pacemaker mounts it on one node., type: str}
          resource: {description: The id of the resource group that mounts it. The default is its name., type: str}
  validate: *main
