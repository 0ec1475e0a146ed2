#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=25 cpu=25 needs=simulators priority=idle rotate=no
#
# More seeds of the life simulator: local disks where no fault excuses a copy, and I/O shipping with the faults that it is for.
# Rules: R32, T29, V189, V191, V194.
set -u
simulator=$(dirname "$0")/../../build${SAN:+-san}/tests/vxlifesim

"$simulator" --local --faults none --seeds 30 --jobs 1 && "$simulator" --ioship --faults path,link,crash --seeds 20 --jobs 1
