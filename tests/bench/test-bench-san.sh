#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The parts of "make bench-san", and those on sites and on local and hanging disks, measure all their rows at a tiny size.
# test: tier=ci lab=own seconds=102 cpu=48
# shellcheck source=tests/bench/tiny.sh
. "$(dirname "$0")/tiny.sh"

measures large 10
measures log 5
measures group 3
measures instant 9
measures application 8
measures sites 2
measures local 6
measures disks 3
