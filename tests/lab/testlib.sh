# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# testlib.sh - what every lab test sources
#
#	. "$(dirname "$0")/testlib.sh"
#	lab_start 3 --pacemaker --disks 2	# as 'lab up'; down at the end, whatever happens
#	check "what is proved" command...	# one line; the first that fails ends the test
#	wait_for 90 "what is proved" command...	# the command has 90 s to become true, and never less than WAIT_LEAST_S
#	within 5 "what is proved" command...	# the same where the time is the promise: it has just 5 s
#	inject "the fault" command...		# a check that first waits until the cluster is idle (barrier.sh)
#	check_is "what is proved" "wanted" "got"
#	test_cleanup() { ... }			# optional: called at the end as well
#
# LAB_TOKEN=MS|default gives Corosync another timing (lab --help); wait_for then waits longer.
# The nodes start with the vxha.conf of the package. tests/README.md describes the head line that each test needs.
#
# LAB_REUSE=name uses a lab that is up and leaves it up: such a test ends with lab_settle, so that
# the next one finds all well. KEEP=1 leaves the test's own lab up. A failure prints what 'lab logs'
# shows. Exit status: 0 passed, 1 failed, 77 skipped.
set -eu

TEST_DIR=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tests/lab/lib/common.sh
. "$TEST_DIR/lib/common.sh"
# shellcheck source=tests/lab/barrier.sh
. "$TEST_DIR/barrier.sh"
# This is enough on a busy machine, and too short for the product's I/O time-out to make a condition true.
WAIT_LEAST_S=45
TEST_NAME=$(basename "$0" .sh)
TEST_OUTPUT=$(mktemp)
# shellcheck disable=SC2034 # for the tests
IODCTL=${TEST_DIR%/tests/lab}/build/tests/iodctl
TEST_OWN_LAB=''
passed=0 failed=0 skipped=0

