# SPDX-License-Identifier: GPL-2.0-or-later
"""Turns the values of a playbook into those of Pacemaker."""
from __future__ import annotations

import re
from typing import Any

# These settings take the word "off", which YAML reads as false unless it is in quotes.
TAKES_OFF = re.compile(r"activation|action|(stonith|fencing)-action|pcmk_[a-z]+_action")


def text_of(name: str, value: Any) -> str:
    if not isinstance(value, bool):
        return str(value)
    if TAKES_OFF.fullmatch(name):
        return "on" if value else "off"
    return "true" if value else "false"
