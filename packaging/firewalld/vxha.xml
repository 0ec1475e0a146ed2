<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<service>
  <short>vxha</short>
  <description>The nodes of a vxha cluster read and write each other's exported disks over this port. Open it on each of Corosync's links.</description>
  <port protocol="tcp" port="10810"/>
</service>
