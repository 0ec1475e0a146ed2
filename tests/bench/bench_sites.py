# SPDX-License-Identifier: GPL-2.0-or-later
"""What a distant site costs the reads of a node: its disks answer 2 ms later than those of the node's own site."""
from bench_lab import GROUP, say
from bench_part import Part, Result
from bench_table import Goal

DELAY_MS = 2
RAW = f"/dev/vx/rdsk/{GROUP}"
LOAD = "--rw=randread --bs=4k --iodepth=1"


def run(tree: str, rounds: int, seconds: float) -> Result:
    def steps(part: Part) -> None:
        part.start(2, 256, "--array")
        part.make_group(2)
        part.sh(f"vxdisk -g {GROUP} settag d1 site=east; vxdisk -g {GROUP} settag d2 site=west; vxdctl set site=east; "
                f"vxdg -g {GROUP} addsite east; vxdg -g {GROUP} addsite west; vxassist -g {GROUP} make both 64m; "
                f"vxassist -g {GROUP} make local 64m site:east allsites=off")
        part.wait_for_file(f"{RAW}/local")
        part.lab.verb("disk-slow", "a", "d2", str(DELAY_MS))
        for number in range(rounds):
            say(f"sites, {number + 1} of {rounds}")
            for policy in ("siteread", "local", "round"):
                if policy != "local":
                    part.sh(f"vxvol -g {GROUP} rdpol {policy} both")
                part.note(policy, part.fio(f"{RAW}/{'local' if policy == 'local' else 'both'}", LOAD, seconds)["iops"])

    part = Part("sites", tree)
    part.measure(steps)
    return part.result([
        part.row("reads with siteread, depth 1", "iops", "siteread", ("local", "one local plex"), Goal(">=", 0.95)),
        part.row("the same with round", "iops", "round", ("local", "one local plex"))])
