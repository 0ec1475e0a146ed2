#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A cluster of release 0.1.0 is upgraded node by node under writes.
# test: tier=ci lab=own seconds=140 cpu=64 needs=released-0.1.0
# Rules: R12, R21, T13, V6, V117.
RELEASE=0.1.0
# shellcheck source=tests/cluster/upgrade/released-rolling.sh
. "$(dirname "$0")/released-rolling.sh"
