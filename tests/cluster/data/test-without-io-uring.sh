#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=45 cpu=12 parts=3 rotate=no
#
# V209: one test each of the data path, of hanging disks and of local disks, on nodes that may not use io_uring.
# "tests/tools/without-io-uring tests/run TEST..." runs any other test in that way.
here=$(dirname "$0")
TESTS=(data/test-accidents.sh disks/test-hanging-cache.sh local/test-local-restart.sh)

for i in "${!TESTS[@]}"; do
	if ((i % ${PARTS:-1} == ${PART:-1} - 1)); then
		env -u LONG -u PART -u PARTS "$here/../../tools/without-io-uring" "$here/../${TESTS[i]}" || exit
	fi
done
