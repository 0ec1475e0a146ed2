# SPDX-License-Identifier: GPL-2.0-or-later
"""The two sizes of each benchmark. With TINY=1 it only shows that every row can be measured."""
import os
from typing import TypeVar

TINY = os.environ.get("TINY", "") not in ("", "0")
Value = TypeVar("Value")


def sized(full: Value, tiny: Value) -> Value:
    return tiny if TINY else full


def gib_text(gib: int) -> str:
    return f"{gib >> 10} TiB" if gib % 1024 == 0 else f"{gib} GiB"
