# SPDX-License-Identifier: GPL-2.0-or-later
"""The data path on one node, beside QEMU's storage daemon and plain io_uring on the same backing.

The engine is vxiod's path of a request without a front end (engine.c), the limit the same transfers by plain
io_uring (rawtwo.c). What the dirty region log costs is a volume with one beside a volume without.

Backing: loop devices with direct I/O over memory. The peer is qemu-storage-daemon with a quorum
node of two (writes to both, reads the first), exported by NBD and by FUSE. Candidates take turns
within a round. fio and the server share the CPUs: ratios count, not figures.
"""
import json
import os
import subprocess
import sys
import time

import bench_ground as ground
import bench_ours as ours
from bench_size import sized
from bench_table import Goal, Row

DISK_MIB = sized(256, 48)
VOLUME_MIB = sized(192, 8)
HOT_MIB = sized(32, 2)  # of a volume, written again and again
HUGE_MIB = sized(64 << 10, 1 << 10)  # a volume of which only half may be dirty (V51): one block of each region is written
HUGE_REGION_MIB = 4
MEMORY_MIB = (2 + 2 * ours.DISKS) * DISK_MIB + 2 * ours.DISKS * HUGE_MIB // HUGE_REGION_MIB // 256 + 64
FRONTS = ("nbd", "fuse")
OPERATIONS = ("write", "read")
SMALL, LARGE = 4096, 131072
SHAPES = ((SMALL, 1), (SMALL, 32), (LARGE, 8))  # bytes, depth
GOALS = {("nbd", SMALL, 1): 1.2, ("nbd", SMALL, 32): 2.5, ("nbd", LARGE, 8): 3,
         ("fuse", SMALL, 32): 2.5, ("fuse", LARGE, 8): 2,
         ("engine", SMALL, 1): 0.9, ("engine", SMALL, 32): 0.9, ("engine", LARGE, 8): 0.95}
LOG_GOALS = {HOT_MIB: (f"{HOT_MIB} MiB of it", 0.98), VOLUME_MIB: ("all of the volume", 0.9),
             HUGE_MIB: (f"all of {HUGE_MIB >> 10} GiB", 0.9)}
RECOVERY_MB_S, RECOVERY_GOAL_MS = 500, 70000  # what V51 states
BLOCK_GOAL = 0.7  # of the kernel's loop device without a mirror
SLOW_MS = (250, 25)  # rest between two windows: that of vxrecover -o slow; one with which over 1 % of the writes meet a copy
SLOW_GOAL = 1.5
MANY, MANY_GOAL_MS = sized(1000, 10), 10  # volumes that are suspended at once


class Server:
    """Something that fio can reach: by an NBD URI or a file."""

    def __init__(self, name, process=None, uri="", path=""):
        self.name, self.pid, self.uri, self.path = name, process.pid if process else None, uri, path

    def cpu_seconds(self):
        return ground.cpu_seconds(self.pid) if self.pid else 0

    def fio(self, depth):
        if self.uri:
            return ["--ioengine=nbd", f"--uri={self.uri}", f"--iodepth={depth}"]
        # a file of FUSE: one request at a time is cheapest by pread and pwrite, many by aio
        engine = ["--ioengine=psync"] if depth == 1 else ["--ioengine=libaio", f"--iodepth={depth}"]
        return [*engine, f"--filename={self.path}", "--direct=1"]


def add_disks(loops, name):
    return [loops.add(f"{name}{number}", DISK_MIB << 20) for number in range(ours.DISKS)]


def start_peers(processes, disks, folder):
    """qemu-storage-daemon twice, as a node cannot have both exports; only one is busy at a time."""
    blocks = []
    for number, disk in enumerate(disks):
        blocks += ["--blockdev", f"driver=host_device,node-name=d{number},filename={disk},cache.direct=on,"
                                 f"{ground.qemu_aio()},locking=off"]
    blocks += ["--blockdev", "driver=quorum,node-name=mirror,vote-threshold=1,read-pattern=fifo,"
                             "children.0=d0,children.1=d1"]
    socket, file = os.path.join(folder, "peer.sock"), os.path.join(folder, "peer.fuse")
    with open(file, "wb"):
        pass
    nbd = processes.start("peer-nbd", [
        "qemu-storage-daemon", *blocks, "--nbd-server", f"addr.type=unix,addr.path={socket},max-connections=16",
        "--export", "type=nbd,id=nbd,node-name=mirror,name=mirror,writable=on"])
    fuse = processes.start("peer-fuse", [
        "qemu-storage-daemon", *blocks, "--export",
        f"type=fuse,id=fuse,node-name=mirror,mountpoint={file},writable=on"])
    processes.wait_until("peer-nbd", nbd, lambda: os.path.exists(socket))
    processes.wait_until("peer-fuse", fuse, lambda: os.path.getsize(file) > 0)
    return {"nbd": Server("peer", nbd, uri=f"nbd+unix:///mirror?socket={socket}"),
            "fuse": Server("peer", fuse, path=file)}


