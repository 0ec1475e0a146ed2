# SPDX-License-Identifier: GPL-2.0-or-later
from __future__ import annotations

import os
import re
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.vxha.cluster.plugins.module_utils.session import Session
from ansible_collections.vxha.cluster.plugins.module_utils.settings import CONF_FILE, ConfError, matches_device, read_settings

DOCUMENTATION = """
module: conf
short_description: Sets keys of vxha.conf, if the daemons would accept the result
description:
  - It checks the whole new file with C(vxconfigd --check-conf), and then replaces the old one in one step.
  - It restarts nothing. The daemons read the file at their next start.
author: vxha maintainers
options:
  settings:
    description: The keys and their values. A list gives several patterns, and null removes a key. Other keys stay as they are.
    type: dict
    required: true
  path:
    description: The file.
    type: path
    default: /etc/vxha/vxha.conf
  needs_disks:
    description: Whether to fail if no device of this node matches C(disks). Otherwise a value without a match gets a warning.
    type: bool
    default: false
"""

EXAMPLES = """
- name: Name the disks, and go back to the default delay
  vxha.cluster.conf:
    settings:
      disks: [/dev/mapper/mpatha, /dev/mapper/mpathb]
      relocation_delay_s: null
"""

RETURN = """
settings:
  description: All settings of the new file, including the defaults. It is empty if the node cannot check the file.
  returned: success
  type: dict
"""

TAKES_OFF = ("data_encryption",)  # YAML reads on and off as booleans, and this key does not take yes and no.


def text_of(key: str, value: Any) -> str:
    if isinstance(value, bool):
        return (("off", "on") if key in TAKES_OFF else ("no", "yes"))[value]
    if isinstance(value, list):
        return " ".join(f'"{item}"' if " " in str(item) else str(item) for item in value)
    return str(value)


def set_key(lines: list[str], key: str, value: Any) -> list[str]:
    """Replaces the last line of the key, which is the one that counts. The parser takes a key in capitals and with hyphens."""
    pattern = re.compile(r"\s*" + "[-_]".join(map(re.escape, re.split("[-_]", key))) + r"\s*[=:]", re.IGNORECASE)
    if value is None:
        return [line for line in lines if not pattern.match(line)]
    last = max((index for index, line in enumerate(lines) if pattern.match(line)), default=len(lines))
    return [*lines[:last], f"{key} = {text_of(key, value)}", *lines[last + 1:]]


def read_text(path: str) -> str:
    if not os.path.exists(path):
        return ""
    with open(path, encoding="utf-8", errors="surrogateescape") as file:
        return file.read()


def check_disks(session: Session, patterns: str) -> None:
    params = session.module.params
    if not (params["needs_disks"] or params["settings"].get("disks")) or matches_device(patterns):
        return
    problem = f"No device of this node matches disks = {patterns}."
    if params["needs_disks"]:
        session.fail(f"{problem} Attach the disks, or correct the variable. {params['path']} stays as it is.")
    session.module.warn(problem)


def check(session: Session, candidate: str) -> dict[str, str]:
    path = session.module.params["path"]
    try:
        result = read_settings(session, candidate)
    except ConfError as error:
        session.fail(f"{path} stays as it is, because the node could not start with the new one. Line {error}. "
                     "Correct the variable. The value null removes a key that is in the file already.")
    if result is None:
        if session.module.params["settings"]:
            session.module.warn(f"{path} is not checked, because vxha is not installed on the node.")
        return {}
    for remark in result[1]:
        session.module.warn(f"{path}, line {remark}")
    check_disks(session, result[0].get("disks", ""))
    return result[0]


def main() -> None:
    module = AnsibleModule({"settings": {"type": "dict", "required": True}, "path": {"type": "path", "default": CONF_FILE},
                            "needs_disks": {"type": "bool", "default": False}}, supports_check_mode=True)
    session, path = Session(module), os.path.realpath(module.params["path"])
    before = read_text(path)
    lines = before.splitlines()
    for key, value in module.params["settings"].items():
        if isinstance(value, dict) or re.search(r"[\r\n]", f"{key}{text_of(key, value).rstrip()}"):
            session.fail(f"The value of {key} must be one line of text, a number, or a list of patterns.")
        lines = set_key(lines, key, value.rstrip() if isinstance(value, str) else value)
    if lines == before.splitlines():
        module.exit_json(changed=False, settings=check(session, path if os.path.exists(path) else os.devnull))
    after, candidate = "".join(f"{line}\n" for line in lines), os.path.join(module.tmpdir, "vxha.conf")
    with open(candidate, "w", encoding="utf-8", errors="surrogateescape") as file:
        file.write(after)
    settings = check(session, candidate)
    if not module.check_mode:
        os.makedirs(os.path.dirname(path), exist_ok=True)
        module.atomic_move(candidate, path)
        module.set_mode_if_different(path, 0o644, True)
    module.exit_json(changed=True, settings=settings,
                     diff={"before": before, "after": after, "before_header": path, "after_header": path})


if __name__ == "__main__":
    main()
