#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=60 cpu=60 needs=simulators priority=idle
#
# New space reads as zeroes, or not at all (V240 to V244). The disks are full of old data. Each verb that gives a volume
# space, or changes its logs, is typed in each state of the volume and of its logs, with and without -f.
# The arguments go to the simulator, such as --mutant NAME. MATCH is a pattern for the names of the cells.
set -u
cd "$(dirname "$0")/../.." || exit 2
simulator=build${SAN:+-san}/tests/vxlifesim
script=$(mktemp) || exit 2
trap 'rm -f "$script"' EXIT
status=0

# The mirrors of v are on d1 and d2, its logs v-03 and v-04 on d3 and d4. @ stands for the place of -f.
verbs() {
	cat <<'VERBS'
vxassist @ -b growby v 1m
vxassist @ -b growby v 1m init=zero
vxassist @ shrinkby v 256k; -vxassist @ -b growby v 512k
vxvol -f set len=1m v; -vxvol @ set len=2m v
vxassist @ -b mirror v
vxsnap @ -b addmir v
vxsnap @ make source=v/newvol=s/cachesize=1m
vxassist @ -b relayout v layout=stripe ncol=2
vxassist @ -b convert v layout=concat-mirror
vxassist @ addlog v nlog=1
vxassist @ remove log v
vxassist @ remove log v nlog=0
vxassist @ remove log v nlog=0; -vxassist @ addlog v
vxassist @ remove mirror v
vxassist @ -b move v !d3
vxevac @ -b d4
vxplex @ det v-04
vxplex @ det v-04; -vxplex @ -b att v v-04
vxplex @ dis v-03 v-04
vxplex @ -o rm dis v-04
vxplex @ -b att v v-03
vxmend @ off v-04; -vxmend @ on v-04
vxmend @ fix stale v-04
vxmend @ fix clean v-02
vxsnap @ unprepare v
vxsnap @ unprepare v; -vxsnap @ prepare v
vxvol @ set checksums=on v
vxdg @ -k rmdisk d4
vxreattach @ -b -r
vxrecover @ -b -s
vxdg deport data; -vxdg @ -s import data
VERBS
}

# cell VERB RUNNING PROGRESS LOGS: prints the script. The last line but two is the test, and `finish` accepts what is undecided.
cell() {
	cat <<SCRIPT
disks 6
features shared,used
init-group a
run a: vxassist -g data make v 256k layout=mirror,nolog d1 d2; vxassist -g data addlog v d3; vxassist -g data addlog v d4
write a v
run a: vxassist -g data -b $([ "$3" = zeroing ] && echo -o slow=20000,iosize=64k) growto v 2m d1 d2
sleep 2s
expect a $([ "$3" = zeroing ] && echo output || echo lacks)="[0-9]%": vxtask list
SCRIPT
	[ "$4" = detached ] && printf '%s\n' 'fault disk disks=lun3 for=15s' 'write a v blocks=1' 'sleep 10s'
	[ "$2" = stopped ] && echo 'run a: vxvol -g data stop v'
	[ "$4" = unreadable ] && echo 'fault disk disks=lun3,lun4 for=40s'
	cat <<SCRIPT
try a purpose=drops-one volume=v: -$(sed -E 's/(^|-)(vx[a-z]+) /\1\2 -g data /g; s/-g data (deport|-f -s import| *-s import)/\1/g' <<<"$1")
sleep 60s
await-group
try a: -vxrecover -g data -b -s; -vxvol -g data start v; -vxvol -g data -f start v; -vxtask set slow=0 v
sleep 5s
read all v result=any
try a: -vxrecover -g data v
finish
SCRIPT
}

while read -r verb; do
	for force in '' -f; do
		typed=$(tr -s ' ' <<<"${verb//@/$force}")
		failures=
		for state in {started,stopped},{zeroing,finished},{sound,detached,unreadable}; do
			# shellcheck disable=SC2053 # MATCH is a pattern.
			[[ "$typed $state" == ${MATCH:-*} ]] || continue
			IFS=, read -r running progress logs <<<"$state"
			cell "$typed" "$running" "$progress" "$logs" >"$script"
			output=$("$simulator" "$@" --script "$script" 2>&1) || failures+=$'\n'"# $state: $output"
		done
		echo "${failures:+not }ok - $typed$failures"
		[ -z "$failures" ] || status=1
	done
done < <(verbs)
exit $status
