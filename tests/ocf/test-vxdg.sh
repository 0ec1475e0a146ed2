#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=221 cpu=11
#
# test-vxdg.sh - the resource agent vxdg against played commands
# shellcheck disable=SC2317 # functions are called by check
set -u
# shellcheck source=tests/ocf/lib.sh
. "${0%/*}/lib.sh"

# A node whose cluster runs, with the group data imported.
member() {
	new_node
	for daemon in vxiod vxconfigd vxclustd; do
		: >"$FAKE/run.$daemon"
	done
	echo "state: cluster member" >"$FAKE/state"
	echo off >"$FAKE/mode.data"
	OCF_RESKEY_diskgroup=data
	export OCF_RESKEY_diskgroup
}

started() {
	member
	run vxdg start 0 || return
	recurring
}

life() {
	member
	run vxdg monitor 7 &&
		run vxdg start 0 &&
		called "vxdg -g data set activation=sw" &&
		called "vxvol -g data startall" &&
		run vxdg monitor 0 &&
		run vxdg start 0 &&
		run vxdg stop 0 &&
		called "vxdg -g data set activation=off" &&
		run vxdg stop 0 &&
		run vxdg monitor 7 || return
	not_called "import" && not_called "deport"
}

imports() {
	member
	rm "$FAKE/mode.data"
	run vxdg monitor 7 && run vxdg start 0 && called "vxdg -s -o keepkind import data" && run vxdg monitor 0
}

import_fails() {
	member
	rm "$FAKE/mode.data"
	echo '20 vxha vxdg ERROR V-80-1-1045 Cluster reconfiguration in progress: try again' >"$FAKE/fail.import"
	OCF_RESKEY_CRM_meta_timeout=12000
	run vxdg start 1 "is not imported: Cluster reconfiguration in progress"
}

# A group that was destroyed: not the whole time-out.
import_hopeless() {
	member
	rm "$FAKE/mode.data"
	echo '9 vxha vxdg ERROR V-80-1-1008 Disk group data: import failed: node b sees no disk of it' >"$FAKE/fail.import"
	run vxdg start 1 "is not imported: Disk group data: import failed: node b sees no disk of it" || return
	equal "looks at the disks" "$(grep -cx 'vxdg -s -o keepkind import data' "$FAKE/calls")" 10
}

# A group that is disabled: the reason, and not the whole time-out. While vxconfigd comes back it is waited for.
start_disabled() {
	member
	echo disabled >"$FAKE/groupstate"
	echo '20 vxha vxdg ERROR V-80-1-1037 data: not possible in state disabled: 1 of 3 configuration copies can be used, 2 are needed' \
		>"$FAKE/fail.activation.sw"
	OCF_RESKEY_CRM_meta_timeout=3600000
	run vxdg start 1 "is not imported: data: not possible in state disabled: 1 of 3 configuration copies can be used" || return
	equal "looks" "$(grep -cx 'vxdg -g data set activation=sw' "$FAKE/calls")" 10 || return
	echo '20 vxha vxdg ERROR V-80-1-1037 data: not possible in state disabled: vxconfigd was started again and waits for the master' \
		>"$FAKE/fail.activation.sw"
	echo settling=yes >"$FAKE/keys"
	: >"$FAKE/calls"
	# shellcheck disable=SC2016 # it is for the other shell
	timeout 60 sh -c 'until [ "$(grep -cx "vxdg -g data set activation=sw" "$FAKE/calls")" -gt 11 ]; do sleep 0.1; done
		rm "$FAKE/fail.activation.sw" "$FAKE/groupstate"' &
	run vxdg start 0
}

# The master dies during the start, once before the activation and once before the start of the volumes.
start_loses_master() {
	member
	echo '20 vxha vxdg ERROR V-80-1-1044 Disk group data: the change was aborted, nothing was changed: another node became master' \
		>"$FAKE/fail.activation.sw"
	echo '6 vxha vxvol ERROR V-80-1-1108 the outcome is not known' >"$FAKE/fail.vxvol"
	OCF_RESKEY_CRM_meta_timeout=3600000
	# shellcheck disable=SC2016 # it is for the other shell
	timeout 60 sh -c 'until [ "$(grep -c "set activation=sw" "$FAKE/calls")" -gt 1 ]; do sleep 0.1; done; rm "$FAKE/fail.activation.sw"
		until [ "$(grep -c startall "$FAKE/calls")" -gt 1 ]; do sleep 0.1; done; rm "$FAKE/fail.vxvol"' &
	run vxdg start 0
}

