#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The benchmark of growth has a row for each verb and each action of the agents, and measures them all at a tiny size.
# test: tier=ci lab=own seconds=60 cpu=26
# shellcheck source=tests/bench/tiny.sh
. "$(dirname "$0")/tiny.sh"

check "every verb has a row, and every row is measured" "$TEST_DIR/../bench/growth"
check_is "... and printed with its goal" 1 "$(grep -Ec '^vxevac d1 d3 +[0-9.]+ +<= 12 ' "$TEST_OUTPUT")"
