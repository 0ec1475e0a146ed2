# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

import json
import os
import re
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.disks import list_disks
from ansible_collections.vxha.cluster.plugins.module_utils.pacemaker import require_unused
from ansible_collections.vxha.cluster.plugins.module_utils.session import VXCONFIGD_NOT_RUNNING, Session
from ansible_collections.vxha.cluster.plugins.module_utils.sizes import SECTOR_BYTES, SIZE_FORM, sectors_of

DOCUMENTATION = """
module: volume
short_description: Makes a volume of vxha, grows it, and adds mirrors
description:
  - Run it on one node. If the volume has a mounted file system, that must be the node which has it mounted.
  - It takes nothing away unless I(shrink) or I(state) says so. It makes a file system only in a volume that it has made itself.
  - It fails if the volume is stopped. In check mode it asks the utilities with C(--dry-run).
author: vxha maintainers
options:
  group:
    description: The disk group.
    type: str
    required: true
  name:
    description: The name of the volume.
    type: str
    required: true
  state:
    description: C(absent) removes the volume and its data. That fails while a node has it open, or a resource uses it.
    type: str
    choices: [present, absent]
    default: present
  size:
    description: A number with the unit k, m, g or t. A new volume needs it.
    type: str
  mirrors:
    description: The number of copies. A new volume has two by default. A mirrored volume gets a log.
    type: int
  disks:
    description: The disks on which new space may lie.
    type: list
    elements: str
    default: []
  attributes:
    description:
      - Further attributes of C(vxassist make) for a new volume, such as C(layout) and C(ncol).
      - Write C(mode) in quotes, as in C("0640"). A number below 512 is refused, because YAML reads 0640 and 416 as the same one.
    type: dict
    default: {}
  exclusive:
    description:
      - Whether only one node at a time may use it. C(false) declares it shared, as GFS2 or a guest that migrates needs.
      - Without this option a new volume is exclusive, unless its group has C(newvolumes=shared).
        An existing one stays as it is.
    type: bool
  fstype:
    description: The file system of a new volume. It is resized with the volume.
    type: str
    choices: [ext4, xfs]
  needs_block:
    description: Has no effect, because every volume has a block device.
    type: bool
    default: false
  shrink:
    description:
      - Allows a smaller size and fewer mirrors.
      - An unmounted ext4 shrinks with its volume, and any other content that C(blkid) recognizes is refused.
      - Of a volume without such content, the data beyond the new end is lost.
    type: bool
    default: false
  group_pending:
    description:
      - For check mode, whether an earlier task would make the group or add disks to it. Then no dry run can tell the result.
      - Without this option, only a group that does not exist counts as pending.
    type: bool
"""

EXAMPLES = """
- name: Make a mirrored volume with XFS
  vxha.cluster.volume:
    group: data
    name: db
    size: 10g
    fstype: xfs

- name: Make a volume that all nodes use at once
  vxha.cluster.volume:
    group: data
    name: guest
    size: 20g
    exclusive: false
"""

RETURN = """
commands:
  description: The commands that have changed something, or would in check mode.
  returned: always
  type: list
  elements: str
"""

# A new volume has this tag until it has its file system, so that a later run finishes an interrupted one.
MKFS_TAG = "ansible-mkfs"
ROUNDING_SECTORS = 8192  # vxassist rounds a length up to whole stripes.
DEVICE_WAIT_S = 60
BLKID_FOUND_NOTHING = 2
FILE_SYSTEMS = ("ext2", "ext3", "ext4", "xfs", "gfs2")  # vxresize shrinks these, or says why it cannot.
MODE_MAX = 0o777


