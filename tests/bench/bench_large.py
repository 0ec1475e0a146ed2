# SPDX-License-Identifier: GPL-2.0-or-later
"""What a mirrored volume of 4 TiB on thin disks costs, and a resync in a cluster.

Three nodes share sparse disks in memory. The amounts are what the disks of all nodes have read and
written, by vxstat, and what the disks have allocated.
"""
import json
import os
import time

from bench_lab import GROUP, say
from bench_part import Part, Result
from bench_size import gib_text, sized
from bench_table import Goal

VOLUME_GIB = sized(4096, 3)  # scatter leaves the first 2 GiB alone.
DISK_MIB = (VOLUME_GIB << 10) + 8192
DISKS = 4
BARE_DISK = "/dev/vxdisk/d4"
SCATTERED_WRITES = sized(2560, 16)
THIN_DATA_MIB = sized(33, 2)
RESYNC_MIB = sized(2048, 16)
DISCARD_GIB = sized(1024, 2)
THIN_MIB = sized(1024, 16)
WARM_UP_S = sized(0.5, 0.1)
RAW = f"/dev/vx/rdsk/{GROUP}"
RANDOM_WRITES = "--rw=randwrite --bs=4k --iodepth=32"


def transferred_kib(part: Part, *counters: str) -> float:
    disks = json.loads(part.sh(f"vxstat -g {GROUP} -d --json"), object_hook=lambda item: (
        sum(item[counter] for counter in counters) if counters[0] in item else
        sum(sum(value) if isinstance(value, list) else 0 for value in item.values())))
    return float(disks) / 2


def read_by(part: Part, script: str) -> float:
    before = transferred_kib(part, "read_blocks")
    part.sh(script)
    return transferred_kib(part, "read_blocks") - before


def allocated_kib(part: Part, disk: str) -> float:
    return float(part.lab.verb("disk-used", disk))


def remove(part: Part, volume: str) -> None:
    """The disks give their memory back."""
    part.sh(f"vxassist -g {GROUP} remove volume {volume}; vxdisk -o all reclaim {GROUP}")


def scatter(part: Part, volume: str, count: int) -> None:
    part.wait_for_file(f"{RAW}/{volume}", "b")
    tool = os.path.join(part.lab.tree, "tests/tools/scatter")
    part.sh(f"{tool} write {RAW}/{volume} {time.monotonic_ns()} {count}", "b")


def measure_copies(part: Part) -> None:
    def done_kib() -> float:
        """vxstat does not count the writes to logs, but they allocate."""
        return transferred_kib(part, "read_blocks", "write_blocks") + sum(allocated_kib(part, d) for d in ("d1", "d2"))

    before = done_kib()
    part.note("make s", part.seconds(f"vxassist -g {GROUP} make v {VOLUME_GIB}g layout=mirror logtype=drl d1 d2"))
    part.note("make", done_kib() - before)
    part.sh(f"vxplex -g {GROUP} det v-02")
    scatter(part, "v", SCATTERED_WRITES)
    part.note("reattach", read_by(part, f"vxplex -g {GROUP} att v v-02"))
    part.sh(f"vxassist -g {GROUP} snapstart v d3; vxassist -g {GROUP} snapshot v snap")
    scatter(part, "v", SCATTERED_WRITES)
    part.note("snapback", read_by(part, f"vxassist -g {GROUP} snapback snap"))
    remove(part, "v")


def measure_thin(part: Part) -> None:
    part.sh(f"vxassist -g {GROUP} make v {THIN_MIB}m d1; "
            f"dd if=/dev/urandom of={RAW}/v bs=1M count={THIN_DATA_MIB} oflag=direct conv=notrunc status=none")
    before = allocated_kib(part, "d2")
    part.sh(f"vxassist -g {GROUP} mirror v d2")
    part.note("thin", allocated_kib(part, "d2") - before)
    part.note("thin data", THIN_DATA_MIB << 10)
    remove(part, "v")


def measure_discard(part: Part) -> None:
    part.sh(f"vxassist -g {GROUP} make v {DISCARD_GIB}g layout=mirror logtype=drl block=on d1 d2")
    part.wait_for_file(f"/dev/vx/blk/{GROUP}/v")
    part.note("discard", part.seconds(f"blkdiscard -f /dev/vx/blk/{GROUP}/v"))
    part.note("bare discard", part.seconds(f"blkdiscard -f --length {DISCARD_GIB}G {BARE_DISK}"))
    remove(part, "v")