def measure_server(server, operation, shape, seconds, folder, size_mib=VOLUME_MIB):
    block, depth = shape
    output = os.path.join(folder, "fio.json")
    cpu = server.cpu_seconds()
    done = subprocess.run(
        ["fio", "--name=bench", "--output-format=json", f"--output={output}", f"--rw=rand{operation}",
         f"--bs={block}", f"--size={size_mib}m", "--time_based", f"--runtime={round(seconds * 1000)}ms", "--thread",
         "--randrepeat=0", "--norandommap", "--disk_util=0", *server.fio(depth),
         *([f"--blockalign={HUGE_REGION_MIB}m"] if size_mib == HUGE_MIB else [])],
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False, text=True)
    cpu = server.cpu_seconds() - cpu
    if done.returncode != 0:
        raise ground.GroundError(f"fio on {server.name}: {done.stdout[-500:]}")
    with open(output, encoding="utf-8") as file:
        text = file.read()
    job = json.loads(text[text.index("{\n"):])["jobs"][0]  # the nbd engine talks before it
    side = job[operation]
    percentile = side["clat_ns"].get("percentile", {})
    count = max(1, side["total_ios"])
    return {"iops": side["iops"], "p50_us": percentile.get("50.000000", 0) / 1000,
            "p99_us": percentile.get("99.000000", 0) / 1000, "server_cpu_us": cpu * 1e6 / count,
            "client_cpu_us": (job["usr_cpu"] + job["sys_cpu"]) / 100 * job["job_runtime"] * 1000 / count}


def measure_bare(program, disks, operation, shape, seconds):
    """rawtwo or engine: no client, no server."""
    done = subprocess.run([program, operation, *disks[:2], str(VOLUME_MIB), *map(str, shape), str(seconds)],
                          stdout=subprocess.PIPE, check=True, text=True)
    iops, p50, p99, cpu = (float(word) for word in done.stdout.split())
    return {"iops": iops, "p50_us": p50, "p99_us": p99, "server_cpu_us": 0, "client_cpu_us": cpu}


def timed_copy(command):
    began = time.monotonic()
    subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
    return VOLUME_MIB * 1.048576 / (time.monotonic() - began)


def measure_copies(disks):
    """MB/s of the tools that copy one disk to another; the whole backing file is as large as a disk."""
    scale = DISK_MIB / VOLUME_MIB
    return {"nbdcopy": timed_copy(["nbdcopy", "--flush", disks[0], disks[1]]) * scale,
            "dd": timed_copy(["dd", f"if={disks[0]}", f"of={disks[1]}", "bs=1M", "iflag=direct", "oflag=direct",
                              "conv=fdatasync", f"count={VOLUME_MIB}"])}


