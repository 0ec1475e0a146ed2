#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=117 cpu=70
#
# The accidents of test-accidents.sh on a mirror of 4 TiB, with writes all over it. Arguments: SEED ROUNDS.
# Rules: V6, V10, V15, V179, V180.
VOLUME_TIB=4 exec "$(dirname "$0")/test-accidents.sh" mirror "${1:-1}" "${2:-3}"
