#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=shared seconds=41 cpu=8
#
# A disk is dead for all nodes, and a volume without a mirror is on it, started. A node that is booted meanwhile joins all
# the same (V48): there, too, only that volume fails. When the disk is back everything goes on, and nobody types a word.
#
#	mixed	d1 d3 d4: a mirror, its log, copies	d2: single, a volume of one plex, and a copy
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

same_for_all() {	# the pattern is read by every node
	local n
	for n in $NODES; do
		test "$(checksum_of "$n" /dev/vx/rdsk/mixed/single 1)" = "$pattern" || return 1
	done
}

write_to() {	# write_to NODE VOLUME
	on "$1" timeout 50 dd if=/dev/urandom "of=/dev/vx/rdsk/mixed/$2" bs=64k count=16 oflag=direct conv=notrunc
}

lab_start 3 --pacemaker --disks 4 --size 128
story_need cluster
check "disks are set up" on a sh -c 'for d in d1 d2 d3 d4; do vxdisk setup $d || exit 1; done'
check "a group" on a vxdg -s init mixed nconfig=all d1=d1 d2=d2 d3=d3 d4=d4
check "a volume of one plex" on a vxassist -g mixed make single 10m d2
check "a mirror" on b vxassist -g mixed make safe 20m layout=mirror logtype=drl d1 d3 d4
wait_for 30 "their devices are there" eval '(for n in $NODES; do on $n test -f /dev/vx/rdsk/mixed/single -a -f /dev/vx/rdsk/mixed/safe || exit 1; done)'
check "something is written" write_to a single
pattern=$(checksum_of a /dev/vx/rdsk/mixed/single 1)

victim=$(slave_nodes | tail -n 1)
inject "d2 fails everywhere" lab_everywhere disk-fail d2
check "its volume fails" not write_to a single
check "node $victim loses power" lab crash "$victim"
wait_for 150 "it is a member again" settled 3 a b c
wait_for 30 "it has the device of the mirror" on "$victim" test -f /dev/vx/rdsk/mixed/safe
check "... and writes there" write_to "$victim" safe
check "it has that of the failed volume, too" on "$victim" test -f /dev/vx/rdsk/mixed/single
check "... which fails as on all nodes" output_has 'Input/output error' on "$victim" sh -c '! dd if=/dev/vx/rdsk/mixed/single of=/dev/null bs=64k count=1 iflag=direct 2>&1'
check "its log names the disk" on "$victim" grep 'dg=mixed disk=d2 is not seen on this node' /var/log/vxha/vxiod.log
wait_for 30 "the others have the configuration without d2" copies_online mixed 3

check "d2 is back" lab_everywhere disk-heal d2
wait_for 40 "all nodes read what was written" same_for_all
check "node $victim writes there" write_to "$victim" single
wait_for 40 "d2 has its copy of the configuration again" copies_online mixed 4
for n in $NODES; do
	check "no daemon of $n met an impossible state" on "$n" sh -c '! ls /var/lib/vxha/*.blackbox'
done