def resident_kib(part: Part) -> float:
    return float(part.sh("awk '/^VmRSS/ { print $2 }' /proc/$(pidof vxiod)/status"))


def measure_writes(part: Part, seconds: float) -> None:
    for name, layout in (("logless", "logtype=none init=active"), ("logged", "logtype=drl")):
        part.sh(f"vxassist -g {GROUP} make v {VOLUME_GIB}g layout=mirror {layout} block=on d1 d2")
        part.wait_for_file(f"/dev/vx/blk/{GROUP}/v")
        if name == "logged":
            part.note("mkfs", part.seconds(f"mkfs.xfs -f /dev/vx/blk/{GROUP}/v"))
            part.note("bare mkfs", part.seconds(f"mkfs.xfs -f {BARE_DISK}"))
        part.fio(f"{RAW}/v", f"{RANDOM_WRITES} --size=64m", WARM_UP_S)  # The buffers become resident.
        before = resident_kib(part)
        part.note(name, part.fio(f"{RAW}/v", RANDOM_WRITES, seconds)["iops"])
        part.note(f"{name} memory", max(0, resident_kib(part) - before) * 1024 / VOLUME_GIB)
        remove(part, "v")


def measure_resync(part: Part) -> None:
    """The owner copies a volume that is full of data."""
    megabytes, attach = RESYNC_MIB * 1.048576, f"vxplex -g {GROUP} -o nofmr att v v-02"
    part.sh(f"vxassist -g {GROUP} make v {RESYNC_MIB}m layout=mirror logtype=drl d1 d2; "
            f"fio --name=fill --disk_util=0 --filename={RAW}/v --direct=1 --rw=write --bs=1m >/dev/null")
    copy = f"dd if=/dev/vxdisk/d1 of={BARE_DISK} bs=1M count={RESYNC_MIB} iflag=direct oflag=direct conv=fdatasync"
    part.sh(f"{copy} status=none; vxplex -g {GROUP} det v-02")  # Both targets have their pages.
    part.note("resync", megabytes / part.seconds(attach))
    part.note("dd", megabytes / part.seconds(f"{copy} status=none"))
    part.sh(f"blkdiscard -f {BARE_DISK}")
    remove(part, "v")


def run(tree: str, rounds: int, seconds: float) -> Result:
    def steps(part: Part) -> None:
        part.start(DISKS, DISK_MIB)
        part.make_group(DISKS - 1)
        for number in range(rounds):
            say(f"large volumes, {number + 1} of {rounds}")
            measure_copies(part)
            measure_thin(part)
            measure_discard(part)
            measure_writes(part, 3 * seconds)
            measure_resync(part)

    part, size = Part("large", tree), gib_text(VOLUME_GIB)
    part.measure(steps)
    gib = Goal("<=", 1 << 20, "ours")
    return part.result([
        part.row(f"{size}: copied by a reattach after {SCATTERED_WRITES} writes", "kib", "reattach", goal=gib),
        part.row(f"{size}: copied by a snapback after as many", "kib", "snapback", goal=gib),
        part.row(f"{size}: I/O until a new mirror is redundant", "kib", "make", goal=Goal("<=", 256 << 10, "ours")),
        part.row(f"{size}: time until then", "s", "make s"),
        part.row(f"allocated by a new mirror of {THIN_MIB / 1024:.2g} GiB", "kib", "thin", ("thin data", "of data"),
                 Goal("<=", 1.2)),
        part.row(f"blkdiscard of an empty mirror of {gib_text(DISCARD_GIB)}", "s", "discard", ("bare discard", "bare disk"),
                 Goal("<=", 2, "ours")),
        part.row(f"{size}: mkfs.xfs with its discard", "s", "mkfs", ("bare mkfs", "bare disk"), Goal("<=", 10)),
        part.row(f"{size}: 4 KiB random write, depth 32", "iops", "logged", ("logless", "no log"), Goal(">=", 0.4)),
        part.row("vxiod's memory for a TiB under that load", "kib", "logged memory", goal=Goal("<=", 4 << 10, "ours")),
        part.row("resync with three nodes", "mb_s", "resync", ("dd", "dd bs=1M"), Goal(">=", 0.7))])
