# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016 # the guests expand these
#
# peers.sh - what the benchmarks against other products share. Each sets RESULTS, a file, and DEVICE, the device of each peer.

ROUNDS=${ROUNDS:-3} RUNTIME=${RUNTIME:-5} LATENCY_MS=${LATENCY_MS:-20}
LOADS=${LOADS:-randread:4k:2 randwrite:4k:2 write:64k:2}
[ -x "$TREE/build/tests/labarray" ] || fatal "The benchmark needs build/tests/labarray. Run 'make build'."

# record WHAT PEER VALUE
record() {
	printf '%s\t%s\t%s\n' "$@" >>"$RESULTS"
}

# ---- the array ----

beside_target() {
	nsenter --mount --net --target "$(cat "$STATE/tgtd.pid")" "$@"
}

# The LUN keeps its number, and so its WWN.
lun_through_array() {
	mkdir "$STATE/array$1" && beside_target "$TREE/build/tests/labarray" "$(lun_file "$1")" "$STATE/array$1" all &&
		tgtadm --mode logicalunit --op delete --tid 1 --lun "$1" &&
		tgtadm --mode logicalunit --op new --tid 1 --lun "$1" --backing-store "$STATE/array$1/all"
}

# set_latency LUN MS
set_latency() {
	beside_target sh -c "echo slow all $2 >>$STATE/array$1/control"
}

# ---- loads ----

# fio_on NODE OPTION...: each node has its own half of a device.
fio_on() {
	on "$1" "fio --output-format json --direct 1 --ioengine libaio --norandommap --randrepeat 0 \
		--offset $(((${1#n} - 1) * 256))m --size 256m ${*:2}" >"$STATE/fio.$1"
}

# measure_rates PEER WHO: each of $NODES runs the loads.
measure_rates() {
	local load mode size depth jobs=''

	for load in $LOADS; do
		IFS=: read -r mode size depth <<<"$load"
		jobs+=" --name $load --stonewall --rw $mode --bs $size --iodepth $depth"
	done
	rm -f "$STATE"/fio.n?
	each_node fio_on --filename "${DEVICE[$1]}" --time_based --ramp_time 4 --runtime "$RUNTIME" "$jobs" &&
		jq -rs --arg peer "$1" --arg who "$2" '[.[].jobs[]] | group_by(.jobname)[] |
			["requests a second of \($who), " + .[0].jobname, $peer, (map(.read.iops + .write.iops) | add)] | @tsv' \
			"$STATE"/fio.n? >>"$RESULTS"
}

# writers_start NODE: it writes to each device five times a second, within 32 MiB.
writers_start() {
	local peer jobs=''

	for peer in "${!DEVICE[@]}"; do
		jobs+=" --name $peer --filename ${DEVICE[$peer]}"
	done
	on "$1" "setsid fio --output-format json --output /share/writers.$1 --direct 1 --rw randwrite --norandommap --time_based \
		--runtime 3600 --rate_iops 5 --offset $(((${1#n} - 1) * 256))m --size 32m $jobs >/dev/null 2>&1 </dev/null &
		echo \$! >/run/writers; sleep 12"
}

# writers_end NODE WHAT
writers_end() {
	on "$1" 'pid=$(cat /run/writers); kill -INT $pid; while [ -e /proc/$pid ]; do sleep 0.5; done' &&
		sed -n '/^{/,$p' "$STATE/share/writers.$1" | jq -r --arg what "$2" '.jobs[] |
			if .error != 0 then error("a write to \(.jobname) has failed") else [$what, .jobname, .write.clat_ns.max / 1e9] | @tsv end' \
			>>"$RESULTS"
}

vxha_is_in_sync() {
	volume_in_sync data vol && on n1 '! vxtask -q list | grep .'
}

# ---- the result ----

# print_table PEER=TITLE...
print_table() {
	echo
	echo "Guests: qemu with $([ "$ACCEL" = tcg ] && echo "emulation (TCG)" || echo KVM), $(on n1 'echo Linux $(uname -r)')," \
		"disks that answer after $LATENCY_MS ms. Rates are medians of $ROUNDS rounds. A load is MODE:SIZE:DEPTH on each node."
	jq -Rrn '
		def median: sort | (.[(length - 1) / 2 | floor] + .[length / 2 | floor]) / 2;
		[inputs | split("\t")] as $rows
		| ($ARGS.positional | map(split("="))) as $peers
		| "| what | \($peers | map(.[1]) | join(" | ")) |", "|---|" + "---|" * ($peers | length),
		  ($rows | group_by(.[0])[] | . as $same
		   | [.[0][0], ($peers[][0] as $peer | [$same[] | select(.[1] == $peer) | .[2] | tonumber]
		      | if length > 0 then median * 10 | round / 10 | tostring else "" end)]
		   | "| \(join(" | ")) |")' --args "$@" <"$RESULTS"
}
