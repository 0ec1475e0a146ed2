#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=21 cpu=4
#
# Mirrors heal without a command (V77 to V79). A disk that was only away gets the changed regions.
# tests/lifesim/scripts/cases/self-healing.life has the disks that are rolled back, flap or stay dead, and an administrator's detach.
#
#	data	d1 d2: the mirrors and logs of vol1	d3: full	d4: in no group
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

last_copy_is() {	# last_copy_is JQ: of the regions that the last resync copied; a repeated report says 0
	local regions
	regions=$(on "$master" sed -n 's/.* synchronised: \([1-9][0-9]*\) of \([0-9]*\) regions.*/{"copied":\1,"all":\2}/p' \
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
inject "d2 fails" lab_everywhere disk-fail d2
check "node a writes" write_mib a 5
wait_for 30 "the records have a proof for its plex" has_proof vol1-02
check "vxinfo warns, and keeps its columns" output_has '^vol1 +fsgen +Started$' on b sh -c \
	"vxinfo -g $GROUP 2>/tmp/warning && grep -q 'Volume vol1: is degraded: 1 of 2 mirrors' /tmp/warning"
check "the log warns" daemon_logged "$slave" vxconfigd 'vol=vol1 redundancy=degraded'
check "vxreattach names the missing disk" fails_with 'vol1-02: cannot be reattached: .* cannot access disk d2' b vxreattach -c d2
check "d2 is back" lab_everywhere disk-heal d2
wait_for 30 "the volume heals" redundancy_is full
# Each of the two writes covers four regions, and may mark one ahead (V181).
check "only the changes were copied" last_copy_is '.copied >= 4 and .copied <= 10'
check "the mirrors are equal" plexes_equal
