# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# up.sh - lab up and lab down

ALL_NAMES=({a..z} a{a..f})

# True while some rack holds the lock of this lab.
is_up() {
	[ -e "$LAB_STATE/lock" ] && ! flock -n "$LAB_STATE/lock" true
}

not_up() {
	! is_up
}

ask() {
	"$LAB_BIN/labctl" ask "$LAB_STATE/power.sock" "$@"
}

enter() {
	"$LAB_BIN/labctl" enter "$LAB_STATE/power.sock" "$@"
}

check_number() {
	case $2 in
	'' | *[!0-9]*) usage_error "$1: '$2' is not a number" ;;
	esac
	if [ ${#2} -gt 18 ] || [ "$2" -lt "$3" ] || [ "$2" -gt "$4" ]; then
		usage_error "$1: $2 is not between $3 and $4"
	fi
}

check_machine() {
	local command missing=

	[ "$(id -u)" = 0 ] || fatal "the lab needs root"
	for command in corosync corosync-cmapctl corosync-quorumtool ip flock \
		${pacemaker:+pacemakerd crm_mon pcs} ${LAB_QDEVICE:+corosync-qnetd corosync-qdevice}; do
		command -v "$command" >/dev/null || missing="$missing $command"
	done
	[ -z "$missing" ] || fatal "missing on this machine:$missing ('make deps' installs it)"
	for command in labrack labpower labctl labdisk labimage labsyslog; do
		[ -x "$LAB_BIN/$command" ] ||
			fatal "$LAB_BIN/$command is missing ('make build' makes it)"
	done
	[ -z "$LAB_ARRAY" ] || [ -x "$LAB_BIN/labarray" ] ||
		fatal "--array, and disks larger than --memory, need $LAB_BIN/labarray (install libfuse3-dev, then 'make build')"
}

write_conf() {
	local name value

	for name in LAB LAB_TREE LAB_BUILD LAB_DIR LAB_BIN LAB_CLUSTER LAB_NET LAB_DISKS LAB_MEMORY LAB_ARRAY \
		LAB_SIZE LAB_SECTOR LAB_POST LAB_MARK LAB_TOKEN LAB_SLACK LAB_QDEVICE LAB_QNET LAB_SPARE LAB_LOCAL LAB_DATA_NET; do
		value=${!name}
		printf '%s=%q\n' "$name" "$value"
	done
	printf 'LAB_NODES=(%s)\n' "${names[*]}"
	printf 'LAB_ALL_DISKS=(%s)\n' "${disks[*]}"
	echo "LAB_PACEMAKER=$pacemaker"
}

# How many members node $1 sees; 0 when it does not answer.
members() {
	enter "$1" corosync-quorumtool -l 2>/dev/null | grep -cE '^ +[1-9][0-9]* +[0-9]+ ' || true
}

sees_members() {
	[ "$(members "$1")" = "$2" ]
}

has_qdevice_vote() {
	enter "$1" corosync-quorumtool -s 2>/dev/null | grep -qE '^ +0 +1 +Qdevice$'
}

# The lab's own copy of what is installed: files are replaced by others when it is installed anew, so
# links to them are enough (5 ms; 26 ms where there are no links).
copy_product() {	# copy_product BUILD-FOLDER TO
	[ -d "$1/root/usr" ] || return 0
	cp -al "$1/root/usr" "$2" 2>/dev/null ||
		cp -a "$1/root/usr/." "$2"
}

# token_slack NODES: the seconds that every wait gets in addition when the lab has another token than its own. That is
# two changes of membership, of token plus consensus (1.2 tokens) each. Corosync's default token is 3000 ms, and 650 ms
# more for each node after the second. A quorum device with its own timing may hold up each change for 30 s.
token_slack() {
	local token_ms=${LAB_TOKEN:-0} qdevice_s=0

	[ "$token_ms" != default ] || token_ms=$((3000 + ($1 > 2 ? $1 - 2 : 0) * 650))
	[ -z "$LAB_TOKEN" ] || [ -z "$LAB_QDEVICE" ] || qdevice_s=60
	echo $(((10#$token_ms * 44 + 9999) / 10000 + qdevice_s))
}

# Disks that can fill their memory need the array. On a tmpfs the write that reaches the cap ends short, and the loop
# driver of some kernels reports that as a success (lo_complete_rq).
choose_memory() {
	local sum=$((${#disks[@]} * LAB_SIZE))

	[ -n "$LAB_MEMORY" ] || LAB_MEMORY=$(awk '$1 == "MemTotal:" { print int($2 / 1024 / 4) }' /proc/meminfo)
	if [ "$LAB_MEMORY" -ge "$sum" ]; then LAB_MEMORY=$sum; else LAB_ARRAY=${LAB_ARRAY:-1}; fi
}

# Makes the two directories by which labdisk.c knows which loop devices are the lab's.
prepare_loop_records() {
	local device

	mkdir "$LAB_STATE"/{loops,loops-before}
	[ ! -e /dev/loop-control ] || : </dev/loop-control # loads the driver, which adds its first devices
	for device in /sys/block/loop*; do
		: >"$LAB_STATE/loops-before/${device##*/}"
	done
}

# Undoes a start that failed or was interrupted.
up_failed() {
	local status=$?

	trap - EXIT
	trap '' INT TERM HUP
	[ "$status" != 0 ] || status=1
	echo "lab: the start failed; what the rack said:" >&2
	tail -n 20 "$LAB_STATE/rack.log" >&2 2>/dev/null || true
	[ -z "${LAB_DEBUG:-}" ] || exit "$status"
	lab_down >/dev/null
	exit "$status"
}

lab_up() {
	local count='' pacemaker='' autoboot=on started=$EPOCHREALTIME name
	local names listed disks=() number
	local -x LAB_DISKS=0 LAB_SIZE=256 LAB_SECTOR=512 LAB_POST=2 LAB_CLUSTER=vxlab LAB_NET=10.77.0 LAB_MARK
	local -x LAB_TOKEN=${LAB_TOKEN:-} LAB_SLACK LAB_QDEVICE='' LAB_QNET=10.77.1 LAB_SPARE=''
	local -x LAB_MEMORY='' LAB_ARRAY='' LAB_ENCRYPT='' LAB_LOCAL=0 LAB_DATA_NET=10.77.2

	while [ $# -gt 0 ]; do
		case $1 in
		--pacemaker) pacemaker=1 ;;
		--qdevice) LAB_QDEVICE=1 ;;
		--spare) LAB_SPARE=1 ;;
		--array) LAB_ARRAY=${LAB_ARRAY:-1} ;;
		--cache) LAB_ARRAY=cache ;;
		--4k) LAB_SECTOR=4096 ;;
		--no-autoboot) autoboot=off ;;
		--disks)
			[ $# -gt 1 ] || usage_error "$1 needs a number"
			check_number "$1" "$2" 1 65536
			LAB_DISKS=$((10#$2))
			shift
			;;
		--encrypt) LAB_ENCRYPT=1 ;;
		--local-disks)
			[ $# -gt 1 ] || usage_error "$1 needs a number"
			check_number "$1" "$2" 1 64
			LAB_LOCAL=$((10#$2))
			shift
			;;
		--size | --memory)
			[ $# -gt 1 ] || usage_error "$1 needs a number"
			if [ "$1" = --size ]; then check_number "$1" "$2" 1 16777216; else check_number "$1" "$2" 1 268435456; fi
			if [ "$1" = --size ]; then LAB_SIZE=$((10#$2)); else LAB_MEMORY=$((10#$2)); fi
			shift
			;;
		--post)
			[ $# -gt 1 ] || usage_error "$1 needs a number"
			check_number "$1" "$2" 0 3600
			LAB_POST=$2
			shift
			;;
		--token)
			[ -n "${2:-}" ] || usage_error "$1 needs milliseconds or 'default'"
			LAB_TOKEN=$2
			shift
			;;
		-*) usage_error "up: unknown option $1" ;;
		*)
			[ -z "$count" ] || usage_error "up: one number of nodes, please"
			count=$1
			;;
		esac
		shift
	done
	count=${count:-3}
	check_number "number of nodes" "$count" 1 $((${#ALL_NAMES[@]} - ${LAB_SPARE:-0}))
	[ -z "$LAB_QDEVICE" ] || [ $((10#$count % 2)) = 0 ] ||
		usage_error "--qdevice needs an even number of nodes, as its algorithm ffsplit does"
	listed=("${ALL_NAMES[@]:0:count}")
	names=("${ALL_NAMES[@]:0:count + ${LAB_SPARE:-0}}")
	[ "$LAB_LOCAL" = 0 ] || [ "${#names[@]}" -le 3 ] || [ "$LAB_DISKS" = 0 ] ||
		usage_error "--local-disks goes with --disks only on three nodes, because node d would have the names of those"
	for ((number = 1; number <= LAB_DISKS; number++)); do
		disks+=("d$number")
	done
	for ((number = 1; number <= LAB_LOCAL; number++)); do
		disks+=("${names[@]/%/$number}")
	done
	case $LAB_TOKEN in
	'' | default) ;;
	*) check_number "--token (or LAB_TOKEN)" "$LAB_TOKEN" 200 600000 ;;
	esac
	LAB_SLACK=$(token_slack "$count")
	LAB_MARK=vxlab-${EPOCHREALTIME/[.,]/}-$$
	choose_memory
	check_machine
	if is_up; then
		echo "lab: lab '$LAB' is up already ('lab down' removes it; LAB=other is a second one)" >&2
		exit 3 # nothing was begun: who called leaves it alone
	fi
	[ ! -d "$LAB_STATE/loops" ] || lab_down >/dev/null # a killed rack has left its loop devices
	trap up_failed EXIT
	trap 'exit 130' INT TERM HUP
	rm -rf --one-file-system "$LAB_STATE"
	mkdir -p "$LAB_STATE/rack"
	copy_product "$LAB_BUILD" "$LAB_STATE/product" || fatal "$LAB_BUILD/root/usr cannot be copied"
	write_conf >"$LAB_STATE/conf"
	prepare_loop_records
	"$LAB_BIN/labrack" "$LAB_STATE" "$LAB_DIR/lib" "$LAB_BIN" "${names[@]}" \
		</dev/null >"$LAB_STATE/rack.log" 2>&1 || fatal "the rack did not start"
	[ ! -e "$LAB_STATE/warning" ] || echo "lab: warning: $(cat "$LAB_STATE/warning")" >&2
	ask autoboot "$autoboot"
	for name in "${names[@]}"; do
		[ -z "$pacemaker" ] ||
			enter rack touch "$LAB_STATE/rack/nodes/$name/var/lib/vxlab/pacemaker"
		ask on "$name"
	done
	[ -z "$pacemaker" ] || pacemaker_preset "${listed[@]}"
	for name in "${listed[@]}"; do
		poll $((60 + LAB_SLACK)) - sees_members "$name" "$count" ||
			fatal "node $name does not see $count members after $((60 + LAB_SLACK)) s"
		[ -z "$LAB_QDEVICE" ] || poll $((60 + LAB_SLACK)) - has_qdevice_vote "$name" ||
			fatal "node $name has no vote of the quorum device after $((60 + LAB_SLACK)) s"
	done
	[ -z "$pacemaker" ] || pacemaker_start "${listed[@]}"
	[ -z "$LAB_SPARE" ] || enter rack touch "$LAB_STATE/rack/nodes/${names[-1]}/var/lib/vxlab/go"
	trap - EXIT INT TERM HUP
	echo "lab '$LAB' is up after $(seconds_since "$started") s: nodes ${names[*]}, ${#disks[@]} disks$(
		[ -z "$pacemaker" ] || echo ", Pacemaker with fencing")${LAB_QDEVICE:+, a quorum device}"
}

seconds_since() {
	local now=$EPOCHREALTIME us

	us=$((${now/[.,]/} - ${1/[.,]/}))
	printf '%d.%d' $((us / 1000000)) $((us / 100000 % 10))
}

# The lock is free before the kernel has killed what was in the rack; only then the process ends.
rack_gone() {
	local stat

	! is_up || return 1
	stat=$(cat "/proc/$(cat "$LAB_STATE/pid" 2>/dev/null || echo none)/stat" 2>/dev/null) || return 0
	[[ $stat != *"(labpower)"* || $stat == *"(labpower) Z"* || $stat == *"(labpower) X"* ]]
}

# Loop devices clear themselves when the rack is gone; what is left of them is tidied up.
loops_gone() {
	# shellcheck disable=SC1091
	(cd "$LAB_STATE" && "$LAB_BIN/labdisk" forget "$(. ./conf && echo "$LAB_MARK")")
}

lab_down() {
	if is_up; then
		end_delays >/dev/null 2>&1 || true
		ask down >/dev/null 2>&1 || true
		# The lock is held, so the number in the file is the rack's.
		poll 20 - not_up || kill -KILL "$(cat "$LAB_STATE/pid")" || true
	elif [ ! -e "$LAB_STATE" ]; then
		echo "lab '$LAB' is not up"
		return
	fi
	poll 30 - rack_gone || fatal "the rack (process $(cat "$LAB_STATE/pid")) does not die"
	if [ -d "$LAB_STATE/loops" ]; then
		poll 30 - loops_gone || fatal "loop devices are still in use, see 'losetup -a'"
	fi
	rm -rf --one-file-system "$LAB_STATE"
	rmdir "$LAB_TREE/build/lab" 2>/dev/null || true # another lab may use it, or have removed it
	echo "lab '$LAB' is down"
}
