# SPDX-License-Identifier: GPL-2.0-or-later
---
namespace: vxha
name: cluster
version: 0.7.0
readme: README.md
authors:
  - vxha maintainers
description: Installs vxha, and declares its disk groups and volumes with their Pacemaker resources
repository: https://vxha.example/
license:
  - GPL-2.0-or-later
tags:
  - linux
  - storage
