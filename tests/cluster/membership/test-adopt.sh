#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=58 cpu=25
#
# A disk group in use becomes a resource, as crm-examples/ does it with pcs and with crmsh: Pacemaker takes it over as it
# runs. Nothing is stopped or started, all nodes write all the time, nobody is fenced.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
EXAMPLES=$TREE/crm-examples

started() {	# on all nodes, and watched from now on
	local status
	status=$(operations | grep -c '^monitor 20000 0 ')
	operations
	[ "$status" = 3 ]
}

known_to_pacemaker() {
	operations | grep .
}

adopted() {	# adopted TOOL COMMAND...
	local tool=$1 fenced
	shift
	fenced=$(fenced_sum)
	writers_start
	wait_for 30 "all six writers have acknowledged writes" writers_acked
	check "$tool: the group becomes a resource" on a "$@"
	wait_for 60 "$tool: it is started on all nodes" started
	check "$tool: nothing was stopped for that" only_monitors_ran
	# shellcheck disable=SC2086
	check "$tool: all six writers go on" writers_grow $NODES
	# shellcheck disable=SC2086
	writers_stop $NODES
	check "$tool: every acknowledged write is there" stamps_good b
	check_is "$tool: nobody was fenced" "$fenced" "$(fenced_sum)"
}

activated() {	# by hand, on all nodes
	local n
	for n in $NODES; do
		on "$n" vxdg -g "$GROUP" set activation=sw || return 1
	done
}

lab_start 3 --pacemaker --disks 3
story_need volume
adopted pcs sh "$EXAMPLES/10-vxclust-demo.pcs.sh" "$GROUP"

check "the resource is removed, which stops the group" on a pcs resource delete "vxdg-$GROUP"
wait_for 60 "Pacemaker forgets it" not known_to_pacemaker
check "the group is active once more" activated
wait_for 30 "the device is there" device_there
adopted crmsh crm -F configure load update "$EXAMPLES/10-vxclust-demo.group.crm"
