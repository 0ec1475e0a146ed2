#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A cluster of release 0.6.0 is upgraded node by node under writes (R21).
# test: tier=ci lab=own seconds=235 cpu=129 needs=released-0.6.0
RELEASE=0.6.0
# shellcheck source=tests/cluster/upgrade/released-rolling.sh
. "$(dirname "$0")/released-rolling.sh"
