# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

import json
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.pacemaker import failed_starts, read_status
from ansible_collections.vxha.cluster.plugins.module_utils.session import Session

DOCUMENTATION = """
module: member
short_description: Waits until a node is a member of the cluster of vxha
description:
  - It changes nothing. It does not wait for a node in standby, nor in check mode.
  - It fails as soon as Pacemaker has failed to start vxha on the node.
author: vxha maintainers
options:
  timeout_s:
    description: How long it waits.
    type: int
    default: 300
"""

EXAMPLES = """
- name: Wait until the node is a member
  vxha.cluster.member:
  register: node
"""

RETURN = """
member:
  description: Whether the node is a member that is not in standby.
  returned: success
  type: bool
standby:
  description: Whether the node is in standby.
  returned: success
  type: bool
mounts:
  description: The mount points of the node.
  returned: success
  type: list
  elements: str
"""

POLL_S = 2


def node_state(session: Session) -> dict[str, Any]:
    status, out, err = session.attempt("vxclustadm", "--json", "nodestate")
    state: dict[str, Any] = json.loads(out) if status == 0 else {"state": "not answering", "reason": err.strip()}
    return state


def pacemaker_state(session: Session) -> tuple[bool, str | None]:
    """Returns whether the node is in standby, and the reason if the start of vxha has failed on it."""
    status = read_status(session)
    if status is None:
        return False, None
    name = session.attempt("crm_node", "--name")[1].strip()
    standby = any((node.get("name"), node.get("standby")) == (name, "true") for node in status.iterfind("nodes/node"))
    ids = {item.get("id", "") for item in status.iter("resource") if item.get("resource_agent", "").endswith(":vxha:vxclust")}
    reasons = [failed_starts(status, resource).get(name) for resource in ids]
    return standby, next((reason for reason in reasons if reason is not None), None)


def await_membership(session: Session) -> tuple[bool, bool]:
    deadline = time.monotonic() + session.module.params["timeout_s"]
    while True:
        standby, failure = pacemaker_state(session)
        if standby:
            session.module.warn("A node is in standby, so the other nodes make the changes. It gets them when it joins.")
            return False, True
        state = node_state(session)
        if state["state"] == "cluster member":
            return True, False
        if failure is not None:
            session.fail(f"Pacemaker has failed to start vxha on this node: {failure}")
        if session.module.check_mode:
            return False, False
        if time.monotonic() >= deadline:
            session.fail(f"This node is no member after {session.module.params['timeout_s']} s. Its state is "
                         f"{state['state']}: {state.get('reason', 'vxclustadm nodestate shows why')}")
        time.sleep(POLL_S)


def main() -> None:
    session = Session(AnsibleModule({"timeout_s": {"type": "int", "default": 300}}, supports_check_mode=True))
    member, standby = await_membership(session)
    mounts = session.run("findmnt", "--list", "--noheadings", "--output", "TARGET").splitlines()
    session.module.exit_json(changed=False, member=member, standby=standby, mounts=mounts)


if __name__ == "__main__":
    main()
