#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=15 cpu=3
#
# The utilities work in a container that shares only /run/vxha with its node. Nodes a and b run a shared group.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES="a b"
export NODES

contained() {	# contained NODE COMMAND...: with its own network, processes and /dev/shm
	# shellcheck disable=SC2016 # for the inner shell
	on "$1" unshare --net --ipc --pid --fork --mount-proc sh -c 'mount -t tmpfs shm /dev/shm && "$@"' - "${@:2}"
}

lab_start 2 --disks 2
for node in $NODES; do
	check "$node joins" on "$node" sh -c 'printf "disks = /dev/vxdisk/*\nfencing = unsafe-none\ncompat = 2\n" >/etc/vxha/vxha.conf
		vxiod && vxconfigd && vxclustd && vxclustadm startnode'
done
wait_for 60 "both are members" all_members
check "a container reaches the vxconfigd of a" output_has MASTER contained a vxdctl -c mode
check "a container of b reaches that of b" output_has SLAVE contained b vxdctl -c mode
check "it reaches vxclustd" output_has member contained b vxclustadm nodestate
check "it sets up a disk" contained a vxdisk setup d1
check "it creates a group" contained a vxdg -s init "$GROUP" d1=d1
check "it creates a volume through the slave" contained b vxassist -g "$GROUP" make vol1 8m
check "the node has that volume" output_has vol1 on a vxprint -g "$GROUP"
check "a user who is not in the group vxha is refused" output_has V-80-1-1102 \
	not contained a setpriv --reuid nobody --regid nogroup --clear-groups sh -c 'vxdg list 2>&1'
check "vxconfigd restarts" on b vxconfigd -k
wait_for 30 "the container reaches the new one" output_has vol1 contained b vxprint -g "$GROUP"
