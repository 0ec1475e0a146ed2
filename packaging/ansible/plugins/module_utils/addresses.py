# SPDX-License-Identifier: GPL-2.0-or-later
"""Resolves the addresses of Corosync's links."""
from __future__ import annotations

import ipaddress
import json
import socket

from ansible_collections.vxha.cluster.plugins.module_utils.session import Session


def resolve(name: str) -> set[str]:
    """Returns an empty set for a name that this node does not know."""
    try:
        return {str(entry[4][0]).split("%")[0] for entry in socket.getaddrinfo(name, None, type=socket.SOCK_DGRAM)}
    except (OSError, UnicodeError):
        return set()


def loopback_of(name: str) -> str | None:
    return next((address for address in sorted(resolve(name)) if ipaddress.ip_address(address).is_loopback), None)


def interface_of(session: Session, name: str) -> str | None:
    """Returns the interface of this node that has the address."""
    addresses = resolve(name)
    for interface in json.loads(session.run("ip", "-json", "address")):
        if any(entry.get("local") in addresses for entry in interface.get("addr_info", [])):
            return str(interface["ifname"])
    return None
