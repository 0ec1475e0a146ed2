# SPDX-License-Identifier: GPL-2.0-or-later
"""What FastResync saves, and how long I/O stands still for a snapshot.

Three nodes of the test lab share a mirrored volume that is full of data. Each round changes 1 % of it, in
pieces of 1 MiB at random places, and times the command that brings a mirror back until its plex is in use.
The peer is the same command with a copy in full, in the same round.
"""
import random
import re
import time

from bench_ground import GroundError, need_memory
from bench_lab import DEVICE, GROUP, VOLUME, Lab, say, start_product, stop_writers, wait_writers
from bench_size import sized
from bench_table import Goal, Row

VOLUME_MIB = sized(3200, 32)
CHANGED_MIB = max(2, VOLUME_MIB // 100)
RATE = sized("1000", "50")  # writes a second of each node while a snapshot is taken
SNAPSHOT = "snap1"
MIRROR = f"{VOLUME}-02"

# Runs $1, waits until no plex of the group is being attached, and prints the microseconds of both.
TIMED_COPY = f"""
began=${{EPOCHREALTIME/./}}
eval "$1" >/dev/null || exit 1
while vxtask -q list | grep -q . || vxprint -g {GROUP} -qpt | grep -Eq ' ENABLED +(STALE|TEMPRMSD|SNAPATT) '; do
    sleep 0.005
done
echo $((${{EPOCHREALTIME/./}} - began))
"""


def timed_copy_ms(lab, command):
    return int(lab.run("a", "bash", "-c", TIMED_COPY, "timed", command, timeout=600)) / 1000


def change(lab, node, device, mib, chance):
    places = " ".join(str(place) for place in chance.sample(range(VOLUME_MIB), mib))
    lab.run(node, "sh", "-ec", f"for place in {places}; do dd if=/dev/urandom of={device} bs=1M count=1 "
            "seek=$place iflag=fullblock oflag=direct conv=notrunc status=none; done")


def wait_device(lab, node, device):
    lab.wait(f"{device} is there on {node}", 60, lambda: lab.run(
        node, "sh", "-c", f"stat -c %s {device}", check=False).strip() == str(VOLUME_MIB << 20))


def set_up(lab):
    """The repairs are left to commands, which can be timed."""
    start_product(lab, "auto_reattach = no")
    lab.run("a", "vxdisk", "setup", "d1", "d2", "d3")
    lab.run("a", "vxdg", "-s", "init", GROUP, "d1=d1", "d2=d2", "d3=d3", "newvolumes=shared")
    lab.run("a", "vxassist", "-g", GROUP, "make", VOLUME, f"{VOLUME_MIB}m", "layout=mirror", "logtype=drl", "d1", "d2")
    for node in lab.nodes:
        wait_device(lab, node, DEVICE)
    lab.wait_synced()
    lab.run("a", "dd", "if=/dev/urandom", f"of={DEVICE}", "bs=4M", f"count={VOLUME_MIB // 4}", "iflag=fullblock",
            "oflag=direct", "conv=notrunc", "status=none", timeout=600)


def wait_idle(lab):
    """Regions that are still dirty from an earlier step would count as changed."""
    def dirty(node):
        return re.search(r'"dirty_regions": *[1-9]', lab.run(node, "vxinfo", "-g", GROUP, "--json", VOLUME))
    lab.wait("no region is dirty", 120, lambda: not any(dirty(node) for node in lab.nodes))


def reattach_ms(lab, chance, command):
    """A path to one mirror is away while the volume changes."""
    wait_idle(lab)
    time.sleep(2)  # the disk gets a heartbeat after the log was cleared
    lab.verb("disk-fail", "b", "d2")
    change(lab, "b", DEVICE, CHANGED_MIB, chance)
    lab.wait("the heartbeat of the failed disk is recorded", 60,
             lambda: "heartbeat=recorded" in lab.run("a", "vxprint", "-g", GROUP, "-l", MIRROR))
    lab.verb("disk-heal", "b", "d2")
    lab.run("b", "vxdisk", "scandisks")
    return timed_copy_ms(lab, command)


def snapshot_pause_ms(lab):
    """The longest pause of any node's writes while a snapshot is taken; and the same without one."""
    pauses = []
    for command in (["true"], ["vxassist", "-g", GROUP, "snapshot", VOLUME, SNAPSHOT]):
        writers = {node: lab.start(node, lab.tool("stamp"), "write", DEVICE, "--volume", VOLUME, "--node", node,
                                   "--count", "192", "--step", "3", "--phase", str(phase), "--rate", RATE)
                   for phase, node in enumerate(lab.nodes)}
        wait_writers(lab, writers)
        time.sleep(1)
        lab.run("b", *command)
        time.sleep(0.5)
        pauses.append(max(stop_writers(lab, writers).values()))
    return pauses


def measure_snapshot(lab, chance):
    """Half of the changes go to the volume, and half to its snapshot."""
    snapshot = f"/dev/vx/rdsk/{GROUP}/{SNAPSHOT}"
    figures = {"snapstart": timed_copy_ms(lab, f"vxassist -g {GROUP} -b snapstart {VOLUME} d3")}
    wait_idle(lab)
    figures["usual pause"], figures["pause"] = snapshot_pause_ms(lab)
    wait_device(lab, "c", snapshot)
    change(lab, "b", DEVICE, CHANGED_MIB // 2, chance)
    change(lab, "c", snapshot, CHANGED_MIB // 2, chance)
    figures["snapback"] = timed_copy_ms(lab, f"vxassist -g {GROUP} -b snapback {SNAPSHOT}")
    lab.run("a", "vxassist", "-g", GROUP, "snapabort", VOLUME)
    return figures


def part(tree, rounds):
    """(rows, details, what went wrong)."""
    lab, chance, values, why = Lab(tree), random.Random(1), {}, ""
    try:
        need_memory(3 * VOLUME_MIB)
        lab.up(3, VOLUME_MIB + 100)
        set_up(lab)
        for number in range(rounds):
            say(f"reattach and snapshot, {number + 1} of {rounds}")
            found = {"reattach": reattach_ms(lab, chance, "vxreattach"),
                     "full": reattach_ms(lab, chance, f"vxrecover -g {GROUP} -o nofmr"),
                     **measure_snapshot(lab, chance)}
            for name, value in found.items():
                values.setdefault(name, []).append(value)
    except (GroundError, ValueError) as error:
        why = f"the part on copies ended early: {error}".replace("\n", " ")
        say(why)
    finally:
        lab.down()

    def row(what, ours, peer, peer_name, goal):
        return Row(what, "ms", values.get(ours, []), values.get(peer, []), peer_name, goal, "" if values else why)

    return [row("reattach after 1 % changed", "reattach", "full", "full copy", Goal("<=", 0.1)),
            row("snapback after 1 % changed", "snapback", "snapstart", "full copy", Goal("<=", 0.1)),
            row("snapshot: longest pause of any node's writes", "pause", "usual pause", "without one",
                Goal("<=", 100, "ours"))], {"copy": values}, why