# Most calls are "lab run", which is five times cheaper without the script.
lab() {
	if [[ $# -gt 2 && $1 == run && $2 == [a-z] ]]; then
		"$TEST_DIR/../../build/tests/labctl" enter "${TEST_DIR%/tests/lab}/build/lab/$LAB/power.sock" "${@:2}"
	else
		LAB=$LAB "$TEST_DIR/lab" "$@"
	fi
}

lab_power() {
	"$TEST_DIR/../../build/tests/labctl" ask "${TEST_DIR%/tests/lab}/build/lab/$LAB/power.sock" "$@"
}

# For check and wait_for: "not COMMAND..." and "output_has REGEX COMMAND...".
not() {
	! "$@"
}

output_has() {
	local regex=$1
	shift

	"$@" | tee /dev/stderr | grep -E -e "$regex" >/dev/null
}

# A test may define its own, for what it made beside its lab.
test_cleanup() {
	:
}

# Reports of sanitizers (SAN=... builds) on the nodes that are on.
sanitizer_reports() {
	local LAB_NODES=() node conf=$TEST_DIR/../../build/lab/$LAB/conf

	[ -e "$conf" ] || return 0
	# shellcheck disable=SC1090
	. "$conf"
	for node in "${LAB_NODES[@]}"; do
		lab run "$node" sh -c 'cat /var/log/vxha/[au]*san.* 2>/dev/null' 2>/dev/null
	done
}

test_end() {
	local status=$?

	trap - EXIT
	trap '' INT TERM HUP
	set +e
	if sanitizer_reports | grep . >"$TEST_OUTPUT"; then
		failed=$((failed + 1))
		status=1
		echo "not ok $((passed + failed)) - no sanitizer has anything to report"
		sed 's/^/# /' "$TEST_OUTPUT"
	fi
	if [ "$status" = 130 ]; then
		failed=$((failed + 1))
		echo "# $TEST_NAME was interrupted"
	elif [ "$status" != 0 ] && [ "$status" != 77 ]; then
		[ "$failed" != 0 ] || failed=1
		echo "# $TEST_NAME failed (exit status $status)${LAB:+, the logs of its lab:}"
		lab logs 2>&1 | sed 's/^/# /'
	fi
	test_cleanup
	rm -f "$TEST_OUTPUT"
	if [ -n "$TEST_OWN_LAB" ] && [ -n "${KEEP:-}" ]; then
		echo "# lab left up: LAB=$LAB $TEST_DIR/lab status"
	elif [ -n "$TEST_OWN_LAB" ]; then
		lab down >/dev/null || { failed=$((failed + 1)) status=1; }
	fi
	echo "$TEST_NAME: $passed passed, $failed failed, $skipped skipped (${SECONDS} s)"
	exit "$status"
}

LAB=${LAB_REUSE:-$TEST_NAME-$$}
trap test_end EXIT
trap 'exit 130' INT TERM HUP

# The command's output is shown only when it fails.
report() {
	local status=$1 what=$2

	if [ "$status" = 0 ]; then
		passed=$((passed + 1))
		echo "ok $((passed + failed)) - $what"
		return
	fi
	failed=$((failed + 1))
	echo "not ok $((passed + failed)) - $what"
	shift 2
	echo "# command: $*"
	sed 's/^/# /' "$TEST_OUTPUT"
	exit 1
}

check() {
	local what=$1 status=0
	shift

	"$@" >"$TEST_OUTPUT" 2>&1 || status=$?
	report "$status" "$what" "$@"
}

check_is() {
	printf 'wanted: %s\ngot:    %s\n' "$2" "$3" >"$TEST_OUTPUT"
	if [ "$2" = "$3" ]; then
		report 0 "$1"
	else
		report 1 "$1" "compare"
	fi
}

# The seconds to add to a limit that was chosen for the lab's own token of 1 s.
lab_slack() {
	slack_of "$TEST_DIR/../../build/lab/$LAB"
}

wait_for() {
	within $(($1 > WAIT_LEAST_S ? $1 : WAIT_LEAST_S)) "${@:2}"
}

within() {
	local limit=$1 what=$2 from=$EPOCHREALTIME status=0 deadline try_began tries=0
	shift 2

	limit=$((limit + $(lab_slack)))
	deadline=$((SECONDS + limit))
	until try_began=$SECONDS && "$@" >"$TEST_OUTPUT" 2>&1; do
		if [ "$try_began" -ge "$deadline" ]; then # an earlier try may have been slow, and have seen an earlier state
			status=1
			echo "(not true within $limit s)" >>"$TEST_OUTPUT"
			break
		fi
		pause_after $((tries += 1))
	done
	waited_ms=$(((${EPOCHREALTIME/[.,]/} - ${from/[.,]/}) / 1000))
	report "$status" "$what${VERBOSE:+ (after $waited_ms ms)}" "$@"
}

skip_part() {
	skipped=$((skipped + 1))
	echo "skip - $*"
}

# vxiod_has_io_uring NODE
vxiod_has_io_uring() {
	# shellcheck disable=SC2016 # the node expands it
	lab run "$1" sh -c 'ls -l "/proc/$(cat /run/vxha/vxiod.pid)/fd"' | grep -F '[io_uring]' >/dev/null
}

skip() {
	skip_part "$@"
	exit 77
}

# lab_start ARGUMENTS of 'lab up'. A lab to be reused must be what the test would have started, or
# more.
lab_start() {
	[ "$(id -u)" = 0 ] || skip "needs root"
	if [ -n "${LAB_REUSE:-}" ]; then
		check "the lab '$LAB' to be reused suits this test" lab_suits "$@"
	else
		TEST_OWN_LAB=1
		check "lab up $*" lab up "$@"
	fi
	install_shipped_conf
}

# As the package does, this keeps a file that is there. It also reaches nodes that are off.
install_shipped_conf() {
	# shellcheck disable=SC2016 # for the inner shell
	lab run rack sh -ec 'for dir in "$1"/build/lab/"$2"/rack/nodes/*/etc/vxha; do
		[ -e "$dir/vxha.conf" ] || cp "$1/packaging/vxha.conf" "$dir"; done' sh "${TEST_DIR%/tests/lab}" "$LAB"
}

lab_suits() {
	local LAB_NODES=() LAB_DISKS=0 LAB_SIZE=0 LAB_PACEMAKER='' LAB_TOKEN='' LAB_QDEVICE='' nodes=3

	lab status
	# shellcheck disable=SC1090
	. "$TEST_DIR/../../build/lab/$LAB/conf"
	while [ $# -gt 0 ]; do
		case $1 in
		--pacemaker) [ -n "$LAB_PACEMAKER" ] || return 1 ;;
		--spare) return 1 ;; # a test that needs one uses it up
		--array | --cache | --encrypt | --memory | --local-disks) return 1 ;;
		--qdevice) [ -n "$LAB_QDEVICE" ] || return 1 ;;
		--disks) [ "$LAB_DISKS" -ge "$2" ] || return 1 ;;
		--size) [ "$LAB_SIZE" -ge "$2" ] || return 1 ;;
		--token) [ "$LAB_TOKEN" = "$2" ] || return 1 ;;
		[0-9]*) nodes=$1 ;;
		esac
		case $1 in
		--disks | --size | --post | --token) shift ;;
		esac
		shift
	done
	[ "${#LAB_NODES[@]}" = "$nodes" ]
}

