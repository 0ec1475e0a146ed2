#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=42 cpu=42 parts=6 needs=simulators priority=idle
#
# Seeds of the life simulator. LONG=1 plays six times as many, and the last part to end judges what all have covered.
set -u
simulator=$(dirname "$0")/../../build${SAN:+-san}/tests/vxlifesim
part=${PART:-1} parts=${PARTS:-1} total=$((150${LONG:+ * 6}))
seeds=$(((total + parts - 1) / parts))

[ "$parts" -gt 1 ] || exec "$simulator" --seeds "$seeds" --jobs 1 ${LONG:+--coverage}

counts=${TEST_SHARED:?must name a directory that the parts share}/counts
"$simulator" --first $(((part - 1) * seeds + 1)) --seeds "$seeds" --jobs 1 --counts "$counts" || exit
echo "$part" >>"$TEST_SHARED/ended"
if [ -n "${LONG:-}" ] && [ "$(sed -n "${parts}p" "$TEST_SHARED/ended")" = "$part" ]; then
	exec "$simulator" --counts "$counts" --coverage
fi
