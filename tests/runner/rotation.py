# SPDX-License-Identifier: GPL-2.0-or-later
"""Chooses the long tests whose turn it is, within a budget of CPU seconds. tests/README.md has the order."""
import hashlib
from dataclasses import dataclass, replace

from . import catalog
from .changes import RULE
from .history import Turn

COMPATIBILITY = ("base/vxha.proto", "vxconfigd/format/")
ROLLING_UPGRADE = "test-released-rolling-"


@dataclass
class Choice:
    tests: list
    left_out: list  # The names of the scripts that wait for their turn.


def stated_costs(tests):
    costs = {}
    for test in tests:
        if test.script and test.rotates:
            costs[test.turn_name] = costs.get(test.turn_name, 0) + round(test.load * test.seconds)
    return costs


def latest_rolling_upgrade(scripts):
    upgrades = [script for script in scripts if ROLLING_UPGRADE in script]
    return sorted(upgrades, key=lambda script: [int(part) for part in script.split(ROLLING_UPGRADE)[1].split(".")[:3]])[-1:]


def oldest_first(names, turns, changes):
    day = int(changes.head_time // 86400)
    return sorted(names, key=lambda name: (turns.get(name, Turn()).time, hashlib.sha256(f"{name} {day}".encode()).digest()))


def later_parts(tests, turns, changes):
    """Of the parts that have turns of their own, a run takes those that failed, or else the one that has waited longest."""
    later = set()
    for script in {test.script for test in tests if test.rotates_alone}:
        parts = oldest_first([test.turn_name for test in tests if test.script == script], turns, changes)
        later |= set(parts) - set([part for part in parts if turns.get(part, Turn()).has_failed] or parts[:1])
    return later


def draw(costs, cited, budget, turns, changes):
    """Returns the reason for each chosen script. costs and cited have the CPU seconds and the rules of each script."""
    def turn(script):
        return turns.get(script, Turn())

    def take(scripts, reason, seconds):
        """The first script of a run is taken at any cost, so that none is too large for ever."""
        nonlocal left
        for script in scripts:
            if script not in chosen and (costs[script] <= min(seconds, left) or not chosen):
                chosen[script] = reason
                seconds, left = seconds - costs[script], left - costs[script]

    by_age = oldest_first(costs, turns, changes)
    untried = [script for script in by_age if turn(script).time < changes.head_time]
    chosen = {script: "it failed last time" for script in costs if turn(script).has_failed}
    chosen |= {script: "it has changed" for script in costs if script.split()[0] in changes.files}
    left = budget - sum(costs[script] for script in chosen)
    if any(name.startswith(COMPATIBILITY) for name in changes.files):
        take([script for script in latest_rolling_upgrade(costs) if script in untried], "a format has changed", left)
    take([script for script in untried if cited[script] & changes.rules], "its rule has changed", left / 2)
    take(by_age, "it has waited longest", left)
    return chosen


def choose(tests, budget, turns, changes):
    costs = stated_costs(tests)
    later = later_parts(tests, turns, changes)
    cited = {test.turn_name: set(RULE.findall(test.script.read_text())) for test in tests if test.turn_name in costs}
    reasons = draw({name: cost for name, cost in costs.items() if name not in later}, cited, budget, turns, changes)
    choice = Choice([], [])
    for test in tests:
        if test.turn_name not in costs or test.turn_name in reasons:
            choice.tests.append(replace(test, reason=reasons.get(test.turn_name)))
        elif test.rotates_alone:
            choice.left_out.append(test.name)
        elif test.script.stem not in choice.left_out:
            choice.left_out.append(test.script.stem)
            if test.tier == "check":
                choice.tests.append(catalog.short_form(test))
    return choice
