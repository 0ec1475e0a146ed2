#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=352 cpu=75
#
# A daemon of one node hangs (SIGSTOP), at three nodes with Pacemaker and the disk group as a resource:
#	- vxconfigd: the resources are degraded, I/O goes on, nobody is fenced; nor when the node stops meanwhile, nor is
#	  another one that stops meanwhile
#	- vxclustd: vxiod kills it, and the node is restarted or fenced; the others go on
#	- vxiod: the resource says so, vxclustd kills it, and the node comes back; the others go on
#	- vxiod, while Pacemaker looks away (maintenance), and another node dies: vxclustd kills it, and its node leaves
#	  without a fencing
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

says() {	# says NODE RESOURCE REGEX
	failed_operations "$(others_of "$1" | head -n 1)" | tee /dev/stderr | grep -E "$2 .*on $1 .*$3" >/dev/null
}

degraded() {	# degraded NODE RESOURCE
	says "$1" "$2" "OCF_DEGRADED.*vxconfigd \\(process [0-9]+\\) does not answer"
}

stopped_on() {	# the resources of NODE, and no others, are stopped
	local status
	status=$(on "$(others_of "$1" | head -n 1)" crm_mon -1 --exclude=all --include=resources)
	echo "$status"
	[ "$(grep -cF "Started: [ $(others_of "$1" | xargs) ]" <<<"$status")" = 2 ] && ! grep -E 'FAILED|Stopping' <<<"$status"
}

stopped_on_at_least() {
	! on a crm_mon -1 --exclude=all --include=resources | grep -E "(Started|Stopping).* $1( |$)|FAILED"
}

not_fenced() {
	check_is "nobody was fenced" "$FENCED" "$(fenced_sum)"
}

configd_hangs() {
	local node=$1 other fences
	FENCED=$(fenced_sum)
	writers_start
	wait_for 30 "all six writers have acknowledged writes" writers_acked
	inject "vxconfigd of $node hangs" lab pause "$node" vxconfigd
	wait_for 60 "the group's resource is degraded" degraded "$node" vxdg-data
	wait_for 60 "the node's resource is degraded" degraded "$node" vxclust
	check "no resource is restarted" resources_started a
	# shellcheck disable=SC2086
	wait_for 15 "all writers make progress" writers_grow $NODES
	check "vxconfigd of $node goes on" lab cont "$node" vxconfigd
	wait_for 60 "nothing is degraded any more" not says "$node" vx DEGRADED
	check "all resources are started" resources_started a
	# shellcheck disable=SC2086
	writers_stop $NODES
	not_fenced

	inject "vxconfigd of $node hangs again" lab pause "$node" vxconfigd
	check "node $node goes to standby" set_standby a "$node" on
	wait_for 150 "its resources are stopped" stopped_on "$node"
	check "... and comes back" set_standby a "$node" off
	wait_for 150 "all resources are started" resources_started a
	not_fenced

	other=$(slave_nodes | grep -vx "$node" | head -n 1)
	fences=$(fenced_count a "$other")
	CLUSTD=$(daemon_pid "$node" vxclustd) CONFIGD=$(daemon_pid "$node" vxconfigd)
	inject "vxconfigd of $node hangs once more" lab pause "$node" vxconfigd
	check "node $other goes to standby" set_standby a "$other" on
	wait_for 150 "its resources are stopped" stopped_on_at_least "$other"
	check_is "it was not fenced for what hangs on $node" "$fences" "$(fenced_count a "$other")"
	wait_for 60 "no change of membership waits for $node: its vxconfigd is replaced" configd_is_new "$node"
	check_is "... and it stays a member" "$CLUSTD" "$(daemon_pid "$node" vxclustd)"
	check "node $other comes back" set_standby a "$other" off
	wait_for 150 "all nodes are members, with group and device" all_nodes_serve
	wait_for 60 "all resources are started" resources_started a
}

