# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads a vxha.conf with the parser of the daemons."""
from __future__ import annotations

from ansible_collections.vxha.cluster.plugins.module_utils.session import NOT_INSTALLED, Session

CONF_FILE = "/etc/vxha/vxha.conf"
UNKNOWN_OPTION = 2  # Releases before 0.5.0 lack --check-conf.


class ConfError(Exception):
    """The daemons would refuse the file."""


def read_settings(session: Session, path: str) -> tuple[dict[str, str], list[str]] | None:
    """Returns all settings and the parser's warnings, or None if the node has no vxconfigd that can check a file."""
    status, out, err = session.attempt("vxconfigd", "--check-conf", path)
    if status in (NOT_INSTALLED, UNKNOWN_OPTION):
        return None
    remarks = [line.split(f"{path}:", 1)[-1].strip() for line in err.splitlines()]
    if status != 0:
        raise ConfError(" ".join(remarks))
    pairs = (line.partition(" = ") for line in out.splitlines())
    return {key: value for key, _, value in pairs}, remarks
