#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=shared seconds=20 cpu=6
#
# vxdctl audit, at three nodes: who tried to destroy the disk group?
#	- what no group keeps is found from every node: refused changes, a destroyed group, setmaster, upgrade, setup
#	- it outlives the daemons; a node that hangs is named
#	- questions and dry runs are not in it
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

tells() {	# tells REGEX NODE [GROUP]
	output_has "^20[-0-9]+ [0-9:]+ $1" on "$2" vxdctl ${3:+-g "$3"} audit
}

entries() {	# ... of this command, in the JSON of a node
	on "$1" vxdctl audit --json | jq --arg command "$2" '[.changes[] | select(.command == $command)] | length'
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
first=$(master_node)
read -r second third <<<"$(slave_nodes | tr '\n' ' ')"
D4=$(on "$first" vxdisk -q list | awk '/online invalid/ { print $1 }' | head -n 1)

on "$first" sh -c "exec sleep 1000 <$DEVICE" &
wait_for 10 "the volume is open on $first" output_has "\(pid" on "$first" vxclustadm volumes
check "a slave tries to destroy the group" on "$second" sh -c "! vxdg destroy $GROUP"
wait_for 5 "another node knows who, and why it was refused" \
	tells "$GROUP +aborted +$second +root +[0-9]+ vxdg destroy $GROUP  # .*$first.*open" "$third" "$GROUP"
check "a dry run" on "$second" sh -c "! vxdg --dry-run destroy $GROUP"
check "a question" on "$second" vxdg list
check_is "... are not kept" 0 "$(on "$third" vxdctl audit --json | jq '[.changes[].command | select(test("dry-run|vxdg list"))] | length')"

check "a disk is prepared on $third" on "$third" vxdisk setup "$D4"
check "another group is made and destroyed" on "$third" sh -c "vxdg -s init other o1=$D4 && vxdg destroy other"
wait_for 5 "who did it is known, though the group is gone" tells "other +committed +$third +root +[0-9]+ vxdg destroy other$" "$first" other
check "... and who wrote on the disk" tells "- +done +$third +root +[0-9]+ vxdisk setup $D4$" "$first"
check_is "... which was no transaction, and has no id" 0 \
	"$(on "$first" vxdctl audit --json | jq '[.changes[] | select(.outcome == "done") | .transaction | length] | add')"
check "a node changes its activation" on "$third" vxdg -g "$GROUP" set activation=sr
wait_for 5 "... that is kept" tells "$GROUP +committed +$third .* activation=sr$" "$first"
check "a group that never was is unknown" output_has "V-80-1-1002" on "$first" sh -c '! vxdctl -g nosuch audit 2>&1'
check "a change that was made is there once" [ "$(entries "$first" "$(on "$first" vxdctl -g "$GROUP" audit --json | jq -r '.changes[0].command')")" = 1 ]

check "nobody is made master" on "$second" sh -c '! vxclustadm setmaster nobody'
check "$third is made master" on "$second" vxclustadm setmaster "$third"
check "the protocol is raised" on "$second" vxdctl upgrade
wait_for 5 "the refused setmaster is kept" tells "- +failed +$second +root +[0-9]+ vxclustadm setmaster nobody  # the cluster has no such node" "$first"
check "... and the other one" tells "- +done +$second +root +[0-9]+ vxclustadm setmaster $third$" "$first"
check "... and the upgrade" tells "- +done +$second +root +[0-9]+ vxdctl upgrade$" "$first"

check "vxconfigd of $second is stopped" on "$second" vxdctl stop
check "... and started" on "$second" vxconfigd
wait_for 20 "it still knows" tells "$GROUP +aborted +$second .* vxdg destroy $GROUP  # " "$first"
check "... also who stopped it" tells "- +done +$second +root +[0-9]+ vxdctl stop$" "$first"
check "the oldest comes first" on "$first" sh -c "vxdctl audit --json | jq -e '[.changes[].time_ms] | . == sort'"
inject "vxconfigd of $second hangs" lab pause "$second" vxconfigd
check "it is named, the others tell what they keep" output_has "WARNING V-80-1-1125 Node $second: no report" \
	on "$first" sh -c 'vxdctl audit 2>&1'
check "it goes on" lab cont "$second" vxconfigd
