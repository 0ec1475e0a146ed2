# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

import re
import time
from pathlib import PurePosixPath
from typing import Any
from xml.dom import minidom
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.pacemaker import failed_starts, parameters_of, read_status, text_of
from ansible_collections.vxha.cluster.plugins.module_utils.session import CIB_NOT_CONNECTED, Session

DOCUMENTATION = """
module: resource
short_description: Adds a resource to Pacemaker, with its constraints, in one change
description:
  - Run it on one node. The operations get the time-outs that their agents advise.
  - The module fails unless the resource runs in the end. If its start has failed before, Pacemaker tries once more.
  - It never changes the parameters of a resource or removes one, because that could restart an application.
  - It fails if the resource exists with other parameters.
author: vxha maintainers
options:
  id:
    description: The id of the clone or group, or of the only member.
    type: str
    required: true
  kind:
    description: What holds the members.
    type: str
    choices: [primitive, clone, group]
    default: primitive
  members:
    description: The primitives.
    type: list
    elements: dict
    required: true
    suboptions:
      id:
        description: Its id.
        type: str
        required: true
      agent:
        description: Such as C(ocf:vxha:vxdg) or C(stonith:fence_sbd).
        type: str
        required: true
      params:
        description: Its parameters. They appear in logs, so give a password through a script or a file.
        type: dict
        default: {}
      stop_timeout_s:
        description: The least time-out of its stop. A shorter one is raised, which restarts nothing.
        type: int
  meta:
    description: The meta attributes of a new resource.
    type: dict
    default: {}
  after:
    description: A clone that must run on the same node first.
    type: str
"""

EXAMPLES = """
- name: Activate the group data on all nodes
  vxha.cluster.resource:
    id: vxdg-data-clone
    kind: clone
    members:
      - {id: vxdg-data, agent: "ocf:vxha:vxdg", params: {diskgroup: data}}
    meta: {interleave: "true"}
    after: vxclust-clone
"""

RETURN = """
commands:
  description: The commands that have changed something, or would in check mode.
  returned: always
  type: list
  elements: str
"""

WAIT = "900s"
CLEANUP_WAIT_S = 15  # Pacemaker may be idle for a moment before it acts on a cleanup.
NO_SUCH_AGENT = 105
RUNNING_ROLES = ("Started", "Promoted", "Unpromoted", "Master", "Slave")
SECONDS_OF_UNIT = {"": 1, "s": 1, "sec": 1, "m": 60, "min": 60, "h": 3600, "hr": 3600}
FENCE_OPERATIONS = [{"name": "start", "timeout": "60s"}, {"name": "monitor", "timeout": "60s", "interval": "120s"}]


def add_pairs(parent: Element, tag: str, pairs: dict[str, Any]) -> None:
    if pairs:
        holder = SubElement(parent, tag, id=f"{parent.get('id')}-{tag}")
        for name, value in pairs.items():
            SubElement(holder, "nvpair", id=f"{holder.get('id')}-{name}", name=name, value=text_of(name, value))


def operations_of(session: Session, agent: str) -> list[dict[str, str]]:
    metadata = session.require("crm_resource", "--show-metadata", agent, not_yet=NO_SUCH_AGENT)
    if agent.startswith("stonith:"):
        return FENCE_OPERATIONS
    actions = ElementTree.fromstring(metadata).iter("action")
    return [action.attrib for action in actions if action.get("name") in ("start", "stop", "monitor")]


def make_primitive(session: Session, member: dict[str, Any]) -> Element:
    standard, *provider, agent = member["agent"].split(":")
    primitive = Element("primitive", {"id": member["id"], "class": standard, "type": agent})
    if provider:
        primitive.set("provider", provider[0])
    add_pairs(primitive, "instance_attributes", member["params"])
    operations = SubElement(primitive, "operations")
    for advice in operations_of(session, member["agent"]):
        interval = advice.get("interval", "0s")
        operation = SubElement(operations, "op", id=f"{member['id']}-{advice['name']}-interval-{interval}",
                               name=advice["name"], interval=interval, timeout=advice["timeout"])
        if advice.get("depth", "0") != "0":
            add_pairs(operation, "instance_attributes", {"OCF_CHECK_LEVEL": advice["depth"]})
    raise_stop_timeout(primitive, member["stop_timeout_s"])
    return primitive


