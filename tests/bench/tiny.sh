# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# tiny.sh - runs parts of the benchmark at their tiny size. Each must end with all its rows; no figure is asserted.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../lab/testlib.sh"

[ "$(id -u)" = 0 ] || skip "needs root"
export TINY=1
unset ROUNDS SECONDS_EACH

measures() {	# measures PART ROWS
	check "the part '$1' ends with every row measured" "$TEST_DIR/../bench/bench" --only "$1"
	check_is "... and has $2 rows" "$2" "$(sed -n '/^what  /,/^also in /p' "$TEST_OUTPUT" | sed '1,2d; $d' | wc -l)"
}
