#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The README of release 0.1.0 works as typed with today's programs. It sets no compatibility level, so that is 1.
# The test of that commit types it.
# test: tier=ci lab=own seconds=27 cpu=10
. "$(dirname "$0")/../../lab/testlib.sh"

released() {
	git -C "$TEST_DIR" show "ac31003:$1"
}

test_cleanup() {
	rm -f "${README:-}"
}

released README.md >/dev/null 2>&1 || skip "this tree has no git history that reaches commit ac31003"
README=$(mktemp)
released README.md >"$README"
# shellcheck source=/dev/null
. <(released tests/lab/test-readme.sh | sed '/testlib\.sh"$/d; /^README=/d')
