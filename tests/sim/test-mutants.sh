#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=25 cpu=25 needs=mutants priority=idle rotate=no
#
# A simulator notices each mutation of tests/sim/mutants.h, unless that file says why none can.
#
# The search for a seed begins where mutant-seeds.txt says. After a change of the simulated code it takes longer again,
# until "test-mutants.sh --record" has rewritten that file. "--simulator NAME" prints the simulator of a mutation.
# The life simulator searches nothing: each of its mutations has a script in lifesim/scripts/mutations/.
set -u
cd "$(dirname "$0")/../.." || exit 2
seeds=tests/sim/mutant-seeds.txt
found='' status=0

# Prints a line for each mutation: its name, its simulator, and NULL or the reason why no simulator can notice it.
mutations() {
	cc -E -P -I. -include tests/sim/mutants.h - <<-'SOURCE' | sed -n 's/^LIST @//p' | tr @ '\n' | sed 's/" *"//g; s/"//g'
		#define CORE_ROW(name, where, what, why) @name vxsim-mutants why
		#define DATA_ROW(name, what) @name vxdatasim NULL
		#define LIFE_ROW(name, what) @name vxlifesim NULL
		LIST MUTANTS(CORE_ROW) DATA_MUTANTS(DATA_ROW) LIFE_MUTANTS(LIFE_ROW)
	SOURCE
}

if [ "${1:-}" = --simulator ]; then
	mutations | awk -v name="$2" '$1 == name { print $2 }'
	exit
fi

while read -r name simulator reason; do
	if [ "$reason" != NULL ]; then
		echo "skip - no simulator can notice the mutation $name: $reason"
		continue
	fi
	seed_column=3
	[ "$simulator" != vxsim-mutants ] || seed_column=4
	first=$(sed -n "s/^$name //p" $seeds)
	if output=$("build${SAN:+-san}/tests/$simulator" --jobs 1 --first "${first:-1}" --mutants "$name" 2>&1); then
		row=$(grep "^$name " <<<"$output")
		echo "ok - $row"
		[ "$simulator" = vxlifesim ] || found+=$(awk -v column=$seed_column '{ print $1, $column }' <<<"$row")$'\n'
	else
		printf 'not ok - a simulator notices the mutation %s\n%s\n' "$name" "$output"
		status=1
	fi
done < <(mutations)
[ "${1:-}" != --record ] || printf %s "$found" >$seeds
exit $status
