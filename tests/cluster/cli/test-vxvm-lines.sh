#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=192 cpu=61
#
# Command lines from public guides and tools for VxVM work with compat = 2, or are refused with their reason.
#
#	test-vxvm-lines.sh [AREA...]	runs vxvm/AREA.sh, or all of them; each begins with a new fixture (vxvmlib.sh)
#
#	a (master), b	d1 to d4: the shared group dg1; d5: free; d6: blank
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/cli/vxvmlib.sh
. "$TEST_DIR/../cluster/cli/vxvmlib.sh"
AREAS=$TEST_DIR/../cluster/cli/vxvm
SAMPLE_LINES=276

area_files=("$AREAS"/*.sh)
if [ $# != 0 ]; then
	area_files=()
	for area in "$@"; do
		area_files+=("$AREAS/$area.sh")
	done
fi

lab_start 2 --disks 6 --size 160
check "node a starts" node_start a
check "node b starts" node_start b
for area_file in "${area_files[@]}"; do
	echo "# ${area_file##*/} begins after $SECONDS s"
	fixture
	# shellcheck disable=SC1090
	. "$area_file"
done

read -r right_count line_count < <(lines_count)
echo "# of $line_count lines, $right_count are right and $((line_count - right_count)) are refused"
[ $# != 0 ] || check_is "all lines of the sample were run" "$SAMPLE_LINES" "$line_count"
[ $# != 0 ] || check "at least 90 % of the lines are right" test $((right_count * 10)) -ge $((line_count * 9))
[ "$failed" = 0 ]