class ShortBench:
    """Small requests through the front ends, beside the peer: results[(candidate, front, operation, block, depth)]."""

    shapes = SHAPES[:2]

    def __init__(self, rounds, seconds, folder, tools):
        self.rounds, self.seconds, self.folder, self.tools = rounds, seconds, folder, tools
        self.results, self.ours, self.why_not_ours = {}, None, ""
        self.peers, self.peer_disks = {}, []

    def note(self, key, figures):
        self.results.setdefault(key, []).append(figures)

    def start_ours(self, processes, loops):
        self.ours = ours.start(processes, add_disks(loops, "ours"), VOLUME_MIB, self.folder, self.tools)

    def run(self, processes, loops):
        self.peer_disks = add_disks(loops, "peer")
        self.peers = start_peers(processes, self.peer_disks, self.folder)
        try:
            self.start_ours(processes, loops)
        except ours.NotThere as reason:
            self.why_not_ours = str(reason)
        for number in range(self.rounds):
            print(f"bench: data path, round {number + 1} of {self.rounds}", file=sys.stderr, flush=True)
            self.round(number)

    def take_turns(self, number, candidates, measure):
        """Each candidate once; the other way round in every second round."""
        for candidate in candidates if number % 2 == 0 else reversed(candidates):
            measure(*candidate)

    def measure_front(self, name, server, front, operation, shape):
        self.note((name, front, operation, *shape), measure_server(server, operation, shape, self.seconds, self.folder))

    def measure_shape(self, number, operation, shape):
        for front in FRONTS:
            servers = [("peer", self.peers[front])]
            if self.ours:
                servers.append(("ours", self.server_of(self.ours, front)))
            self.take_turns(number, [(*server, front, operation, shape) for server in servers], self.measure_front)

    def round(self, number):
        for operation in OPERATIONS:
            for shape in self.shapes:
                self.measure_shape(number, operation, shape)

    @staticmethod
    def server_of(iod, front):
        return Server("ours", iod.process, **iod.reach(front))

    def series(self, field, *key):
        return [figures[field] for figures in self.results.get(key, [])]

    def shape_row(self, what, unit, ours_key, peer_key, peer_name, goal):
        """One operation and shape: the row's name says which."""
        operation, block, depth = ours_key[2:]
        return Row(f"{block // 1024} KiB random {operation}, depth {depth}, {what}", unit,
                   self.series("iops", *ours_key), self.series("iops", *peer_key), peer_name,
                   Goal(">=", goal) if goal else None, "" if ours_key[0] == "engine" else self.why_not_ours)

    def keys(self):
        return [(operation, *shape) for shape in self.shapes for operation in OPERATIONS]

    def rows(self):
        return [self.shape_row(front.upper(), "iops", ("ours", front, *key), ("peer", front, *key), "QEMU quorum",
                               GOALS.get((front, *key[1:]))) for front in FRONTS for key in self.keys()]

    def save(self, path):
        with open(path, "w", encoding="utf-8") as file:
            json.dump({"why_not_ours": self.why_not_ours, "results": list(self.results.items())}, file)

    def load(self, path):
        with open(path, encoding="utf-8") as file:
            document = json.load(file)
        self.why_not_ours = document["why_not_ours"]
        self.results = {tuple(key): figures for key, figures in document["results"]}

    def details(self):
        return {"/".join(str(part) for part in key if part != ""): figures for key, figures in self.results.items()}


