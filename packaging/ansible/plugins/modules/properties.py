# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

from xml.etree import ElementTree

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.pacemaker import text_of
from ansible_collections.vxha.cluster.plugins.module_utils.session import CIB_NOT_CONNECTED, Session

DOCUMENTATION = """
module: properties
short_description: Sets properties of a Pacemaker cluster
description: Run it on one node. Other properties stay as they are.
author: vxha maintainers
options:
  properties:
    description: The names and their values. A property whose value is null stays as it is.
    type: dict
    required: true
"""

EXAMPLES = """
- name: Freeze without quorum
  vxha.cluster.properties:
    properties: {no-quorum-policy: freeze}
"""

RETURN = """
commands:
  description: The commands that have changed something, or would in check mode.
  returned: always
  type: list
  elements: str
"""


def main() -> None:
    module = AnsibleModule({"properties": {"type": "dict", "required": True}}, supports_check_mode=True)
    session = Session(module)
    section = ElementTree.fromstring(session.require("cibadmin", "--query", "--scope", "crm_config", not_yet=CIB_NOT_CONNECTED))
    present = {pair.get("name"): pair.get("value") for pair in section.iter("nvpair")}
    for name, value in module.params["properties"].items():
        text = text_of(name, value)
        if value is not None and present.get(name) != text:
            session.change("crm_attribute", "--type", "crm_config", "--name", name, "--update", text)
    session.end()


if __name__ == "__main__":
    main()
