#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The parts of "make bench-control", and the part on the status, measure all their rows at a tiny size.
# test: tier=ci lab=own seconds=82 cpu=33 needs=simulators
# shellcheck source=tests/bench/tiny.sh
. "$(dirname "$0")/tiny.sh"

measures control 47
measures status 9
