#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=6 cpu=6 needs=simulators priority=idle
#
# Each script of the life simulator passes. sim/test-mutants.sh plays those of the mutations with their mutation.
# One of them, or of the stories below, uses each exemption.
set -u
cd "$(dirname "$0")/../.." || exit 2
simulator=build${SAN:+-san}/tests/vxlifesim
counts=$(mktemp) || exit 2
trap 'rm -f "$counts"' EXIT
status=0

for script in tests/lifesim/scripts/*/*.life; do
	"$simulator" --counts "$counts" --script "$script" || status=1
done
while read -r story; do
	if output=$("$simulator" --counts "$counts" --story "$story"); then
		echo "ok - $story"
	else
		printf 'not ok - %s\n%s\n' "$story" "${output%%$'\n'*}"
		status=1
	fi
done <<'STORIES'
three-local +stop-all +disk-dead:lun1 +disk-dead:lun3 -stop-all
two-san +crash:b +stop-all +disk-dead:lun1 -stop-all
two-san +path:b:lun1 +path:b:lun2 -path:b:lun2 -path:b:lun1
two-local +disk-dead:lun1 +disk-dead:lun2
mixed +disk-dead:lun3 +link:a -link:a
STORIES

# Only the table counts here, because the bounds are those of the seeds.
table=$("$simulator" --counts "$counts" --coverage)
unused=$(sed -n 's/^EXEMPTION(\([A-Z_]*\),.*/\1/p' tests/lifesim/exemptions.def | while read -r name; do
	grep -qE "^# $name +[1-9]" <<<"$table" || echo -n " $name"
done)
if [ -n "$unused" ]; then
	echo "not ok - no script uses these exemptions; add one to tests/lifesim/scripts/exemptions, or remove them:$unused"
	exit 1
fi
echo "ok - a script uses each exemption"
exit $status
