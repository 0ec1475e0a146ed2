# SPDX-License-Identifier: GPL-2.0-or-later
"""What mirrors on the local disks of a and b cost node a, beside QEMU's quorum with one NBD child, and beside shared disks."""
import json

from bench_ground import qemu_aio
from bench_lab import GROUP, say
from bench_part import Part, Result, fio_command
from bench_size import sized
from bench_table import Goal

RAW = f"/dev/vx/rdsk/{GROUP}"
VOLUME_MIB = sized(256, 16)
LINK_MB_S = 125
URI = {"ours": f"nbd+unix:///{GROUP}/local?socket=/run/vxha/nbd.sock", "peer": "nbd+unix:///mirror?socket=/run/peer.sock"}
DEPTHS = {1: 1.2, 32: 2.0}


def make_volumes(part: Part) -> None:
    part.sh("vxdisk setup b1; vxdisk export b1", "b")
    part.sh("vxdisk setup c1; vxdisk export c1", "c")
    part.sh(f"vxdisk setup a1 d1 d2; vxdisk export a1; vxdg -s -o fss init {GROUP} a1 b1=b_b1 c1=c_c1 newvolumes=shared; "
            "vxdg -s init san d1 d2 newvolumes=shared; "
            f"vxassist -g {GROUP} make local {VOLUME_MIB}m host:a host:b; "
            f"vxassist -g san make shared {VOLUME_MIB}m layout=mirror; "
            f"for volume in {RAW}/local /dev/vx/rdsk/san/shared; do "
            f"dd if=/dev/urandom of=$volume bs=1M count={VOLUME_MIB} conv=notrunc oflag=direct; done")


def start_peer(part: Part) -> None:
    disk = f"--blockdev driver=host_device,node-name=disk,cache.direct=on,{qemu_aio()},filename=/dev/vxdisk"
    daemon = "qemu-storage-daemon --daemonize"
    part.sh(f"{daemon} {disk}/b2 --nbd-server addr.type=inet,addr.host=10.77.2.2,addr.port=10809 "
            "--export type=nbd,id=nbd,node-name=disk,writable=on", "b")
    part.sh(f"{daemon} {disk}/a2 "
            "--blockdev driver=nbd,node-name=far,server.type=inet,server.host=10.77.2.2,server.port=10809,export=disk "
            "--blockdev driver=quorum,node-name=mirror,vote-threshold=1,read-pattern=fifo,children.0=disk,children.1=far "
            "--nbd-server addr.type=unix,addr.path=/run/peer.sock --export type=nbd,id=nbd,node-name=mirror,writable=on; "
            f"dd if={RAW}/local of=/dev/vxdisk/a2 bs=1M oflag=direct")
    part.sh(f"dd if={RAW}/local of=/dev/vxdisk/b2 bs=1M oflag=direct", "b")


def measure_rates(part: Part, seconds: float) -> None:
    for depth in DEPTHS:
        for name, uri in URI.items():
            load = f"--ioengine=nbd --uri='{uri}' --rw=randwrite --bs=4k --iodepth={depth} --size={VOLUME_MIB}m"
            part.note(f"{name} {depth}", part.fio("unused", load + f" --ramp_time={sized(1, 0)}", seconds)["iops"])
    for name, path in (("local", f"{RAW}/local"), ("shared", "/dev/vx/rdsk/san/shared")):
        part.note(f"read {name}", part.fio(path, "--rw=randread --bs=4k --iodepth=32", seconds)["iops"])


def limit_link(part: Part, verb: str) -> None:
    for node in "ab":
        part.sh(f"tc qdisc {verb} dev eth2 root tbf rate 1gbit burst 512k latency 20ms", node)


def measure_resync(part: Part) -> None:
    part.sh(f"vxplex -g {GROUP} det local-02")
    part.note("resync", VOLUME_MIB * 1.048576 / part.seconds(f"vxplex -g {GROUP} -o nofmr att local local-02"))
    part.note("link", LINK_MB_S)


def measure_pause(part: Part) -> None:
    """Node a writes to both volumes while b loses power. Each figure is the longest write."""
    lab = part.lab
    paths = {"local": f"{RAW}/local", "shared": "/dev/vx/rdsk/san/shared"}
    load = "--rw=randwrite --bs=4k --size=1m --rate_iops=100"
    writers = {name: lab.start("a", "sh", "-c", "exec " + fio_command(path, load, 600)) for name, path in paths.items()}
    lab.verb("autoboot", "off")
    part.sh("sleep 1")
    lab.verb("crash", "b")
    lab.wait_members(["a", "c"])
    part.sh(f"dd if=/dev/zero of={RAW}/local bs=4k count=1 conv=notrunc oflag=direct")
    lab.verb("kill", "a", "fio", "INT")
    longest = {}
    for name, writer in writers.items():
        text = writer.communicate(timeout=60)[0]
        longest[name] = json.JSONDecoder().raw_decode(text[text.index("{"):])[0]["jobs"][0]["write"]["lat_ns"]["max"] / 1e6
    part.note("pause", max(longest["local"] - longest["shared"], 0))


def run(tree: str, rounds: int, seconds: float) -> Result:
    def steps(part: Part) -> None:
        part.start(2, 512, "--local-disks", "2", "--memory", "4096")
        make_volumes(part)
        start_peer(part)
        for number in range(rounds):
            say(f"local disks, {number + 1} of {rounds}")
            measure_rates(part, seconds)
        limit_link(part, "add")
        for _ in range(rounds):
            measure_resync(part)
        limit_link(part, "del")
        part.note("tokens", int(part.sh("grep -ciE 'token has not|processor failed' /var/log/cluster/corosync.log || true")))
        measure_pause(part)

    part = Part("local", tree)
    part.measure(steps)
    return part.result([
        *(part.row(f"4 KiB writes to a local and a remote mirror, NBD, depth {depth}", "iops", f"ours {depth}",
                   (f"peer {depth}", "QEMU quorum"), Goal(">=", goal)) for depth, goal in DEPTHS.items()),
        part.row("4 KiB reads, depth 32", "iops", "read local", ("read shared", "shared disks"), Goal(">=", 0.95)),
        part.row("resync over a link of 1 Gbit/s", "mb_s", "resync", ("link", "the link"), Goal(">=", 0.85)),
        part.row("tokens that were late or lost until then", "count", "tokens", goal=Goal("<=", 0, "ours")),
        part.row("pause for the loss of a node, beyond that on shared disks", "ms", "pause", goal=Goal("<=", 1000, "ours"))])