parameters() {
	member
	OCF_RESKEY_activation=ro OCF_RESKEY_volumes="v1 v2"
	export OCF_RESKEY_activation OCF_RESKEY_volumes
	run vxdg start 0 && called "vxdg -g data set activation=ro" && called "vxvol -g data start v1" &&
		called "vxvol -g data start v2" &&
		run vxdg monitor 0 || return
	OCF_RESKEY_start_volumes=0
	export OCF_RESKEY_start_volumes
	: >"$FAKE/calls"
	run vxdg stop 0 && run vxdg start 0 && not_called vxvol || return
	OCF_RESKEY_deport_on_stop=1
	export OCF_RESKEY_deport_on_stop
	run vxdg stop 0 && called "vxdg deport data" || return
	run vxdg start 0 || return
	echo '31 vxha vxdg ERROR V-80-1-1043 Disk group data: refused by node b: volume vol1 is open: fio (pid 7)' >"$FAKE/fail.deport"
	run vxdg stop 0
}

# On a clone's second node the first one has started them.
named_volumes() {
	member
	OCF_RESKEY_volumes="v1 v2"
	export OCF_RESKEY_volumes
	echo '25 vxha vxvol ERROR V-80-1-1039 Volume v1: is started already' >"$FAKE/fail.vxvol"
	run vxdg start 0 && called "vxvol -g data start v2" || return
	echo '20 vxha vxvol ERROR V-80-1-1043 Disk group data: refused by node b: does not see disk d2' >"$FAKE/fail.vxvol"
	run vxdg start 1 "volume v1 of disk group data cannot be started: Disk group data: refused by node b"
}

stopped() {
	echo "stopped_volumes=$*" >"$FAKE/keys"
}

# What vxvol says of volumes of which three cannot be started.
not_all_start() {
	cat >"$FAKE/fail.vxvol" <<'SAID'
26 vxha vxvol ERROR V-80-1-1140 Volume vol1: not started: Disk group data: refused by node b: does not see disk d2
vxha vxvol ERROR V-80-1-1140 Volume vol2: not started: Disk group data: refused by node b: does not see disk d2
vxha vxvol ERROR V-80-1-1052 Volume vol3: cannot be started: no plex is up to date
SAID
	for volume in vol1 vol2; do
		echo '20 vxha vxvol ERROR V-80-1-1043 Disk group data: refused by node b: does not see disk d2' >"$FAKE/fail.vxvol.$volume"
	done
	echo '26 vxha vxvol ERROR V-80-1-1052 no plex is up to date' >"$FAKE/fail.vxvol.vol3"
	echo '25 vxha vxvol ERROR V-80-1-1039 Volume vol4: is started already' >"$FAKE/fail.vxvol.vol4"
	stopped vol1 vol2 vol3 vol4
}

# The group is used without them, and the monitor says so until they were started once.
volumes_left() {
	member
	not_all_start
	run vxdg start 0 && called "vxdg -g data set activation=sw" && not_called activation=off || return
	recurring
	run vxdg monitor 190 "volume vol1 is not started: Disk group data: refused by node b: does not see disk d2; volume vol2" &&
		run vxdg monitor 190 "; volume vol3 is not started: no plex is up to date (" || return
	case $reason in
	*vol4*) echo "$reason"; return 1 ;;
	esac
	: >"$FAKE/calls"
	OCF_CHECK_LEVEL=10 run vxdg monitor 190 "volume vol1 is not started" || return
	called "vxvol -g data start vol1" && not_called "start vol3" || return
	OCF_CHECK_LEVEL=10 OCF_RESKEY_io_test=vol2 run vxdg monitor 190 "volume vol1 is not started" || return
	grep -F -- "--read=vol2 --except vol1 vol2 vol3 " "$FAKE/calls" || return
	stopped vol3 vol4
	run vxdg monitor 190 "without: volume vol3 is not started" || return
	stopped vol4
	run vxdg monitor 0 || return
	stopped vol2 vol3 vol4
	run vxdg monitor 0
}

