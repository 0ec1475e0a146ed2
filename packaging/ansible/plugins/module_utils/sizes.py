# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads the size of a volume."""
from __future__ import annotations

import re

SECTOR_BYTES = 512
SIZE_FORM = "size needs a number with the unit k, m, g or t, such as 10g."


def sectors_of(size: str) -> int:
    """Returns 0 for a text that is no size."""
    match = re.fullmatch(r"([0-9]+(?:\.[0-9]+)?)([kmgt])", size, re.IGNORECASE)
    if match is None:
        return 0
    return int(float(match[1]) * (1 << 10 * (1 + "kmgt".index(match[2].lower())))) // SECTOR_BYTES
