# SPDX-License-Identifier: GPL-2.0-or-later
"""What the log of a volume of 4 TiB and a rebuild cost an application, on disks that answer in 1 ms.

Node b has no limit on its marks. The other two have the default.
"""
import os
import random
import time

from bench_lab import GROUP, say
from bench_large import DISK_MIB, RANDOM_WRITES, RAW, VOLUME_GIB, transferred_kib
from bench_part import Part, Result, fio_command, fio_figures
from bench_size import gib_text, sized
from bench_table import Goal

HOT_SPOTS = sized(500, 4)
HOT_SPOT_BYTES = 8 << 20
HOT_WRITES = sized(300_000, 20_000)
RAMP_S = sized(3, 0)
REBUILD_MIB = sized(4096, 16)
LIGHT_WRITES = "--rw=randwrite --bs=4k --iodepth=1"


def set_latency(part: Part, ms: int) -> None:
    for disk in ("d1", "d2"):
        part.lab.verb("disk-slow", "all", disk, str(ms))


def write_hot_spots(path: str) -> None:
    """fio replays this list of writes. The hot spots are not aligned."""
    draw = random.Random(1)
    blocks = HOT_SPOT_BYTES // 4096
    spots = [draw.randrange((VOLUME_GIB << 18) - blocks) for _ in range(HOT_SPOTS)]
    with open(path, "w", encoding="ascii") as file:
        file.write(f"fio version 2 iolog\n{RAW}/v add\n{RAW}/v open\n")
        for _ in range(HOT_WRITES):
            file.write(f"{RAW}/v write {4096 * (draw.choice(spots) + draw.randrange(blocks))} 4096\n")


def make_large(part: Part, layout: str) -> None:
    part.sh(f"vxassist -g {GROUP} make v {VOLUME_GIB}g layout=mirror {layout}")
    for node in part.lab.nodes:
        part.wait_for_file(f"{RAW}/v", node)


def measure_writes(part: Part, hot_load: str, seconds: float) -> None:
    for name, layout in (("logless", "logtype=none"), ("logged", "logtype=drl")):
        make_large(part, f"{layout} init=active")
        for what, node, load in (("hot", "a", hot_load), ("unlimited", "b", RANDOM_WRITES)):
            part.note(f"{name} {what}", part.fio(f"{RAW}/v", f"{load} --ramp_time={RAMP_S}", seconds, node)["iops"])
        part.sh(f"vxassist -g {GROUP} remove volume v")


def measure_rebuild(part: Part, seconds: float) -> None:
    """The writer is not the node that copies, which the volume's minor number selects."""
    megabytes, attach = REBUILD_MIB * 1.048576, f"vxplex -g {GROUP} -o nofmr att v v-02"
    minor = int(part.sh(f"vxprint -g {GROUP} -F %minor v"))
    writer = part.lab.nodes[(minor + 1) % len(part.lab.nodes)]
    part.note("quiet p99", part.fio(f"{RAW}/v", f"{LIGHT_WRITES} --ramp_time={RAMP_S}", seconds, writer)["p99_us"])
    part.sh(f"vxplex -g {GROUP} det v-02")
    load = part.lab.start(writer, *fio_command(f"{RAW}/v", f"{LIGHT_WRITES} --ramp_time=1", 900).split())
    time.sleep(1.5)
    part.note("busy", megabytes / part.seconds(attach))
    part.lab.verb("kill", writer, "fio", "INT")
    part.note("busy p99", fio_figures(load.communicate()[0])["p99_us"])
    part.sh(f"vxplex -g {GROUP} det v-02")
    time.sleep(sized(2, 0))
    part.note("idle", megabytes / part.seconds(attach))


def measure_recovery(part: Part, hot_load: str) -> None:
    make_large(part, "logtype=drl init=active")
    part.lab.verb("autoboot", "off")
    part.lab.start("c", *fio_command(f"{RAW}/v", hot_load, 900).split())
    time.sleep(RAMP_S + 3)
    before = transferred_kib(part, "read_blocks")
    part.lab.verb("crash", "c")
    set_latency(part, 0)
    part.lab.wait("the recovery has ended", 900, lambda: any(
        "vol=v: resync of" in line and " done in " in line for line in
        part.sh("tac /var/log/vxha/vxiod.log | sed '/vol=v: new dirty region log/q'").splitlines()))
    part.note("recovery", transferred_kib(part, "read_blocks") - before)


def run(tree: str, rounds: int, seconds: float) -> Result:
    hot_spots = os.path.join(tree, f"build/bench-hot-spots.{os.getpid()}")
    hot_load = f"{RANDOM_WRITES} --read_iolog={hot_spots}"

    def steps(part: Part) -> None:
        part.start(2, DISK_MIB, "--array", of_node={"b": "dirty_max_mib = 0"})
        part.make_group(2)
        part.sh(f"vxassist -g {GROUP} make v {REBUILD_MIB}m layout=mirror logtype=drl; "
                f"fio --name=fill --disk_util=0 --filename={RAW}/v --direct=1 --rw=write --bs=1m >/dev/null")
        set_latency(part, 1)
        for number in range(rounds):
            say(f"rebuild, {number + 1} of {rounds}")
            measure_rebuild(part, 3 * seconds)
        part.sh(f"vxassist -g {GROUP} remove volume v")
        for number in range(rounds):
            say(f"the log of a large volume, {number + 1} of {rounds}")
            measure_writes(part, hot_load, 3 * seconds)
        measure_recovery(part, hot_load)

    part, size = Part("log", tree), gib_text(VOLUME_GIB)
    write_hot_spots(hot_spots)
    try:
        part.measure(steps)
    finally:
        os.unlink(hot_spots)
    return part.result([
        part.row(f"{size}: writes to {HOT_SPOTS} hot spots", "iops", "logged hot", ("logless hot", "no log"), Goal(">=", 0.9)),
        part.row("copied after a crash under that load", "kib", "recovery", goal=Goal("<=", 29 << 20, "ours")),
        part.row(f"{size}: uniform writes with dirty_max_mib = 0", "iops", "logged unlimited",
                 ("logless unlimited", "no log"), Goal(">=", 0.95)),
        part.row("a rebuild beside another node's writes", "mb_s", "busy", ("idle", "idle cluster"), Goal(">=", 0.6)),
        part.row("p99 of those writes", "us", "busy p99", ("quiet p99", "without"), Goal("<=", 2))])
