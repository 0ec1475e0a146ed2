#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=25 cpu=8
#
# V194: a node loses its paths to all shared disks while it writes. It ships its I/O, also after the node
# that it used has left, and goes back by itself.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

listens() {
	output_has . on "$1" ss -Hltn 'sport = 10810'
}

ships_through() {
	[ "$(on b vxdisk list | tee /dev/stderr | grep -c "^$1_d[12] .* shipped")" = 2 ]
}

lab_start 3 --disks 3
for node in $NODES; do
	check "$node starts" daemons_start "$node"
	check "... and joins" on "$node" vxclustadm startnode
done
check "the volume is made" on a sh -ec "vxdisk setup d1 d2 d3; vxdg -s init $GROUP d1 d2 d3 newvolumes=shared
	vxassist -g $GROUP make $VOLUME 200m layout=mirror d1 d2"
wait_for 30 "all nodes have its device" device_there
check "no port is open" not listens c
check "ioship is switched on" on b vxdg -g "$GROUP" set ioship=on
wait_for 10 "c offers its paths" listens c
writers_start
wait_for 30 "all nodes write" writers_acked

NODES=b check "b loses its paths" lab_everywhere disk-fail d1 d2 d3
wait_for 30 "it ships its I/O through a" ships_through a
check "... and writes" writers_grow b
check "its status warns" output_has 'shipped' on b sh -c 'vxstatus || true'
writers_stop a
check "a leaves" on a vxclustadm stopnode
wait_for 30 "b ships through c" ships_through c
wait_for 30 "... and writes" writers_grow b
# Remedy: disk.shipped: Repair
NODES=b check "its paths return" lab_everywhere disk-heal d1 d2 d3
wait_for 30 "it uses them again" not output_has shipped on b vxdisk list
check "... and writes" writers_grow b
check "no mirror was detached" not daemon_logged c vxconfigd 'is detached'
check "no acknowledged write is missing, and the mirrors are equal" data_is_intact_after_writers
check "ioship is switched off" on b vxdg -g "$GROUP" set ioship=off
wait_for 10 "the port is closed" not listens c
