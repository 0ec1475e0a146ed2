# SPDX-License-Identifier: GPL-2.0-or-later
"""What the latest work has changed: the commits of the four hours up to HEAD, and the work tree."""
import re
import subprocess
import time
from dataclasses import dataclass, field

PERIOD_SECONDS = 4 * 3600
RULE = re.compile(r"\b[RTVD][1-9]\d*\b")


@dataclass
class Changes:
    head_time: float
    files: set = field(default_factory=set)  # A change of lines that begin with "# " does not count.
    rules: set = field(default_factory=set)  # The numbers of the rules in the changed lines of the product and its design.


def git(*arguments):
    return subprocess.run(["git", *arguments], capture_output=True, text=True, errors="replace", check=True).stdout


def find():
    """Without a history that reaches so far back, only the work tree counts. Without git, nothing has changed."""
    try:
        changes = Changes(int(git("log", "-1", "--format=%ct")))
        base = git("rev-list", "-1", "--first-parent", f"--before=@{changes.head_time - PERIOD_SECONDS}", "HEAD").strip()
        changes.files = set(git("ls-files", "--others", "--exclude-standard").splitlines())
        diff = git("diff", "--unified=0", "--no-renames", "--no-ext-diff", "--no-color", "--no-prefix", base or "HEAD", "--")
    except (OSError, ValueError, subprocess.CalledProcessError):
        return Changes(time.time())
    name = ""
    for line in diff.splitlines():
        if line.startswith("diff --git "):
            name = line.split()[-1]
        elif re.match(r"[-+](?!-- |\+\+ |#(\s|$))", line):
            changes.files.add(name)
            if not name.startswith("tests/"):
                changes.rules.update(RULE.findall(line))
    return changes
