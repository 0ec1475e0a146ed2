#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=55 cpu=8
#
# Each utility refuses the mistakes in its usage by itself, with the right message and exit code. No daemon can be reached
# from their network namespace and run directory, so a utility that sent such a request would report another error.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/cli/mistakelib.sh
. "$TEST_DIR/../cluster/cli/mistakelib.sh"
TREE=${TEST_DIR%/tests/lab} GROUP=data

refuses_alone() {	# refuses_alone ROWS
	PATH=$TREE/${LAB_BUILD:-build}/bin:$PATH VXHA_CONF=$TREE/packaging/vxha.conf VXHA_RUN_DIR=/nonexistent unshare --net \
		bash -c "$(declare -f words mistaken all_mistaken); state_here() { :; }; all_mistaken $GROUP" <<<"$1"
}

[ "$(id -u)" = 0 ] || skip "needs root"
check "a mistake that only the daemon can find is not refused here" not refuses_alone '9 1002 vxdg deport nosuch'
for tool in $UTILITIES; do
	rows=$("table_$tool" | grep -E "$USAGE_ROWS")
	check "$tool: $(wc -l <<<"$rows") mistakes are refused" refuses_alone "$rows"
done
