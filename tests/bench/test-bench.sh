#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The parts of "make bench" measure all their rows at a tiny size.
# test: tier=ci lab=own seconds=101 cpu=33
# shellcheck source=tests/bench/tiny.sh
. "$(dirname "$0")/tiny.sh"

measures data 39
measures lab 14
measures copy 3
