# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# barrier.sh - keeps a test from racing the cluster's own work; testlib.sh sources it
#
#	barrier				waits until the cluster is idle
#	inject "what" command...	the barrier, and then a check that injects a fault
#	inject_now "what" command...	a fault that is meant to hit work in progress, after a wait for that work
#	mark=$(log_mark NODE LOG)	notes the end of a log before the test acts
#	logged_after "$mark" REGEX	a condition: a later line of that log matches

# Prints the state of each node that is on. Fails if one has work in progress, or if the members have different views.
cluster_state() {
	local node state

	state=$(for node in $(lab_power list); do
		[[ $node =~ ^a?[a-z]=on ]] || continue
		lab run "${node%=*}" "$TEST_DIR/lib/node-idle" "$IODCTL" 2>&1 || echo "busy: node ${node%=*}"
	done)
	echo "$state"
	[[ $state != *busy:* ]] && awk '$1 == "view" && !seen[$2]++ { views++ } END { exit views > 1 }' <<<"$state"
}

# The master starts some transactions when the one before has ended, so two samples must show the same configuration.
cluster_is_idle() {
	local first second=''

	first=$(cluster_state) && second=$(cluster_state) && [ "$first" = "$second" ] && return
	printf '%s\n' "$first" "${second:+and then:}" "$second"
	return 1
}

barrier() {
	wait_for 180 "the cluster is idle" cluster_is_idle
}

inject() {
	barrier
	check "$@"
}

inject_now() {
	check "$@"
}

log_mark() {	# LOG is a path below /var/log
	echo "$1 /var/log/$2 $(lab run "$1" stat -c %s "/var/log/$2")"
}

logged_after() {
	local node log bytes

	read -r node log bytes <<<"$1"
	output_has "$2" lab run "$node" tail -c "+$((bytes + 1))" "$log"
}
