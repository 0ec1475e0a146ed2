# SPDX-License-Identifier: GPL-2.0-or-later
---
galaxy_info:
  author: vxha maintainers
  description: Installs vxha, and sets keys of vxha.conf
  license: GPL-2.0-or-later
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions:
        - all
