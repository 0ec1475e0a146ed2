#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=3 cpu=3 needs=simulators priority=idle
#
# The life simulator refuses wrong scripts, fails on each unmet expectation, and replays and shrinks a failing seed.
set -u
simulator=$(dirname "$0")/../../build${SAN:+-san}/tests/vxlifesim
work=$(mktemp -d) || exit 2
trap 'rm -rf "$work"' EXIT
status=0

report() {	# report STATUS TEXT
	if [ "$1" = 0 ]; then
		echo "ok - $2"
	else
		echo "not ok - $2"
		sed 's/^/# /' "$work/out"
		status=1
	fi
}

while IFS='|' read -r code line message; do
	printf '%s\n' 'init-group a' 'run a: vxassist -g data make v 256k' "$line" >"$work/script"
	"$simulator" --script "$work/script" >"$work/out" 2>&1
	[[ $? = "$code" && $(<"$work/out") = *"$work/script:3: "*"$message"* ]]
	report $? "\"$line\" ends with status $code"
done <<'LINES'
2|jump a|there is no step
2|hosts 3|before the first step
2|sleep 3|is not a duration
2|sleep 3s for=4s|given twice
2|write c v|this script's hosts
2|write a|lacks its volume
2|write a v result=waits|needs throughout=
2|run a: vxprint; ls|is not a command
2|fault path hosts=a|needs disks=
2|fault death disks=lun1 for=1s|takes no for
2|roll-back a during=lunch|is not one of
2|fault disk disks=lun4|this script's disks
2|expect-log output="(a"|regular expression
2|expect-log output="a|not closed
1|run a: vxvol -g data start nothing|the command has failed
1|run a: vxprint -g data nothing; vxdg list|the command has failed
1|expect a status=fails: vxdg list|has status 0
1|expect all output=enabled within=5s: vxdg list|on b the command
1|expect a lacks=enabled: vxdg list|has status 0
1|expect a throughout=2s: vxassist -g data make w 256k|does not last
1|expect-log output=nonsense within=5s|no such line
1|expect-log lacks="make v"|has this line
1|write a v result=fails|result "ok"
1|write a v result=waits throughout=2s|result "ok"
1|read b v|result "absent"
1|await-io|no step has left I/O waiting
1|heal|no such fault
1|fault outage on=nonsense|nothing has triggered
LINES

mutated() {
	"$simulator" --mutant V131_PRESERVE --favour '*cachesize*' "$@"
}

events() {	# events OPTION...: the trace, without the name of the run's directory
	mutated --trace "$@" | sed -n 's/vxlifesim\.[[:alnum:]]*//g; /^ *[0-9]*\.[0-9]* /p'
}

read -r seed invariant < <(mutated --seeds 100 --jobs 1 | sed -n 's/^seed \([0-9]*\): \([A-Z]*\) .*/\1 \2/p')
mutated --seed "$seed" >"$work/script"
events --seed "$seed" >"$work/events"
events --script "$work/script" | diff "$work/events" - >"$work/out" && grep -q "=> ${invariant:?}" "$work/events"
report $? "the script of a failing seed replays each of its events"

mutated --script "$work/script" --shrink >"$work/out"
[ "$(wc -l <"$work/out")" -lt $(($(wc -l <"$work/script") - 2)) ] && mutated --script "$work/out" | grep -q "^# $invariant"
report $? "a shrunk script is shorter, and still fails"

"$simulator" --seeds 1 --jobs 1 --faults none --coverage >"$work/out"
[ $? = 1 ] && grep -q '^not ok - each action' "$work/out" && grep -q '^not ok - enough runs' "$work/out"
report $? "one seed does not cover enough"
exit $status
