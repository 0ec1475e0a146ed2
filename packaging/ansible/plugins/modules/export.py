# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.disks import Disk, find_device, is_blank
from ansible_collections.vxha.cluster.plugins.module_utils.session import VXCONFIGD_NOT_RUNNING, Session

DOCUMENTATION = """
module: export
short_description: Sets up local disks of a node, and exports them to the other nodes
description:
  - Run it on the node that has the disks.
  - It never ends an export. It fails if a disk holds other data, or is in a disk group without being exported.
author: vxha maintainers
options:
  devices:
    description: The devices, as C(vxdisk list) shows them or by their paths.
    type: list
    elements: str
    required: true
"""

EXAMPLES = """
- name: Export the second disk
  vxha.cluster.export:
    devices: [sdb]
"""

RETURN = """
commands:
  description: The commands that have changed something, or would in check mode.
  returned: always
  type: list
  elements: str
ids:
  description: The disk id of each device. In check mode it is empty for a disk that is not set up.
  returned: success
  type: dict
"""


def find_local(session: Session, device: str) -> Disk:
    disk = find_device(session, device)
    if disk is None:
        session.run("vxdisk", "scandisks")
        disk = find_device(session, device)
    if disk is None or "remote" in disk["status"].split():
        session.fail(f"This node has no device {device}. vxdisk list shows the devices, which disks in vxha.conf selects.")
    if disk["group_id"] and not disk.get("exported_by"):
        session.fail(f"Device {device} is in the disk group {disk['group'] or disk['group_id']}, and is not exported. "
                     f"If it is a local disk that has moved to this node, run: vxdisk export {device}")
    return disk


def main() -> None:
    module = AnsibleModule({"devices": {"type": "list", "elements": "str", "required": True}}, supports_check_mode=True)
    session = Session(module)
    session.require("vxdctl", "mode", not_yet=VXCONFIGD_NOT_RUNNING)
    disks = {device: find_local(session, device) for device in module.params["devices"]}
    blank = [device for device, disk in disks.items() if is_blank(disk)]
    unexported = [device for device, disk in disks.items() if not disk.get("exported_by")]
    if blank:
        session.change("vxdisk", "setup", *blank, dry_run=True)
        disks.update({device: find_local(session, device) for device in blank})
    if unexported:
        session.change("vxdisk", "export", *unexported, dry_run=not blank)
    session.end(ids={device: disk["disk_id"] for device, disk in disks.items()})


if __name__ == "__main__":
    main()
