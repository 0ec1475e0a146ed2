# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# seeds.sh - divides the seeds of a simulator among the parts of its test

# run_seeds COUNT SIMULATOR [OPTION...]: runs this part's share of the seeds 1 to COUNT.
run_seeds() {
	local before=$(($1 * (${PART:-1} - 1) / ${PARTS:-1})) last=$(($1 * ${PART:-1} / ${PARTS:-1}))

	"${@:2}" --jobs 1 --first $((before + 1)) --seeds $((last - before))
}
