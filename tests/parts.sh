# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# parts.sh - runs commands that each close with "N passed, N failed, N skipped", and adds these up; for run-check and .ci/run
#
#	part NAME COMMAND...	runs it now		begin NAME COMMAND...; end NAME		runs it beside others
#	total			prints the failures again and the sum; false if anything failed

passed=0 failed=0 skipped=0
broken=''
declare -A child=() # by the name of the part
trap '[ ${#child[@]} = 0 ] || { kill "${child[@]}" 2>/dev/null; wait "${child[@]}"; }; exit 130' INT TERM HUP
mkdir -p build/log

# begin NAME COMMAND...: into its log, beside others; end NAME shows it, and counts. A part that is alone is shown as it goes.
begin() {
	local log=build/log/$1.out name=$1
	shift
	: >"$log" # before anybody reads it
	"$@" >"$log" 2>&1 &
	child[$name]=$!
}

end() {
	local name=$1 log=build/log/$1.out line status=0 shown=
	echo "==== $name"
	if [ "${2:-}" = alone ]; then
		tail -n +1 -f --pid="${child[$name]}" -s 0.2 "$log" &
		shown=$!
	fi
	wait "${child[$name]}" || status=$?
	unset "child[$name]"
	if [ -n "$shown" ]; then wait "$shown"; else cat "$log"; fi
	line=$(grep -E '^[0-9]+ passed, [0-9]+ failed' "$log" | tail -n 1)
	if [ -z "$line" ]; then
		line="0 passed, 1 failed, 0 skipped"
	elif [ "$status" != 0 ] && [[ $line == *" 0 failed"* ]]; then
		line=${line/ 0 failed/ 1 failed}
	fi
	read -r p _ f _ s _ <<<"$(echo "$line" | tr -d ,)"
	passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + ${s:-0}))
	[ "$f" = 0 ] || broken+=" $name"
}

part() {	# part NAME COMMAND...
	begin "$@"
	end "$1" alone
}

# What failed, once more, next to the result: the end of a long log is what people look at.
failures() {
	local name
	for name in $broken; do
		echo "---- failed in $name (all of it: build/log/$name.out)"
		awk '/^== /{ test = $0; next }
			/^ *\| # command/ { output = 6 }
			/^ *\| # test-.* failed/ { output = 0 }
			output-- > 0 || /^ *not ok |:[FES]:|^[^ ]+ .* [1-9][0-9]* failed|^seed |^ *\| # \(not true/ {
				if (/not ok/ && test) { print test; test = "" }
				if (!seen[$0]++) print
			}' "build/log/$name.out" | tail -n 60
	done
}

total() {
	failures
	echo "====  ${SECONDS} s"
	echo "$passed passed, $failed failed, $skipped skipped"
	[ "$failed" = 0 ]
}
