#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# drill-guest.sh VERB... - the faults and the checks of ./drill, which runs this script in the machines
#
# The drills write to a volume of their own. Each node has BLOCKS blocks of 4 KiB in it.
# shellcheck source=crm-examples/vagrant/provision/lib.sh
. "$(dirname "$0")/provision/lib.sh"
read_settings
VOLUME=/dev/vx/rdsk/data/drill
BLOCKS=2048

all_paths_work() {
	local paths
	paths=$(multipathd show paths raw format '%m %t %T' | grep -E '^(d[0-9]+|sbd) ') || return 1
	echo "$paths"
	! grep -qv ' active ready$' <<<"$paths"
}

# Fails unless each volume and each plex is enabled and in sync.
mirrors_in_sync() {
	vxprint -g data -ht | awk '$1 == "v" || $1 == "pl" {
			seen = 1
			if ($4 != "ENABLED" || $5 !~ /^(ACTIVE|LOG)$/) { print; bad = 1 }
		}
		END { exit bad || !seen }'
}

has_detached_plex() { vxprint -g data -ht | awk '$1 == "pl" && $4 != "ENABLED" { found = 1 } END { exit !found }'; }

has_failed_path() { [[ $(multipathd show paths raw format '%m %t') = *"$1 failed"* ]]; }

has_left() { [[ $(vxclustadm nidmap | grep "^$1 ") = *'Out of Cluster'* ]]; }

has_more_fencings() { [ "$(do_count_fencings)" -gt "$1" ]; }

first_block() { echo $(((${1#node} - 1) * BLOCKS)); }

# drop ADDRESS...: until the next boot or mend_network.
drop() {
	local addresses
	addresses=$(IFS=, && echo "$*")
	nft -f - <<-EOF
		table ip vxha_drill {
			chain input { type filter hook input priority 0; ip saddr { $addresses } drop; }
			chain output { type filter hook output priority 0; ip daddr { $addresses } drop; }
		}
	EOF
}

do_wait_healthy() {
	wait_for 400 "all nodes to join" all_joined
	wait_for 200 "vxdg-data to start on all nodes" runs_everywhere vxdg-data-clone
	is_local || wait_for 120 "all paths to work" all_paths_work
	wait_for 200 "all mirrors to be in sync (see vxstatus)" mirrors_in_sync
	vxclustadm nidmap
}

# With local disks, the mirrors lie on the two nodes that the drills harm.
do_prepare() {
	local places=(d1 d2)
	! is_local || places=(host:node2 host:node3)
	do_wait_healthy
	vxprint -g data drill >/dev/null 2>&1 ||
		vxassist -g data make drill 32m layout=mirror nmirror=2 logtype=drl exclusive=off "${places[@]}"
	wait_for 200 "the volume drill to be in sync" mirrors_in_sync
}

# write RUN: prints the time of each completed write.
do_write() {
	local block first
	first=$(first_block "$HOSTNAME")
	for ((block = 0; block < BLOCKS; block++)); do
		printf '%-4095s\n' "$1 $HOSTNAME $block" |
			dd of=$VOLUME bs=4096 seek=$((first + block)) iflag=fullblock oflag=direct,dsync conv=notrunc,nocreat status=none
		echo $SECONDS
		sleep "$SLOW"
	done
}

# check_data RUN NODE=COUNT...
do_check_data() {
	local run=$1 entry node count block
	shift
	for entry in "$@"; do
		node=${entry%=*} count=${entry#*=}
		cmp <(for ((block = 0; block < count; block++)); do printf '%-4095s\n' "$run $node $block"; done) \
			<(dd if=$VOLUME bs=4096 skip="$(first_block "$node")" count="$count" iflag=direct status=none) ||
			die "a completed write of $node is not on the volume."
	done
	echo "$HOSTNAME reads all of them."
	vxvol -g data verify drill
}

# Without --verbose, stonith_admin lists one successful fencing at most.
do_count_fencings() {
	stonith_admin --history '*' --verbose --output-as=xml |
		awk '/<fence_event / && /status="success"/ && !/action="on"/ { count++ } END { print count + 0 }'
}

# wait_fenced NODE EARLIER-FENCINGS
do_wait_fenced() {
	wait_for 300 "Pacemaker to fence $1" has_more_fencings "$2"
	wait_for 120 "$1 to be out of the cluster" has_left "$1"
	stonith_admin --history "$1"
	vxclustadm -v nodestate | grep -A 1 "$1 lost" || true
}

do_boot_id() { cat /proc/sys/kernel/random/boot_id; }

do_storage() { echo "$STORAGE"; }

do_cut_ring() {
	local others=$((${#NODE_NAMES[@]} - 1))
	drop "${NODE_ADDRESSES[@]:0:others}" "${NODE_DATA_ADDRESSES[@]:0:others}"
}

do_pull_path() {
	drop "${PORTALS%% *}"
	wait_for 120 "multipath to fail a path of d1" has_failed_path d1
	multipath -ll d1
}

do_mend_network() { nft delete table ip vxha_drill; }

do_check_mirrors() {
	mirrors_in_sync || die "a mirror is detached or not in sync."
	echo "All mirrors are attached."
}

do_unmap_lun() {
	local link
	link=$(find /sys/kernel/config/target/iscsi/"$TARGET"/tpgt_1/lun -lname "*/$1" -printf '%h')
	targetcli "/iscsi/$TARGET/tpg1/luns" delete "${link##*_}"
}

do_map_luns() { bash "$PROVISION/san.sh"; }

# set_disk_state DISK offline|running: the kernel fails all I/O to a disk that is offline.
do_set_disk_state() { echo "$2" >"/sys/block/$(basename "$(realpath "$LOCAL_DISKS/$1")")/device/state"; }

do_wait_detached() {
	wait_for 180 "a mirror to be detached" has_detached_plex
	vxprint -g data -ht drill
}

# wait_lun DISK
do_wait_lun() {
	local index
	for index in "${!NODE_NAMES[@]}"; do
		wait_for 120 "${NODE_NAMES[index]} to read $1" \
			on "${NODE_ADDRESSES[index]}" dd "if=/dev/mapper/$1" of=/dev/null bs=4096 count=1 iflag=direct
		# The target has forgotten the reservation keys of the LUN; unfencing registers them again.
		[ "$FENCE" != scsi ] || stonith_admin --unfence "${NODE_NAMES[index]}"
	done
}

# soon COMMAND...: the delay lets ssh end first.
soon() { systemd-run --quiet --on-active=$((3 * SLOW)) --timer-property=AccuracySec=1s "$@"; }

do_shut_down() { soon systemctl poweroff; }

# With libvirt, "vagrant halt --force" presses the power button first, and the node leaves the cluster in good order.
do_lose_power() { soon sh -c 'echo o >/proc/sysrq-trigger'; }

do_check_no_resync() {
	local tasks
	tasks=$(vxtask --all -q list)
	[ -z "$tasks" ] || die "mirrors were resynchronized: $tasks"
	echo "No mirror was resynchronized."
}

declare -F "do_${1:-}" >/dev/null || die "\"${1:-}\" is no verb; run ./drill on the host."
"do_$1" "${@:2}"