def raise_stop_timeout(primitive: Element, least_s: int | None) -> bool:
    """Returns whether it has changed the element. It leaves a time-out in a form that it cannot read."""
    if least_s is None:
        return False
    operations = primitive.find("operations")
    if operations is None:
        operations = SubElement(primitive, "operations")
    stop = operations.find("op[@name='stop']")
    if stop is None:
        stop = SubElement(operations, "op", id=f"{primitive.get('id')}-stop-interval-0s", name="stop", interval="0s")
    match = re.fullmatch(r"([0-9]+) *([a-z]*)", stop.get("timeout", "0"))
    if match is None or match[2] not in SECONDS_OF_UNIT or int(match[1]) * SECONDS_OF_UNIT[match[2]] >= least_s:
        return False
    stop.set("timeout", f"{least_s}s")
    return True


def make_configuration(session: Session, params: dict[str, Any]) -> str:
    root, name, after = Element("configuration"), params["id"], params["after"]
    primitives = [make_primitive(session, member) for member in params["members"]]
    resource = primitives[0]
    if params["kind"] != "primitive":
        resource = Element(params["kind"], id=name)
        resource.extend(primitives)
    add_pairs(resource, "meta_attributes", params["meta"])
    SubElement(root, "resources").append(resource)
    if after:
        constraints = SubElement(root, "constraints")
        SubElement(constraints, "rsc_order", id=f"{name}-after-{after}", first=after, then=name)
        SubElement(constraints, "rsc_colocation",
                   {"id": f"{name}-with-{after}", "rsc": name, "with-rsc": after, "score": "INFINITY"})
    return ElementTree.tostring(root, encoding="unicode")


def same_value(present: str | None, wanted: str) -> bool:
    """/dev/vx/blk is a link to /dev/vx/dsk, so a mount that names it is not restarted."""
    directories = ("/dev/vx/blk/", "/dev/vx/dsk/")
    return present is not None and present.replace(*directories) == wanted.replace(*directories)


def check_new_mount(session: Session, wanted: dict[str, Any], section: Element) -> None:
    """The agent Filesystem takes any mount at its directory for its own, so data would go to another volume."""
    directory = PurePosixPath(str(wanted["directory"]))
    for other in section.iterfind(".//primitive[@type='Filesystem']"):
        values = parameters_of(other)
        device, used = values.get("device") or "", PurePosixPath(values.get("directory") or "")
        if not device.startswith("/dev/vx/"):
            continue
        if used == directory or same_value(device, str(wanted.get("device"))):
            session.fail(f"Resource {other.get('id')} already mounts {device} at {used}. "
                         "Delete it with pcs or crm, or correct the variable.")
        if used in directory.parents or directory in used.parents:
            session.module.warn(f"The mount points {directory} and {used} (resource {other.get('id')}) are nested. Add an order "
                                "and a colocation constraint, or the outer one can fail to start after a move.")


def update_member(session: Session, member: dict[str, Any], present: Element | None) -> None:
    if present is None or present.get("type") != member["agent"].split(":")[-1]:
        session.fail(f"Pacemaker has a resource that uses an id of this one, but no {member['agent']} named {member['id']}. "
                     "Choose another name.")
    values = parameters_of(present)
    for name, value in member["params"].items():
        if same_value(values.get(name), text_of(name, value)):
            continue
        if name == "diskgroup":
            session.fail(f"Resource {member['id']} belongs to the disk group {values.get(name)}. Choose another id. "
                         "In vxha_volumes, the option resource does that.")
        session.fail(f"Resource {member['id']} has another value for {name}. Changing that restarts it, "
                     "so do it with pcs or crm, or correct the variable.")
    if raise_stop_timeout(present, member["stop_timeout_s"]):
        session.change("cibadmin", "--replace", "--scope", "resources", "--xml-pipe",
                       data=ElementTree.tostring(present, encoding="unicode"))
        session.details.append(f"The stop of {member['id']} gets a time-out of {member['stop_timeout_s']} s.")


