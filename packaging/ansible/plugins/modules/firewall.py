# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.addresses import interface_of
from ansible_collections.vxha.cluster.plugins.module_utils.session import Session
from ansible_collections.vxha.cluster.plugins.module_utils.settings import CONF_FILE, ConfError, read_settings

DOCUMENTATION = """
module: firewall
short_description: Opens the ports of Corosync, Pacemaker and vxha in firewalld
description:
  - It adds the services C(high-availability) and C(vxha) to the zone of each link, both at run time and permanently.
  - It adds the port itself if vxha.conf has another C(data_port), or if firewalld has not loaded the service C(vxha).
  - It never reloads firewalld, which would drop the rules that are not permanent. It does nothing unless firewalld runs.
author: vxha maintainers
options:
  addresses:
    description: The node's address on each link. The interface that has it decides the zone.
    type: list
    elements: str
    required: true
"""

EXAMPLES = """
- name: Open the ports on both links
  vxha.cluster.firewall:
    addresses: [192.0.2.1, 198.51.100.1]
"""

RETURN = """
commands:
  description: The commands that have changed something, or would in check mode.
  returned: always
  type: list
  elements: str
"""

DATA_PORT = "10810"


def data_port(session: Session) -> str:
    try:
        result = read_settings(session, CONF_FILE)
    except ConfError:  # The file is missing, or the role install has reported the mistake.
        return DATA_PORT
    return result[0]["data_port"] if result else DATA_PORT


def zone_of(session: Session, address: str) -> str:
    interface = interface_of(session, address)
    if interface is None:
        session.fail(f"No interface of this node has the address {address}, so its zone in firewalld is not known.")
    status, out, _ = session.attempt("firewall-cmd", f"--get-zone-of-interface={interface}")
    return (out if status == 0 else session.run("firewall-cmd", "--get-default-zone")).strip()


def allow(session: Session, scope: list[str], choices: list[str]) -> None:
    """Adds the first choice, unless the zone has one of them."""
    if all(session.attempt("firewall-cmd", *scope, f"--query-{choice}")[0] != 0 for choice in choices):
        session.change("firewall-cmd", *scope, f"--add-{choices[0]}")


def main() -> None:
    module = AnsibleModule({"addresses": {"type": "list", "elements": "str", "required": True}}, supports_check_mode=True)
    session = Session(module)
    if session.attempt("firewall-cmd", "--state")[0] != 0:
        session.end(msg="firewalld does not run on this node.")
    port = data_port(session)
    zones = sorted({zone_of(session, address) for address in module.params["addresses"]})
    configurations: list[list[str]] = [["--permanent"], []]
    for permanent in configurations:
        has_service = port == DATA_PORT and "vxha" in session.run("firewall-cmd", *permanent, "--get-services").split()
        for zone in zones:
            scope = [*permanent, f"--zone={zone}"]
            allow(session, scope, ["service=high-availability"])
            allow(session, scope, [*(["service=vxha"] if has_service else []), f"port={port}/tcp"])
    session.end()


if __name__ == "__main__":
    main()