# They are tried again by a reload and a start; those of the last one count.
volumes_left_again() {
	member
	not_all_start
	run vxdg start 0 || return
	recurring
	run vxdg monitor 190 "volume vol1 is not started" || return
	rm "$FAKE/fail.vxvol"
	run vxdg reload-agent 0 && run vxdg monitor 0 || return
	not_all_start
	run vxdg reload-agent 0 && run vxdg monitor 190 "volume vol1 is not started" || return
	run vxdg stop 0 && run vxdg monitor 7 || return
	[ -z "$(ls "$VXHA_RUN_DIR")" ]
}

# No volume is to blame: as ever.
startall_fails() {
	member
	echo '20 vxha vxvol ERROR V-80-1-1045 Cluster reconfiguration in progress: try again' >"$FAKE/fail.vxvol"
	run vxdg start 1 "Cluster reconfiguration in progress"
}

activation_off() {
	member
	OCF_RESKEY_activation=off
	export OCF_RESKEY_activation
	run vxdg start 0 && not_called vxvol && run vxdg monitor 0 && run vxdg stop 0
}

reload() {
	started || return
	OCF_RESKEY_activation=sr
	export OCF_RESKEY_activation
	echo '31 vxha vxdg ERROR V-80-1-1043 refused by node a: volume vol1 is open' >"$FAKE/fail.activation.sr"
	run vxdg reload-agent 0 && run vxdg monitor 190 "stays shared-write" && rm "$FAKE/fail.activation.sr" &&
		run vxdg reload-agent 0 && run vxdg monitor 0 || return
	OCF_RESKEY_activation=rs run vxdg reload-agent 0 && OCF_RESKEY_activation=rs run vxdg monitor 190 "activation: 'rs'" || return
	echo shared-write >"$FAKE/mode.data"
	run vxdg monitor 1 "activated as shared-write, not as shared-read"
}

reload_passes_through_sr() {
	started || return
	export OCF_RESKEY_activation=ro
	echo '13 vxha vxdg ERROR V-80-1-1050 activation ro conflicts with sw on node b' >"$FAKE/fail.activation.ro"
	(until grep -q activation=sr "$FAKE/calls"; do sleep 0.1; [ $((looks += 1)) -lt 200 ] || exit; done; rm "$FAKE/fail.activation.ro") &
	run vxdg reload-agent 0 && wait && run vxdg monitor 0 && grep -x read-only "$FAKE/mode.data"
}

roles() {
	member
	ln -s /bin/true "$work/node/bin/crm_attribute"
	run vxdg promote 3 || return
	export OCF_RESKEY_activation=ew OCF_RESKEY_CRM_meta_clone_max=3 OCF_RESKEY_CRM_meta_promoted_max=2
	run vxdg start 2 "is for one node" && run vxdg promote 2 "is for one node" || return
	OCF_RESKEY_CRM_meta_promoted_max=1
	run vxdg start 0 && called "vxdg -g data set activation=sr" && recurring && run vxdg monitor 0 &&
		run vxdg promote 0 && called "vxdg -g data set activation=ew" && run vxdg monitor 8 &&
		run vxdg reload-agent 0 && run vxdg monitor 8 && run vxdg demote 0 && run vxdg monitor 0 &&
		run vxdg promote 0 && echo disabled >"$FAKE/groupstate" && run vxdg monitor 191 && rm "$FAKE/groupstate" &&
		run vxdg stop 0 && run vxdg start 0 && run vxdg monitor 0 || return
	echo '20 vxha vxdg ERROR V-80-1-1043 refused by node b' >"$FAKE/fail.activation.ew"
	run vxdg promote 1 "refused by node b" && run vxdg monitor 0
}

activation_refused() {
	member
	echo '13 vxha vxdg ERROR V-80-1-1050 Disk group data: activation sw conflicts with ew on node b' \
		>"$FAKE/fail.activation.sw"
	run vxdg start 1 "activation sw conflicts with ew on node b"
}

deactivated() {
	started || return
	echo off >"$FAKE/mode.data"
	run vxdg monitor 1 "is not activated" || return
	rm "$FAKE/mode.data"
	run vxdg monitor 1 "is not imported" || return
	unset OCF_RESKEY_CRM_meta_interval
	run vxdg monitor 7
}