class State:
    """What Pacemaker reports about the primitives of one resource."""

    def __init__(self, session: Session) -> None:
        self.params = session.module.params
        status = read_status(session)
        if status is None:
            session.fail("Pacemaker does not answer on this node. crm_mon -1 shows why.")
        self.status = status
        self.ids: list[str] = [member["id"] for member in self.params["members"]]
        nodes = status.findall("nodes/node")
        self.usable = {node.get("name", "") for node in nodes if (node.get("online"), node.get("standby")) == ("true", "false")}
        self.absent = sorted({node.get("name", "") for node in nodes} - self.usable)

    def instances(self, name: str) -> list[Element]:
        return [item for item in self.status.iterfind("resources//resource") if item.get("id", "").split(":")[0] == name]

    def nodes_of(self, name: str) -> set[str]:
        return {node.get("name", "") for item in self.instances(name) for node in item.iter("node")
                if item.get("role") in RUNNING_ROLES and item.get("failed") != "true" and item.get("pending") != "Starting"}

    def lacks(self, name: str) -> set[str]:
        """Returns the nodes on which Pacemaker could start the primitive, which is still missing there."""
        running = self.nodes_of(name)
        return self.usable - running if self.params["kind"] == "clone" or not running else set()

    def is_complete(self) -> bool:
        return all(self.nodes_of(name) and not self.lacks(name) for name in self.ids)

    def failures(self) -> list[tuple[str, str, str]]:
        """Returns the primitive, the node and the reason of each failed start that keeps a primitive from running."""
        return [(name, node, reason) for name in self.ids for node, reason in sorted(failed_starts(self.status, name).items())
                if node in self.lacks(name)]

    def problem(self) -> str | None:
        """A clone may be missing on a node without a failure, because a constraint can keep it away."""
        stopped = [name for name in self.ids if not self.nodes_of(name)]
        if self.failures():
            return " ".join(f"Resource {name} has failed to start on {node}: {reason.rstrip('.')}."
                            for name, node, reason in self.failures())
        if not stopped:
            return None
        if any(item.get("target_role", "").lower() == "stopped" for item in self.instances(stopped[0])):
            return f"Resource {stopped[0]} is disabled. Enable it with pcs or crm, or take it out of the variables."
        absent = f" These nodes are in standby or offline: {', '.join(self.absent)}." if self.absent else ""
        return f"Resource {stopped[0]} is configured, but has not started.{absent} crm_mon -1rf shows why."


def settle(session: Session) -> State:
    session.run("crm_resource", "--wait", "--timeout", WAIT)
    return State(session)


def start_again(session: Session, state: State) -> State:
    """The cause of a failed start may have been removed since, and Pacemaker would not try again for minutes."""
    for name, node, _ in state.failures():
        session.change("crm_resource", "--cleanup", "--resource", name, "--node", node)
    deadline = time.monotonic() + CLEANUP_WAIT_S
    while True:
        time.sleep(1)
        state = settle(session)
        if state.is_complete() or state.failures() or time.monotonic() > deadline:
            return state


def require_running(session: Session, is_new: bool) -> None:
    if str(session.module.params["meta"].get("target-role")).lower() == "stopped":
        return
    state = settle(session) if is_new else State(session)
    if not is_new and not state.is_complete() and not session.module.check_mode:
        state = settle(session)
        if state.failures():
            state = start_again(session, state)
    problem = state.problem()
    if problem is not None:
        session.fail(problem)


def main() -> None:
    member = {"id": {"type": "str", "required": True}, "agent": {"type": "str", "required": True},
              "params": {"type": "dict", "default": {}}, "stop_timeout_s": {"type": "int"}}
    module = AnsibleModule({
        "id": {"type": "str", "required": True},
        "kind": {"type": "str", "choices": ["primitive", "clone", "group"], "default": "primitive"},
        "members": {"type": "list", "elements": "dict", "required": True, "options": member},
        "meta": {"type": "dict", "default": {}},
        "after": {"type": "str"},
    }, supports_check_mode=True)
    session, params = Session(module), module.params
    section = ElementTree.fromstring(session.require("cibadmin", "--query", "--scope", "resources", not_yet=CIB_NOT_CONNECTED))
    present = {element.get("id"): element for element in section.iter()}
    is_new = not any(name in present for name in [params["id"], *(member["id"] for member in params["members"])])
    if is_new:
        for wanted in params["members"]:
            if wanted["agent"].endswith(":Filesystem") and "directory" in wanted["params"]:
                check_new_mount(session, wanted["params"], section)
        configuration = make_configuration(session, params)
        session.change("cibadmin", "--modify", "--allow-create", "--scope", "configuration", "--xml-pipe", data=configuration)
        session.details.append(minidom.parseString(configuration).toprettyxml(indent="  ").split("\n", 1)[1])
    else:
        for wanted in params["members"]:
            update_member(session, wanted, present.get(wanted["id"]))
    if not (is_new and module.check_mode):
        require_running(session, is_new)
    session.end()


if __name__ == "__main__":
    main()
