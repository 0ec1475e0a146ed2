# SPDX-License-Identifier: GPL-2.0-or-later
"""What reading the state costs, while one disk group on 3 nodes grows from 100 to 1,000 mirrored volumes with logs."""
import json

import bench_lab
from bench_control import GROUP_SIZES, MAKERS, load
from bench_ground import GroundError
from bench_lab import GROUP, Lab, say
from bench_table import Goal, Row

PEER = "vxprint -ht"
READERS = ("vxstatus", "vxstatus --json", "vxstat --prometheus")

# Prints the milliseconds and the peak memory of a command. time(1) starts it, so that Python's memory does not count.
MEASURE = """
import json, subprocess, sys, time
began = time.monotonic()
said = subprocess.run(["/usr/bin/time", "-f", "%M", *sys.argv[1:]], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
assert said.returncode == 0, said.stderr
print(json.dumps({"ms": (time.monotonic() - began) * 1000, "kib": int(said.stderr.split()[-1])}))
"""


def measure(lab, rounds):
    """Returns {volumes: {command: [figures of a round]}}."""
    lab.run("a", "vxdisk", "setup", "d1", "d2", "d3")
    lab.run("a", "vxdg", "-s", "init", GROUP, "d1=d1", "d2=d2", "d3=d3", "newvolumes=shared")
    figures, made = {}, 0
    for volumes in GROUP_SIZES:
        say(f"reading the state of {volumes} volumes")
        load(lab, (volumes - made) // MAKERS, "vxassist", "make", f"v{volumes}.%", "128k", "layout=mirror", "nmirror=2",
             "logtype=drl", "init=active", clients=MAKERS)
        figures[volumes], made = {command: [] for command in (PEER, *READERS)}, volumes
        for _ in range(rounds):
            for command, results in figures[volumes].items():
                results.append(json.loads(lab.run("b", "python3", "-c", MEASURE, *command.split())))
    return figures


def part(tree, rounds):
    """Returns the rows, the details, and what went wrong."""
    lab, figures, why = Lab(tree, 3), {}, ""
    try:
        lab.up(3, 512)
        bench_lab.start_product(lab)
        figures = measure(lab, rounds)
    except (GroundError, KeyError, ValueError) as error:
        why = f"status: ended early: {error}".replace("\n", " ")
        say(why)
    finally:
        lab.down()

    def of(volumes, command, key):
        return [result[key] for result in figures.get(volumes, {}).get(command, ())]

    small, large = GROUP_SIZES
    linear = Goal("<=", large / small)
    rows = []
    for command in READERS:
        what, took = f"{command}, {large} volumes", of(large, command, "ms")
        rows += [Row(what, "ms", took, of(large, PEER, "ms"), PEER, Goal("<=", 1000, "ours"), why),
                 Row(f"{what}: growth of time", "ms", took, of(small, command, "ms"), f"with {small}", linear, why),
                 Row(f"{what}: growth of memory", "kib", of(large, command, "kib"), of(small, command, "kib"),
                     f"with {small}", linear, why)]
    return rows, {"status": figures}, why