# It was active before it became a resource: from the first monitor on it is as if start had been here.
taken_over() {
	member
	echo shared-write >"$FAKE/mode.data"
	run vxdg monitor 0 && equal "marks of a probe" "$(ls "$VXHA_RUN_DIR" 2>/dev/null)" "" || return
	recurring
	run vxdg monitor 0 && not_called activation= || return
	echo off >"$FAKE/mode.data"
	run vxdg monitor 1 "is not activated" && run vxdg stop 0 && run vxdg monitor 7
}

disabled() {
	started || return
	echo disabled >"$FAKE/groupstate"
	run vxdg monitor 190 "disk group data is disabled" && OCF_CHECK_LEVEL=10 run vxdg monitor 190 "disk group data is disabled" &&
		not_called activation=off || return
	printf 'state: cluster member\nreconfig: x\n' >"$FAKE/state"
	run vxdg monitor 0 || return
	echo "state: cluster member" >"$FAKE/state"
	rm "$FAKE/groupstate"
	run vxdg monitor 0
}

# A group without volumes is started, too.
disabled_empty() {
	started || return
	echo disabled >"$FAKE/groupstate"
	rm -r "$VXHA_DEVICE_DIR/dsk/data"
	run vxdg monitor 190 "disk group data is disabled"
}

# Pacemaker asks what runs: the volumes tell, as on a node that has just booted.
disabled_probe() {
	started || return
	echo disabled >"$FAKE/groupstate"
	unset OCF_RESKEY_CRM_meta_interval
	run vxdg monitor 190 "disk group data is disabled" || return
	rm -r "$VXHA_DEVICE_DIR/dsk/data"
	run vxdg monitor 7
}

# The read of the monitor is the first to meet the missing disks.
disabled_by_read() {
	started && echo disabled >"$FAKE/verdict" || return
	OCF_CHECK_LEVEL=10 run vxdg monitor 190 "disk group data is disabled"
}

# I/O goes on without vxconfigd, and so does the resource.
without_vxconfigd() {
	started && rm "$FAKE/run.vxconfigd" && run vxdg monitor 190 "vxconfigd is not running" || return
	run vxdg stop 0 && called "vxconfigd -k" && called "vxdg -g data set activation=off" || return
	started && echo '8 timed out' >"$FAKE/fail.list" && run vxdg monitor 190 "not known: timed out" || return
	rm -r "$VXHA_DEVICE_DIR/dsk/data"
	run vxdg monitor 1 "disk group data has no volume here"
}

# The same when it hangs: nobody waits for it, not even one that hangs only now.
mute_vxconfigd() {
	started || return
	OCF_RESKEY_CRM_meta_timeout=30000
	: >"$FAKE/calls"
	: >"$FAKE/mute.vxconfigd"
	run vxdg monitor 190 "vxconfigd (process 4711) does not answer" && not_called "vxdg " || return
	OCF_CHECK_LEVEL=10 run vxdg monitor 190 "vxconfigd (process 4711) does not answer" || return
	rm "$FAKE/mute.vxconfigd"
	echo '8 no answer from vxconfigd: timed out' >"$FAKE/fail.list"
	: >"$FAKE/calls"
	run vxdg monitor 190 "not known: no answer from vxconfigd" || return
	equal "questions" "$(grep -c . "$FAKE/calls")" 1 || return
	rm "$FAKE/fail.list"
	run vxdg monitor 0
}

mute_others() {
	started || return
	OCF_RESKEY_CRM_meta_timeout=12000
	: >"$FAKE/mute.vxclustd"
	run vxdg monitor 0 || return
	: >"$FAKE/mute.vxconfigd"
	run vxdg monitor 190 "vxconfigd (process 4711) does not answer" || return
	: >"$FAKE/mute.vxiod"
	run vxdg monitor 1 "vxiod (process 4711) does not answer" || return
	unset OCF_RESKEY_CRM_meta_interval
	run vxdg monitor 1 "vxiod (process 4711) does not answer"
}

