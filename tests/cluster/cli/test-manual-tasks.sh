#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=245 cpu=83
#
# The manual's pages about everyday work are typed as they stand, and the commands print what the pages show.
#
#	a (master), b, c with Pacemaker		lun1 to lun6
# Rules: T25, V82, V85, V161, D37.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"

page_cluster_start
page_run docs/tasks.md
page_run docs/upgrading.md
page_run docs/concepts.md
page_run docs/from-lvm.md
page_run docs/from-vxvm.md
page_run docs/snapshots.md
page_run docs/moving.md
page_run docs/relayout.md
page_run docs/undoing.md
page_run docs/private.md
