# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the commands of a module, and reports those that change something."""
from __future__ import annotations

import json
from typing import Any, NoReturn

from ansible.module_utils.basic import AnsibleModule


class Session:
    def __init__(self, module: AnsibleModule) -> None:
        self.module = module
        self.changes: list[str] = []

    def attempt(self, *words: str, data: str | None = None) -> tuple[int, str, str]:
        program = self.module.get_bin_path(words[0])
        if program is None:
            return 127, "", f"{words[0]} is not installed"
        status, out, err = self.module.run_command([program, *words[1:]], data=data, expand_user_and_vars=False)
        return status, out, err

    def run(self, *words: str, data: str | None = None) -> str:
        status, out, err = self.attempt(*words, data=data)
        if status != 0:
            self.fail(f"{' '.join(words)}: {err.strip() or out.strip()}")
        return out

    def query(self, *words: str) -> Any:
        return json.loads(self.run(words[0], "--json", *words[1:]))

    def require(self, *words: str) -> str:
        """Returns the output of a query. In check mode, an earlier task may not have installed or started what it needs."""
        status, out, err = self.attempt(*words)
        if status != 0 and self.module.check_mode:
            self.module.exit_json(changed=True, msg=f"Cannot look yet: {err.strip()}")
        if status != 0:
            self.fail(f"{' '.join(words)}: {err.strip() or out.strip()}")
        return out

    def change(self, *words: str, data: str | None = None) -> None:
        if not self.module.check_mode:
            self.run(*words, data=data)
        self.changes.append(" ".join(words))

    def fail(self, message: str) -> NoReturn:
        self.module.fail_json(msg=message, changed=bool(self.changes), commands=self.changes)
        raise SystemExit(1)

    def end(self) -> None:
        self.module.exit_json(changed=bool(self.changes), commands=self.changes, diff={"prepared": "\n".join(self.changes)})
