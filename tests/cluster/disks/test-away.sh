#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=200 cpu=38
#
# The disks of a group that is a resource, as crm-examples/ makes it, are away from all nodes for a while. The group is
# disabled, and its resource degraded: Pacemaker stops nothing, fences nobody, and needs no cleanup when they are back.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

monitored() {	# monitored EXIT-CODE: so the monitor ended on each node once
	operations | tee /dev/stderr | awk -v want="$1" '$1 == "monitor" && $2 == 20000 && $3 == want { n++ } END { exit n != 3 }'
}

agent_says() {	# agent_says TEXT: of the monitor that reads, on each node
	local n
	for n in $NODES; do
		output_has "$1" on "$n" sh -c "OCF_CHECK_LEVEL=10 crm_resource --force-check -r vxdg-$GROUP 2>&1 || true" || return 1
	done
}

change_waits_for_disks() {	# change_waits_for_disks NODE: who types one is told so, and does not wait
	local status=0
	OUT=$(change "$1" "nobody is there" 2>&1) || status=$?
	echo "$OUT"
	# The master's own probe of the disks may come first. tests/lifesim/scripts/cases/change-without-copies.life has each order.
	[[ $status:$OUT == 6:*"not stored on enough disks: "* || $status:$OUT == 20:*"not possible in state disabled: "* ]] &&
		grep -q "1 of 3 configuration copies" <<<"$OUT"
}

lived_through_looks() {	# a look each 10 s
	local n
	for n in $NODES; do
		[ "$(on "$n" sh -c 'ps -o etimes= -p "$(pidof vxconfigd)"')" -ge 12 ] || return 1
	done
}

runs_everywhere() {
	on a crm_mon -1 | tee /dev/stderr | grep -A 1 -F "Clone Set: vxdg-$GROUP-clone" | grep -qF "Started: [ $NODES ]"
}

lab_start 3 --pacemaker --disks 3
story_need volume
check "the group becomes a resource" on a sh "$TREE/crm-examples/10-vxclust-demo.pcs.sh" "$GROUP"
wait_for 90 "it runs on all nodes" monitored 0
fenced=$(fenced_sum)
check "the volume is open on b" on b sh -c "exec 9<>$DEVICE; sleep 600 >/dev/null 2>&1 & echo \$! >/tmp/opener"

inject "two of three disks fail on all nodes" fail_at_once d3 d1
check "a change is not possible, and the reason is told" change_waits_for_disks c
wait_for 30 "the group is disabled on all nodes" group_is disabled
inject "the last disk fails, too" lab_everywhere disk-fail d2
wait_for 60 "its resource is degraded on all nodes" monitored 190
check "... also when volumes are read" agent_says "returned 190 .*disk group $GROUP is disabled"
check "it runs on all nodes" runs_everywhere
check "... and says why" output_has "disk group $GROUP is disabled" on a crm_mon -1

check "the disks are back" lab_everywhere disk-heal d1 d2 d3
wait_for 40 "the group is enabled by itself" group_enabled
wait_for 40 "its resource is well on all nodes" agent_says "returned 0 "

inject "all disks fail, and nobody changes anything" lab_everywhere disk-fail d1 d2 d3
check "the monitor that reads notices it" agent_says "returned 190 .*disk group $GROUP is disabled"
check "the group is disabled on all nodes" group_is disabled
check "vxconfigd is killed on all nodes" lab_everywhere kill vxconfigd
wait_for 60 "it runs again, and goes on to run while it looks for the disks" lived_through_looks
wait_for 20 "the group is disabled on all nodes" group_is disabled
check "the disks are back" lab_everywhere disk-heal d1 d2 d3
wait_for 40 "the group is enabled by itself" group_enabled
wait_for 40 "its resource is well on all nodes" agent_says "returned 0 "
check "it runs on all nodes" runs_everywhere
check "nothing was stopped or started" only_monitors_ran
check_is "nobody was fenced" "$fenced" "$(fenced_sum)"
check "the volume was open all the time" on b sh -c "ls -l /proc/\$(cat /tmp/opener)/fd | grep -F $DEVICE"
check "a change is made" change c "as before"
check "all nodes read" on b dd if="$DEVICE" of=/dev/null bs=64k count=16 iflag=direct
for n in $NODES; do
	check "no daemon of $n met an impossible state" on "$n" sh -c '! ls /var/lib/vxha/*.blackbox'
done

# ---- one disk is dead for all, under a volume without a mirror ----

check "a volume of one plex, on d3" on a vxassist -g "$GROUP" make single 10m d3
check "all nodes read it" agent_says "returned 0 "
inject "d3 fails on all nodes" lab_everywhere disk-fail d3
check "its volume cannot be read, which is no failure of a node" agent_says "returned 190 .*has unreadable volumes .*: single"
check "nothing was stopped or started" only_monitors_ran
check_is "nobody was fenced" "$fenced" "$(fenced_sum)"
wait_for 30 "the log that vol1 has there is detached, unused as it is (V58)" \
	output_has "^pl $VOLUME-03 .*DETACHED" on a vxprint -g "$GROUP" -ht
check "... and removed" on a vxplex -g "$GROUP" -o rm dis "$VOLUME-03"

# ---- the disks come later than the nodes, as after a power cut ----

inject "the other disks fail, too" lab_everywhere disk-fail d1 d2
for n in $NODES; do
	check "node $n loses power" lab crash "$n"
done
check "all boot" story_boot_all
wait_for 150 "they are members again" all_members
wait_for 60 "the resource could not be started" output_has "vxdg-$GROUP .*start.*is not imported" on a crm_mon -1
check "the disks are there" lab_everywhere disk-heal d1 d2 d3
wait_for 180 "it is started again without a word" runs_everywhere
wait_for 20 "all nodes have the volume" device_there
