#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=200 cpu=185 parts=7 rotate=part
#
# test-systems.sh SYSTEM - the programs build for a line of the table "systems" without a warning. Another processor also
# passes the unit tests of the formats, and s390x, which is big-endian, exchanges disks with this machine.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
# shellcheck source=tests/packages/checks.sh
. tests/packages/checks.sh
# shellcheck source=tests/portability/system.sh
. tests/portability/system.sh

# What is stored on disks, and what goes to other nodes or to the kernel.
FORMAT_TESTS=(test_base_{crc32c,id,udid} test_cpg_{packet,store}
	test_volio_{changes,cow_format,drl,fuse,lease,maps,nbd,wire} test_vxconfigd_{copy_image,labels,private_region,record,scan})

passes_unit_test() {
	local run=("$build_dir/run")

	# Some kernels of arm64 and ppc64le have such pages.
	[[ $system = s390x || $1 != test_volio_fuse ]] || run=(env QEMU_PAGESIZE=65536 "${run[@]}")
	tests/unit/run "${run[@]}" "$build_dir/tests/$1"
}

if [ $# = 0 ]; then
	check "there is a part for each system" test "${PARTS:-}" = "$(system_names | wc -l)" || exit 1
	set -- "$(system_names | sed -n "${PART}p")"
fi
system_read "$1"
system_skip_unless_possible
check "$system: the programs build without a warning" $HERE/build "$system" -s V=1 programs || exit 1
[ "$emulator" != - ] || exit 0

status=0
check "$system: the unit tests of the formats build" $HERE/build "$system" -s V=1 "${FORMAT_TESTS[@]/#/$build_dir/tests/}" || exit 1
for name in "${FORMAT_TESTS[@]}"; do
	check "$system: $name passes" passes_unit_test "$name" || status=1
done
[ "$system" != s390x ] || $HERE/exchange-disks "$build_dir" || status=1
exit $status
