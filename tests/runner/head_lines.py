# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares the times in the head lines with those of the last run, and rewrites them."""
import csv
import math
import re
from statistics import mean

from .catalog import CatalogError
from .process import LOGS

TIMES = re.compile(r"^(# test: .* )seconds=\d+(?: cpu=\d+)?", re.MULTILINE)
NOISE_SECONDS = 20  # A smaller difference does not matter to the queue.


def measured(tests):
    """Yields one test of each script that has passed, with the mean wall and CPU seconds of its parts."""
    try:
        with (LOGS / "times.tsv").open() as times:
            rows = {row["name"]: row for row in csv.DictReader(times, delimiter="\t")
                    if row["failed"] == "0" and row["passed"] != "0"}
    except OSError as error:
        raise CatalogError(f"{error.filename}: {error.strerror}; run the tests first") from error
    passed = [test for test in tests if test.script and test.name in rows]
    for test in {test.script: test for test in passed}.values():
        parts = [rows[part.name] for part in passed if part.script == test.script]
        wall, cpu = (max(1, math.ceil(mean(float(row[key]) for row in parts))) for key in ("wall", "cpu"))
        yield test, cpu if test.idle else wall, cpu  # At idle priority, the wall time depends on the other tests.


def is_off_by_half(stated, actual):
    return abs(stated - actual) > max(NOISE_SECONDS, stated / 2, actual / 2)


def report_outdated(tests):
    lines = [f"{test.script}: seconds={wall} cpu={cpu}" for test, wall, cpu in measured(tests)
             if is_off_by_half(test.seconds, wall) or is_off_by_half(test.seconds * test.load, cpu)]
    if lines:
        print('\nThese head lines are off by half ("LONG=1 tests/run --record TEST" rewrites one):', *lines, sep="\n     ")


def record(tests):
    for test, wall, cpu in measured(tests):
        test.script.write_text(TIMES.sub(rf"\1seconds={wall} cpu={cpu}", test.script.read_text(), count=1))
