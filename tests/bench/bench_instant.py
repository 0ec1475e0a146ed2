# SPDX-License-Identifier: GPL-2.0-or-later
"""What instant snapshots cost: the command, and the writes to their origin.

Three nodes share sparse disks in memory. The peer of first writes is QEMU's copy-before-write filter with a qcow2
target, on two more such disks. fio reaches both through NBD, and they take turns within a round.
"""
import json
import time

from bench_ground import GroundError, qemu_aio
from bench_lab import GROUP, say, stop_writers, wait_writers
from bench_part import Part, Result
from bench_size import gib_text, sized
from bench_table import Goal

LARGE_GIB = sized(4096, 1)
DISK_MIB = (LARGE_GIB << 10) + 8192
DISKS = 5
REGION_KIB = 64
ORIGIN_MIB = sized(768, 6)
CACHE_MIB = ORIGIN_MIB + sized(64, 10)
DEPTH = 16
RATE = sized("1000", "50")  # writes a second of each node while a snapshot is taken
RAW = f"/dev/vx/rdsk/{GROUP}"
PEER_ORIGIN, PEER_TARGET = "/dev/vxdisk/d4", "/dev/vxdisk/d5"
PEER = "nbd+unix:///cbw?socket=/run/peer.sock"


def uri_of(volume: str) -> str:
    return f"nbd+unix:///{GROUP}/{volume}?socket=/run/vxha/nbd.sock"


def fio_rate(part: Part, uri: str, loads: list[tuple[str, str]]) -> float:
    """Runs each load on its node. Returns the writes a second of all, from the first start to the last end."""
    running = [part.lab.start(node, "fio", "--name=bench", "--output-format=json", "--disk_util=0", "--ioengine=nbd",
                              f"--uri={uri}", "--bs=4k", *load.split()) for node, load in loads]
    writes, starts, ends = 0, [], []
    for process in running:
        text = process.communicate()[0]
        if process.returncode != 0:
            raise GroundError(f"fio on {uri}: {text[-300:]}")
        report = json.JSONDecoder().raw_decode(text[text.index("{"):])[0]
        written = report["jobs"][0]["write"]
        writes += written["total_ios"]
        starts.append(report["timestamp_ms"] - written["runtime"])
        ends.append(report["timestamp_ms"])
    return float(1000 * writes / max(1, max(ends) - min(starts)))


def shuffled_load(part: Part, node: str, first_mib: int, mib: int) -> str:
    """fio's own random order would visit some regions twice, so it replays a list."""
    path, step = f"/run/shuffled-{first_mib}.log", REGION_KIB << 10
    part.sh(f"{{ printf 'fio version 2 iolog\\nv add\\nv open\\n'; "
            f"seq {first_mib << 20} {step} {((first_mib + mib) << 20) - 1} | shuf | sed 's/.*/v write & 4096/'; }} >{path}", node)
    return f"--read_iolog={path} --filename=v"


def first_writes(part: Part, uri: str, nodes: str, depth: int = DEPTH, is_random: bool = False) -> float:
    """Each region gets one write. The nodes divide the volume; at depth 1 a quarter of it is enough."""
    mib = ORIGIN_MIB // len(nodes) // (4 if depth == 1 else 1)

    def load(node: str, first_mib: int) -> str:
        if is_random:
            return shuffled_load(part, node, first_mib, mib)
        return f"--rw=write:{REGION_KIB - 4}k --offset={first_mib}m --size={mib}m --number_ios={mib * 1024 // REGION_KIB}"

    return fio_rate(part, uri, [(node, f"{load(node, index * mib)} --iodepth={depth}") for index, node in enumerate(nodes)])


def random_writes(part: Part, seconds: float) -> float:
    return fio_rate(part, uri_of("v"), [("a", f"--rw=randwrite --size={ORIGIN_MIB}m --iodepth=32 --norandommap "
                                              f"--time_based --runtime={round(seconds * 1000)}ms")])


def snapshots_make(part: Part, count: int) -> str:
    names = [f"s{number}" for number in range(count)]
    part.sh("; ".join(f"vxsnap -g {GROUP} make source=v/newvol={name}/cache=pool" for name in names))
    return " ".join(names)


def snapshots_remove(part: Part, names: str) -> None:
    """A snapshot that has become invalid would have cost nothing."""
    if "INVALID" in part.sh(f"vxprint -g {GROUP} -vt"):
        raise GroundError("a snapshot has become invalid")
    part.sh(f"vxedit -g {GROUP} -rf rm {names}")


def ours_first(part: Part, nodes: str, depth: int = DEPTH, count: int = 1, is_random: bool = False) -> float:
    names = snapshots_make(part, count)
    rate = first_writes(part, uri_of("v"), nodes, depth, is_random)
    snapshots_remove(part, names)
    return rate


