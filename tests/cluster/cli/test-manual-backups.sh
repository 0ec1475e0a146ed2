#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=48 cpu=22
#
# The manual's page about backups is typed as it stands, and the restored volumes have the data.
#
#	a (master), b, c with Pacemaker		lun1 to lun6
# Rules: T25, V137, V140, V185, D53.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"

page_cluster_start
page_run docs/backups.md
