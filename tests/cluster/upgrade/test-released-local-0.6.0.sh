#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A cluster of release 0.6.0 on local disks is upgraded node by node under writes (R21).
# test: tier=ci lab=own seconds=60 cpu=34 needs=released-0.6.0
RELEASE=0.6.0
# shellcheck source=tests/cluster/upgrade/released-local.sh
. "$(dirname "$0")/released-local.sh"
