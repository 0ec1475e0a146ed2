#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=6 cpu=6 needs=simulators priority=idle
#
# Each script of the life simulator passes. sim/test-mutants.sh plays those of the mutations with their mutation.
set -u
cd "$(dirname "$0")/../.." || exit 2
status=0

for script in tests/lifesim/scripts/*/*.life; do
	"build${SAN:+-san}/tests/vxlifesim" --script "$script" || status=1
done
exit $status
