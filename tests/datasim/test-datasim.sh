#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=27 cpu=27 parts=2 needs=simulators priority=idle rotate=yes
#
# The simulator of the data path. LONG=1 runs ten times the seeds.
# shellcheck source=tests/sim/seeds.sh
. "$(dirname "$0")/../sim/seeds.sh"
run_seeds "700${LONG:+0}" "$(dirname "$0")/../../build${SAN:+-san}/tests/vxdatasim"