class Bench(ShortBench):
    """... and large ones, the engine, the log, block devices, resyncs."""

    shapes = SHAPES

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.logs = {}  # by the size that is written: a volume with a log, and one without
        self.blocks = {}  # loop devices: on our volume, and on a disk without a mirror
        self.loop_pair = None

    def start_ours(self, processes, loops):
        super().start_ours(processes, loops)
        logless = self.ours.another(processes, "bare", add_disks(loops, "bare"), VOLUME_MIB, False)
        huge = [self.ours.another(processes, name, [loops.add_sparse(f"{name}{number}", (HUGE_MIB + DISK_MIB) << 20)
                                                    for number in range(ours.DISKS)], HUGE_MIB, log)
                for name, log in (("huge", True), ("hugebare", False))]
        self.logs = {HOT_MIB: (self.ours, logless), VOLUME_MIB: (self.ours, logless), HUGE_MIB: huge}
        self.blocks = {"ours": Server("ours", path=loops.over(logless.reach("fuse")["path"])),
                       "loop": Server("loop", path=loops.over(self.peer_disks[0]))}
        self.loop_pair = Server("loops", path=f"{self.blocks['loop'].path}:{loops.over(self.peer_disks[1])}")

    def run(self, processes, loops):
        super().run(processes, loops)
        for _ in range(self.rounds if self.ours else 0):
            self.note(("ours", "freeze"), {"ms": self.ours.freeze_many_ms(self.peer_disks, MANY)})

    def measure_shape(self, number, operation, shape):
        def measure_alone(name, program):
            self.note((name, "", operation, *shape),
                      measure_bare(os.path.join(self.tools, program), self.peer_disks, operation, shape, self.seconds))

        self.take_turns(number, [("raw", "rawtwo"), ("engine", "engine")], measure_alone)
        super().measure_shape(number, operation, shape)

    def round(self, number):
        def measure_log(name, iod, size_mib):
            self.note((name, "log", "write", size_mib, 32),
                      measure_server(self.server_of(iod, "nbd"), "write", (SMALL, 32), self.seconds, self.folder,
                                     size_mib))
            if (name, size_mib) == ("ours", HUGE_MIB):
                self.note(("ours", "recovery"), {"ms": iod.dirty_regions() * (HUGE_REGION_MIB << 20) / RECOVERY_MB_S / 1000})

        super().round(number)
        for size_mib, (logged, logless) in self.logs.items():
            self.take_turns(number, [("ours", logged, size_mib), ("logless", logless, size_mib)], measure_log)
        for operation in OPERATIONS if self.ours else ():
            self.take_turns(number, [(*block, "block", operation, (SMALL, 32)) for block in self.blocks.items()],
                            self.measure_front)
        if self.ours:  # Two requests to the pair stand for one mirrored write.
            pair = measure_server(self.loop_pair, "write", (SMALL, 64), self.seconds, self.folder)
            self.note(("loops", "block", "write", SMALL, 32), {"iops": pair["iops"] / 2})
        copies = measure_copies(self.peer_disks)
        for name, figure in copies.items():
            self.note((name, "copy"), {"mb_s": figure})
        if self.ours:
            self.ours.resync_begin()
            self.note(("ours", "copy"), {"mb_s": self.ours.resync_end()})
            self.measure_front("quiet", self.server_of(self.ours, "nbd"), "slow", "write", (SMALL, 1))
            for slow_ms in SLOW_MS:
                self.ours.resync_begin(slow_ms)
                self.measure_front(slow_ms, self.server_of(self.ours, "nbd"), "slow", "write", (SMALL, 1))
                self.ours.resync_end()

    def rows(self):
        rows = super().rows()
        for key in self.keys():
            raw = "raw io_uring" + (", two writes" if key[0] == "write" else "")
            rows.append(self.shape_row("engine", "iops", ("engine", "", *key), ("raw", "", *key), raw,
                                       GOALS["engine", *key[1:]]))
            rows.append(self.shape_row("NBD", "iops", ("ours", "nbd", *key), ("raw", "", *key), raw, None))
        for size_mib, (where, goal) in LOG_GOALS.items():
            key = ("log", "write", size_mib, 32)
            rows.append(Row(f"4 KiB random write, depth 32, NBD, {where}", "iops", self.series("iops", "ours", *key),
                            self.series("iops", "logless", *key), "no log", Goal(">=", goal), self.why_not_ours))
        rows.append(Row(f"recovery of what that leaves dirty, reckoned at {RECOVERY_MB_S} MB/s", "ms",
                        self.series("ms", "ours", "recovery"), goal=Goal("<=", RECOVERY_GOAL_MS, "ours"),
                        note=self.why_not_ours))
        for operation in OPERATIONS:
            key = ("block", operation, SMALL, 32)
            peer, name = ("loop", "loop, no mirror") if operation == "read" else ("loops", "two loops")
            rows.append(self.shape_row("block device", "iops", ("ours", *key), (peer, *key), name, BLOCK_GOAL))
        for front in FRONTS:
            for operation in OPERATIONS:
                key = (front, operation, SMALL, 32)
                rows.append(Row(f"server CPU of a 4 KiB {operation}, depth 32, {front.upper()}", "us",
                                self.series("server_cpu_us", "ours", *key), self.series("server_cpu_us", "peer", *key),
                                "QEMU quorum", None, self.why_not_ours))
        key = ("slow", "write", SMALL, 1)
        for slow_ms in SLOW_MS:
            rows.append(Row(f"p99 of a 4 KiB write, depth 1, NBD, resync with slow={slow_ms}", "us",
                            self.series("p99_us", slow_ms, *key), self.series("p99_us", "quiet", *key), "without",
                            Goal("<=", SLOW_GOAL), self.why_not_ours))
        for name in ("nbdcopy", "dd"):
            rows.append(Row("resync of a whole volume", "mb_s", self.series("mb_s", "ours", "copy"),
                            self.series("mb_s", name, "copy"), name + (" bs=1M" if name == "dd" else ""),
                            Goal(">=", 1) if name == "nbdcopy" else None, self.why_not_ours))
        rows.append(Row(f"suspend and resume of {MANY} idle volumes", "ms", self.series("ms", "ours", "freeze"),
                        goal=Goal("<=", MANY_GOAL_MS, "ours"), note=self.why_not_ours))
        return rows