# Said at once: the time-out is longer than the test may take.
mute_start() {
	for daemon in vxiod vxconfigd vxclustd; do
		member
		OCF_RESKEY_CRM_meta_timeout=3600000
		: >"$FAKE/mute.$daemon"
		run vxdg start 1 "cannot be activated: $daemon (process 4711) does not answer" || return
	done
}

# The time-out is longer than the test may take.
hopeless_start() {
	patience=30
	for daemon in vxiod vxclustd; do
		member
		OCF_RESKEY_CRM_meta_timeout=3600000
		rm "$FAKE/run.$daemon" "$FAKE/mode.data"
		echo '20 vxha vxdg ERROR V-80-1-1040 Node a is not in a cluster' >"$FAKE/fail.import"
		run vxdg start 1 "cannot be activated: $daemon is not running" || return
		: >"$FAKE/run.$daemon"
	done
	printf 'state: out of cluster\nreason: user initiated stop\n' >"$FAKE/state"
	run vxdg start 1 "this node is not in the cluster: user initiated stop" || return
	echo "state: cluster member" >"$FAKE/state"
	echo '20 vxha vxdg ERROR V-80-1-1008 Disk group data: import failed: it belongs to cluster other' >"$FAKE/fail.import"
	run vxdg start 1 "is not imported: Disk group data: import failed: it belongs to cluster other"
}

daemon_dies_during_start() {
	member
	patience=30 OCF_RESKEY_CRM_meta_timeout=3600000
	rm "$FAKE/mode.data"
	echo '20 vxha vxdg ERROR V-80-1-1045 Cluster reconfiguration in progress: try again' >"$FAKE/fail.import"
	# shellcheck disable=SC2016 # it is for the other shell
	timeout 30 sh -c 'until grep -qs import "$FAKE/calls"; do sleep 0.1; done; rm "$FAKE/run.vxclustd"' &
	run vxdg start 1 "cannot be activated: vxclustd is not running"
}

# With a token of 30 s a change may take 66 s more. The limit shows in how "timeout" is called.
long_token() {
	member
	ln -s "$here/fake-vx" "$work/node/bin/corosync-cmapctl"
	printf 'runtime.config.totem.%s (u32) = %s\n' token 30000 token_retransmit 7142 consensus 36000 >"$FAKE/cmap"
	# shellcheck disable=SC2016 # it is for the other shell
	printf '#!/bin/sh\necho "timeout $*" >>"$FAKE/calls"\nexec /usr/bin/timeout "$@"\n' >"$work/node/bin/timeout"
	chmod 755 "$work/node/bin/timeout"
	run vxdg start 0 && called "timeout -k 1 96 vxdg -g data set activation=sw" && run vxdg stop 0 || return
	printf 'quorum.device.%s\n' 'model (str) = net' 'sync_timeout (u32) = 9000' >>"$FAKE/cmap"
	run vxdg start 0 && called "timeout -k 1 105 vxdg -g data set activation=sw"
}

by_id() {
	member
	rm "$FAKE/mode.data"
	echo data >"$FAKE/name.7.8.b"
	OCF_RESKEY_dgid=7.8.b
	export OCF_RESKEY_dgid
	run vxdg start 0 && called "vxdg -s -o keepkind import 7.8.b" && not_called "import data" && run vxdg monitor 0 &&
		run vxdg stop 0 && called "vxdg -g data set activation=off" || return
	rm "$FAKE/mode.data"
	echo logs >"$FAKE/name.7.8.b"
	run vxdg start 1 "disk group logs has the id 7.8.b, but this resource is for the group data" || return
	OCF_RESKEY_dgid='-f' run vxdg validate-all 6 "dgid: '-f'"
}

# The other group is an error for every action that would use it, and the stop leaves it alone.
other_id() {
	started || return
	: >"$FAKE/calls"
	OCF_RESKEY_dgid=7.8.b OCF_RESKEY_deport_on_stop=1
	export OCF_RESKEY_dgid OCF_RESKEY_deport_on_stop
	run vxdg reload-agent 0 || return
	for action in monitor start; do
		run vxdg $action 1 "disk group data has the id 1.2.a, but this resource is for the group data with the id 7.8.b" || return
	done
	run vxdg stop 0 && not_called activation= && not_called deport && not_called vxvol
}

