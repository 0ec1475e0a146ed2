#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The new program takes over from a cluster of release 0.6.0 that lost power.
# It continues the backups of that release with an increment (V185, V186), and reads its files with checksums (D70).
# test: tier=ci lab=own seconds=120 cpu=46 needs=released-0.6.0
RELEASE=0.6.0
# shellcheck source=tests/cluster/upgrade/released-cold.sh
. "$(dirname "$0")/released-cold.sh"