def peer_first(part: Part, clients: int, depth: int = DEPTH, is_random: bool = False) -> float:
    """QEMU cannot share its filter between nodes, so all its clients run on one."""
    direct = f"cache.direct=on,{qemu_aio()},locking=off"
    part.sh(f"qemu-img create -q -f qcow2 {PEER_TARGET} {ORIGIN_MIB}M; qemu-storage-daemon --daemonize --pidfile /run/peer.pid "
            f"--blockdev driver=host_device,node-name=origin,filename={PEER_ORIGIN},{direct} "
            f"--blockdev driver=host_device,node-name=disk,filename={PEER_TARGET},{direct} "
            "--blockdev driver=qcow2,node-name=target,file=disk "
            "--blockdev driver=copy-before-write,node-name=cbw,file=origin,target=target "
            "--nbd-server addr.type=unix,addr.path=/run/peer.sock,max-connections=16 "
            "--export type=nbd,id=nbd,node-name=cbw,writable=on")
    rate = first_writes(part, PEER, "a" * clients, depth, is_random)
    part.sh("kill $(cat /run/peer.pid); while [ -e /run/peer.pid ]; do sleep 0.05; done")
    return rate


def measure_first_writes(part: Part) -> None:
    part.note("peer", peer_first(part, 1))
    part.note("first", ours_first(part, "a"))
    part.note("ten", ours_first(part, "a", count=10))
    part.note("remote", ours_first(part, "b"))
    part.note("peer three", peer_first(part, 3))
    part.note("three", ours_first(part, "abc"))
    part.note("peer random", peer_first(part, 3, is_random=True))
    part.note("random", ours_first(part, "abc", is_random=True))
    part.note("peer single", peer_first(part, 1, depth=1))
    part.note("single", ours_first(part, "a", depth=1))


def measure_copied(part: Part, seconds: float) -> None:
    before = random_writes(part, seconds)
    names = snapshots_make(part, 1)
    first_writes(part, uri_of("v"), "a")
    part.note("copied", random_writes(part, 2 * seconds))
    snapshots_remove(part, names)
    part.note("plain", (before + random_writes(part, seconds)) / 2)


def measure_command(part: Part) -> None:
    """The pause is the longest that any node's writes see. It includes the first copies."""
    make = f"vxsnap -g {GROUP} make source=large/newvol=snap/cachesize=1g/ncachemirror=1 alloc=d3"
    for name, command in (("quiet", "true"), ("pause", make)):
        writers = {node: part.lab.start(node, part.lab.tool("stamp"), "write", f"{RAW}/large", "--volume", "large", "--node",
                                        node, "--count", "192", "--step", "3", "--phase", str(phase), "--rate", RATE)
                   for phase, node in enumerate(part.lab.nodes)}
        wait_writers(part.lab, writers)
        time.sleep(1)
        took = part.seconds(command, "b")
        time.sleep(0.5)
        part.note(name, max(stop_writers(part.lab, writers).values()))
    part.note("command", took * 1000)
    snapshots_remove(part, "snap")


def set_up_origins(part: Part) -> None:
    """All four disks get their pages now, so that no candidate pays for that."""
    part.sh(f"vxassist -g {GROUP} make v {ORIGIN_MIB}m d1; vxassist -g {GROUP} make poolvol {CACHE_MIB}m d2")
    part.wait_for_file(f"{RAW}/poolvol")
    for path in (f"{RAW}/v", f"{RAW}/poolvol", PEER_ORIGIN, PEER_TARGET):
        mib = ORIGIN_MIB if path in (f"{RAW}/v", PEER_ORIGIN) else CACHE_MIB
        part.sh(f"fio --name=fill --disk_util=0 --filename={path} --size={mib}m --direct=1 --rw=write --bs=1m")
    part.sh(f"vxmake -g {GROUP} cache pool cachevolname=poolvol autogrow=off; vxcache -g {GROUP} start pool")


def run(tree: str, rounds: int, seconds: float) -> Result:
    def steps(part: Part) -> None:
        part.start(DISKS, DISK_MIB)
        part.make_group(3)
        part.sh(f"vxassist -g {GROUP} make large {LARGE_GIB}g layout=mirror logtype=drl d1 d2")
        for node in part.lab.nodes:
            part.wait_for_file(f"{RAW}/large", node)
        for _ in range(rounds):
            measure_command(part)
        set_up_origins(part)
        for number in range(rounds):
            say(f"instant snapshots, {number + 1} of {rounds}")
            measure_first_writes(part)
            measure_copied(part, seconds)

    part, size = Part("instant", tree), gib_text(LARGE_GIB)
    part.measure(steps)
    return part.result([
        part.row(f"{size}: vxsnap make", "ms", "command", goal=Goal("<=", 1000, "ours")),
        part.row(f"{size}: its pause of I/O", "ms", "pause", ("quiet", "without"), Goal("<=", 100, "ours")),
        part.row("writes to copied regions, depth 32", "iops", "copied", ("plain", "no snapshot"), Goal(">=", 0.95)),
        part.row(f"first writes on the senior node, depth {DEPTH}", "iops", "first", ("peer", "QEMU"), Goal(">=", 0.75)),
        part.row("the same at depth 1", "iops", "single", ("peer single", "QEMU"), Goal(">=", 0.75)),
        part.row(f"first writes on another node, depth {DEPTH}", "iops", "remote", ("peer", "QEMU"), Goal(">=", 0.75)),
        part.row(f"first writes on three nodes, depth {DEPTH} each", "iops", "three", ("peer three", "QEMU"), Goal(">=", 0.55)),
        part.row("the same in random order", "iops", "random", ("peer random", "QEMU")),
        part.row("first writes with 10 snapshots in one cache", "iops", "ten", ("first", "with one"), Goal(">=", 0.8))])
