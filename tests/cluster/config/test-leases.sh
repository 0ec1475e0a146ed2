#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=50 cpu=5 needs=released-0.2.0
#
# One owner of a private group (T22 to T24, D43, D44, V96): with a new name, beside its clone, through an outage (V55),
# and beside a host of release 0.2.0.
#
#	a, b: hosts without a cluster	c: the same with release 0.2.0		d1 d2 d3: the private group data	d4 d5: halves
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

V=/dev/vx/rdsk/data/vol1

host_start() {	# host_start NODE
	on "$1" sh -ec "mkdir -p /etc/vxha && printf 'disks = /dev/vxdisk/*\ncompat = 2\n' >/etc/vxha/vxha.conf; vxiod; vxconfigd"
}

write_word() {	# write_word NODE WORD
	on "$1" sh -c "echo $2 | dd of=$V bs=4k conv=sync,notrunc,nocreat oflag=direct status=none"
}

shows() {	# shows NODE WORD
	[ "$(on "$1" sh -c "dd if=$V bs=4k count=1 iflag=direct status=none | head -n 1")" = "$2" ]
}

paths() {	# paths fail|heal
	lab "disk-$1" all d1 && lab "disk-$1" all d2 && lab "disk-$1" all d3
}

said=$("$TREE/tests/build-released" 0.2.0 2>&1) || skip "$said"
lab_start 3 --disks 5 --size 48
check "c gets release 0.2.0" eval 'lab crash c && lab product c build/released-0.2.0 && lab boot c'
check "a starts" host_start a
check "a makes a group" on a sh -ec "vxdisk setup d1 d2 d3 privlen=1m; vxdg init data d1=d1 d2=d2 d3=d3
	vxassist -g data make vol1 4m layout=mirror logtype=drl init=zero d1 d2"
wait_for 20 "... and writes" write_word a first

echo "# a new name, and a clone"
check "a gets a new name, and restarts vxconfigd" on a sh -ec "hostname a.example.org; vxconfigd -k"
wait_for 20 "... and can still change the group" on a vxvol -g data set comment=renamed vol1
check "b becomes a clone of a" on b sh -ec "hostname a.example.org; mkdir -p /var/lib/vxha
	echo $(on a head -1 /var/lib/vxha/hostid) >/var/lib/vxha/hostid"
check "b starts" host_start b
check "b cannot import the group" fails_with 'V-80-1-1756 ' b vxdg import data
check "... and has not taken it at its start" not on b test -e $V
check "... and cannot clear its lock" fails_with 'is alive' b vxdisk -f clearimport d3
check "a goes on" write_word a second

echo "# an outage that outlasts the leases"
check "all disks are away" paths fail
write_word a third &
writer=$!
sleep 7
check "the write waits" kill -0 $writer
check "the disks are back" paths heal
check "... and the write succeeds" wait $writer

echo "# -C beside a living owner"
check "b takes the group" on b sh -ec "vxdg -C import data; vxvol -g data startall"
check "a can no longer write" not write_word a late
wait_for 20 "b has the last acknowledged write" shows b third

echo "# a host chooses the other side of a group that it has run (D40)"
check "a makes a group of two disks" on a sh -ec "vxdisk setup d4 d5 privlen=1m; vxdg init halves d4=d4 d5=d5
	vxassist -g halves make vol1 1m layout=mirror,nolog init=zero"
inject "each host loses one" eval 'lab disk-fail a d5 && lab disk-fail b d4'
V=/dev/vx/rdsk/halves/vol1
wait_for 20 "a goes on with d4" write_word a ours
check "b takes d5" on b sh -ec "vxdisk scandisks; vxdg -Cf import halves"
wait_for 20 "... and writes" write_word b theirs
check "both deport it" eval 'on a vxdg deport halves && on b vxdg deport halves'
check "the paths are back" eval 'lab disk-heal a d5 && lab disk-heal b d4'
check "a imports the side of b" on a vxdg -o selectcp=d5 import halves
wait_for 20 "... with its data" shows a theirs
V=/dev/vx/rdsk/data/vol1

echo "# release 0.2.0"
check "c starts" host_start c
check "c respects the lock" fails_with 'owned by host' c vxdg import data
check "b deports the group" on b vxdg deport data
check "c imports it" on c sh -ec "vxdg import data; vxvol -g data startall"
wait_for 20 "... and writes" write_word c old
check "b cannot take it while c lives" fails_with 'V-80-1-1757 ' b vxdg -C import data
inject "c loses power" lab crash c
check "b takes it now" on b sh -ec "vxdg -C import data; vxvol -g data startall"
wait_for 20 "... with the write of c" shows b old
