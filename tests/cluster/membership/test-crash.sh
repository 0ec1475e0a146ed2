#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=353 cpu=130 needs=faults
#
# A daemon comes to a point of the protocols (base/fault.h) and stops there; then something is killed, cut off or paused.
# Three nodes, Pacemaker, all write. After each: the same configuration everywhere, the utility was told what came about,
# no acknowledged write is lost, the mirrors are equal, all nodes are members.
#
#	test-crash.sh			the rows of tests/crash/matrix that are marked "check", with LONG=2 also "long"
#	test-crash.sh "ROW" ...		these: "P8_WRITE master change power"
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
export LAB_BUILD=build-faults
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

MATRIX=$TEST_DIR/../crash/matrix

daemon_of() {	# daemon_of POINT: which daemon comes there
	sed -n "s/^\tX($1, \([a-z]*\), .*/\1/p" "$TEST_DIR/../../base/fault.h"
}

# ---- a node that loses power has a write on one mirror only ----

torn_block() {	# torn_block NODE: the first of a region that no other writer has
	echo $((45056 + 64 * 16#$1))
}

keep_marked() {	# keep_marked NODE
	on "$1" sh -c "$STAMP write $DEVICE --node $1 --volume $VOLUME --from $(torn_block "$1") --count 1 --rate 10 >/dev/null 2>&1 &"
}

power_off() {	# power_off NODE
	power_off_torn "$1" "$SECOND_PLEX" $(($(torn_block "$1") + 1))
}

# ---- what leads to the point ----

# A change that quiesces a volume that is loaded everywhere: one of its two plexes goes.
SMALL=small

small_plexes() {	# small_plexes NODE
	on "$1" vxprint -g "$GROUP" -ht | awk -v v="$SMALL" '$1 == "pl" && $3 == v' | wc -l
}

change_prepare() {
	if [ "$(small_plexes a)" = 1 ]; then
		check "the small volume is removed" on a vxassist -g "$GROUP" remove volume "$SMALL"
	fi
	if [ "$(small_plexes a)" = 0 ]; then
		check "the small volume is made" on a vxassist -g "$GROUP" make "$SMALL" 4m layout=mirror,nolog nmirror=2
	fi
}

# A group of its own on the disk that is left: it is made, or it ends.
SPARE=spare

spare_there() {	# spare_there NODE
	on "$1" vxdg list | grep -q "^$SPARE "
}

spare_make() {
	! on a vxdisk list | grep -q '^d4 .*invalid' || on a vxdisk setup d4 || return 1
	on a vxdg -s init "$SPARE" s1=d4
}

spare_prepare() {	# spare_prepare TRIGGER
	if ! spare_there a && ! on a vxdg -s import "$SPARE" >/dev/null 2>&1; then
		check "the spare group is made" spare_make
	fi
	[ "$1" != init ] || check "... and destroyed: its disk is free" on a vxdg destroy "$SPARE"
}

# Where the group ended vxiod does not run it; its log says what it did last, since it was started.
spare_runs_as_found() {	# spare_runs_as_found TRIGGER
	local n
	[ "$(change_found "$1")" = committed ] || return 0
	for n in $NODES; do
		! on "$n" cat /var/log/vxha/vxiod.log |
			awk -v dg="dg=$SPARE: " '/ serves with / { last = "" } index($0, dg) { last = $0 } END { print last }' |
			grep "loaded," || return 1
	done
}

is_change() {
	case $1 in
	change | destroy | deport | init) ;;
	*) return 1 ;;
	esac
}

change_begin() {	# change_begin COMMAND...: on the last slave
	rm -f "$WORK/status"
	{
		status=0
		on "$OTHER" "$@" >"$WORK/said" 2>&1 </dev/null || status=$?
		echo "$status" >"$WORK/status"
	} &
	CHANGE_PID=$!
}

# What is found: committed or aborted.
change_found() {	# change_found TRIGGER
	local n there=''
	case $1 in
	change)
		case $(small_plexes a) in
		1) echo committed ;;
		2) echo aborted ;;
		esac
		return
		;;
	esac
	for n in $NODES; do
		there+=$(spare_there "$n" && echo 1 || echo 0)
	done
	case $1-$there in
	init-111 | destroy-000 | deport-000) echo committed ;;
	init-000 | destroy-111 | deport-111) echo aborted ;;
	esac
}

join_prepare() {
	check "$OTHER loses power" power_off "$OTHER"
	wait_for 60 "the others go on" view_without "$OTHER"
}

