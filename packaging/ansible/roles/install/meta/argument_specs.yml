# SPDX-License-Identifier: GPL-2.0-or-later
---
argument_specs:
  main: &main
    short_description: Installs vxha, and sets keys of vxha.conf
    options:
      vxha_package_file:
        description: A .deb or .rpm on the controller. Without one, the package comes from the repositories of the node.
        type: str
      vxha_packages:
        description: Further packages, such as a fence agent or xfsprogs.
        type: list
        elements: str
      vxha_conf:
        description: Keys of vxha.conf. The value null removes a key, and keys that are not named stay as they are.
        type: dict
      vxha_upgrade:
        description: Whether an installed vxha is replaced. The playbook upgrade sets this.
        type: bool
  validate: *main
