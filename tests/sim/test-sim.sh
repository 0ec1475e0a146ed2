#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=285 needs=simulators priority=idle
#
# The simulators of the cluster protocols. LONG=1 runs ten times the seeds.
set -eu
cd "$(dirname "$0")/../../build${SAN:+-san}/tests"
./vxsim --seeds "10000${LONG:+0}" --jobs 1
./vxsim --seeds "1000${LONG:+0}" --jobs 1 --hard --faults 7
./vxrivals
