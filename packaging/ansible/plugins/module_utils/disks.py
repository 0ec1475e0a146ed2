# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the disks of a node."""
from __future__ import annotations

import json
from typing import Any, Dict

from ansible_collections.vxha.cluster.plugins.module_utils.session import Session

Disk = Dict[str, Any]  # An entry of vxdisk --json list.


def list_disks(session: Session) -> list[Disk]:
    disks: list[Disk] = session.query("vxdisk", "-o", "alldgs", "list")["disks"]
    return disks


def find_device(session: Session, device: str) -> Disk | None:
    """The device may be any name that the disk has on this node."""
    status, out, _ = session.attempt("vxdisk", "--json", "list", device)
    disk: Disk | None = json.loads(out)["disks"][0] if status == 0 else None
    return disk


def is_blank(disk: Disk) -> bool:
    return bool(disk["type"] == "none")
