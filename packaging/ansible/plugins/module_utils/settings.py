# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads a vxha.conf with the parser of the daemons."""
from __future__ import annotations

import ctypes
import os
import re
from pathlib import Path

from ansible_collections.vxha.cluster.plugins.module_utils.session import NOT_INSTALLED, Session

CONF_FILE = "/etc/vxha/vxha.conf"
GLOB_BRACE = 1 << 10
WRONG_USAGE = 2


class ConfError(Exception):
    """The daemons would refuse the file."""


def read_settings(session: Session, path: str) -> tuple[dict[str, str], list[str]] | None:
    """Returns all settings and the parser's warnings, or None if the node has no vxconfigd."""
    status, out, err = session.attempt("vxconfigd", "--check-conf", path)
    if status == NOT_INSTALLED:
        return None
    if status == WRONG_USAGE:
        session.fail(f"The installed vxconfigd cannot check {CONF_FILE}, and this collection needs vxha 0.6.0 or later. "
                     "Upgrade the node by hand first, as upgrading.md describes.")
    remarks = [line.split(f"{path}:", 1)[-1].strip() for line in err.splitlines()]
    if status != 0:
        raise ConfError(" ".join(remarks))
    pairs = (line.partition(" = ") for line in out.splitlines())
    return {key: value for key, _, value in pairs}, remarks


class Glob(ctypes.Structure):
    """This is glob_t, with room for the members that follow these two."""
    _fields_ = [("count", ctypes.c_size_t), ("paths", ctypes.POINTER(ctypes.c_char_p)), ("rest", ctypes.c_char * 256)]


def matches_device(patterns: str) -> bool:
    """Takes `disks` as the parser prints it. Python's glob lacks the braces and escapes of the daemons' glob(3)."""
    libc = ctypes.CDLL(None)
    paths: list[bytes] = []
    for pattern in re.findall(r"(?:\\.|\S)+", patterns):
        found = Glob()
        if libc.glob(os.fsencode(pattern), GLOB_BRACE, None, ctypes.byref(found)) == 0:
            paths += found.paths[:found.count]
            libc.globfree(ctypes.byref(found))
    return any(path.is_block_device() or path.is_file() for path in (Path(os.fsdecode(item)) for item in paths))
