# SPDX-License-Identifier: GPL-2.0-or-later
"""The loop devices of the machine, which outlive the namespaces of a lab."""
import contextlib
import fcntl
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

LOOP_CTL_ADD, LOOP_CTL_REMOVE = 0x4C80, 0x4C81
SPARE_COUNT = 96


def names():
    return {path.name for path in Path("/sys/block").glob("loop*")}


def control(request, number):
    try:
        with open("/dev/loop-control") as device:
            fcntl.ioctl(device, request, number)
    except OSError:
        return False
    return True


@contextlib.contextmanager
def spares():
    """Provides free devices. Without one, losetup and the vxiod of 0.1.0 and 0.2.0 add a device and never remove it."""
    added = [number for number in range(SPARE_COUNT) if control(LOOP_CTL_ADD, number)]
    try:
        yield
    finally:
        with ThreadPoolExecutor(SPARE_COUNT) as pool:  # Each removal sleeps for tens of milliseconds.
            pool.map(lambda number: control(LOOP_CTL_REMOVE, number), added)
