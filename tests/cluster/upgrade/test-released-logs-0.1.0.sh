#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The logs of release 0.1.0 are converted after a cold upgrade, through the loss of the master.
# test: tier=ci lab=own seconds=35 cpu=8 needs=faults,released-0.1.0
# Rules: V40, V117.
RELEASE=0.1.0
# shellcheck source=tests/cluster/upgrade/released-logs.sh
. "$(dirname "$0")/released-logs.sh"
