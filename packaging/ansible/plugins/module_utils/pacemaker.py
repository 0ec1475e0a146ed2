# SPDX-License-Identifier: GPL-2.0-or-later
"""Turns the values of a playbook into those of Pacemaker, and reads the status of its cluster."""
from __future__ import annotations

import re
from typing import Any
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from ansible_collections.vxha.cluster.plugins.module_utils.session import Session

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
