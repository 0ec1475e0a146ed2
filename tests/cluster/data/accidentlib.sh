# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# shellcheck disable=SC2046,SC2086 # lists of nodes are split on purpose
#
# accidentlib.sh - the random accidents of test-accidents.sh and test-maintenance.sh, and the checks after each round

VOLUME_TIB=${VOLUME_TIB:-0} # 0: a small volume
SCATTERED_SETS=0

layout_words() {
	case $1 in
	concat) echo layout=concat ;;
	stripe) echo layout=stripe ncol=3 stripeunit=64k ;;
	mirror) echo layout=mirror nmirror=2 logtype=drl ;;
	mirror3) echo layout=mirror nmirror=3 logtype=drl ;;
	nolog) echo layout=mirror,nolog nmirror=2 ;;
	stripes) echo layout=mirror-stripe ncol=2 stripeunit=64k logtype=drl ;;
	layered) echo layout=stripe-mirror ncol=2 stripeunit=64k logtype=drl ;;
	*) return 1 ;;
	esac
}

# ---- accidents: each notes whom it hits, and what one more would make too much ----

any() {	# any NAME WORD...: one of them, in that variable; not in a subshell, where chance begins anew
	local name=$1
	shift $((RANDOM % ($# - 1) + 1))
	printf -v "$name" %s "$1"
}

hit() {	# hit NODE...
	HIT="$HIT $*"
}

is_hit() {
	[[ " $HIT " == *" $1 "* ]]
}

tell() {
	echo "#   $*"
}

typed_somewhere() {	# COMMAND...: may be refused, in a cluster in trouble
	local node
	any node $NODES
	tell "$node# $*"
	LAB=$LAB timeout 60 "$TEST_DIR/lab" run "$node" "$@" >>"$WORK/typed" 2>&1 || tell "  refused: $(tail -n 1 "$WORK/typed")"
}

accident_power() {
	local node
	any node $NODES
	tell "$node loses power"
	hit "$node"
	lab crash "$node" || true
}

accident_power_master() {
	local node
	node=$(master_node) || return 0
	tell "the master $node loses power"
	hit "$node"
	lab crash "$node" || true
}

accident_power_all() {
	local node
	tell "all nodes lose power"
	for node in $NODES; do
		hit "$node"
		lab crash "$node" || true
	done
}

accident_cable() {
	local node
	any node $NODES
	tell "the network cable of $node is pulled"
	hit $NODES # of three nodes two may have been hit before: then nobody has quorum
	lab cut "$node"
}

accident_kill() {
	local node daemon
	any node $NODES
	any daemon vxiod vxclustd vxconfigd
	tell "$daemon of $node is killed"
	[ "$daemon" = vxconfigd ] || hit "$node"
	lab kill "$node" "$daemon" || true
}

accident_hang() {
	local node daemon
	any node $NODES
	any daemon vxiod vxclustd vxconfigd
	tell "$daemon of $node hangs"
	hit "$node"
	lab pause "$node" "$daemon" || true
}

accident_abort() {
	local node
	any node $NODES
	tell "$node aborts"
	hit "$node"
	LAB=$LAB timeout 60 "$TEST_DIR/lab" run "$node" vxclustadm abortnode >/dev/null 2>&1 || true
}

# One disk in a round: another one could be the last good one of a mirror.
accident_disk() {
	local node disk where
	[ -z "$WEAK" ] || return 0
	WEAK=1
	any disk $DISKS
	any where $NODES "$NODES"
	[ -z "$LOCAL" ] || where=$(nodes_with_disk "$disk")
	for node in $where; do
		tell "the way of $node to disk $disk is cut"
		lab disk-fail "$node" "$disk"
	done
}

accident_detach() {
	local plex
	[ -z "$WEAK" ] || return 0
	WEAK=1
	any plex $(plexes)
	typed_somewhere vxplex -g "$GROUP" det "$plex"
}

accident_attach() {
	local trust
	any trust fmr fmr nofmr # the disks come back as they went
	[ "$VOLUME_TIB" = 0 ] || trust=fmr # nofmr would read every TiB (V175)
	typed_somewhere vxrecover -g "$GROUP" -b -o "$trust"
}

accident_mirror() {
	if [ "$(plexes | wc -w)" -gt "$PLEXES" ]; then
		typed_somewhere vxassist -g "$GROUP" remove mirror "$VOLUME"
	else
		typed_somewhere vxassist -g "$GROUP" -b mirror "$VOLUME"
	fi
}

accident_log() {
	local what
	[ "$LAYOUT" != nolog ] || return 0
	any what "addlog $VOLUME" "remove log $VOLUME nlog=$((VOLUME_TIB ? 2 : 1))" # Without its last log all 4 TiB are copied.
	typed_somewhere vxassist -g "$GROUP" $what
}

accident_grow() {
	[ $((GROWN += 1)) -le 3 ] || return 0
	typed_somewhere vxassist -g "$GROUP" -b growby "$VOLUME" 20m
}

accident_master() {
	local node
	any node $NODES
	typed_somewhere vxclustadm setmaster "$node"
}

accident_change() {
	typed_somewhere vxvol -g "$GROUP" set comment="$RANDOM" "$VOLUME"
}

# ---- fio, behind the blocks of the other writers: large requests, several at a time ----

declare -A FIO

fio_start() {
	local node mib=168
	for node in $NODES; do
		on "$node" fio --disk_util=0 --name=f --thread \
			--filename="$DEVICE" --allow_file_create=0 --ioengine=libaio --direct=1 --iodepth=4 \
			--rw=randwrite --bs=100k --offset=${mib}m --size=8000k --rate_iops=20 --time_based --runtime=1h --randrepeat=0 \
			--verify=crc32c --verify_backlog=16 --verify_fatal=1 --verify_state_save=0 >"$WORK/fio.$node" 2>&1 </dev/null &
		FIO[$node]=$!
		mib=$((mib + 8))
	done
}

fio_stop() {	# fio_stop NODE: who had an accident may get errors, but never wrong data
	lab kill "$1" fio TERM
	wait "${FIO[$1]}"
	cat "$WORK/fio.$1"
	! grep -Eq 'verify: bad|verify failed' "$WORK/fio.$1" && { is_hit "$1" || grep -q 'err= 0' "$WORK/fio.$1"; }
}

# ---- what must be true then ----

plexes() {	# of data
	lab run "$(any_member)" vxprint -g "$GROUP" --json -h "$VOLUME" | jq -r \
		'[.groups[].records[] | select(.type == "pl" and .log_only == false) | .name] | join(" ")'
}

any_member() {
	local node
	for node in $NODES; do
		! is_member "$node" || { echo "$node" && return 0; }
	done
	echo a
}

repaired() {	# power, cables, hung and dead daemons
	local node
	story_boot_all
	for node in $NODES; do
		lab cont "$node" vxconfigd >/dev/null 2>&1 || true
		on "$node" sh -c 'vxclustadm nodestate | grep -q "cluster member" && vxdctl mode | grep -q not-running && vxconfigd'
	done
	settled "$(wc -w <<<"$NODES")" $NODES && all_members && group_enabled && device_there
}

accidents_of_round() {	# accidents_of_round KIND...
	local count=$((RANDOM % 3 + 1)) kind pause
	for ((; count > 0; count--)); do
		any kind "$@"
		any pause 0 0.1 0.3 1 2 3
		"accident_$kind"
		sleep "$pause" # the time of the next one is part of the accident
	done
}

# Each node writes a few blocks anywhere in a large volume, just before the accidents.
scatter_write() {
	local node
	for node in $NODES; do
		on "$node" "$TREE/tests/tools/scatter" write "$DEVICE" $((SCATTERED_SETS += 1)) 4 || return 1
	done
}

scatter_is_there() {
	local set
	for ((set = 1; set <= SCATTERED_SETS; set++)); do
		on "$(any_member)" "$TREE/tests/tools/scatter" check "$DEVICE" $set 4 || return 1
	done
}

stamps_are_there() {	# The writers use the first 200 MiB.
	if [ "$VOLUME_TIB" = 0 ]; then
		stamps_good "$(any_member)"
	else
		on "$(any_member)" dd if="$DEVICE" of="$WORK/beginning" bs=1M count=200 iflag=direct &&
			DEVICE=$WORK/beginning stamps_good "$(any_member)"
	fi
}

plexes_are_equal() {
	if [ "$VOLUME_TIB" = 0 ]; then
		plexes_equal
	else
		plexes_equal --mib 256 && on "$(any_member)" vxvol -g "$GROUP" verify "$VOLUME"
	fi
}

round_begins() {
	HIT='' WEAK=''
	[ "$PLEXES" -gt 1 ] || WEAK=1
	writers_start
	fio_start
	wait_for 30 "all six writers have acknowledged writes" writers_acked
	[ "$VOLUME_TIB" = 0 ] || check "all nodes write all over the volume" scatter_write
}

repair_nodes() {
	local node daemon
	for node in $NODES; do
		lab heal "$node"
		for daemon in vxiod vxclustd vxconfigd; do
			lab cont "$node" "$daemon" >/dev/null 2>&1 || true
		done
	done
	wait_for 200 "all nodes are members, with the group and the device" repaired
	for node in $NODES; do
		is_hit "$node" || check "$node, which had no accident, writes on" writers_grow "$node"
	done
}

round_ends() {
	local node
	writers_stop $NODES
	for node in $NODES; do
		check "fio on $node has read what it wrote" fio_stop "$node"
	done
	wait_for 60 "no resync is running" volume_synced
	check "the configuration is the same everywhere" same_config
	check "every acknowledged write is there, seen from $(any_member)" stamps_are_there
	[ "$(plexes | wc -w)" = 1 ] || check "all plexes are equal on the disks" plexes_are_equal
	[ "$VOLUME_TIB" = 0 ] || check "the scattered writes are there" scatter_is_there
	for node in $NODES; do
		check "no daemon of $node met an impossible state" on "$node" sh -c '! ls /var/lib/vxha/*.blackbox'
	done
}
