#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=60 cpu=60 parts=2 needs=simulators priority=idle rotate=yes
#
# The simulators of the cluster protocols. LONG=1 runs ten times the seeds.
set -eu
# shellcheck source=tests/sim/seeds.sh
. "$(dirname "$0")/seeds.sh"
cd "$(dirname "$0")/../../build${SAN:+-san}/tests"
run_seeds "10000${LONG:+0}" ./vxsim
run_seeds "1000${LONG:+0}" ./vxsim --hard --faults 7
[ "${PART:-1}" != 1 ] || ./vxrivals
