#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=25 cpu=11
#
# A member sees no disk of a group any more, and the other members lose half of its copies. A new view leaves these copies
# out (D22), and the next one, for a joiner, the plexes beside them (T14). The member knows what that makes of the
# configuration that it runs, and stays, with all its other groups (T10).
#
#	pair	d1 d2: its copies and the plexes of v		data	d3 d4: another group
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

pair_is() {	# pair_is NODE...: enabled there, one content everywhere
	local n
	for n in "$@"; do
		output_has "^pair +enabled,shared" on "$n" vxdg list || return 1
	done
	GROUP=pair same_print "$@"
}

stayed() {	# stayed NODE: it never left
	on "$1" sh -c '! grep "aborts\|is out of the cluster" /var/log/vxha/vxclustd.log'
}

lab_start 3 --pacemaker --disks 4 --size 128
story_need cluster
check "disks are set up" on a sh -c 'for d in d1 d2 d3 d4; do vxdisk setup $d || exit 1; done'
check "a group of two disks" on a vxdg -s init pair d1=d1 d2=d2
check "a mirror on them" on a vxassist -g pair make v 20m layout=mirror
check "another group" on a vxdg -s init data d3=d3 d4=d4 newvolumes=shared
check "a volume of it" on a vxassist -g data make vol1 20m
master=$(master_node)
blind=$(slave_nodes | head -n 1) leaver=$(slave_nodes | tail -n 1)
wait_for 60 "devices and mirrors are ready" eval 'device_there && GROUP=pair VOLUME=v volume_synced'
check "the other volume is open on $blind" on "$blind" sh -c "exec 9<>/dev/vx/rdsk/data/vol1; sleep 600 >/dev/null 2>&1 & echo \$! >/tmp/opener"
inject "$blind loses its path to d1" lab disk-fail "$blind" d1
check "d2 fails everywhere" lab_everywhere disk-fail d2
check "node $leaver leaves: a new view" set_standby "$master" "$leaver" on
wait_for 60 "it runs" runs_with 2 "$master" "$blind"
check "its copies are half of those before" copies_online pair 1
check "$blind runs the same configuration" pair_is "$master" "$blind"
check "it writes to its other group" on "$blind" dd if=/dev/zero of=/dev/vx/rdsk/data/vol1 bs=64k count=4 oflag=direct conv=notrunc
check "node $leaver comes again: plexes on d2 are detached for it" set_standby "$master" "$leaver" off
wait_for 60 "all nodes run the same configuration" pair_is a b c
check "a plex is detached" output_has "^pl +v-0[12] +.*IOFAIL" on "$blind" vxprint -g pair -ht
check "$blind was a member all the time" stayed "$blind"

check "the disks are back" eval 'lab disk-heal $blind d1 && lab_everywhere disk-heal d2'
check "a new view finds them" on "$master" vxclustadm setmaster "$blind"
wait_for 20 "d2 has its copy again" copies_online pair 2