# No file can be made below a regular file, not even by root.
run_unwritable() {
	member
	: >"$work/node/file"
	VXHA_RUN_DIR=$work/node/file/run
	run vxdg start 0 || return
	recurring
	run vxdg monitor 0 && OCF_CHECK_LEVEL=10 run vxdg monitor 0 || return
	not_all_start
	run vxdg reload-agent 0 && run vxdg stop 0
}

# One that hangs is replaced, then all is as ever.
mute_stop() {
	started && : >"$FAKE/mute.vxconfigd" && run vxdg stop 0 && called "vxconfigd -k" &&
		called "vxdg -g data set activation=off"
}

# No change is possible, here or because of another node: what vxiod says counts.
stop_by_vxiod() {
	for trouble in mute.vxclustd fail.vxconfigd fail.activation.off; do
		started || return
		OCF_RESKEY_CRM_meta_timeout=14000
		echo '20 vxha vxdg ERROR V-80-1-1043 Disk group data: refused by node b: gave no vote in time' \
			>"$FAKE/$trouble"
		echo "fio (pid 7)" >"$FAKE/open"
		[ $trouble != fail.vxconfigd ] || rm "$FAKE/run.vxconfigd"
		run vxdg stop 1 "open: data/vol1: fio (pid 7)" || return
		case $trouble:$reason in
		fail.vxconfigd:*"vxconfigd did not start: Disk group data: refused"*) ;;
		fail.vxconfigd:*) echo "$reason"; return 1 ;;
		esac
		rm "$FAKE/open"
		run vxdg stop 0 || return
	done
	started || return
	OCF_RESKEY_CRM_meta_timeout=14000
	: >"$FAKE/mute.vxiod"
	run vxdg stop 1 "vxiod does not say which volumes are open"
}

# A group that stays disabled: nothing can be changed, and half of the time is not waited for.
stop_disabled() {
	started || return
	echo disabled >"$FAKE/groupstate"
	echo '20 vxha vxdg ERROR V-80-1-1037 data: not possible in state disabled: too few copies' >"$FAKE/fail.activation.off"
	OCF_RESKEY_CRM_meta_timeout=3600000
	run vxdg stop 0 && equal "tries" "$(grep -c activation=off "$FAKE/calls")" 3
}

# Just started again, vxconfigd does not know the group yet: that is no stop.
stop_too_early() {
	started && mv "$FAKE/mode.data" "$FAKE/later" || return
	(sleep 1 && mv "$FAKE/later" "$FAKE/mode.data") &
	run vxdg stop 0 && called "vxdg -g data set activation=off"
}

without_vxiod() {
	started && rm "$FAKE/run.vxiod" && run vxdg monitor 1 "vxiod is not running" || return
	run vxdg stop 0 && not_called activation=off && run vxdg monitor 7
}

without_vxclustd() {
	started && rm "$FAKE/run.vxclustd" && run vxdg stop 0 && not_called activation=off
}

# test_agent_resource.c has the verdicts themselves.
io_test() {
	started && echo "failed volume v1 of disk group data cannot be read" >"$FAKE/verdict" || return
	: >"$FAKE/calls"
	run vxdg monitor 0 && not_called --read || return
	OCF_CHECK_LEVEL=10 OCF_RESKEY_io_test="v1 v2" run vxdg monitor 1 "volume v1 of disk group data cannot be read" &&
		grep -F -- "--read=v1 v2 " "$FAKE/calls"
}

lost_disk() {
	started && echo "degraded on a disk that no node sees" >"$FAKE/verdict" || return
	OCF_CHECK_LEVEL=10 run vxdg monitor 190 "on a disk that no node sees" && run vxdg stop 0 && run vxdg start 0
}

cut_off() {
	started && echo "cut_off=no data link" >"$FAKE/keys" && echo "failed no data link leads to node a" >"$FAKE/verdict" || return
	run vxdg monitor 1 "no data link leads to node a"
}

# All disks are away, and the start is the first to read.
start_finds_disabled() {
	member
	echo disabled >"$FAKE/verdict"
	run vxdg start 1 "disk group data is disabled"
}

# Others see the disk, this node does not: what depends on the group is better off elsewhere.
start_blind() {
	member
	echo "failed volume v1 of disk group data cannot be read" >"$FAKE/verdict"
	run vxdg start 1 "volume v1 of disk group data cannot be read"
}

