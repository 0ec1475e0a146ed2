# SPDX-License-Identifier: GPL-2.0-or-later
"""Counts the checks in the logs, prints a line for each test, and closes the run with a summary."""
import os
import re
import textwrap
import threading
import time

from .process import LOGS, Outcome

SKIPPED_STATUS = 77
SLOWEST = 10
WARNING_MINUTES = 45
FAILURE_LINES = 41  # With the slowest tests and the totals, the summary stays within 60 lines.
LOG_LINES = 400  # So much of a log is printed when its test fails.

TOTALS = re.compile(r"^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$")
UNIT_TOTALS = re.compile(r"^\d+%: Checks: (\d+), Failures: (\d+), Errors: (\d+)")
SKIP = re.compile(r"^skip |^ok .*# SKIP")
FAILURE = re.compile(r"^not ok |^\S+:\d+:[FE]:|^seed \d|: (fatal |runtime )?error: |ERROR: \w+Sanitizer")


def count_checks(lines):
    """Returns the passed, failed and skipped checks: from lines like TAP's, or else from the totals of a program."""
    skipped = sum(bool(SKIP.match(line)) for line in lines)
    passed = sum(line.startswith("ok ") and not SKIP.match(line) for line in lines)
    failed = sum(line.startswith("not ok ") for line in lines)
    if passed + failed + skipped > 0:
        return passed, failed, skipped
    for line in lines:
        if match := TOTALS.match(line):
            passed, failed, skipped = passed + int(match[1]), failed + int(match[2]), skipped + int(match[3] or 0)
        elif match := UNIT_TOTALS.match(line):
            bad = int(match[2]) + int(match[3])
            passed, failed = passed + int(match[1]) - bad, failed + bad
    return passed, failed, skipped


def read_log(outcome):
    return outcome.log.read_text(errors="replace").splitlines()


def describe_failure(outcome, lines):
    """Returns the check that failed first, and the lines of the log that explain it."""
    for index, line in enumerate(lines):
        if FAILURE.search(line):
            return line, lines[index + 1:]
    last = max((index for index, line in enumerate(lines) if line.startswith("ok ")), default=None)
    if last is not None:
        return f"exit status {outcome.status} after: {lines[last]}", lines[last + 1:]
    return f"exit status {outcome.status}, and no check", lines[-10:]


class Report:
    def __init__(self):
        self.lock = threading.Lock()
        self.began = time.monotonic()
        self.run_began = float(os.environ.pop("RUN_BEGAN", time.time()))  # CI also counts its installation and build.
        self.totals = [0, 0, 0]
        self.tests = []
        self.failures = []
        LOGS.mkdir(parents=True, exist_ok=True)
        self.times = (LOGS / "times.tsv").open("w", buffering=1)
        print("name", "start", "wall", "cpu", "passed", "failed", "skipped", sep="\t", file=self.times)

    def add_test(self, outcome):
        """A test that ends badly, or checks nothing, has failed. Returns True if the test has not."""
        passed, failed, skipped = count_checks(read_log(outcome))
        if outcome.status not in (0, SKIPPED_STATUS) or passed + skipped == 0:
            failed = max(failed, 1)
        elif outcome.status == SKIPPED_STATUS:
            skipped = max(skipped, 1)
        self.tests.append(outcome)
        return self.add(outcome, passed, failed, skipped)

    def add_step(self, outcome):
        """A build or the start of a lab counts only if it fails."""
        return self.add(outcome, 0, int(outcome.status != 0), 0)

    def add_unbuilt(self, count):
        """The tests whose build has failed count as failed. The summary names only the build."""
        with self.lock:
            self.totals[1] += count

    def add_waiting(self, names):
        """The tests that wait for their turn count as skipped."""
        self.totals[2] += len(names)
        if names:
            print(f"skip - {len(names)} long tests are beyond this run's budget, and take their turn in a later run:")
            print(textwrap.fill(" ".join(names), 130, initial_indent="     | ", subsequent_indent="     | ",
                                break_on_hyphens=False), flush=True)

    def add_leaks(self, devices):
        log = LOGS / "leaks.log"
        log.write_text(f"{'not ok' if devices else 'ok'} - the run leaves no new loop device\n{' '.join(devices)}\n")
        self.add_test(Outcome("leaks", log, 0, 0, 0))

    def add(self, outcome, *counts):
        lines, failed = read_log(outcome), counts[1] > 0
        with self.lock:
            self.totals = [total + count for total, count in zip(self.totals, counts)]
            seconds = time.monotonic() - self.began - outcome.wall_seconds, outcome.wall_seconds, outcome.cpu_seconds
            print(outcome.name, *(f"{value:.1f}" for value in seconds), *counts, sep="\t", file=self.times)
            if not any(counts):
                return True
            verdict = "FAIL" if failed else "pass" if counts[0] else "skip"
            shown = [line for line in lines if SKIP.match(line)]
            if failed:
                check, details = describe_failure(outcome, lines)
                self.failures.append((outcome, check, details))
                shown += [check, *details[:LOG_LINES]]
            print(f"{verdict} {outcome.name:40} {sum(counts):5} checks {outcome.wall_seconds:5.0f} s",
                  *shown, sep="\n     | ", flush=True)
        return not failed

    def close(self, left_out, has_budget):
        """Prints the summary. Returns True if nothing has failed."""
        print(f"\nThe slowest tests ({self.times.name} has all):")
        for outcome in sorted(self.tests, key=lambda outcome: -outcome.wall_seconds)[:SLOWEST]:
            print(f"     {outcome.name:40} {outcome.wall_seconds:5.0f} s, {outcome.cpu_seconds:4.0f} s of CPU")
        named, rest = self.failures[:FAILURE_LINES], self.failures[FAILURE_LINES:]
        for outcome, check, details in named:
            shown = [line[:200] for line in details[:FAILURE_LINES // len(named) - 1]]
            print(f"FAILED {outcome.name} ({outcome.log}): {check[:300]}", *shown, sep="\n     | ")
        if rest:
            print("FAILED too:", *(outcome.name for outcome, _, _ in rest))
        if left_out:
            print(f'"make check LONG=1" also runs the {left_out} tests of the tier "ci".')
        print(f"The tests took {time.monotonic() - self.began:.0f} s.")
        minutes = (time.time() - self.run_began) / 60
        if minutes > WARNING_MINUTES and has_budget:
            print(f"WARNING: this run took {minutes:.0f} minutes, and should take at most {WARNING_MINUTES}.")
        print("{} passed, {} failed, {} skipped".format(*self.totals), flush=True)
        return self.totals[1] == 0
