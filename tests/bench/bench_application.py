# SPDX-License-Identifier: GPL-2.0-or-later
"""What an application feels: fio and pgbench on a mirrored volume with a log, against a bare disk.

The disks answer 1 ms late, as those of a SAN may. Both sides use a block device, and PostgreSQL
has ext4 on it. The disks d1 to d3 report no volatile cache, and d4 to d6 report one.
"""
import glob
import re

from bench_ground import GroundError
from bench_lab import GROUP, say
from bench_part import Part, Result
from bench_size import sized
from bench_table import Goal

LATENCY_MS = 1
SIZE_MIB = sized(1024, 192)
CLIENTS = 4
SCALE = sized(10, 1)
RAMP_S = sized(1, 0)
PGBENCH_FACTOR = 60  # A run of pgbench lasts so many times SECONDS_EACH.
DISKS = 6
DEVICES = {"volume": f"/dev/vx/blk/{GROUP}/v", "bare": "/dev/vxdisk/d3",
           "volume-cache": f"/dev/vx/blk/{GROUP}/cached", "bare-cache": "/dev/vxdisk/d6"}
PLAIN, CACHED = ("bare", "volume"), ("bare-cache", "volume-cache")
LOADS = {f"4 KiB random {way}, depth {depth}": f"--rw=rand{way} --bs=4k --iodepth={depth} --size={SIZE_MIB}m"
         for depth in (1, 8) for way in ("read", "write")}
# Each write is flushed there (V191). The same volume on disks without a cache shows what that costs.
CACHED_LOADS = {f"{kib} KiB sequential write, depth {depth}, on disks that report a cache":
                f"--rw=write --bs={kib}k --iodepth={depth} --size={SIZE_MIB}m" for kib, depth in ((64, 1), (256, 4))}


def as_postgres(part: Part, name: str, script: str) -> str:
    programs = sorted(glob.glob("/usr/lib/postgresql/*/bin"))
    if not programs:
        raise GroundError("PostgreSQL is not installed")
    return part.sh(f"cd /run/{name}; runuser -u postgres -- env PATH={programs[-1]}:$PATH PGHOST=/run/{name} "
                   f"PGDATA=/run/{name}/db sh -ec '{script}'")


def make_database(part: Part, name: str) -> None:
    part.sh(f"mkfs.ext4 -qF -E lazy_itable_init=0,lazy_journal_init=0 {DEVICES[name]} {SIZE_MIB}m; "
            f"mkdir -p /run/{name}; mount {DEVICES[name]} /run/{name}; chown postgres /run/{name}")
    as_postgres(part, name, f'initdb -N; pg_ctl -w -l log -o "-k /run/{name} -c listen_addresses=" start; '
                f"pgbench -q -i -s {SCALE} postgres; psql -c checkpoint postgres")


def pgbench(part: Part, name: str, seconds: int) -> float:
    output = as_postgres(part, name, f"pgbench -n -c {CLIENTS} -T {seconds} postgres")
    found = re.search(r"^tps = ([0-9.]+)", output, re.MULTILINE)
    if found is None:
        raise GroundError(f"pgbench: {output[-300:]}")
    return float(found[1])


def make_volumes(part: Part) -> None:
    """A node of the lab cannot write to its sysfs otherwise. vxiod has not opened the disks yet."""
    part.sh("mount -o remount,rw /sys; for disk in d1 d2 d3; do "
            "echo 'write through' >/sys/dev/block/$(stat -L -c %Hr:%Lr /dev/vxdisk/$disk)/queue/write_cache; done")
    part.sh(f"vxdisk setup d1 d2 d4 d5; vxdg -s init {GROUP} d1=d1 d2=d2 d4=d4 d5=d5 newvolumes=shared")
    for name, disks in (("v", "d1 d2"), ("cached", "d4 d5")):
        part.sh(f"vxassist -g {GROUP} make {name} {SIZE_MIB}m layout=mirror logtype=drl block=on {disks}")
        part.wait_for_file(f"/dev/vx/blk/{GROUP}/{name}")
    part.lab.wait_synced()


def set_latency(part: Part, ms: int) -> None:
    for number in range(DISKS):
        part.lab.verb("disk-slow", "all", f"d{number + 1}", str(ms))


def run(tree: str, rounds: int, seconds: float) -> Result:
    def turns(pair: tuple[str, str]) -> list[str]:
        return [name for number in range(rounds) for name in sorted(pair, reverse=number % 2 == 1)]

    def steps(part: Part) -> None:
        part.start(DISKS, SIZE_MIB + 100, "--array")
        make_volumes(part)
        set_latency(part, LATENCY_MS)
        for what, load in (LOADS | CACHED_LOADS).items():
            say(what)
            for name in turns(PLAIN if what in LOADS else ("volume", "volume-cache")):
                part.note(f"{name} {what}", part.fio(DEVICES[name], f"{load} --ramp_time={RAMP_S}", 2 * seconds)["iops"])
        say("pgbench")
        set_latency(part, 0)
        for name in DEVICES:
            make_database(part, name)
        set_latency(part, LATENCY_MS)
        for name in turns(PLAIN) + turns(CACHED):
            part.note(f"{name} pgbench", pgbench(part, name, sized(round(PGBENCH_FACTOR * seconds), 1)))

    part, goal = Part("application", tree), Goal(">=", 0.9)
    part.measure(steps)
    return part.result(
        [part.row(f"pgbench, {CLIENTS} clients", "per_s", "volume pgbench", ("bare pgbench", "bare disk"), goal),
         part.row("the same on disks that report a cache", "per_s", "volume-cache pgbench",
                  ("bare-cache pgbench", "bare disk"), Goal(">=", 0.88))] +
        [part.row(what, "per_s", f"volume {what}", (f"bare {what}", "bare disk"), goal) for what in LOADS] +
        [part.row(what, "per_s", f"volume-cache {what}", (f"volume {what}", "no cache"), Goal(">=", 0.67))
         for what in CACHED_LOADS])
