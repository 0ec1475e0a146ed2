#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=80 needs=simulators priority=idle
#
# The simulator of the data path. LONG=1 runs ten times the seeds.
exec "$(dirname "$0")/../../build${SAN:+-san}/tests/vxdatasim" --seeds "700${LONG:+0}" --jobs 1
