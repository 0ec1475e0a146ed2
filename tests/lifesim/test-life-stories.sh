#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=45 cpu=45 parts=4 needs=simulators priority=idle rotate=no
#
# Each trouble alone on each shape, and a share of the pairs, which changes each day. SHARE=K chooses it. The first part also shows
# that each invariant of the stories notices a mutation.
set -u
cd "$(dirname "$0")/../.." || exit 2
simulator=build${SAN:+-san}/tests/vxlifesim
shapes=("[om]*" "two-[lq]*" "t*-s*" "three-local*")
shares=50
share=${SHARE:-$(($(date +%s) / 86400 % shares + 1))}
status=0

while [ "${PART:-1}" = 1 ] && read -r invariant mutation story; do
	if "$simulator" --mutant "$mutation" --story "$story" | grep -q "^# $story: $invariant "; then
		echo "ok - $invariant notices $mutation"
	else
		echo "not ok - $invariant does not notice $mutation in $story"
		status=1
	fi
done <<'STORIES'
RETURNS D71_HALF two-local +stop-all +disk-dead:lun1 -stop-all
ADVICE D72_CHOSEN two-local +crash:b +disk-dead:lun1 ~crash:a -crash:a -crash:b
TRUE R32_WAIT two-local +disk-fails:lun2 +standby:a -standby:a -disk-fails:lun2
COST R56_WATCH two-local +hang-vxiod:a -hang-vxiod:a
STORIES
match=${PART:+${shapes[PART - 1]}}
echo "# share $share of $shares"
"$simulator" --troubles 2 --part "$share/$shares" --match "${match:-*}" --jobs 1 || status=1
exit $status
