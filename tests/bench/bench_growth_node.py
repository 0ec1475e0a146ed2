# SPDX-License-Identifier: GPL-2.0-or-later
"""The part of the benchmark of growth that runs in the node. It makes the objects, and prints the figures as JSON.

usage: bench_growth_node.py VOLUMES DISKS PROCESSES ROUNDS SCENARIO...
"""
import json
import os
import re
import resource
import shlex
import statistics
import subprocess
import sys
import tempfile
import time

from bench_growth_rows import DEVICES, MIRROR, SLOW, Step, steps_of

DAEMONS = ("vxconfigd", "vxiod", "vxclustd")
QUIET_S, QUIET_CPU_MS, QUIET_TRIES = 0.01, 0.3, 200
TIMEOUT_S = 300
AGENT_ENVIRONMENT = {
    "OCF_ROOT": "/usr/lib/ocf", "OCF_RESOURCE_INSTANCE": "bench", "OCF_RESKEY_diskgroup": "data", "OCF_RESKEY_volume": "v1",
    "OCF_RESKEY_require_exclusive": "false", "OCF_RESKEY_allow_fencing_disabled": "true", "OCF_RESKEY_device": "/dev/null",
    "OCF_RESKEY_CRM_meta_timeout": "120000", "OCF_RESKEY_CRM_meta_interval": "10000"}


class StepError(Exception):
    pass


def read(path: str) -> str:
    with open(path, encoding="utf-8") as file:
        return file.read()


class Daemons:
    """The CPU time of a daemon includes its helpers. One that has ended counts as it was last seen."""

    def __init__(self) -> None:
        self.used_ms: dict[int, float] = {}
        self.running: list[int] = []

    def find(self) -> None:
        self.running = [int(pid) for pid in subprocess.run(["pidof", *DAEMONS], stdout=subprocess.PIPE).stdout.split()]

    def cpu_ms(self) -> float:
        for pid in list(self.running):
            try:
                ticks = sum(map(int, read(f"/proc/{pid}/stat").rpartition(")")[2].split()[13:15]))
                own_s = time.clock_gettime(~pid << 3 | 2)  # This is the clock of clock_getcpuclockid(3).
                self.used_ms[pid] = 1000 * (own_s + ticks / os.sysconf("SC_CLK_TCK"))
            except OSError:
                self.running.remove(pid)
        return sum(self.used_ms.values())

    def cpu_ms_when_quiet(self) -> float:
        """The daemons go on after the command has ended, for example with the devices."""
        now = self.cpu_ms()
        for _ in range(QUIET_TRIES):
            time.sleep(QUIET_S)
            before, now = now, self.cpu_ms()
            if now - before < QUIET_CPU_MS:
                break
        return now

    def resident_kib(self) -> int:
        return sum(int(read(f"/proc/{pid}/statm").split()[1]) for pid in self.running) * resource.getpagesize() // 1024


def run(command: list[str], may_fail: bool = False) -> str:
    """Returns the standard error. That is a file, because a daemon that the command starts may inherit it."""
    with tempfile.TemporaryFile("w+") as errors:
        status = subprocess.run(["timeout", str(TIMEOUT_S), *command], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                                stderr=errors).returncode
        errors.seek(0)
        said = errors.read()
    if status != 0 and not may_fail:
        raise StepError(f"{' '.join(command)[-150:]}: exit {status}: {' '.join(said.split())[:400]}")
    return said


def children_ms() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return 1000 * (usage.ru_utime + usage.ru_stime)


def measure(daemons: Daemons, command: list[str], may_fail: bool) -> dict[str, float]:
    """time(1) starts the command, so that Python's memory does not count."""
    daemons_before, before, began = daemons.cpu_ms(), children_ms(), time.monotonic()
    said = run(["/usr/bin/time", "-f", " %M", *command], may_fail)
    wall_ms, cpu_ms = 1000 * (time.monotonic() - began), children_ms() - before
    if "start" in command:
        daemons.find()
    return {"cpu_ms": cpu_ms + daemons.cpu_ms_when_quiet() - daemons_before, "wall_ms": wall_ms,
            "command_kib": int(said.split()[-1]), "daemons_kib": daemons.resident_kib()}


def make_objects(volumes: int, disks: int) -> None:
    further = [f"vxdg -s init g{first} " + " ".join(f"d{disk}" for disk in range(first, min(first + 3, disks + 1)))
               for first in range(10, disks + 1, 3)]
    run(["bash", "-ec", "\n".join([
        f"vxdisk setup d{{1..{disks}}}", "vxdg -s init data d{1..4} newvolumes=shared",
        "vxdg -s init other d{5..7} newvolumes=shared", *further,
        f"seq {volumes} | xargs -P 4 -I% vxassist -g data make v% 1m {MIRROR} d1 d2",
        DEVICES.removeprefix("do ").replace("{volumes}", str(volumes))])])


def play(daemons: Daemons, steps: list[Step], words: dict[str, str], figures: dict[str, list[dict[str, float]]]) -> None:
    for step in steps:
        command = re.sub(r"\{(\w+)\}", lambda found: words[found.group(1)], step.command)
        if step.kind == "do":
            run(["bash", "-ec", command])
            if "vxconfigd" in command:
                daemons.find()
            daemons.cpu_ms_when_quiet()
        else:
            result = measure(daemons, shlex.split(command), step.may_fail)
            figures.setdefault(step.name, []).append(result)


def main() -> None:
    volumes, disks, processes, rounds = map(int, sys.argv[1:5])
    fifth = range(1, volumes // 5 + 1)
    words = {"volumes": str(volumes), "directory": tempfile.mkdtemp(dir="/var/tmp"),
             "some": " ".join(f"v{number}" for number in fifth), "snapshots": " ".join(f"s{number}" for number in fifth),
             "tuples": " ".join(f"source=v{number}/newvol=s{number}/cachesize=1m" for number in fifth)}
    daemons, errors = Daemons(), []
    figures: dict[str, list[dict[str, float]]] = {}
    os.environ.update(AGENT_ENVIRONMENT)
    os.mkdir(f"{words['directory']}/configuration")
    make_objects(volumes, disks)
    for _ in range(processes):  # They end with the node.
        subprocess.Popen(["sleep", "infinity"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    daemons.find()
    daemons.cpu_ms_when_quiet()
    overhead_ms = min(measure(daemons, ["true"], False)["cpu_ms"] for _ in range(5))
    for scenario in sys.argv[5:]:
        try:
            for _ in range(1 if scenario in SLOW else rounds):
                play(daemons, steps_of(scenario), words, figures)
        except StepError as error:
            errors.append(f"{scenario}, among {volumes} volumes: {error}")
    medians = {name: {key: statistics.median(one[key] for one in results) for key in results[0]}
               for name, results in figures.items()}
    for row in medians.values():
        row["cpu_ms"] -= min(overhead_ms, row["cpu_ms"] / 2)
    json.dump({"rows": medians, "errors": errors}, sys.stdout)


if __name__ == "__main__":
    main()
