# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

import hashlib
import os
import re
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.addresses import interface_of, loopback_of, resolve
from ansible_collections.vxha.cluster.plugins.module_utils.session import Session

DOCUMENTATION = """
module: corosync_info
short_description: Finds out whether a node is in a cluster, and checks the addresses of its links
description:
  - It changes nothing.
  - On a node that is in no cluster, it fails for an address with which Corosync could form none.
  - On a node of a cluster, it fails if corosync.conf has other addresses for the node than those that were declared.
author: vxha maintainers
options:
  nodes:
    description: All nodes. Each has C(host), C(name), C(address) and C(data_address), which may be empty.
    type: list
    elements: dict
    required: true
  host:
    description: The C(host) of this node. An C(address) that equals it is a default, and need not match an existing cluster.
    type: str
    required: true
  path:
    description: The configuration file of Corosync.
    type: path
    default: /etc/corosync/corosync.conf
  cib_path:
    description: The configuration file of Pacemaker.
    type: path
    default: /var/lib/pacemaker/cib/cib.xml
"""

EXAMPLES = """
- name: Check the addresses
  vxha.cluster.corosync_info:
    host: n1
    nodes:
      - {host: n1, name: n1, address: 192.0.2.1, data_address: ""}
      - {host: n2, name: n2, address: 192.0.2.2, data_address: ""}
"""

RETURN = """
sum:
  description: The SHA-1 of corosync.conf. It is empty on a node that is in no cluster, and C(none) if only the file is missing.
  returned: success
  type: str
token_ms:
  description: The token time-out in corosync.conf. It is 0 if the file has none, and on a node that is in no cluster.
  returned: success
  type: int
systemd:
  description: Whether systemd runs, which a container may lack.
  returned: success
  type: bool
"""

# Each link has its key in the option nodes, and its variable.
LINKS = (("address", "vxha_node_address"), ("data_address", "vxha_node_data_address"))


def read_file(path: str) -> bytes | None:
    if not os.path.exists(path):
        return None
    with open(path, "rb") as file:
        return file.read()


def cluster_sum(conf: bytes | None, cib: bytes | None) -> str:
    """Debian starts a cluster of one node when it installs Corosync. That counts as none while it has no resource."""
    has_resources = b"<primitive" in (cib or b"")
    if conf is None:
        return "none" if has_resources else ""
    is_debians = all(re.search(line, conf, re.MULTILINE) for line in (rb"cluster_name: debian$", rb"ring0_addr: 127\.0\.0\.1$"))
    return "" if is_debians and not has_resources else hashlib.sha1(conf).hexdigest()


def token_of(conf: bytes | None) -> int:
    found = re.search(rb"^\s*token\s*:\s*(\d+)", conf or b"", re.MULTILINE)
    return int(found[1]) if found else 0


def check_new_links(session: Session, nodes: list[dict[str, Any]], own: dict[str, Any]) -> None:
    for key, variable in LINKS:
        owners: dict[str, str] = {}
        for node in (node for node in nodes if node[key]):
            subject, addresses = f"{variable} of {node['host']} is {node[key]}, which", resolve(node[key])
            loopback = loopback_of(node[key]) if len(nodes) > 1 else None
            if not addresses:
                session.fail(f"{subject} this node cannot resolve. Set the variable to an IP address.")
            if loopback is not None:
                session.fail(f"{subject} is the loopback address {loopback} on this node. Corosync forms no cluster with that. "
                             "Set the variable to the node's IP address, or correct /etc/hosts.")
            for address in addresses:
                if owners.setdefault(address, node["host"]) != node["host"]:
                    session.fail(f"{subject} is also the address of {owners[address]}. Give each node its own.")
        if own[key] and len(nodes) > 1 and interface_of(session, own[key]) is None:
            session.fail(f"{variable} is {own[key]}, which no interface of this node has.")
    if own["data_address"] and resolve(own["data_address"]) & resolve(own["address"]):
        session.fail("vxha_node_data_address must differ from vxha_node_address, because each link needs its own address.")


def check_present_links(session: Session, conf: str, own: dict[str, Any]) -> None:
    blocks = re.findall(r"\bnode\s*\{([^}]*)\}", re.sub(r"(?m)^\s*#.*$", "", conf))
    entries = [dict(re.findall(r"(\w+)\s*:\s*(\S+)", block)) for block in blocks]
    entry = next((entry for entry in entries if entry.get("name") == own["name"]), None)
    if entry is None:
        return
    remedy = ("The role does not change the corosync.conf of a cluster. Change the link with pcs cluster link, "
              "or edit the file on all nodes, or correct the variable.")
    links = [value for key, value in entry.items() if re.fullmatch(r"ring[0-7]_addr", key)]
    for link in links:
        if len(entries) > 1 and loopback_of(link) is not None:
            session.fail(f"corosync.conf has {link} for this node, which is the loopback address {loopback_of(link)} here. "
                         "Correct /etc/hosts, or write the IP address into the file on all nodes, and restart Corosync.")
    for key, variable in LINKS:
        if own[key] in ("", own["host"]) or any(link == own[key] or resolve(link) & resolve(own[key]) for link in links):
            continue
        session.fail(f"{variable} is {own[key]}, but corosync.conf has only {', '.join(links)} for this node. {remedy}")


def main() -> None:
    module = AnsibleModule({
        "nodes": {"type": "list", "elements": "dict", "required": True},
        "host": {"type": "str", "required": True},
        "path": {"type": "path", "default": "/etc/corosync/corosync.conf"},
        "cib_path": {"type": "path", "default": "/var/lib/pacemaker/cib/cib.xml"},
    }, supports_check_mode=True)
    session, nodes = Session(module), module.params["nodes"]
    own = next(node for node in nodes if node["host"] == module.params["host"])
    conf = read_file(module.params["path"])
    checksum = cluster_sum(conf, read_file(module.params["cib_path"]))
    if checksum == "":
        check_new_links(session, nodes, own)
    elif conf is not None:
        check_present_links(session, conf.decode(errors="replace"), own)
    module.exit_json(changed=False, sum=checksum, token_ms=token_of(conf) if checksum else 0,
                     systemd=os.path.exists("/run/systemd/system"))


if __name__ == "__main__":
    main()
