#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=65
#
# Mirrors heal without a command (V77 to V79). A disk that was only away gets the changed regions, and one that was set back
# gets a full copy. A disk that flaps has to wait, an administrator's detach holds, and a dead disk is replaced.
#
#	data	d1 d2: the mirrors and logs of vol1	d3: full	d4: joins late
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b"

start_node() {
	daemons_start "$1" && on "$1" vxclustadm startnode
}

write_mib() {	# write_mib NODE OFFSET: one MiB of new data
	on "$1" dd if=/dev/urandom of="$DEVICE" bs=1M seek="$2" count=1 iflag=fullblock oflag=direct conv=notrunc,fsync
}

redundancy_is() {
	output_has "^$VOLUME +$1 " on b vxinfo -g "$GROUP" -r
}

has_proof() {	# has_proof PLEX
	output_has 'flags:.* heartbeat' on b vxprint -g "$GROUP" -l "$1"
}

logged() {	# logged COUNT TEXT: so often in the master's log
	[ "$(on "$master" grep -c -e "$2" /var/log/vxha/vxconfigd.log)" = "$1" ]
}

last_copy_is() {	# last_copy_is JQ: of the regions that the last resync copied
	local regions
	regions=$(on "$master" sed -n 's/.* synchronised: \([0-9]*\) of \([0-9]*\) regions.*/{"copied":\1,"all":\2}/p' \
		/var/log/vxha/vxconfigd.log | tail -n 1)
	echo "$regions"
	json_is "$1" <<<"$regions"
}

heartbeats_of() {	# heartbeats_of DISK: the count in block 6
	on a dd if="/dev/vxdisk/$1" bs=4k skip=6 count=1 iflag=direct status=none | od -An -tu8 -j24 -N8
}

beats_on() {	# beats_on DISK COUNT: the disk gets so many more heartbeats
	local from
	from=$(heartbeats_of "$1")
	wait_for 30 "$1 gets heartbeats" eval "[ \$(heartbeats_of $1) -ge $((from + $2)) ]"
}

setting relocation_delay_s 6 # the shipped delay is ten minutes
lab_start 2 --disks 4 --size 128
for node in $NODES; do
	check "node $node starts" start_node "$node"
done
wait_for 30 "both are members" settled 2 a b
master=$(master_node) slave=$(slave_nodes)
check "a group and a mirrored volume" on a sh -c "vxdisk setup d1 d2 d3 d4 && vxdg -s init $GROUP d1=d1 d2=d2 d3=d3 &&
	vxassist -g $GROUP make filler 96m d3 && vxassist -g $GROUP make $VOLUME 32m layout=mirror logtype=drl d1 d2"
for node in $NODES; do
	check "node $node activates the group" on "$node" vxdg -g "$GROUP" set activation=sw
done
wait_for 30 "the mirrors are in sync" volume_synced
check "vxinfo says so" redundancy_is full

echo "# a disk is away from all nodes"
beats_on d2 3
check "node b writes" write_mib b 1
check "d2 fails" lab_everywhere disk-fail d2
check "node a writes" write_mib a 5
wait_for 30 "the records have a proof for its plex" has_proof vol1-02
check "vxinfo warns, and keeps its columns" output_has '^vol1 +fsgen +Started$' on b sh -c \
	"vxinfo -g $GROUP 2>/tmp/warning && grep -q 'Volume vol1: is degraded: 1 of 2 mirrors' /tmp/warning"
check "the log warns" daemon_logged "$slave" vxconfigd 'vol=vol1 redundancy=degraded'
check "vxreattach names the missing disk" fails_with 'vol1-02: cannot be reattached: .* cannot access disk d2' b vxreattach -c d2
check "d2 is back" lab_everywhere disk-heal d2
wait_for 30 "the volume heals" redundancy_is full
check "only the changes were copied" last_copy_is '.copied >= 4 and .copied <= 8'
check "the mirrors are equal" plexes_equal

echo "# a disk is set back while it is away"
check "a snapshot of d1 is taken" on a dd if=/dev/vxdisk/d1 of="$WORK/snapshot" bs=1M count=66 iflag=direct conv=sparse
check "node b writes" write_mib b 9
wait_for 30 "the log forgets that write" no_marks b "$VOLUME"
check "d1 fails" lab_everywhere disk-fail d1
wait_for 30 "the records have a proof for its plex" has_proof vol1-01
check "node $slave reaches d1" lab disk-heal "$slave" d1
check "... and sets it back" on "$slave" dd if="$WORK/snapshot" of=/dev/vxdisk/d1 bs=1M oflag=direct conv=notrunc
check "nothing is attached while the master lacks the disk" redundancy_is degraded
check "the master reaches d1" lab disk-heal "$master" d1
wait_for 30 "the volume heals" redundancy_is full
check "the mirrors are equal" plexes_equal
check "everything was copied" last_copy_is '.copied == .all'

echo "# the path of one node flaps"
beats_on d2 3
check "node $slave loses d2" lab disk-fail "$slave" d2
check "... and writes" write_mib "$slave" 13
wait_for 30 "the records have a proof" has_proof vol1-02
check "its path is back" lab disk-heal "$slave" d2
wait_for 30 "the master backs off" logged 1 'the last reattach on disk d2 did not last'
check "vxreattach refuses an unknown disk" fails_with 'd9: neither a disk' b vxreattach d2 d9
check "-c names the disk" output_has "^$GROUP d2\$" on b vxreattach -c d2
check "a dry run tells what would be copied" output_has 'vol1-02: only the changed regions' on b vxreattach --dry-run
check "neither has attached anything" redundancy_is degraded

echo "# an administrator's detach holds"
check "the failed mirror is detached by command" on b vxplex -g "$GROUP" det vol1-02
check "vxreattach attaches the log" output_has 'vol1-04: the log' on b vxreattach -br
check "... and not the mirror" plex_is_detached vol1-02
check "vxrecover attaches that" on b vxrecover -g "$GROUP"
wait_for 30 "the volume is whole" redundancy_is full
check "only the changes were copied" last_copy_is '.copied < .all'
check "the mirrors are equal" plexes_equal

echo "# a disk stays dead"
wait_for 30 "three disks hold the configuration" copies_online "$GROUP" 3
refusal='hot relocation is not possible.*vol1-02'
before=$(on "$master" grep -c "$refusal" /var/log/vxha/vxconfigd.log || true)
check "d2 fails for good" lab_everywhere disk-fail d2
wait_for 40 "the master says why it cannot relocate" logged $((before + 1)) "$refusal"
beats_on d1 4
check "it says so once" logged $((before + 1)) "$refusal"
check "node $slave becomes the master" on a vxclustadm setmaster "$slave"
wait_for 30 "it has taken over" eval "settled 2 a b && role_is $slave MASTER"
master=$slave
wait_for 40 "it finds no space either" logged 1 'hot relocation is not possible'
check "a disk joins the group" on a vxdg -g "$GROUP" adddisk d4=d4
wait_for 40 "the volume is rebuilt" redundancy_is full
check "the log says where" daemon_logged "$master" vxconfigd 'plex=vol1-02: subdisk d4-0. on disk d4 replaces one of disk d2'
check "the mirrors are equal" plexes_equal
