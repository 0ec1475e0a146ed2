# SPDX-License-Identifier: GPL-2.0-or-later
"""What a hanging disk and a hanging site cost an application, and what checksums cost the scrub."""
import json
import time

from bench_lab import GROUP, say
from bench_part import Part, Result
from bench_size import sized
from bench_table import Goal

RAW = f"/dev/vx/rdsk/{GROUP}"
HANG_MS = 120000  # longer than any wait, with the default time-outs
SCRUB_MIB = sized(512, 16)


def longest_ms(text: str, name: str, kind: str) -> float:
    job = next(job for job in json.loads(text[text.index("{"):])["jobs"] if job["jobname"] == name)
    return float(job[kind]["lat_ns"]["max"]) / 1e6


def measure_hang(part: Part, what: str, volume: str, disks: list[str]) -> None:
    """Node b is not the master. Its reader and writer use different regions, and begin before the hang."""
    part.sh(f"setsid -f fio --output-format=json --output=/tmp/{what}.part --disk_util=0 --filename={RAW}/{volume} --direct=1 "
            f"--bs=4k --size=8m --time_based --runtime=4 --rate_iops=100 --name=reader --rw=randread "
            f"--name=writer --rw=randwrite --offset=8m </dev/null >/dev/null 2>&1", "b")
    time.sleep(1.5)
    for disk in disks:
        part.lab.verb("disk-slow", "all", disk, str(HANG_MS))
    text = part.sh(f"while pidof fio >/dev/null; do sleep 0.3; done; cat /tmp/{what}.part", "b")
    for disk in disks:
        part.lab.verb("disk-heal", "all", disk)
    part.note(f"{what} read", longest_ms(text, "reader", "read"))
    part.note(f"{what} write", longest_ms(text, "writer", "write"))
    # The automatic reattach waits twice as long after each round, and soon for minutes.
    part.lab.wait(f"{volume} has its mirrors again", 180,
                  lambda: not part.sh(f"vxrecover -g {GROUP} >/dev/null 2>&1 || true; "
                                      f"vxprint -g {GROUP} -ht | grep -E 'DETACHED|STALE|IOFAIL' || true").strip())


def measure_scrub(part: Part) -> None:
    """The checksums exist already, so the verification both checks and records them."""
    for setting in ("off", "on"):
        part.sh(f"vxvol -g {GROUP} set checksums={setting} scrubbed")
        result = json.loads(part.sh(f"vxvol -g {GROUP} --json verify scrubbed"))
        part.note(f"checksums {setting}", SCRUB_MIB * 2 ** 20 / 1000 / max(result["elapsed_ms"], 1))


def run(tree: str, rounds: int) -> Result:
    def steps(part: Part) -> None:
        part.start(5, SCRUB_MIB + 128, "--array")
        part.make_group(5)
        part.sh(f"vxassist -g {GROUP} make scrubbed {SCRUB_MIB}m layout=mirror logtype=drl d1 d3; "
                f"dd if=/dev/urandom of={RAW}/scrubbed bs=1M count={SCRUB_MIB} iflag=fullblock oflag=direct conv=notrunc; "
                f"vxvol -g {GROUP} set checksums=on scrubbed; sleep 6; vxvol -g {GROUP} verify scrubbed")
        for _ in range(rounds):
            measure_scrub(part)
        part.sh(f"vxedit -g {GROUP} -rf rm scrubbed; vxassist -g {GROUP} make mirror 16m layout=mirror logtype=drl d1 d2")
        for number in range(sized(rounds, 0)):
            say(f"a hanging disk, {number + 1} of {rounds}")
            measure_hang(part, "disk", "mirror", ["d2"])
        # The site that stays has most of the configuration copies.
        part.sh(f"vxedit -g {GROUP} -rf rm mirror; vxedit -g {GROUP} set failing=off d2; "
                f"vxdisk -g {GROUP} settag d1 d3 d5 site=east; "
                f"vxdisk -g {GROUP} settag d2 d4 site=west; "
                f"vxdg -g {GROUP} addsite east; vxdg -g {GROUP} addsite west; vxdg -g {GROUP} set siteconsistent=on; "
                f"vxassist -g {GROUP} make sites 16m layout=mirror-stripe ncol=2 logtype=drl; vxvol -g {GROUP} rdpol round sites")
        for number in range(rounds):
            say(f"a hanging site, {number + 1} of {rounds}")
            measure_hang(part, "site", "sites", ["d2", "d4"])

    part = Part("disks", tree)
    part.measure(steps)
    rows = [part.row("scrub with checksums", "mb_s", "checksums on", ("checksums off", "without"), Goal(">=", 0.9))]
    for what in sized(("disk", "site"), ("site",)):
        rows += [part.row(f"longest read beside a hanging {what}", "ms", f"{what} read", goal=Goal("<=", 500, "ours")),
                 part.row(f"longest write beside a hanging {what}", "ms", f"{what} write", goal=Goal("<=", 15000, "ours"))]
    return part.result(rows)
