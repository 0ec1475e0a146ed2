# SPDX-License-Identifier: GPL-2.0-or-later
---
# A .deb or .rpm on the controller. Without one, the package comes from the repositories of the node.
vxha_package_file: ""
# Further packages, such as a fence agent or xfsprogs.
vxha_packages: []
# Keys of vxha.conf. The value null removes a key, and keys that are not named here stay as they are.
vxha_conf: {}
# The playbook upgrade sets this. Otherwise an installed vxha is left alone.
vxha_upgrade: false