# A quorum device is listed with node id 0, and is no member.
members_of() {
	lab run "$1" corosync-quorumtool -l 2>/dev/null | grep -cE '^ +[1-9][0-9]* +[0-9]+ ' || true
}

sees_members() {
	[ "$(members_of "$1")" = "$2" ]
}

# pacemaker_online NODE NAME...: NODE's Pacemaker says that exactly the named nodes are online.
pacemaker_online() {
	local node=$1
	shift

	lab run "$node" crm_mon -1 | tee /dev/stderr | grep -qF "Online: [ $* ]"
}

# How often Pacemaker, as node $1 remembers, fenced node $2 with success.
fenced_count() {
	lab run "$1" stonith_admin --history "$2" --verbose 2>/dev/null |
		grep -cE "^(reboot|off) of $2 successful" || true
}

# The same of all nodes of the story, as node a remembers.
fenced_sum() {
	local n sum=0
	for n in $NODES; do
		sum=$((sum + $(fenced_count a "$n")))
	done
	echo "$sum"
}

# lab_everywhere disk-fail|disk-heal DISK...: on all nodes of the story.
lab_everywhere() {
	local verb=$1 nodes=$NODES disk n
	shift

	[ -z "${LOCAL:-}" ] || nodes=all # A local disk has one path.
	for disk in "$@"; do
		for n in $nodes; do
			lab "$verb" "$n" "$disk" || return 1
		done
	done
}

# fail_at_once DISK...: on all nodes. Between two of them the master would move the copies (D23).
fail_at_once() {
	local master
	master=$(master_node)
	NODES=$(slave_nodes) lab_everywhere disk-fail "$@" && lab pause "$master" vxconfigd &&
		NODES=$master lab_everywhere disk-fail "$@" && lab cont "$master" vxconfigd
}

# DISK SECTOR at which the second plex of the story's volume begins.
second_plex() {
	on a vxprint -g "$GROUP" -ht | awk -v plex="$VOLUME-02" '$1 == "sd" && $3 == plex { print $4, $5 }'
}

# power_off_torn NODE "DISK SECTOR" BLOCK: its last write, of that block of 4 KiB, is on that plex only. Real ones last too
# short to be hit. Only the recovery from that node's map makes this one good.
power_off_torn() {
	local disk sector private_sectors=65536

	read -r disk sector <<<"$2"
	on "$1" dd if=/dev/urandom of="/dev/vxdisk/$disk" bs=4k count=1 oflag=direct status=none \
		seek=$(((private_sectors + sector) / 8 + $3)) && lab crash "$1"
}

# copies_online GROUP COUNT: so many disks hold its newest configuration.
copies_online() {
	on a vxdg list "$1" | tee /dev/stderr | awk -v want="$2" '/state=clean online/ { have++ } END { exit have != want }'
}

# OPERATION INTERVAL EXIT-CODE NODE of what Pacemaker did with the group, the last of each kind; while one is under way its code is 193.
# The start that the agent has had recorded after a probe belongs to no transition, has not run, and is left out.
operations() {
	on a cibadmin --query --xpath "//lrm_resource[@id='vxdg-$GROUP']" |
		sed -nE '/ operation="start" .* transition-key="[0-9]+:-1:/d
			s/.*<lrm_rsc_op .* operation="([a-z]+)" .* on_node="([^"]*)" .* rc-code="([0-9]+)" .* interval="([0-9]+)".*/\1 \4 \3 \2/p'
}

fenced_more_than() {
	[ "$(fenced_count "$1" "$2")" -gt "$3" ]
}

# Plugs all in, boots all, waits until all is as after 'lab up'.
lab_settle() {
	local LAB_NODES=() LAB_ALL_DISKS=() LAB_PACEMAKER='' LAB_QDEVICE='' node disk

	# shellcheck disable=SC1090
	. "$TEST_DIR/../../build/lab/$LAB/conf"
	lab autoboot on
	[ -z "$LAB_QDEVICE" ] || lab heal qnetd
	for disk in "${LAB_ALL_DISKS[@]}"; do
		lab disk-heal all "$disk"
	done
	for node in "${LAB_NODES[@]}"; do
		lab heal "$node"
		lab status | grep -qE "^$node .* off " && lab boot "$node"
	done
	for node in "${LAB_NODES[@]}"; do
		wait_for 60 "node $node sees all members again" \
			sees_members "$node" "${#LAB_NODES[@]}"
		[ -z "$LAB_PACEMAKER" ] ||
			wait_for 60 "Pacemaker on $node sees all nodes online" \
				pacemaker_online "$node" "${LAB_NODES[@]}"
	done
}
