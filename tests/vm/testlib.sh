# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# testlib.sh - what every VM test sources. It has check, check_is, not, output_has and skip of ../lab/testlib.sh,
# and the steps of lib/cluster.sh.
#
#	vm_start 2 --luns 3			# as 'vm up'; the lab ends with the test
#	cluster_start				# packages, multipath, Pacemaker, power fencing, vxclust
#	check "what is shown" on n1 COMMAND...	# a failure ends the test
#	expect "what is shown" COMMAND...	# a failure is counted, and the test goes on
#	wait_for 300 "what is shown" COMMAND...
#
# KEEP=1 leaves the lab up, and LAB=name names it.

VM_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
chosen_lab=${LAB:-}
# shellcheck source=tests/lab/testlib.sh
. "$VM_DIR/../lab/testlib.sh"
LAB=${chosen_lab:-$LAB}
# shellcheck source=tests/vm/lib/settings.sh
. "$VM_DIR/lib/settings.sh"
# shellcheck source=tests/vm/lib/cluster.sh
. "$VM_DIR/lib/cluster.sh"
# shellcheck source=tests/vm/lib/writers.sh
. "$VM_DIR/lib/writers.sh"
exec </dev/null # ssh would read the terminal

vm() {
	LAB=$LAB "$VM_DIR/vm" "$@"
}

# test_end calls this for 'logs' and 'down'.
lab() {
	vm "$@"
}

vm_test_end() {
	local status=$?

	set +e
	[ "$failed" = 0 ] || [ "$status" = 130 ] || status=1
	[ -z "${KEEP:-}" ] || echo "# the lab stays up: LAB=$LAB $VM_DIR/vm status"
	(exit "$status")
	test_end
}
trap vm_test_end EXIT

vm_start() {
	[ "$(id -u)" = 0 ] || skip "needs root"
	[ ! -e "$STATE" ] || fatal "The lab $LAB exists. End it, or choose another LAB."
	# shellcheck disable=SC2034 # test_end reads it
	[ -n "${KEEP:-}" ] || TEST_OWN_LAB=1
	[ -x "$TREE/build/tests/stamp_check" ] || fatal "The tests need build/tests/stamp. Run 'make build'."
	check "vm up $*" vm up "$@"
	cp "$TREE"/build/tests/stamp{,_check} "$STATE/share/"
	load_lab
}

cluster_start() {
	check "the packages install" install_packages
	check "each LUN has a map with two paths" attach_luns
	check "Corosync is configured" configure_corosync "$@"
	check "Pacemaker has all nodes" start_pacemaker
	check "the power switch is the fence device" add_power_fencing
	check "all nodes join" start_vxha
}

expect() {
	(check "$@") && passed=$((passed + 1)) || failed=$((failed + 1))
}

wait_for() {
	check "$2" keep_last_output "$1" "${@:3}"
}

# keep_last_output SECONDS COMMAND...: as retry, and prints only what the last attempt printed.
keep_last_output() {
	local limit=$1 output=''
	shift

	retry "$limit" capture_output "$@" || { printf '%s\n(not true within %s s)\n' "$output" "$limit" && return 1; }
}

capture_output() {
	output=$("$@" 2>&1)
}

# note TEXT: a measurement or an observation, which is no check.
note() {
	echo "# note: $*"
}

is_off() {
	[ "$(vm status "$1")" = off ]
}

# How often the power switch has fenced a node.
fence_count() {
	grep -c ' is fenced$' "$STATE/events.log" || true
}

# members_are NODE NAME...: NODE runs I/O in a view of exactly these members.
members_are() {
	on "$1" vxclustadm --json nodestate | jq -c '{state, detail, view_open, members: [.members[]?.name] | sort}' |
		tee /dev/stderr | jq -e --arg names "${*:2}" '.view_open and (.members | join(" ")) == $names' >/dev/null
}

# plexes_equal GROUP VOLUME: compares the mirrors in the files of the LUNs. Disk dN must be LUN N.
plexes_equal() {
	local number paths=()

	for number in $(seq "$LUNS"); do
		paths+=(--path "d$number=$(lun_file "$number")")
	done
	on_first vxprint -g "$1" --json >"$STATE/vxprint.json" &&
		"$TREE/tests/tools/plexcmp" --vxprint "$STATE/vxprint.json" "${paths[@]}" "$1" "$2"
}