class Volume:
    def __init__(self, session: Session) -> None:
        self.session = session
        self.wanted: dict[str, Any] = session.module.params
        self.name: str = self.wanted["name"]

    def change(self, program: str, *words: str, dry_run: bool = True) -> None:
        """A command that builds on an earlier one of this task has no dry run."""
        if dry_run and self.session.module.check_mode and self.wanted["group_pending"]:
            self.session.module.warn(f"Check mode cannot tell whether the changes of volume {self.name} would succeed, "
                                     f"because the disk group {self.wanted['group']} has to change first.")
            dry_run = False
        self.session.change(program, "-g", self.wanted["group"], *words, dry_run=dry_run)

    def has_group(self) -> bool:
        """Fails unless the group is imported, or a missing one is no obstacle."""
        name = self.wanted["group"]
        groups = json.loads(self.session.require("vxdg", "--json", "list", not_yet=VXCONFIGD_NOT_RUNNING))["groups"]
        if any(group["name"] == name for group in groups):
            return True
        if any(disk["group"] == name for disk in list_disks(self.session)):
            self.session.fail(f"Volume {self.name}: the disk group {name} is not imported on this node.")
        if self.wanted["state"] == "absent":
            return False
        if not self.session.module.check_mode or self.wanted["group_pending"] is False:
            self.session.fail(f"Volume {self.name}: there is no disk group {name}.")
        self.wanted["group_pending"] = True
        return False

    def find(self) -> dict[str, Any] | None:
        """vxstatus has the number of mirrors that a volume should have, whatever its layout and its health."""
        volumes = json.loads(self.session.attempt("vxstatus", "--json")[1])["volumes"]
        return next((item for item in volumes if (item["group"], item["name"]) == (self.wanted["group"], self.name)), None)

    def info(self) -> dict[str, Any]:
        info: dict[str, Any] = self.session.query("vxinfo", "-g", self.wanted["group"], self.name)["volumes"][0]
        return info

    def wanted_sectors(self) -> int:
        return sectors_of(self.wanted["size"] or "") or self.session.fail(f"Volume {self.name}: {SIZE_FORM}")

    def check_mode_attribute(self, exists: bool) -> None:
        """YAML gives 416 for both 0640 and 416. No valid mode gives a number above 511, so 640 was typed as such."""
        mode = self.wanted["attributes"].get("mode", "")
        if isinstance(mode, int) and mode > MODE_MAX:
            return
        if not isinstance(mode, str):
            problem = f"Volume {self.name}: mode must be in quotes, as in mode: '0640'. YAML has read it as {mode}."
            if not exists:
                self.session.fail(problem)
            self.session.module.warn(f"{problem} The volume exists, and may have been made with a wrong mode. "
                                     f"vxedit -g {self.wanted['group']} set mode=MODE {self.name} corrects that.")
        elif re.fullmatch(r"[1-7][0-7]*", mode) and int(mode) <= MODE_MAX:
            self.session.module.warn(f"Volume {self.name}: mode {mode} means 0{mode}, but a template also makes it out of "
                                     f"an unquoted 0{int(mode):o}. Write the mode in quotes and with a leading zero.")

    def check_text_attributes(self) -> None:
        for key, value in self.wanted["attributes"].items():
            is_id = key in ("user", "group") and isinstance(value, int) and not isinstance(value, bool)
            if key in ("user", "group", "comment", "tag") and not isinstance(value, str) and not is_id:
                self.session.module.warn(f"Volume {self.name}: {key} is not in quotes, and YAML has read it as {value}.")

    def make(self) -> None:
        mirrors = self.wanted["mirrors"] or 2
        attributes = {"layout": "mirror", "nmirror": mirrors, "logtype": "drl"} if mirrors > 1 else {"init": "zero"}
        if self.wanted["exclusive"] is not None:
            attributes["exclusive"] = self.wanted["exclusive"]
        attributes.update(self.wanted["attributes"])
        words = [f"{key}={['off', 'on'][value] if isinstance(value, bool) else value}" for key, value in attributes.items()]
        if self.wanted["fstype"]:
            words.append(f"tag={MKFS_TAG}")
        self.change("vxassist", "make", self.name, str(self.wanted_sectors()), *words, *self.wanted["disks"])

    def needs_file_system(self) -> bool:
        names = self.session.run("vxassist", "-g", self.wanted["group"], "list", f"tag={MKFS_TAG}").split()
        return self.name in names

    def await_block_device(self) -> str:
        device = f"/dev/vx/dsk/{self.wanted['group']}/{self.name}"
        deadline = time.monotonic() + DEVICE_WAIT_S
        while not self.session.module.check_mode and not os.path.exists(device):
            if time.monotonic() > deadline:
                self.session.fail(f"{device} does not appear. Is the disk group activated on this node?")
            time.sleep(0.2)
        return device

    def make_file_system(self) -> None:
        device = self.await_block_device()
        if self.session.module.check_mode or self.session.attempt("blkid", "--probe", device)[0] == BLKID_FOUND_NOTHING:
            self.session.change(f"mkfs.{self.wanted['fstype']}", "-q", device)
        self.change("vxassist", "removetag", self.name, MKFS_TAG, dry_run=False)

    def may_shrink(self, what: str) -> bool:
        if not self.wanted["shrink"]:
            self.session.module.warn(f"Volume {self.name} has {what} than declared. It stays so without shrink: true.")
        return bool(self.wanted["shrink"])

    def content(self) -> str:
        """Returns the type of what the volume holds, or "" if blkid recognizes nothing."""
        device = self.info()["device"]
        try:  # blkid also reports "nothing" for a device that it cannot read.
            with open(device, "rb") as volume:
                volume.read(SECTOR_BYTES)
        except OSError as error:
            self.session.fail(f"Volume {self.name} is not shrunk, because this node cannot read what it holds: {error.strerror}. "
                              "Close the volume on all nodes.")
        status, out, err = self.session.attempt("blkid", "--probe", "--output", "export", device)
        if status == BLKID_FOUND_NOTHING:
            return ""
        if status != 0:
            self.session.fail(f"Volume {self.name} is not shrunk, because blkid cannot tell what it holds: {err.strip()}")
        tags = dict(line.split("=", 1) for line in out.splitlines() if "=" in line)
        return tags.get("TYPE") or "a partition table"

    def shrink(self, sectors: int) -> None:
        content = self.wanted["fstype"] or self.content()
        if content and content not in FILE_SYSTEMS:
            self.session.fail(f"Volume {self.name} is not shrunk, because it holds {content}. Shrink that first, and then "
                              f"run: vxassist -g {self.wanted['group']} -f shrinkto {self.name} {self.wanted['size']}")
        verb = ["vxresize", "-s"] if content else ["vxassist", "-f", "shrinkto"]
        self.change(*verb, self.name, str(sectors))

    def resize(self, present_sectors: int) -> bool:
        """Returns whether it has freed space."""
        sectors = self.wanted_sectors()
        if sectors > present_sectors:
            verb = ["vxresize", "-x"] if self.wanted["fstype"] else ["vxassist", "growto"]
            self.change(*verb, self.name, str(sectors), *self.wanted["disks"])
        elif sectors + ROUNDING_SECTORS <= present_sectors and self.may_shrink("more space"):
            self.shrink(sectors)
            return True
        return False

    def set_mirrors(self, present: dict[str, Any], has_shrunk: bool) -> None:
        more = self.wanted["mirrors"] - present["mirrors"]
        if more > 0:
            self.change("vxassist", "mirror", self.name, f"nmirror={more}", *self.wanted["disks"], dry_run=not has_shrunk)
        if more > 0 and present["logs"] == 0 and present["mirrors"] == 1:
            self.add_log()
        if more < 0 and self.may_shrink("more mirrors"):
            self.change("vxassist", "remove", "mirror", self.name, f"nmirror={self.wanted['mirrors']}")  # So many stay.

    def add_log(self) -> None:
        now = self.find()
        if now is not None and now["logs"] == 0:
            self.change("vxassist", "addlog", self.name, *self.wanted["disks"], dry_run=False)

    def record(self) -> dict[str, Any]:
        groups = self.session.query("vxprint", "-g", self.wanted["group"], "-v", self.name)["groups"]
        record: dict[str, Any] = groups[0]["records"][0]
        return record

    def set_exclusive(self) -> None:
        """A volume of release 0.6.0 may be neither exclusive nor declared shared. That release itself lacks the second key."""
        record = self.record()
        is_shared = not record["exclusive"] and record.get("declared_shared", True)
        if not (record["exclusive"] if self.wanted["exclusive"] else is_shared):
            self.change("vxvol", "set", f"exclusive={'on' if self.wanted['exclusive'] else 'off'}", self.name)

    def declare(self) -> None:
        present = self.find() if self.has_group() else None
        if self.wanted["state"] == "absent":
            if present is not None:
                require_unused(self.session, self.wanted["group"], self.name)
                self.change("vxassist", "remove", "volume", self.name)
            return
        self.check_mode_attribute(exists=present is not None)
        if present is not None and present["state"] == "stopped":
            self.session.fail(f"Volume {self.name} is stopped. vxvol -g {self.wanted['group']} start {self.name} starts it.")
        if present is None:
            self.check_text_attributes()
            self.make()
        if self.wanted["fstype"] and (present is None or self.needs_file_system()):
            self.make_file_system()
        elif present is not None and not self.wanted["fstype"] and self.needs_file_system():
            # The volume is declared as a raw one now, so it may get data that no later run must overwrite.
            self.change("vxassist", "removetag", self.name, MKFS_TAG, dry_run=False)
        if present is None:
            return
        has_shrunk = self.wanted["size"] is not None and self.resize(present["size_bytes"] // SECTOR_BYTES)
        if self.wanted["mirrors"] is not None:
            self.set_mirrors(present, has_shrunk)
        if self.wanted["exclusive"] is not None:
            self.set_exclusive()


def main() -> None:
    module = AnsibleModule({
        "group": {"type": "str", "required": True},
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "size": {"type": "str"},
        "mirrors": {"type": "int"},
        "disks": {"type": "list", "elements": "str", "default": []},
        "attributes": {"type": "dict", "default": {}},
        "exclusive": {"type": "bool"},
        "fstype": {"type": "str", "choices": ["ext4", "xfs"]},
        "needs_block": {"type": "bool", "default": False},
        "shrink": {"type": "bool", "default": False},
        "group_pending": {"type": "bool"},
    }, supports_check_mode=True)
    session = Session(module)
    if module.params["mirrors"] is not None and module.params["mirrors"] < 1:
        session.fail("mirrors must be at least 1.")
    Volume(session).declare()
    session.end()


if __name__ == "__main__":
    main()