trigger() {
	case $1 in
	change) change_begin vxplex -g "$GROUP" -o rm dis "$SMALL-02" ;;
	init) change_begin vxdg -s init "$SPARE" s1=d4 ;;
	destroy | deport) change_begin vxdg "$1" "$SPARE" ;;
	lost) power_off "$OTHER" ;;
	join) story_boot_all ;;
	abort) on "$OTHER" vxclustadm abortnode ;; # V8: its writers end
	leave)
		lab kill "$OTHER" stamp TERM # it waits until nobody has the volume open
		on "$OTHER" sh -c "vxclustadm stopnode >/dev/null 2>&1 &"
		;;
	esac
}

fence_delay() {	# fence_delay SECONDS
	on "$ARMED" crm_resource -r fence --set-parameter pcmk_delay_base --parameter-value "$1s"
}

arm() {	# arm POINT
	on "$ARMED" rm -f /run/vxha/fault.hit /run/vxha/vxclustd.aborts
	case $1 in
	P0_IDLE) ;;
	R4_PENDING) fence_delay 8 && on "$ARMED" crm_resource --wait ;;
	*) on "$ARMED" sh -c "echo $1 >/run/vxha/fault" ;;
	esac
}

is_there() {	# is_there POINT
	case $1 in
	P0_IDLE) ;;
	R4_PENDING) output_has 'status="pending"' on "$ARMED" stonith_admin --history "$OTHER" --verbose --output-as=xml ;;
	*) on "$ARMED" test -e /run/vxha/fault.hit ;;
	esac
}

# ---- what happens there ----

gone_by_fence() {	# the others run without the armed node
	fenced_more_than "$OTHER" "$ARMED" "$FENCED"
}

other_is_back() {	# in the ring, as a node that knows nothing of before
	story_boot_all
	sees_members "$OTHER" 3
}

switch_is() {	# switch_is Stopped|Started: the power switch
	on "$OTHER" crm_resource -r fence --meta --set-parameter target-role --parameter-value "$1"
}

fencing_has_failed() {
	output_has 'status="failed"' on "$OTHER" stonith_admin --history "$ARMED" --verbose --output-as=xml
}

confirm_by_hand() {
	wait_for 60 "its fencing fails" fencing_has_failed
	check "I/O stands still" not writers_grow "$OTHER"
	check "an administrator confirms that it is off" on "$OTHER" stonith_admin --confirm "$ARMED"
	wait_for 60 "the others go on" view_without "$ARMED"
	check "the power switch is mended" switch_is Started
	check "... and its failures are forgotten" on "$OTHER" stonith_admin --history "$ARMED" --cleanup
}

made_whole() {
	on a vxrecover -g "$GROUP" && volume_synced && copies_online "$GROUP" 3 &&
		not output_has DETACHED on a vxprint -g "$GROUP" -ht
}

copies_return() {
	if [ "$STRIKE" != copy ]; then
		wait_for 60 "the group is disabled" group_is disabled "$OTHER"
		[ "$STRIKE" != site ] || wait_for 10 "... and runs with the change (T20)" output_has '^1$' small_plexes "$OTHER"
	else
		wait_for 60 "the utility ends" change_ended
	fi
	check "the disks are back" lab_everywhere disk-heal d2 d3
}

strike() {
	local n
	case $1 in
	power) power_off "$ARMED" ;;
	unfenced) switch_is Stopped && power_off "$ARMED" ;;
	kill) lab kill "$ARMED" "$DAEMON" ;;
	pause) sleep 5 ;; # that long, and not until something is true
	cut) FENCED=$(fenced_count "$OTHER" "$ARMED") && lab cut "$ARMED" ;;
	corosync) FENCED=$(fenced_count "$OTHER" "$ARMED") && lab pause "$ARMED" corosync ;;
	clustd) lab kill "$ARMED" vxclustd ;;
	configd) lab kill "$ARMED" vxconfigd ;;
	iod) lab kill "$ARMED" vxiod ;;
	master) power_off "$MASTER" ;;
	joiner) lab crash "$OTHER" ;;
	copy) lab disk-fail "$ARMED" d3 ;;
	copies) lab_everywhere disk-fail d2 d3 ;;
	site) power_off "$MASTER" && lab_everywhere disk-fail d2 d3 ;;
	back) ;; # row() has waited for it
	all)
		power_off "$ARMED" || return 1
		for n in $NODES; do
			[ "$n" = "$ARMED" ] || lab crash "$n" || return 1
		done
		;;
	esac
	[ -z "$DAEMON" ] || lab cont "$ARMED" "$DAEMON" || true # it may be gone
}

# ---- what must be true then ----

all_back_later() {
	all_back && later_view
}

# What was struck is noticed: the good state is not the one before.
later_view() {
	[ "$(on a vxclustadm nodestate --json | jq .epoch)" -gt "$EPOCH" ]
}

change_ended() {
	[ -e "$WORK/status" ] || ! kill -0 "$CHANGE_PID"
}

