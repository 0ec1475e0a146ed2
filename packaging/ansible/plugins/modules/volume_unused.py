# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.pacemaker import require_unused
from ansible_collections.vxha.cluster.plugins.module_utils.session import Session

DOCUMENTATION = """
module: volume_unused
short_description: Fails if a resource of Pacemaker uses a volume
description:
  - It changes nothing, and succeeds on a node without a running Pacemaker.
  - The module C(volume) makes the same check before a removal. This one lets a playbook make it before any other change.
author: vxha maintainers
options:
  group:
    description: The disk group.
    type: str
    required: true
  name:
    description: The name of the volume.
    type: str
    required: true
"""

EXAMPLES = """
- name: Check that the volume old can be removed
  vxha.cluster.volume_unused:
    group: data
    name: old
"""

RETURN = ""


def main() -> None:
    module = AnsibleModule({"group": {"type": "str", "required": True}, "name": {"type": "str", "required": True}},
                           supports_check_mode=True)
    require_unused(Session(module), module.params["group"], module.params["name"])
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
