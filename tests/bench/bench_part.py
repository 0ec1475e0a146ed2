# SPDX-License-Identifier: GPL-2.0-or-later
"""What the parts on large volumes, large groups and applications share: a lab, and their figures."""
import json
from collections.abc import Callable

from bench_ground import GroundError
from bench_lab import GROUP, Lab, say, start_product
from bench_table import Goal, Row

Result = tuple[list[Row], dict[str, dict[str, list[float]]], str]


def fio_command(path: str, load: str, seconds: float) -> str:
    return (f"fio --name=bench --output-format=json --disk_util=0 --filename={path} --direct=1 --ioengine=libaio "
            f"--time_based --runtime={round(seconds * 1000)}ms --randrepeat=0 --norandommap {load}")


def fio_figures(text: str) -> dict[str, float]:
    """Requests a second, and the 99th percentile of the writes."""
    job = json.JSONDecoder().raw_decode(text[text.index("{"):])[0]["jobs"][0]
    return {"iops": job["read"]["iops"] + job["write"]["iops"],
            "p99_us": job["write"]["clat_ns"].get("percentile", {}).get("99.000000", 0) / 1000}


class Part:
    """Three nodes, and a list of values for each name, with one value from each round."""

    def __init__(self, name: str, tree: str) -> None:
        self.name, self.lab, self.why = name, Lab(tree), ""
        self.values: dict[str, list[float]] = {}

    def start(self, disks: int, size_mib: int, *options: str, of_node: dict[str, str] | None = None) -> None:
        self.lab.up(disks, size_mib, *options)
        start_product(self.lab, of_node=of_node)

    def measure(self, steps: Callable[["Part"], None]) -> None:
        """A failure keeps what was measured before it."""
        try:
            steps(self)
        except (GroundError, KeyError, ValueError) as error:
            self.why = f"the part '{self.name}' ended early: {error}".replace("\n", " ")
            say(self.why)
        finally:
            self.lab.down()

    def note(self, name: str, value: float) -> None:
        self.values.setdefault(name, []).append(value)

    def sh(self, script: str, node: str = "a") -> str:
        return str(self.lab.run(node, "bash", "-ec", script, timeout=900))

    def seconds(self, script: str, node: str = "a") -> float:
        timed = f"began=${{EPOCHREALTIME/./}}; {{ {script}; }} >/dev/null; echo $((${{EPOCHREALTIME/./}} - began))"
        return int(self.sh(timed, node)) / 1e6

    def make_group(self, disks: int) -> None:
        names = [f"d{number + 1}" for number in range(disks)]
        self.sh(f"vxdisk setup {' '.join(names)}; vxdg -s init {GROUP} {' '.join(f'{n}={n}' for n in names)} newvolumes=shared")

    def wait_for_file(self, path: str, node: str = "a") -> None:
        self.lab.wait(f"{path} is there", 60,
                      lambda: self.lab.run(node, "sh", "-c", f"test -e {path} && echo yes", check=False).strip())

    def fio(self, path: str, load: str, seconds: float, node: str = "a") -> dict[str, float]:
        return fio_figures(self.sh(fio_command(path, load, seconds), node))

    def row(self, what: str, unit: str, ours: str, peer: tuple[str, str] = ("", ""), goal: Goal | None = None) -> Row:
        """peer is the name of its values, and what the table calls it."""
        values = self.values.get(ours, [])
        return Row(what, unit, values, self.values.get(peer[0], []), peer[1], goal, "" if values else self.why)

    def result(self, rows: list[Row]) -> Result:
        return rows, {self.name: self.values}, self.why
