# SPDX-License-Identifier: GPL-2.0-or-later
"""When each long test last ran on this machine, and whether it failed. This only orders the turns of the tests."""
import contextlib
import fcntl
import json
import subprocess
import time
from dataclasses import astuple, dataclass
from pathlib import Path


@dataclass
class Turn:
    time: float = 0
    has_failed: bool = False


def file_path():
    directory = subprocess.run(["tests/cache-directory"], capture_output=True, text=True, check=False).stdout.rstrip("\n")
    return Path(directory or "build") / "turns.json"


def parse(text):
    """A damaged file counts as none."""
    try:
        return {script: Turn(float(when), bool(has_failed)) for script, (when, has_failed) in json.loads(text).items()}
    except (ValueError, TypeError, AttributeError):
        return {}


def read():
    with contextlib.suppress(OSError):
        return parse(file_path().read_text(errors="replace"))
    return {}


def record(tests, verdicts):
    """verdicts says for each test that has ended whether it passed. A script has passed when all its parts have."""
    parts = {}
    for test in tests:
        if test.script:
            parts.setdefault(test.turn_name, []).append(verdicts.get(test.name))
    ended = {script: Turn(time.time(), False in results) for script, results in parts.items()
             if False in results or None not in results}
    if not ended:
        return
    with file_path().open("a+", errors="replace") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        file.seek(0)
        turns = parse(file.read()) | ended
        file.truncate(0)
        json.dump({script: astuple(turn) for script, turn in turns.items()}, file, indent=0, sort_keys=True)