degraded() {
	started || return
	echo degraded=no >"$FAKE/keys"
	run vxdg monitor 0 || return
	printf '%s\n' degraded=yes "degraded_text=vol3 (degraded) vol4 (rebuilding)" >"$FAKE/keys"
	run vxdg monitor 190 "less redundancy: vol3 (degraded) vol4 (rebuilding)" &&
		OCF_CHECK_LEVEL=10 run vxdg monitor 190 "less redundancy: vol3"
}

# cibadmin exits with 105 if the CIB has no result of the monitor, and with 102 if it cannot connect.
degraded_at_first() {
	started && echo disabled >"$FAKE/groupstate" || return
	export OCF_RESKEY_CRM_meta_on_node=a
	run vxdg monitor 190 || return
	echo 102 >"$FAKE/fail.cibadmin"
	run vxdg monitor 190 || return
	echo 105 >"$FAKE/fail.cibadmin"
	run vxdg monitor 0 && OCF_RESKEY_CRM_meta_interval=0 run vxdg monitor 190 || return
	ln -s /bin/true "$work/node/bin/crm_attribute"
	export OCF_RESKEY_CRM_meta_promoted_max=1
	run vxdg promote 0 && run vxdg monitor 8 || return
	rm "$FAKE/run.vxiod"
	run vxdg monitor 1
}

# The values of the answer are data, and a parameter that is no name belongs to no disk group.
one_question() {
	started || return
	: >"$FAKE/calls"
	# shellcheck disable=SC2016 # the agent must not expand it
	text='$(false) `false` "a=b" *'
	printf '%s\n' degraded=yes "degraded_text=$text" 'a warning; exit 9' >"$FAKE/keys"
	run vxdg monitor 190 "$text" && equal questions "$(grep -c . "$FAKE/calls")" 1 || return
	unset OCF_RESKEY_CRM_meta_interval
	OCF_RESKEY_diskgroup='' run vxdg monitor 7
}

open_volumes() {
	started || return
	echo '31 vxha vxdg ERROR V-80-1-1043 Disk group data: refused by node b: volume vol1 is open: fio (pid 7)' \
		>"$FAKE/fail.activation.off"
	echo "fio (pid 7)" >"$FAKE/open"
	OCF_RESKEY_CRM_meta_timeout=13000
	run vxdg stop 1 "volume vol1 is open: fio (pid 7)" || return
	[ "$(grep -c activation=off "$FAKE/calls")" -ge 2 ] || return
	OCF_RESKEY_CRM_meta_timeout=60000
	(sleep 1 && rm "$FAKE/fail.activation.off") &
	run vxdg stop 0
}

# The node left the cluster while the stop waited: there is nothing to deactivate any more.
left_meanwhile() {
	started || return
	echo '20 vxha vxdg ERROR V-80-1-1040 Node a is not in a cluster' >"$FAKE/fail.activation.off"
	echo "state: out of cluster" >"$FAKE/state"
	rm -r "$VXHA_DEVICE_DIR/dsk/data"
	run vxdg stop 0
}

not_installed() {
	member
	rm "$work"/node/bin/vx*
	run vxdg monitor 7 && run vxdg stop 0 && run vxdg start 5 "is not installed"
}

validate() {
	member
	run vxdg validate-all 0 || return
	[ ! -e "$FAKE/calls" ] || return
	OCF_RESKEY_diskgroup='' run vxdg validate-all 6 diskgroup || return
	OCF_RESKEY_diskgroup='a/b' run vxdg validate-all 6 diskgroup || return
	OCF_RESKEY_diskgroup=-x run vxdg validate-all 6 diskgroup || return
	OCF_RESKEY_diskgroup=a1234567890123456789012345678901 run vxdg validate-all 6 diskgroup || return
	OCF_RESKEY_activation=rw run vxdg validate-all 6 activation || return
	OCF_RESKEY_activation=ew run vxdg validate-all 0 || return
	OCF_RESKEY_activation=ew OCF_RESKEY_CRM_meta_clone_max=3 run vxdg validate-all 6 "is a clone" || return
	OCF_RESKEY_start_volumes=x run vxdg validate-all 6 start_volumes || return
	OCF_RESKEY_volumes='v1 ../v2' run vxdg validate-all 6 "volumes: '../v2'" || return
	OCF_RESKEY_volumes='*' run vxdg validate-all 6 "volumes: '*'"
}

