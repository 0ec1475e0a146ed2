# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the commands of a module, and reports those that change something."""
from __future__ import annotations

import json
from typing import Any, NoReturn

from ansible.module_utils.basic import AnsibleModule

NOT_INSTALLED = 127
VXCONFIGD_NOT_RUNNING = 3
CIB_NOT_CONNECTED = 102


class Session:
    def __init__(self, module: AnsibleModule) -> None:
        self.module = module
        self.changes: list[str] = []
        self.details: list[str] = []  # The diff shows these after the commands.

    def attempt(self, *words: str, data: str | None = None) -> tuple[int, str, str]:
        program = self.module.get_bin_path(words[0])
        if program is None:
            return NOT_INSTALLED, "", f"{words[0]} is not installed"
        status, out, err = self.module.run_command([program, *words[1:]], data=data, expand_user_and_vars=False)
        return status, out, err

    def run(self, *words: str, data: str | None = None) -> str:
        status, out, err = self.attempt(*words, data=data)
        if status != 0:
            self.fail(f"{' '.join(words)}: {err.strip() or out.strip()}")
        return out

    def query(self, *words: str) -> Any:
        return json.loads(self.run(words[0], "--json", *words[1:]))

    def require(self, *words: str, not_yet: int) -> str:
        """Returns the output of a query. The exit status not_yet means that an earlier task has to provide something."""
        status, out, err = self.attempt(*words)
        if status in (NOT_INSTALLED, not_yet) and self.module.check_mode:
            self.cannot_check(err.strip())
        if status != 0:
            self.fail(f"{' '.join(words)}: {err.strip() or out.strip()}")
        return out

    def cannot_check(self, reason: str) -> NoReturn:
        """Ends check mode for a task that depends on a change which check mode has not made."""
        self.module.warn(f"Check mode cannot tell whether a task would succeed: {reason}")
        self.module.exit_json(changed=True, commands=self.changes, msg=f"Cannot look yet: {reason}")
        raise SystemExit(0)

    def change(self, *words: str, data: str | None = None, dry_run: bool = False) -> None:
        """With dry_run, check mode asks the utility of vxha whether the command would succeed."""
        if not self.module.check_mode:
            self.run(*words, data=data)
        elif dry_run:
            self.run(words[0], "--dry-run", *words[1:])
        self.changes.append(" ".join(words))

    def fail(self, message: str) -> NoReturn:
        self.module.fail_json(msg=message, changed=bool(self.changes), commands=self.changes)
        raise SystemExit(1)

    def end(self, **results: Any) -> NoReturn:
        self.module.exit_json(changed=bool(self.changes), commands=self.changes,
                              diff={"prepared": "\n".join(self.changes + self.details)}, **results)
        raise SystemExit(0)
