# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

import json
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.disks import Disk, find_device, is_blank, list_disks
from ansible_collections.vxha.cluster.plugins.module_utils.session import VXCONFIGD_NOT_RUNNING, Session

DOCUMENTATION = """
module: diskgroup
short_description: Makes a shared disk group of vxha, and adds disks to it
description:
  - Run it on one member of the cluster. A group that gets an exported disk gets the option C(fss).
  - It never removes a disk, and fails if a new disk holds other data or belongs to another group.
  - It also fails if a declared disk has failed, or is another device in the group.
  - In check mode it asks the utilities with C(--dry-run).
author: vxha maintainers
options:
  name:
    description: The name of the group.
    type: str
    required: true
  disks:
    description:
      - The device of each disk, as C(vxdisk list) shows it, under the name that the disk gets in the group.
      - A local disk is a mapping with C(host), C(device), and the C(id) that M(vxha.cluster.export) has returned for it.
        A disk that is in the group already needs no id.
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
fss:
  description: Whether the group takes exported disks.
  returned: success
  type: bool
"""

EXPORT_WAIT_S = 30  # The other nodes learn of an export a moment after vxdisk has ended.


def describe(declared: Any) -> str:
    return f"{declared.get('device')} of {declared.get('host')}" if isinstance(declared, dict) else str(declared)


def find_by_name(session: Session, device: str) -> Disk | None:
    """An exported disk is DEVICE on its host and HOST_DEVICE elsewhere. Each node must understand both names."""
    disk = find_device(session, device)
    if disk is not None:
        return disk
    matches = [disk for disk in list_disks(session) if disk.get("exported_by") and
               (f"{disk['exported_by']}_{device}" == disk["device"] or f"{disk['exported_by']}_{disk['device']}" == device)]
    return matches[0] if len(matches) == 1 else None


def find_by_id(session: Session, disk_id: str) -> Disk | None:
    deadline = time.monotonic() + (0 if session.module.check_mode else EXPORT_WAIT_S)
    while True:
        disk = next((disk for disk in list_disks(session) if disk["disk_id"] == disk_id and disk.get("exported_by")), None)
        if disk is not None or time.monotonic() >= deadline:
            return disk
        time.sleep(0.5)


class Group:
    def __init__(self, session: Session) -> None:
        self.session = session
        self.name: str = session.module.params["name"]
        groups = json.loads(session.require("vxdg", "--json", "list", not_yet=VXCONFIGD_NOT_RUNNING))["groups"]
        self.present = next((group for group in groups if group["name"] == self.name), None)
        self.fss = bool(self.present and self.present.get("fss"))

    def host_is_away(self, record: dict[str, Any]) -> bool:
        if not record.get("exported_by"):
            return False
        return all(node["name"] != record["exported_by"] for node in self.session.query("vxclustadm", "nodestate")["members"])

    def check_disk(self, record: dict[str, Any], declared: Any) -> None:
        if record["nodevice"] and self.host_is_away(record):
            return
        if record["nodevice"]:
            self.session.fail(f"Disk {record['name']} of group {self.name} has failed. Repair or replace it as vxstatus "
                              "advises, or take it out of the variables.")
        if isinstance(declared, dict):
            is_same = declared.get("id", record["disk_id"]) == record["disk_id"]
        else:  # The record has the name that the device had on the node which added it.
            is_same = str(declared) == record["device"] or \
                (find_by_name(self.session, str(declared)) or {}).get("disk_id") == record["disk_id"]
        if not is_same:
            self.session.fail(f"Disk {record['name']} of group {self.name} is the device {record['device']}, and not "
                              f"{describe(declared)}. Correct the variable, or declare the other device under a new name.")

    def find_new_disk(self, name: str, declared: Any) -> Disk:
        subject = f"Disk {name} of group {self.name}: device {describe(declared)}"
        if not isinstance(declared, dict):
            disk = find_by_name(self.session, str(declared))
        elif "id" not in declared:
            self.session.fail(f"{subject} cannot be exported, because its host is no member or is not in the play.")
        else:
            disk = find_by_id(self.session, declared["id"]) if declared["id"] else None
            if disk is None and self.session.module.check_mode:  # Check mode has not exported it.
                return {"device": f"{declared.get('host')}_{declared.get('device')}", "type": "pending", "exported_by": "?"}
        if disk is None:
            self.session.fail(f"{subject} is not known on this node. vxdisk list shows the devices, which disks in vxha.conf "
                              "selects. Declare a disk that only one node has with host and device.")
        if disk["group_id"]:
            self.session.fail(f"{subject} belongs to the disk group {disk['group'] or disk['group_id']}.")
        return disk

    def add_disks(self, missing: dict[str, Any]) -> None:
        self.session.run("vxdisk", "scandisks")
        disks = {name: self.find_new_disk(name, declared) for name, declared in missing.items()}
        # A name that this node knows stays as it was declared.
        devices = {name: disk["device"] if disk.get("exported_by") else str(missing[name]) for name, disk in disks.items()}
        blank = [devices[name] for name, disk in disks.items() if is_blank(disk)]
        needs_fss = not self.fss and any(disk.get("exported_by") for disk in disks.values())
        self.fss |= needs_fss
        if blank:
            self.session.change("vxdisk", "setup", *blank, dry_run=True)
        if needs_fss and self.present:
            self.session.change("vxdg", "-g", self.name, "set", "fss=on", dry_run=True)
        verb = ["-g", self.name, "adddisk"] if self.present else ["-s", *(["-o", "fss"] if self.fss else []), "init", self.name]
        is_ready = not self.session.changes and all(disk["type"] != "pending" for disk in disks.values())
        self.session.change("vxdg", *verb, *(f"{name}={device}" for name, device in devices.items()), dry_run=is_ready)

    def declare(self, wanted: dict[str, Any]) -> None:
        records = self.session.query("vxprint", "-g", self.name, "-d")["groups"][0]["records"] if self.present else []
        for record in records:
            if record["name"] in wanted:
                self.check_disk(record, wanted[record["name"]])
        present = {record["name"] for record in records}
        missing = {name: declared for name, declared in wanted.items() if name not in present}
        if missing:
            self.add_disks(missing)
        elif self.present is None:
            self.session.fail(f"There is no disk group {self.name}, and a new one needs a disk.")
        elif "enabled" not in self.present["state"].split(","):
            self.session.fail(f"Disk group {self.name} is {self.present['state']}. vxstatus shows why.")


def main() -> None:
    module = AnsibleModule({"name": {"type": "str", "required": True}, "disks": {"type": "dict", "required": True}},
                           supports_check_mode=True)
    session = Session(module)
    group = Group(session)
    group.declare({str(name): declared for name, declared in module.params["disks"].items()})
    session.end(fss=group.fss)


if __name__ == "__main__":
    main()
