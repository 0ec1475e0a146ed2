#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=story seconds=36 cpu=11
#
# step 8 of the story (tests/story/step-8.sh) as a test of its own
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

one_is_dead() {	# as after step 7
	story_need volume
	lab autoboot off
	inject "node c loses power" lab crash c
	wait_for 60 "the others go on without it" view_without c
	check "... and change something" on a vxassist -g "$GROUP" make meanwhile 1m
}

story_test 8 one_is_dead
