# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

from typing import Any
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.pacemaker import text_of
from ansible_collections.vxha.cluster.plugins.module_utils.session import Session

DOCUMENTATION = """
module: resource
short_description: Adds a resource to Pacemaker, with its constraints, in one change
description:
  - Run it on one node. The operations get the time-outs that their agents advise.
  - The module waits until the resource has started.
  - It never changes or removes a resource, because that could restart an application.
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
FENCE_OPERATIONS = [{"name": "start", "timeout": "60s"}, {"name": "monitor", "timeout": "60s", "interval": "120s"}]


def add_pairs(parent: Element, tag: str, pairs: dict[str, Any]) -> None:
    if pairs:
        holder = SubElement(parent, tag, id=f"{parent.get('id')}-{tag}")
        for name, value in pairs.items():
            SubElement(holder, "nvpair", id=f"{holder.get('id')}-{name}", name=name, value=text_of(name, value))


def operations_of(session: Session, agent: str) -> list[dict[str, str]]:
    if agent.startswith("stonith:"):
        return FENCE_OPERATIONS
    actions = ElementTree.fromstring(session.require("crm_resource", "--show-metadata", agent)).iter("action")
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
    return primitive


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


def check_member(session: Session, member: dict[str, Any], present: Element | None) -> None:
    if present is None or present.get("type") != member["agent"].split(":")[-1]:
        session.fail(f"Pacemaker has a resource that uses an id of this one, but no {member['agent']} named {member['id']}. "
                     "Choose another name.")
    values = {pair.get("name"): pair.get("value") for pair in present.findall("instance_attributes/nvpair")}
    for name, value in member["params"].items():
        if values.get(name) != text_of(name, value):
            session.fail(f"Resource {member['id']} has another value for {name}. Changing that restarts it, "
                         "so do it with pcs or crm, or correct the variable.")


def main() -> None:
    member = {"id": {"type": "str", "required": True}, "agent": {"type": "str", "required": True},
              "params": {"type": "dict", "default": {}}}
    module = AnsibleModule({
        "id": {"type": "str", "required": True},
        "kind": {"type": "str", "choices": ["primitive", "clone", "group"], "default": "primitive"},
        "members": {"type": "list", "elements": "dict", "required": True, "options": member},
        "meta": {"type": "dict", "default": {}},
        "after": {"type": "str"},
    }, supports_check_mode=True)
    session, params = Session(module), module.params
    section = ElementTree.fromstring(session.require("cibadmin", "--query", "--scope", "resources"))
    present = {element.get("id"): element for element in section.iter()}
    ids = [member["id"] for member in params["members"]]
    if any(name in present for name in [params["id"], *ids]):
        for wanted in params["members"]:
            check_member(session, wanted, present.get(wanted["id"]))
        session.end()
    session.change("cibadmin", "--modify", "--allow-create", "--scope", "configuration", "--xml-pipe",
                   data=make_configuration(session, params))
    if not module.check_mode:
        session.run("crm_resource", "--wait", "--timeout", WAIT)
        if not session.attempt("crm_resource", "--resource", ids[-1], "--locate", "--quiet")[1].strip():
            session.fail(f"Resource {ids[-1]} is configured, but has not started. crm_mon -1rf shows why.")
    session.end()


if __name__ == "__main__":
    main()