# What the utility said is what is found. It may not know; then vxdctl must.
told_the_truth() {	# told_the_truth TRIGGER
	local status txid
	OUTCOME=$(change_found "$1")
	status=$(cat "$WORK/status" 2>/dev/null || echo none)
	echo "said, with exit status $status:"
	cat "$WORK/said"
	echo "found: $OUTCOME"
	[ -n "$OUTCOME" ] || return 1
	txid=$(grep -oE '\b[0-9a-f]{32}\b' "$WORK/said" | tail -n 1)
	case $status in
	0) [ "$OUTCOME" = committed ] ;;
	6)
		OUTCOME="not told, $OUTCOME"
		[ -n "$txid" ] && [ "$(on "$OTHER" vxdctl outcome "$txid")" = "${OUTCOME#*, }" ]
		;;
	none | 125 | 137) [ "$STRIKE" = all ] && OUTCOME="node died, $OUTCOME" ;; # nobody was there to be told
	*) [ "$OUTCOME" = aborted ] ;;
	esac
}

row() {	# row POINT ROLE TRIGGER ACTION
	local point=$1 role=$2 what=$3 n began=$SECONDS at freeze
	at=$(now_ms)
	STRIKE=$4 OUTCOME=- EPOCH=0
	DAEMON=$(daemon_of "$point")
	MASTER=$(master_node) OTHER=$(slave_nodes | tail -n 1)
	ARMED=$MASTER
	[ "$role" = master ] || ARMED=$(slave_nodes | head -n 1)
	echo "# ---- $*: master $MASTER, armed $ARMED, the other $OTHER"
	case $STRIKE-$DAEMON in
	kill-vxconfigd | configd-* | pause-* | copy-*) ;; # no new view, or the one that was on its way
	*) EPOCH=$(on "$MASTER" vxclustadm nodestate --json | jq .epoch) ;;
	esac
	case $what in
	change) change_prepare ;;
	*) ! is_change "$what" || spare_prepare "$what" ;;
	esac
	for n in $NODES; do
		keep_marked "$n"
	done
	writers_start
	wait_for 30 "all six writers have acknowledged writes" writers_acked
	[ "$what" != join ] || join_prepare
	check "$point is armed on $ARMED" arm "$point"
	trigger "$what" >"$TEST_OUTPUT" 2>&1
	wait_for 60 "${DAEMON:+$DAEMON of }$ARMED comes there ($what)" is_there "$point"
	[ "$STRIKE" != back ] || wait_for 60 "$OTHER has booted meanwhile" other_is_back
	check "$STRIKE" strike "$STRIKE"
	case $STRIKE in
	cut | corosync) wait_for 60 "$ARMED is fenced" gone_by_fence ;;
	unfenced) confirm_by_hand ;;
	copy | copies | site) copies_return ;;
	esac
	[ "$STRIKE" != cut ] || check "its network is plugged in" lab heal "$ARMED"
	[ "$what" != leave ] || on "$OTHER" sh -c 'vxclustadm startnode >/dev/null 2>&1 &' || true
	wait_for 150 "all nodes are members, with the group and the device" all_back_later
	[ "$point" != R4_PENDING ] || check "fencing is quick again" fence_delay 0
	if is_change "$what"; then
		wait_for 90 "the utility ends" change_ended
		case $what in
		destroy | deport) wait_for 20 "no vxiod runs a group that ended" spare_runs_as_found "$what" ;;
		esac
		told_the_truth "$what" >"$TEST_OUTPUT" 2>&1 && status=0 || status=$?
		report "$status" "it said what came about ($OUTCOME)" told_the_truth
	fi
	wait_for 60 "no resync is running" volume_synced
	writers_stop a b c
	case $STRIKE in
	copy | copies | site) wait_for 90 "what was detached is whole again" made_whole ;;
	esac
	check "the configuration is the same everywhere" same_config
	check "every acknowledged write is there" stamps_good "$(master_node)"
	check "both plexes are equal on the disks" plexes_equal
	for n in $NODES; do
		check "no daemon of $n met an impossible state" on "$n" sh -c '! ls /var/lib/vxha/*.blackbox'
	done
	freeze=$(on "$(master_node)" vxclustadm nodestate --json |
		jq -r "[.reconfigurations[] | select(.wall_ms >= $at) | .freeze_ms] | max // \"-\"")
	printf '# row: %-13s %-7s %-7s %-8s %-20s %6s ms %4s s\n' "$point" "$role" "$what" "$STRIKE" "$OUTCOME" "$freeze" $((SECONDS - began))
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
SECOND_PLEX=$(second_plex)
if [ $# = 0 ]; then
	marks=check
	[ "${LONG:-}" != 2 ] || marks='check|long'
	mapfile -t rows < <(sed -nE "s/[[:space:]]+($marks)\$//p" "$MATRIX" | grep -v '^#')
	set -- "${rows[@]}"
fi
for chosen in "$@"; do
	row $chosen
done