spellings() {
	member
	OCF_RESKEY_activation=Shared-Read OCF_RESKEY_volumes=' v1,v2, ' OCF_RESKEY_start_volumes=Y run vxdg start 0 &&
		called "vxdg -g data set activation=sr" && called "vxvol -g data start v2"
}

during_installation() {
	member
	run vxdg start 0 && recurring && : >"$FAKE/old" || return
	OCF_RESKEY_CRM_meta_timeout=6000 run vxdg monitor 1 "unknown verb" || return
	(sleep 2 && rm "$FAKE/old") &
	run vxdg monitor 0
}

awaits_devices() {
	member
	echo missing_devices=vol1 >"$FAKE/keys"
	OCF_RESKEY_CRM_meta_timeout=13000 run vxdg start 1 "has no device yet for: vol1" || return
	(sleep 1 && rm "$FAKE/keys") &
	run vxdg start 0
}

unknown_action() {
	member
	run vxdg promote 3 && run vxdg usage 0
}

check "start, monitor, stop, each twice" life
check "imports a group that no node has imported" imports
check "an import that fails says why before the time-out" import_fails
check "a group without any disk is not waited for longer than ten looks" import_hopeless
check "a disabled group is not waited for, and the reason is told" start_disabled
check "a start outlasts the loss of the master" start_loses_master
check "parameters" parameters
check "volumes that are named: all, or the start fails" named_volumes
check "volumes that cannot be started do not keep the others from being used" volumes_left
check "they are tried again by reload and start" volumes_left_again
check "volumes that cannot be asked for are a failure" startall_fails
check "activation=off: imported only" activation_off
check "a new activation mode without a restart" reload
check "... also one that conflicts with the old mode of other nodes" reload_passes_through_sr
check "an activation that is refused" activation_refused
check "deactivated or deported behind our back is a failure" deactivated
check "a group that is active already is taken over" taken_over
check "a disabled group is degraded until it is enabled again" disabled
check "... one without volumes, too" disabled_empty
check "... and for a probe, if its volumes are there" disabled_probe
check "... and if it is disabled by the monitor's own read" disabled_by_read
check "without vxconfigd the group is degraded, and stop starts vxconfigd" without_vxconfigd
check "vxconfigd hangs: degraded, and nobody waits for it" mute_vxconfigd
check "other daemons hang: vxiod is a failure, vxclustd is another resource's" mute_others
check "start says at once who hangs" mute_start
check "a start that cannot succeed fails within seconds" hopeless_start
check "... also if a daemon dies while it waits" daemon_dies_during_start
check "a change may take as much longer as Corosync may stall" long_token
check "dgid: the group is imported by its id" by_id
check "dgid: a group with the name and another id is never served" other_id
check "a run directory that cannot be written fails nothing" run_unwritable
check "stop replaces a vxconfigd that hangs" mute_stop
check "a stop that can change nothing: vxiod says whether it is one" stop_by_vxiod
check "a disk that no node sees fails no node" lost_disk
check "a start fails where volumes cannot be read" start_blind
check "... and when all disks are away" start_finds_disabled
check "the stop of a disabled group that nobody has open" stop_disabled
check "a group that is out of sight is no stopped one" stop_too_early
check "every monitor fails on a node that is cut off" cut_off
check "without vxiod" without_vxiod
check "without vxclustd the gate is shut: stop is done" without_vxclustd
check "the I/O test, at level 10 only" io_test
check "a detached plex is degraded" degraded
check "a monitor is degraded only after Pacemaker has recorded a result of it" degraded_at_first
check "a monitor asks one question" one_question
check "stop waits for open volumes and names who has them open" open_volumes
check "stop after the node has left" left_meanwhile
check "without the programs: not running, not installed" not_installed
check "a promotable clone has exclusive-write while it is promoted" roles
check "a start ends when the devices exist" awaits_devices
check "validate-all" validate
check "values may be spelt in other ways" spellings
check "a monitor waits until the installation has replaced vxclustadm too" during_installation
check "unknown actions" unknown_action
finish
