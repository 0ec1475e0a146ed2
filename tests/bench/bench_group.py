# SPDX-License-Identifier: GPL-2.0-or-later
"""How the costs grow with a disk group: 1,000 mirrored volumes on 200 disks against 100 on 20."""
import time

from bench_control import daemons_cpu_us, load
from bench_lab import GROUP, VOLUME, VOLUME_MIB, measure_leave_and_join, say
from bench_part import Part, Result
from bench_size import sized
from bench_table import Goal

SIZES = sized(((100, 20), (1000, 200)), ((2, 3), (4, 4)))  # volumes, disks
MAKERS = sized(10, 2)
MAKES = sized(10, 1)
IDLE_S = sized(10, 0.5)
LAYOUT = ("1m", "layout=mirror", "logtype=drl")


def grow(part: Part, before: tuple[int, int], after: tuple[int, int]) -> None:
    names = [f"d{number + 1}" for number in range(before[1], after[1])]
    pairs = " ".join(f"{name}={name}" for name in names)
    part.sh(f"vxdisk setup {' '.join(names)} privlen=4m")
    part.sh(f"vxdg -g {GROUP} adddisk {pairs}" if before[1] else f"vxdg -s init {GROUP} {pairs} newvolumes=shared")
    if not before[1]:  # A node that has joined waits for this one.
        part.sh(f"vxassist -g {GROUP} make {VOLUME} {VOLUME_MIB}m")
    load(part.lab, (after[0] - before[0]) // MAKERS, "vxassist", "make", f"v{after[0]}.%", *LAYOUT, clients=MAKERS)
    part.lab.wait("the volumes are in sync", 600, lambda: not part.sh(f"vxprint -g {GROUP} -vt | grep SYNC || true"))


def measure_size(part: Part, volumes: int, rounds: int) -> None:
    for _ in range(rounds):
        names = " ".join(f"more{number}" for number in range(MAKES))
        part.note(f"make {volumes}", 1000 / MAKES * part.seconds(
            f"for name in {names}; do vxassist -g {GROUP} -b make $name {' '.join(LAYOUT)}; done"))
        part.sh(f"vxassist -g {GROUP} remove volume {names}")
    for took_ms in measure_leave_and_join(part.lab, rounds)["leave"]:
        part.note(f"leave {volumes}", took_ms)
    time.sleep(IDLE_S)
    for _ in range(min(rounds, 3)):
        began, before_us = time.monotonic(), daemons_cpu_us(part.lab)
        time.sleep(IDLE_S)
        used_s = (daemons_cpu_us(part.lab) - before_us) / 1e6
        part.note(f"idle {volumes}", 100 * used_s / len(part.lab.nodes) / (time.monotonic() - began))


def run(tree: str, rounds: int) -> Result:
    def steps(part: Part) -> None:
        part.start(SIZES[-1][1], 32)
        for before, after in zip(((0, 0), *SIZES), SIZES):
            say(f"{after[0]} volumes on {after[1]} disks")
            grow(part, before, after)
            measure_size(part, after[0], rounds)

    part = Part("group", tree)
    part.measure(steps)
    (small, _), (large, disks) = SIZES
    among = f"{large} volumes on {disks} disks"
    return part.result([
        part.row(f"{among}: one more volume", "ms", f"make {large}", (f"make {small}", f"at {small}"), Goal("<=", 1.5)),
        part.row(f"{among}: a node leaves", "ms", f"leave {large}", (f"leave {small}", f"at {small}"), Goal("<=", 10)),
        part.row(f"{among}: CPU of an idle node", "percent", f"idle {large}", goal=Goal("<=", 1.3, "ours"))])
