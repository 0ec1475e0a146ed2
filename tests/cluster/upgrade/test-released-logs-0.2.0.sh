#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The logs of release 0.2.0 are converted, through the loss of the master.
# test: tier=ci lab=own seconds=42 cpu=11 needs=faults,released-0.2.0
# Rules: V40, V85, V117.
RELEASE=0.2.0
# shellcheck source=tests/cluster/upgrade/released-logs.sh
. "$(dirname "$0")/released-logs.sh"
