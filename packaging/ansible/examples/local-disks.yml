# SPDX-License-Identifier: GPL-2.0-or-later
---
# A cluster without a SAN. Each node has one disk for vxha, and a second network for the data.
vxha:
  hosts:
    n1: {vxha_node_address: 192.0.2.1, vxha_node_data_address: 198.51.100.1}
    n2: {vxha_node_address: 192.0.2.2, vxha_node_data_address: 198.51.100.2}
    n3: {vxha_node_address: 192.0.2.3, vxha_node_data_address: 198.51.100.3}
  vars:
    vxha_package_file: /root/vxha_0.7.0-1+deb12_amd64.deb
    vxha_packages: [fence-agents, xfsprogs]
    vxha_conf:
      disks: /dev/sdb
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
          d1: {host: n1, device: sdb}
          d2: {host: n2, device: sdb}
          d3: {host: n3, device: sdb}
    vxha_volumes:
      - {group: data, name: db, size: 10g, mirrors: 3, fstype: xfs, mount: /srv/db}
