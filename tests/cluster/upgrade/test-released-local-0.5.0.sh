#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A cluster of release 0.5.0 on local disks stops whole, and starts with the new program.
# test: tier=ci lab=own seconds=25 cpu=15 needs=released-0.5.0
RELEASE=0.5.0
# shellcheck source=tests/cluster/upgrade/released-local.sh
. "$(dirname "$0")/released-local.sh"
