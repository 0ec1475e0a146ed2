# SPDX-License-Identifier: GPL-2.0-or-later
"""vxiod alone, without a cluster: one mirrored volume of a private group, reached by NBD and FUSE.

The volume has a dirty region log with the standard region length, as a user would make it.
"""
import os
import re
import subprocess
import time

from bench_ground import GroundError

DISKS = 2
VOLUME = "v"
RESYNC_SECONDS = 60


class NotThere(Exception):
    """vxiod cannot be measured here; the text says why."""


class Iod:
    """A running vxiod with a volume loaded."""

    def __init__(self, process, tools, env, group, disks, volume_mib, *more):
        self.process, self.tools, self.env, self.group = process, tools, env, group
        self.load = ["--group", group, "--volume", VOLUME, "--len", str(volume_mib * 2048), *more]
        for disk in disks:
            self.load += ["--disk", disk]

    def begin(self, processes):
        """Writes the log and loads the volume; its device is there then."""
        if "--no-log" not in self.load:
            self.ctl("format", *self.load)
        self.ctl("load", *self.load, "--first")
        device = self.reach("fuse")["path"]
        processes.wait_until("vxiod", self.process, lambda: os.path.exists(device) and os.path.getsize(device) > 0)
        return self

    def another(self, processes, group, disks, volume_mib, log):
        """Another volume of the same vxiod."""
        return Iod(self.process, self.tools, self.env, group, disks, volume_mib, "--state", "clean",
                   *([] if log else ["--no-log"])).begin(processes)

    def dirty_regions(self):
        return int(re.search(rf"^vol {self.group}/{VOLUME} .* dirty=(\d+)", self.ctl("query"), re.MULTILINE)[1])

    def freeze_many_ms(self, disks, volumes):
        """One suspension and its end, of so many idle volumes of another group."""
        many = ["--group", "many", "--volumes", str(volumes)]
        self.ctl("load", *many, "--len", "128", "--no-log", "--state", "clean", "--disk", disks[0], "--disk", disks[1])
        took_us = int(self.ctl("cycle", *many))
        self.ctl("unload", *many)
        return took_us / 1000

    def ctl(self, *words):
        done = subprocess.run([os.path.join(self.tools, "iodctl"), *words], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, env={**os.environ, **self.env}, check=False, text=True,
                              timeout=60)
        if done.returncode != 0:
            raise GroundError(f"iodctl {' '.join(words)}: {done.stdout.strip()}")
        return done.stdout

    def is_up(self):
        try:
            self.ctl("query")
        except GroundError:
            return False
        return True

    def reach(self, front):
        """Where fio finds the volume: arguments of Server."""
        if front == "fuse":
            return {"path": os.path.join(self.env["VXHA_DEVICE_DIR"], "rdsk", self.group, VOLUME)}
        socket = os.path.join(self.env["VXHA_RUN_DIR"], "nbd.sock")
        return {"uri": f"nbd+unix:///{self.group}/{VOLUME}?socket={socket}"}

    def resync_begin(self, slow_ms=0):
        """The whole volume is copied from one plex to the other; it rests so long between two windows."""
        self.ctl("unload", "--group", self.group)
        self.ctl("format", *self.load, "--dirty")
        self.ctl("set", "resync_slow_ms", str(slow_ms))
        self.ctl("load", *self.load, "--first", "--state", "sync")

    def resync_end(self):
        """MB/s by vxiod's own count of time. What was slow until now is not any more."""
        self.ctl("set", "resync_slow_ms", "0")
        end = time.monotonic() + RESYNC_SECONDS
        while time.monotonic() < end:
            report = self.ctl("query")
            found = re.findall(r"^finished \S+ \S+ (\d+)/\d+ of \d+ regions (\d+) ms", report, re.MULTILINE)
            if found and not re.search(r"^task ", report, re.MULTILINE):
                sectors = int(self.load[self.load.index("--len") + 1])
                return sectors * 512 / 1e6 / max(1, int(found[-1][1])) * 1000
            time.sleep(0.02)
        raise GroundError(f"vxiod's resync has no end within {RESYNC_SECONDS} s:\n{report}")


def start(processes, disks, volume_mib, folder, tools):
    program = os.path.join(tools, "../bin/vxiod")
    for needed in (program, os.path.join(tools, "iodctl")):
        if not os.path.exists(needed):
            raise NotThere(f"{os.path.basename(needed)} is not built")
    env = {f"VXHA_{name}_DIR": os.path.join(folder, name.lower()) for name in ("RUN", "STATE", "LOG", "DEVICE")}
    env["VXHA_CONF"] = os.path.join(folder, "vxha.conf")
    for path in env.values():
        os.makedirs(path if path != env["VXHA_CONF"] else folder, exist_ok=True)
    with open(env["VXHA_CONF"], "w", encoding="utf-8") as file:
        file.write(f"disks = {folder}/loop*\n")
    iod = Iod(processes.start("vxiod", [program, "-f"], env), tools, env, "g", disks, volume_mib)
    processes.wait_until("vxiod", iod.process, iod.is_up)
    return iod.begin(processes)
