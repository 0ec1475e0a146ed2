# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the commands of one job, each with a log and a time limit, and measures them."""
import contextlib
import os
import select
import signal
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

LOGS = Path("build/log")
CLEANUP_SECONDS = 90  # A command has this long to take its lab down after SIGTERM.
# With autogroups, a scheduling policy counts only within a session, so the session gets the lowest weight too.
IDLE_EXEC = 'echo 19 2>/dev/null >/proc/self/autogroup; exec chrt --idle 0 "$@"'
HUGE_PAGES = "export GLIBC_TUNABLES=glibc.malloc.hugetlb=1; "  # Compilers and linters then have far fewer page faults.


@dataclass
class Outcome:
    name: str
    log: Path
    status: int
    wall_seconds: float
    cpu_seconds: float


def create_cgroup():
    """Returns a new cgroup below that of this process, or None where the machine allows none."""
    try:
        mounts = (line.split() for line in Path("/proc/mounts").read_text().splitlines())
        root = next(mount[1] for mount in mounts if mount[2] == "cgroup2")
        own = next(line[3:] for line in Path("/proc/self/cgroup").read_text().splitlines() if line.startswith("0::"))
        return Path(tempfile.mkdtemp(prefix="vxha-test-", dir=root + own))
    except (OSError, StopIteration):
        return None


@contextlib.contextmanager
def busy_processes(count):
    """Each process has its own session, and so the same weight as a test. It ends when this process does."""
    command = ["sh", "-c", "while kill -0 $PPID; do :; done"]
    children = [subprocess.Popen(command, start_new_session=True, stderr=subprocess.DEVNULL) for _ in range(count)]
    try:
        yield
    finally:
        for child in children:
            child.kill()
            child.wait()


class Executor:
    """The nodes of a lab are no children of their test, so their CPU time counts only where there is a cgroup."""

    def __init__(self, limit_seconds, interrupted):
        self.limit_seconds = limit_seconds
        self.interrupted = interrupted
        self.cgroup = create_cgroup()
        self.children_seconds = 0
        self.directory = tempfile.mkdtemp(prefix="vxha.")
        os.chmod(self.directory, 0o755)  # Some tests run commands as another user.

    def close(self):
        subprocess.run(["rm", "-rf", "--one-file-system", self.directory], check=False)
        if self.cgroup:
            with contextlib.suppress(OSError):
                self.cgroup.rmdir()

    def cpu_seconds(self):
        return int((self.cgroup / "cpu.stat").read_text().split()[1]) / 1e6 if self.cgroup else self.children_seconds

    def run(self, name, command, idle=False, interruptible=True, **variables):
        log = LOGS / f"{name}.log"
        began, cpu_before = time.monotonic(), self.cpu_seconds()
        script = f'echo $$ >"{self.cgroup}/cgroup.procs"; ' if self.cgroup else ""
        script += HUGE_PAGES + IDLE_EXEC if idle else 'exec "$@"'
        log.write_text("")
        with log.open("a") as output:
            child = subprocess.Popen(["sh", "-c", script, "sh", *command], stdin=subprocess.DEVNULL,
                                     stdout=output, stderr=output, start_new_session=True,
                                     env={**os.environ, "TMPDIR": self.directory, **variables})
            # A command of idle priority may get no CPU time until the others have ended.
            reason = self.supervise(child, self.limit_seconds * (3 if idle else 1), interruptible)
            _, status, usage = os.wait4(child.pid, 0)
            child.returncode = os.waitstatus_to_exitcode(status)
            self.children_seconds += usage.ru_utime + usage.ru_stime
            if reason:
                print(f"\nnot ok - {reason}", file=output)
        return Outcome(name, log, 124 if reason else child.returncode, time.monotonic() - began,
                       self.cpu_seconds() - cpu_before)

    def supervise(self, child, limit_seconds, interruptible):
        """Waits for the end of the child. Returns the reason if it had to be stopped."""
        deadline, reason = time.monotonic() + limit_seconds, None
        ended = os.pidfd_open(child.pid)
        while not reason and not select.select([ended], [], [], 0.5)[0]:
            if interruptible and self.interrupted.is_set():
                reason = "the run was interrupted"
            elif time.monotonic() > deadline:
                reason = f"the test did not end within {limit_seconds} s"
        if reason:
            os.killpg(child.pid, signal.SIGTERM)
            if not select.select([ended], [], [], CLEANUP_SECONDS)[0]:
                os.killpg(child.pid, signal.SIGKILL)
        os.close(ended)
        return reason
