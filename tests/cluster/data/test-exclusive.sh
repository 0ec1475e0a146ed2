#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=shared seconds=52 cpu=11
#
# An exclusive volume (V46), at three nodes with Pacemaker: one of them at a time has it open.
#
#	data	d1 d2: plexes of vol1	d3 d1: its logs		b writes, loses power; then c writes while b joins
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

# shellcheck disable=SC2034 # writer_start adds to it
WRITERS=''

opens() {	# opens NODE: and reads
	on "$1" dd if="$DEVICE" of=/dev/null bs=4k count=1
}

busy() {	# busy NODE
	output_has 'Device or resource busy' on "$1" sh -c "! dd if=$DEVICE of=/dev/null bs=4k count=1 2>&1"
}

nbd_busy() {	# nbd_busy NODE HOLDER: a client is told who has it
	output_has "node $2: $GROUP/$VOLUME: open by pid [0-9]+ \(stamp\)" \
		on "$1" sh -c "! qemu-img info -f raw '$NBD' 2>&1"
}

is_longer() {	# is_longer FILE BYTES
	[ "$(stat -c %s "$1")" -gt "$2" ]
}

writes() {	# writes NODE: acknowledged ones become more than they are
	local journal=$WORK/journal.$1-own before
	before=$(stat -c %s "$journal" 2>/dev/null || echo 0)
	wait_for 20 "$1 writes" is_longer "$journal" $((before + 4096))
}

exclusive_is() {	# exclusive_is on|off: on every node
	local n
	for n in $NODES; do
		on "$n" vxprint -g "$GROUP" -l "$VOLUME" | grep -q "exclusive=$1 " || return 1
	done
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume

# ---- it becomes exclusive while one node has it open (V236) ----
writer_start b b-own --from 0 --count 10000
writer_start a a-own --from 20000 --count 1000
writes b
writes a
check "not while two have it open; the message says where and by whom" \
	output_has "refused by node [ab]: volume $VOLUME is open: stamp \(pid [0-9]+\); another node uses it too" \
	on c sh -c "! vxvol -g $GROUP set exclusive=on $VOLUME 2>&1"
check "... nor is it said to be possible" not on a vxvol -g "$GROUP" -n set exclusive=on "$VOLUME"
writers_stop a
wait_for 10 "with one user it becomes exclusive" on c vxvol -g "$GROUP" set exclusive=on "$VOLUME"
wait_for 5 "all nodes know it" exclusive_is on

# ---- one node at a time ----
writes b
check "another process of b opens it" opens b
check "a does not" busy a
check "a may look, as its monitor does" on a dd if="$DEVICE" of=/dev/null bs=4k count=1 iflag=direct,nonblock
check "c does not, by NBD" nbd_busy c b
writers_stop b
wait_for 5 "a opens it when b has closed it" opens a
wait_for 5 "c does, by NBD" on c qemu-img info -f raw "$NBD"

check "vxiod of c does not answer" lab pause c vxiod
check_is "a process that waits for it is killed" 137 \
	"$(on a timeout 20 sh -c "timeout -s KILL 1 dd if=$DEVICE of=/dev/null bs=4k count=1 2>/dev/null; echo \$?")"
check "an NBD client waits, too, and goes away" not on a timeout 1 qemu-img info -f raw "$NBD"
check "vxiod of c goes on" lab cont c vxiod
wait_for 5 "b opens it" opens b

# ---- its node is lost ----
writer_start b b-own --from 0 --count 10000
writes b
lab autoboot off
fences=$(fenced_count "$(master_node)" b)
inject "node b loses power" lab crash b
check "c waits, and opens it" opens c
check "... after b was fenced" fenced_more_than "$(master_node)" b "$fences"
wait_writers b
writer_start c c-own --from 10000 --count 10000
writes c
check "a does not open it" busy a

# ---- a node joins ----
story_all_back
writes c
check "b does not open it" busy b
check "a does not, by NBD" nbd_busy a c
check "it is for all nodes again, while c has it open" on b vxvol -g "$GROUP" set exclusive=off "$VOLUME"
wait_for 5 "all nodes know it" exclusive_is off
check "a opens it" opens a
check "b opens it" opens b
writes c
writers_stop c
check "every acknowledged write is there, of b and of c" stamps_good a
wait_for 60 "the mirrors are in sync" volume_synced
check "... and equal on the disks" plexes_equal
for node in $NODES; do
	check "no daemon of $node met an impossible state" on "$node" sh -c '! ls /var/lib/vxha/*.blackbox'
done
