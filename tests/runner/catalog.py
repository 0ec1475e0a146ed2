# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the tests, and reads their head lines. tests/README.md describes the fields."""
import os
import re
from dataclasses import dataclass, field, replace
from pathlib import Path

LONG = bool(os.environ.get("LONG"))
SANITIZERS = os.environ.get("SAN")
UNIT_BUILDS = ["-san"] if SANITIZERS else ["", "-san"] if LONG else [""]
RELEASES = ["0.6.0", "0.5.0", "0.4.0", "0.3.0", "0.2.0", "0.1.0"]
LIMITS = Path(__file__).resolve().parents[2] / "base/limits.h"
PROTOCOL_MAX = int(re.search(r"^#define VX_PROTOCOL_MAX (\d+)$", LIMITS.read_text(), re.MULTILINE)[1])

# The arguments of make for each name that a test can need. The builds run one at a time, in this order.
BUILDS = {
    "faults": ["SAN=", "FAULTS=1", "stage"],
    "next-protocol": ["SAN=", f"PROTOCOL_MAX={PROTOCOL_MAX + 1}", "stage"],
    **{f"released-{version}": ["released", f"RELEASES={version}"] for version in RELEASES},
    "units": ["SAN="],
    "units-san": [f"SAN={SANITIZERS or 'address,undefined'}", "CFLAGS=-O0 -g1"],  # -O2 takes three times as long.
    "simulators": ["simulators"],
    "mutants": ["mutant-programs"],
}

HEAD_FORM = ("# test: tier=check|ci lab=none|own|shared|story|alone seconds=N [cpu=N] [parts=N] [needs=BUILD[,BUILD]]"
             " [priority=idle] [rotate=yes|no|part]")
BUILD = f"(?:{'|'.join(map(re.escape, BUILDS))})"
HEAD = re.compile(r"^# test: tier=(check|ci) lab=(none|own|shared|story|alone) seconds=([1-9]\d*)"
                  r"(?: cpu=(\d+))?(?: parts=([1-9]\d*))?"
                  rf"(?: needs=({BUILD}(?:,{BUILD})*))?( priority=idle)?(?: rotate=(yes|no|part))?$", re.MULTILINE)
DEFAULT_LOAD = 0.4  # A test without cpu= is taken to use this share of one CPU.


class CatalogError(Exception):
    pass


@dataclass
class Test:
    name: str
    command: list
    tier: str = "check"
    lab: str = "none"
    seconds: int = 1
    load: float = DEFAULT_LOAD
    needs: tuple = ()
    idle: bool = False
    target: str = None  # The build that the test needs gets this as a further argument.
    variables: dict = field(default_factory=dict)
    script: Path = None  # The head line of this file describes the test as it runs now.
    repetition: int = 0
    states_cpu: bool = False  # The load comes from the head line, and is not the default.
    rotates: bool = False  # With a budget, it takes turns with other tests.
    rotates_alone: bool = False  # It is a part that has turns of its own.
    reason: str = None  # Why it is this test's turn.

    @property
    def turn_name(self):
        """The tests with the same one have their turn together."""
        return f"{self.script} {self.variables['PART']}" if self.rotates_alone else str(self.script)


def unit_test(path, suffix):
    program = f"build{suffix}/tests/{path.stem}"
    return Test(path.stem + suffix, ["tests/unit/run", program], needs=(f"units{suffix}",), target=program)


def read_tests(path, arguments=()):
    if path.suffix == ".c":
        return [unit_test(path, suffix) for suffix in UNIT_BUILDS]
    heads = HEAD.findall(path.read_text())
    if len(heads) != 1:
        raise CatalogError(f"{path} needs one line of this form, with a BUILD of {', '.join(BUILDS)}:\n{HEAD_FORM}")
    tier, lab, seconds, cpu, parts, needs, idle, rotate = heads[0]
    name = re.sub(r"[^\w.-]", "-", "-".join([path.stem, *arguments]))
    load = int(cpu) / int(seconds) if cpu else DEFAULT_LOAD
    test = Test(name, [f"./{path}", *arguments], tier, lab, int(seconds), load, tuple(filter(None, needs.split(","))), bool(idle))
    test.states_cpu = bool(cpu)
    if arguments or not LONG:
        return [test]
    test.script = path
    test.rotates = rotate != "no" if rotate else tier == "ci"
    if not parts:
        return [test]
    return [replace(test, name=f"{name}-part{part}", variables={"PART": str(part), "PARTS": parts},
                    rotates_alone=rotate == "part")
            for part in range(1, int(parts) + 1)]


def short_form(test):
    """The test as "make check" runs it."""
    return replace(test, name=test.script.stem, script=None, variables={"LONG": ""})


def repeat(tests, count):
    return [replace(test, name=f"{test.name}.{number}", repetition=number, script=None)
            for number in range(1, count + 1) for test in tests]


def find_tests(directory):
    """The tests of virtual machines have their own runner."""
    paths = [*directory.rglob("test-*.sh"), *directory.rglob("test_*.c")]
    return [test for path in sorted(paths) if not path.is_relative_to("tests/vm") for test in read_tests(path)]


def select(words):
    """Returns the tests that the words name, and the number of those that belong to a longer tier."""
    tests, left_out = [], 0
    for word in words or ["tests"]:
        name, *arguments = word.split()
        path = Path(name)
        if path.is_dir():
            found = find_tests(path)
            wanted = [test for test in found if LONG or test.tier == "check"]
            tests += wanted
            left_out += len(found) - len(wanted)
        elif path.is_file():
            tests += read_tests(path, arguments)
        else:
            raise CatalogError(f"{path}: no such test or directory")
    if not tests:
        raise CatalogError("no test to run" + (f"; LONG=1 selects {left_out}" if left_out else ""))
    names = [test.name for test in tests]
    for name in names:
        if names.count(name) > 1:
            raise CatalogError(f"two tests have the name {name}, and would share a log")
    return tests, left_out
