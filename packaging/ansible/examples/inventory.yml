# SPDX-License-Identifier: GPL-2.0-or-later
---
vxha:
  hosts:
    n1: {vxha_node_address: 192.0.2.1}
    n2: {vxha_node_address: 192.0.2.2}
    n3: {vxha_node_address: 192.0.2.3}
  vars:
    vxha_package_file: /root/vxha_0.7.0-1+deb12_amd64.deb
    vxha_packages: [fence-agents, xfsprogs]
    vxha_conf:
      disks: /dev/disk/by-id/wwn-*
    vxha_fence_devices:
      - id: fence-n1
        agent: fence_ipmilan
        params: {pcmk_host_list: n1, ip: 192.0.2.101, lanplus: "1", username: fence, password_script: /etc/cluster/ipmi-password}
      - id: fence-n2
        agent: fence_ipmilan
        params: {pcmk_host_list: n2, ip: 192.0.2.102, lanplus: "1", username: fence, password_script: /etc/cluster/ipmi-password}
      - id: fence-n3
        agent: fence_ipmilan
        params: {pcmk_host_list: n3, ip: 192.0.2.103, lanplus: "1", username: fence, password_script: /etc/cluster/ipmi-password}
    vxha_groups:
      - name: data
        disks:
          d1: wwn-0x60000000000000000e00000000010001
          d2: wwn-0x60000000000000000e00000000010002
          d3: wwn-0x60000000000000000e00000000010003
    vxha_volumes:
      - {group: data, name: db, size: 10g, mirrors: 2, fstype: xfs, mount: /srv/db}
      # All nodes can use this one at once, as a guest that migrates needs.
      - {group: data, name: guest, size: 20g, mirrors: 2, exclusive: false}
