# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

import json

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.session import Session

DOCUMENTATION = """
module: diskgroup
short_description: Makes a shared disk group of vxha, and adds disks to it
description:
  - Run it on one member of the cluster.
  - It never removes a disk, and fails if a disk holds other data or belongs to a deported group.
author: vxha maintainers
options:
  name:
    description: The name of the group.
    type: str
    required: true
  disks:
    description: The device of each disk, as C(vxdisk list) shows it, under the name that the disk gets in the group.
    type: dict
    required: true
"""

EXAMPLES = """
- name: Make the group data
  vxha.cluster.diskgroup:
    name: data
    disks: {d1: mpatha, d2: mpathb, d3: mpathc}
"""

RETURN = """
commands:
  description: The commands that have changed something, or would in check mode.
  returned: always
  type: list
  elements: str
"""


def set_up(session: Session, devices: list[str]) -> None:
    session.run("vxdisk", "scandisks")
    blank = [device for device in devices if session.query("vxdisk", "list", device)["disks"][0]["type"] == "none"]
    if blank:
        session.change("vxdisk", "setup", *blank)


def main() -> None:
    module = AnsibleModule({"name": {"type": "str", "required": True}, "disks": {"type": "dict", "required": True}},
                           supports_check_mode=True)
    session, name = Session(module), module.params["name"]
    exists = any(group["name"] == name for group in json.loads(session.require("vxdg", "--json", "list"))["groups"])
    records = session.query("vxprint", "-g", name, "-d")["groups"][0]["records"] if exists else []
    present = {record["name"] for record in records}
    missing = {str(disk): str(device) for disk, device in module.params["disks"].items() if str(disk) not in present}
    if missing:
        set_up(session, list(missing.values()))
        verb = ["-g", name, "adddisk"] if exists else ["-s", "init", name]
        session.change("vxdg", *verb, *(f"{disk}={device}" for disk, device in missing.items()))
    session.end()


if __name__ == "__main__":
    main()
