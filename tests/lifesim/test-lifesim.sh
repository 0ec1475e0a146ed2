#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=20 needs=simulators priority=idle
#
# The simulator of a disk group's life. LONG=1 runs ten times the seeds, and expects that each action succeeds in them.
simulator=$(dirname "$0")/../../build${SAN:+-san}/tests/vxlifesim

"$simulator" --repairs --seeds "20${LONG:+0}" --jobs 1 || exit
"$simulator" --moves --seeds "20${LONG:+0}" --jobs 1 || exit
"$simulator" --sites --seeds "20${LONG:+0}" --jobs 1 || exit
"$simulator" --relayout --seeds "30${LONG:+0}" --jobs 1 || exit
# In this seed, vxiod ends while an import reads the configuration copies.
"$simulator" --repairs --relayout --sites --seed 1269 || exit
exec "$simulator" --seeds "60${LONG:+0}" --jobs 1 ${LONG:+--coverage}
