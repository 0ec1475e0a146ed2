#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The new program takes over from a cluster of release 0.1.0 that lost power.
# test: tier=ci lab=own seconds=38 cpu=13 needs=released-0.1.0
# Rules: V15, V28, D26.
RELEASE=0.1.0
# shellcheck source=tests/cluster/upgrade/released-cold.sh
. "$(dirname "$0")/released-cold.sh"
