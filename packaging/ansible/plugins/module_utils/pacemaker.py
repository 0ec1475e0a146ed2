# SPDX-License-Identifier: GPL-2.0-or-later
"""Turns the values of a playbook into those of Pacemaker, and reads the status of its cluster."""
from __future__ import annotations

import re
from typing import Any
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from ansible_collections.vxha.cluster.plugins.module_utils.session import CIB_NOT_CONNECTED, NOT_INSTALLED, Session

# These settings take the word "off", which YAML reads as false unless it is in quotes.
TAKES_OFF = re.compile(r"activation|action|(stonith|fencing)-action|pcmk_[a-z]+_action")


def text_of(name: str, value: Any) -> str:
    if not isinstance(value, bool):
        return str(value)
    if TAKES_OFF.fullmatch(name):
        return "on" if value else "off"
    return "true" if value else "false"


def read_status(session: Session) -> Element | None:
    """Returns what crm_mon reports, with the inactive resources, or None while Pacemaker does not answer."""
    status, out, _ = session.attempt("crm_mon", "--output-as", "xml", "--inactive")
    return ElementTree.fromstring(out) if status == 0 else None


def failed_starts(status: Element, resource: str) -> dict[str, str]:
    """Returns the reason for each node on which the start of the primitive has failed."""
    return {failure.get("node", ""): failure.get("exitreason", "") or str(failure.get("exitstatus"))
            for failure in status.iterfind("failures/failure") if failure.get("op_key") == f"{resource}_start_0"}


def parameters_of(primitive: Element) -> dict[str | None, str | None]:
    return {pair.get("name"): pair.get("value") for pair in primitive.findall("instance_attributes/nvpair")}


def uses_volume(primitive: Element, group: str, name: str) -> bool:
    """The agents vxvol and vxdg name volumes. Any other one names a device."""
    values = {key: value or "" for key, value in parameters_of(primitive).items()}
    if values.get("diskgroup") == group and name in [values.get("volume"), *values.get("volumes", "").split()]:
        return True
    device = re.compile(rf"/dev/vx/(dsk|rdsk|blk)/{re.escape(group)}/{re.escape(name)}(?![\w.-])")
    return any(device.search(value) for value in values.values())


def require_unused(session: Session, group: str, name: str) -> None:
    """A resource of a removed volume fails on every node, and stops those that depend on it."""
    status, out, err = session.attempt("cibadmin", "--query", "--scope", "resources")
    if status in (NOT_INSTALLED, CIB_NOT_CONNECTED):
        return
    if status != 0:
        session.fail(f"Volume {group}/{name} is not removed, because Pacemaker's resources cannot be read: {err.strip()}")
    users = [item.get("id", "") for item in ElementTree.fromstring(out).iter("primitive") if uses_volume(item, group, name)]
    if users:
        session.fail(f"Volume {group}/{name} is not removed, because these resources use it: {', '.join(users)}. "
                     "Delete or change them with pcs or crm first.")