configd_is_new() {
	local pid
	pid=$(daemon_pid "$1" vxconfigd) && [ -n "$pid" ] && [ "$pid" != "$CONFIGD" ] && is_member "$1"
}

# The daemon that hangs is killed, and its node leaves and comes back.
fatal_hang() {
	local daemon=$1 node=$2 other mark
	other=$(others_of "$node" | head -n 1)
	mark=$(log_mark "$other" vxha/vxclustd.log)
	writers_start
	wait_for 30 "all six writers have acknowledged writes" writers_acked
	inject "$daemon of $node hangs" lab pause "$node" "$daemon"
	if [ "$daemon" = vxclustd ]; then
		wait_for 50 "the others go on without its old self (R29)" logged_after "$mark" "node=$node left: lost"
		check "its vxiod has said why" output_has 'has not answered for [0-9]+ s: vxiod kills it' lab logs "$node"
	else
		# The monitor may come before or after vxclustd has killed it.
		wait_for 60 "the resource names it" says "$node" vxclust "vxiod (\\(process [0-9]+\\) does not answer|is not running)"
		wait_for 60 "the others go on without its old self (R56)" logged_after "$mark" "node=$node left: aborted"
		check "its vxclustd has said why" output_has 'vxiod .* hangs: no word for 20 s; killing it' lab logs "$node"
	fi
	wait_writers "$node"
	# shellcheck disable=SC2046
	wait_for 60 "the others' writers make progress" writers_grow $(others_of "$node")
	# shellcheck disable=SC2046
	writers_stop $(others_of "$node")
	wait_for 150 "all nodes are members again" all_members
	wait_for 150 "all resources are started" resources_started "$other"
	wait_for 60 "the resync is finished" volume_synced
	check "every acknowledged write is there" stamps_good "$other"
}

# The others wait for the stop of a node whose vxiod hangs.
hang_and_loss() {
	local node=$1 dead=$2 other fences mark
	other=$(others_of "$node" | grep -vx "$dead")
	fences=$(fenced_count "$other" "$node")
	mark=$(log_mark "$node" vxha/vxclustd.log)
	check "Pacemaker is in maintenance mode" set_maintenance "$other" true
	writers_start
	wait_for 30 "all six writers have acknowledged writes" writers_acked
	inject "vxiod of $node hangs" lab pause "$node" vxiod
	check "node $dead loses its power" lab crash "$dead"
	wait_for 60 "node $node kills it" logged_after "$mark" "vxiod .* hangs: no word for 20 s"
	wait_for 20 "... and leaves" logged_after "$mark" "node=$node is out of the cluster: .*vxiod was lost"
	check "... before a step has timed out" not logged_after "$mark" "vxiod makes no progress"
	wait_writers "$node" "$dead"
	wait_for 150 "the writers of $other make progress" writers_grow "$other"
	writers_stop "$other"
	check_is "node $node was not fenced" "$fences" "$(fenced_count "$other" "$node")"
	check "the maintenance ends" set_maintenance "$other" false
	wait_for 150 "all nodes are members again" all_members
	wait_for 150 "all resources are started" resources_started "$other"
	wait_for 60 "the resync is finished" volume_synced
	check "every acknowledged write is there" stamps_good "$other"
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
check "the group becomes a resource" on a sh "$TREE/crm-examples/10-vxclust-demo.pcs.sh" data
wait_for 60 "all resources are started" resources_started a
check "a stop that cannot succeed shall not take two minutes" on a pcs resource update vxdg-data op stop timeout=50s
wait_for 60 "all resources are started again" resources_started a
configd_hangs "$(slave_nodes | tail -n 1)"
fatal_hang vxclustd "$(slave_nodes | head -n 1)"
fatal_hang vxiod "$(slave_nodes | head -n 1)"
slaves=$(slave_nodes)
hang_and_loss "$(head -n 1 <<<"$slaves")" "$(tail -n 1 <<<"$slaves")"
