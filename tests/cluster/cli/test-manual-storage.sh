#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=55 cpu=20
#
# The manual's pages about sites and large volumes are typed as they stand, and the commands print what the pages show.
#
#	a (master), b, c with Pacemaker		lun1 to lun6
# Rules: V121, V151, V153, V154, V176.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"

page_cluster_start
page_run docs/sites.md
page_run docs/large-volumes.md
