# SPDX-License-Identifier: GPL-2.0-or-later
"""The queue. The longest job starts first, and jobs start until their expected load reaches a share of the CPUs.
The head lines give that load, and the tests that have ended show how much more it is on this machine.

Builds, and tests that only compute, run beside them at idle priority. They fill the CPUs without delaying a lab.
"""
import contextlib
import math
import os
import signal
import tempfile
import threading
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait
from dataclasses import dataclass, field

from .catalog import BUILDS
from .process import Executor

CPUS = len(os.sched_getaffinity(0))
LOAD_SHARE = 0.65  # The load of a lab comes in bursts, which need the rest.
BUDGET_LOAD_SHARE = 0.45  # With a budget the labs are not the longest part of a run, and a lower load means fewer races.
LAB = "tests/lab/lab"
SHARED_LAB = "3 --pacemaker --disks 4 --size 512".split()
SHARED_LAB_SECONDS = 240  # About so much work goes to one shared lab.
MOST_SLOWDOWN = 2  # One test that spins must not make all others run alone.


@dataclass(eq=False)
class Job:
    """Either a build, or tests that run one after the other."""
    tests: list = field(default_factory=list)
    build: str = None
    targets: list = field(default_factory=list)

    @property
    def lab(self):
        return self.tests[0].lab if self.tests else "none"

    @property
    def idle(self):
        return all(test.idle for test in self.tests)

    @property
    def seconds(self):
        return sum(test.seconds for test in self.tests)

    def load(self, slowdown):
        """A slower CPU lengthens the time in which a test computes, but not the time in which it waits."""
        load = sum(test.load * test.seconds for test in self.tests) / self.seconds
        return load * slowdown / (1 + min(load, 1) * (slowdown - 1))

    def repeats(self, other):
        """A test without a lab may use fixed paths below build/, so it must not run beside itself."""
        return self.lab == "none" and any(test.command == peer.command and test.repetition != peer.repetition
                                          for test in self.tests for peer in other.tests)

    @property
    def needs(self):
        return {name for test in self.tests for name in test.needs}


def plan(tests):
    """Returns the jobs in the order in which they should start."""
    shared = sorted((test for test in tests if test.lab == "shared"), key=lambda test: test.seconds)
    labs = 1 + math.floor(sum(test.seconds for test in shared) / SHARED_LAB_SECONDS)
    groups = [shared[first::labs] for first in range(labs)]
    groups += [[test for test in tests if test.lab == "story" and test.repetition == repetition]
               for repetition in sorted({test.repetition for test in tests})]
    groups += [[test] for test in tests if test.lab not in ("shared", "story")]
    jobs = [Job(group) for group in groups if group]
    jobs.sort(key=lambda job: -job.seconds)
    builds = [Job(build=name, targets=[test.target for test in tests if name in test.needs and test.target])
              for name in BUILDS if any(name in test.needs for test in tests)]
    return sorted(builds + jobs, key=lambda job: job.lab != "alone")


class Scheduler:
    def __init__(self, report, jobs, limit_seconds, load_share):
        self.report = report
        self.jobs = jobs
        self.limit_seconds = limit_seconds
        self.load_limit = load_share * CPUS
        self.verdicts = {}  # For each test that has ended by itself: did it pass?
        self.built = {}  # For each build that has ended: did it succeed?
        self.cpu_seconds = []  # Pairs of what a head line states and what its test took.
        self.interrupted = threading.Event()
        self.directory = tempfile.TemporaryDirectory(prefix="vxha-parts.")

    def run(self, tests):
        """Returns False if the run was interrupted."""
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
            signal.signal(number, lambda *_: self.interrupted.set())
        waiting, running = plan(tests), {}
        with self.directory, ThreadPoolExecutor(self.jobs + CPUS) as pool:
            while True:
                for job in list(waiting):
                    if self.may_start(job, running.values()):
                        waiting.remove(job)
                        running[pool.submit(self.run_job, job)] = job
                if not running:
                    return not self.interrupted.is_set()
                for future in wait(running, return_when=FIRST_COMPLETED).done:
                    del running[future]
                    future.result()

    def may_start(self, job, running):
        if self.interrupted.is_set() or not job.needs <= self.built.keys():
            return False
        peers = [other for other in running if other.idle == job.idle]
        if any(job.repeats(other) for other in peers):
            return False
        if job.idle:  # A build uses all CPUs by itself, and tests wait for it.
            return len(peers) < CPUS and not any(other.build for other in peers)
        if any(other.lab == "alone" for other in [job, *peers]):
            return not peers
        slowdown = self.slowdown()
        return len(peers) < self.jobs and sum(other.load(slowdown) for other in peers) < self.load_limit

    def slowdown(self) -> float:
        """A ratio below 1 does not count: a short run and a machine without cgroups have one on any CPU."""
        stated = sum(seconds for seconds, _ in self.cpu_seconds)
        taken = sum(seconds for _, seconds in self.cpu_seconds)
        return min(max(taken / stated, 1), MOST_SLOWDOWN) if stated else 1

    def run_test(self, test, executor, **variables):
        shared = os.path.join(self.directory.name, f"{os.path.basename(test.command[0])}.{test.repetition}")
        os.makedirs(shared, exist_ok=True)
        outcome = executor.run(test.name, test.command, idle=test.idle, TEST_SHARED=shared, **test.variables, **variables)
        passed = self.report.add_test(outcome)
        if not self.interrupted.is_set():
            self.verdicts[test.name] = passed
        if passed and test.states_cpu and not test.idle:
            self.cpu_seconds.append((test.load * test.seconds, outcome.cpu_seconds))
        return passed

    def run_job(self, job):
        with contextlib.closing(Executor(self.limit_seconds, self.interrupted)) as executor:
            if job.build:
                command = ["make", "--no-print-directory", f"-j{CPUS}", *BUILDS[job.build], *job.targets]
                self.built[job.build] = self.report.add_step(executor.run(f"build-{job.build}", command, idle=True))
            elif not all(self.built[name] for name in job.needs):
                self.report.add_unbuilt(len(job.tests))
            elif job.lab in ("shared", "story"):
                self.run_in_one_lab(job, executor)
            else:
                test, = job.tests
                self.run_test(test, executor)

    def run_in_one_lab(self, job, executor):
        """A shared lab is reset between two tests, and that of the story is not. A failure discards the lab."""
        lab, is_up = f"{job.tests[0].name}-{os.getpid()}", False

        def step(name, *command, **options):
            return self.report.add_step(executor.run(f"{test.name}.{name}", command, LAB=lab, **options))

        for test in job.tests:
            if self.interrupted.is_set():
                break
            is_up = is_up or step("lab-up", LAB, "up", *SHARED_LAB)
            if not is_up:
                continue
            reusable = self.run_test(test, executor, LAB_REUSE=lab)
            if reusable and job.lab == "shared" and test is not job.tests[-1]:
                reusable = step("lab-reset", "tests/lab/reset", LAB_REUSE=lab)
            if not reusable:
                step("lab-down", LAB, "down", interruptible=False)
                is_up = False
        if is_up:
            step("lab-down", LAB, "down", interruptible=False)
