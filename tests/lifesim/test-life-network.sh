#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=25 cpu=25 needs=simulators priority=idle rotate=no
#
# Seeds of the life simulator with local disks, and with I/O shipping. No other seed has these features.
# Rules: T29, V189, V191, V194.
set -u
simulator=$(dirname "$0")/../../build${SAN:+-san}/tests/vxlifesim

"$simulator" --local --seeds 40 --jobs 1 && "$simulator" --ioship --seeds 20 --jobs 1
