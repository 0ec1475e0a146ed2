#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=104 cpu=15
#
# The life of a private disk group (T21, T22): on a machine without Corosync, on another host, as a shared group and back.
#
#	a, b	d1 d2 d3: the private group data; d4: the shared group common
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
SERVICE=/usr/lib/ocf/resource.d/vxha/.vx-service

service_start() {	# service_start NODE: as systemd runs vxha.service
	on "$1" sh -c "mkdir -p /etc/vxha && printf 'disks = /dev/vxdisk/*\nfencing = unsafe-none\ncompat = 2\n' >/etc/vxha/vxha.conf
		setsid -f sh -c 'echo \$\$ >/run/service.pid; exec $SERVICE start' </dev/null >>/var/log/vx-service 2>&1" &&
		poll 60 - on "$1" test -e /run/vxha/service
}

service_stop() {	# service_stop NODE
	on "$1" sh -c "$SERVICE stop && kill \$(cat /run/service.pid)"
}

reboot() {	# reboot NODE
	lab crash "$1" && lab boot "$1" && service_start "$1"
}

has_data() {	# has_data NODE [GROUP]
	on "$1" sh -c "debugfs -R 'cat /proof' /dev/vx/rdsk/${2:-data}/vol1 2>/dev/null" | cmp - "$WORK/proof"
}

has_groups() {	# has_groups NODE "NAME STATE ..."
	[ "$(on "$1" vxdg -q list | awk '{ sub(/,cds/, ""); print $1, $2 }' | sort | xargs | tee /dev/stderr)" = "$2" ]
}

# Both hosts spin until the same millisecond. The winner, if there is one, deports the group again.
import_on_both() {
	local start_us=$((${EPOCHREALTIME/./} + 300000)) node imports=() winners=()

	for node in a b; do
		on $node bash -c "while ((\${EPOCHREALTIME/./} < $start_us)); do :; done; vxdg import data" &
		imports+=($!)
	done
	if wait "${imports[0]}"; then winners+=(a); fi
	if wait "${imports[1]}"; then winners+=(b); fi
	[ ${#winners[@]} = 0 ] || { [ ${#winners[@]} = 1 ] && has_data "${winners[0]}" && on "${winners[0]}" vxdg deport data; }
}

is_redundant() {	# is_redundant NODE
	on "$1" vxinfo -g data -r vol1 | tee /dev/stderr | grep -qw full && on "$1" sh -c '[ -z "$(vxtask -q list)" ]'
}

lab_start 2 --disks 4 --size 96
head -c 1M /dev/urandom >"$WORK/proof"

# ---- one machine ----
inject "Corosync ends on a" lab kill a corosync TERM
check "the service starts" service_start a
check "a private group is made, with a mirror and a file system" on a sh -ec "vxdisk setup d1 d2 d3 d4 privlen=1m
	vxdg init data m1=d1 m2=d2 m3=d3; vxassist -g data make vol1 16m m1; vxassist -g data mirror vol1 m2
	vxassist -g data addlog vol1; vxassist -g data make plain 4m layout=mirror,nolog m1 m2
	mkfs.ext4 -q /dev/vx/dsk/data/vol1; mount /dev/vx/dsk/data/vol1 /mnt; cp $WORK/proof /mnt; umount /mnt"
check "vxdg lists it" has_groups a "data enabled"
check "vxdctl check finds no error without a cluster" on a sh -ec 'mv /etc/corosync/corosync.conf /etc/corosync/aside
	trap "mv /etc/corosync/aside /etc/corosync/corosync.conf" EXIT; vxdctl check | tee /dev/stderr | grep "only private"; vxdctl check'
check "its disks are not set up again" fails_with 'disk group data' a vxdisk -f setup d1
check "a snapshot is taken, refreshed and removed" on a sh -ec "vxsnap -g data addmir vol1 m3
	vxsnap -g data make source=vol1/newvol=snap; vxsnap -g data refresh snap; e2fsck -fn /dev/vx/rdsk/data/snap
	vxsnap -g data dis snap; vxedit -g data -rf rm snap"
check "a disk is evacuated" on a vxevac -g data m2 m3
check "a path fails" lab disk-fail a d1
check "... and a write goes on" on a dd if=/dev/zero of=/dev/vx/rdsk/data/plain bs=4k count=1 oflag=direct conv=notrunc
check "... and comes back" lab disk-heal a d1
check "vxrecover attaches what was detached" on a sh -ec "vxdisk scandisks; vxrecover -g data"
wait_for 30 "... and the mirrors are in sync" on a vxvol -g data verify plain
inject "vxconfigd is killed" lab kill a vxconfigd
wait_for 30 "the service restarts it, and changes go on" on a vxvol -g data set comment=back vol1
inject "vxiod is killed" lab kill a vxiod
wait_for 60 "the service restarts it, with the volumes" has_data a
check "the machine loses power" reboot a
wait_for 60 "the group is imported at boot" has_data a
wait_for 60 "... and its mirrors are in sync" is_redundant a
check "the service stops" service_stop a
check "... and no daemon is left" not on a pidof vxiod vxconfigd
for disk in d1 d2 d3; do
	check "the path to $disk fails" lab disk-fail a $disk
done
check "the host gets a new name" on a hostname a.example.org
check "the service starts without its disks" service_start a
check "... and has no group" has_groups a ''
for disk in d1 d2 d3; do
	check "$disk comes late" lab disk-heal a $disk
done
wait_for 60 "the group is imported" has_data a
check "the service stops" service_stop a
check "the machine boots again" reboot a
wait_for 60 "the volumes are started" has_data a
check "... and need no resync" not on a sh -c 'tac /var/log/vxha/vxiod.log | sed "/serves with/q" | grep "resync of"'

# ---- another host ----
check "the service starts on b" service_start b
check "b cannot import the group" fails_with 'owned by host a' b vxdg import data
check "a deports it" on a vxdg deport data
for round in 1 2 3 4 5 6; do
	check "of two simultaneous imports at most one succeeds ($round)" import_on_both
done
check "b imports it temporarily, under another name (D55)" on b vxdg -t -n guest import data
check "... with its data" has_data b guest
inject "vxconfigd is killed" lab kill b vxconfigd
wait_for 30 "the group keeps that name" on b vxvol -g guest set comment=visited vol1
check "b loses power" reboot b
check "... and does not import it at boot" has_groups b ''
check "the lock holds against a fencing before the import" fails_with 'after its last fencing' a vxdg -o fenced=b:1 import data
check "a clears the lock" on a vxdg -C import data
check "... and has the data, under the group's own name" has_data a
check "b takes the group while a has it" on b vxdg -C import data
wait_for 40 "a gives it up" has_groups a ''
inject "a path of b fails" lab disk-fail b d2
check "b deports the group under another name" on b sh -ec "vxdisk scandisks; vxdg -n moved deport data"
check "the path is back" lab disk-heal b d2
check "a imports it, although one label has kept the lock" on a vxdg import moved
check "... and passes it to b with its old name" on a vxdg -n data -h b deport moved
check "... which locks it" fails_with 'owned by host b' a vxdg import data
check "b imports it at boot" reboot b
wait_for 60 "... with its data" has_data b
inject "b loses power, and a its path to d2" eval 'lab crash b && lab disk-fail a d2'
check "a takes the group without that disk" on a sh -ec "vxdisk scandisks; vxdg -C -o degraded import data"
check "b boots" eval 'lab boot b && service_start b'
wait_for 20 "... and does not go by the label of d2" on b grep -q 'dg=data is not imported: host a uses it' /var/log/vxha/vxconfigd.log
wait_for 20 "... so it has no group" has_groups b ''
check "a keeps the data" has_data a
check "the path is back" lab disk-heal a d2
check "a passes the group to b" eval 'on a sh -ec "vxdisk scandisks; vxdg deport data" && on b vxdg -C import data'

# ---- beside the cluster ----
for node in a b; do
	wait_for 60 "$node joins" on $node sh -c 'pidof vxclustd || vxclustd; vxclustadm startnode'
done
check "a shared group is made" on a vxdg -s init common d4
check "b has both" has_groups b "common enabled,shared data enabled"
check "a has one" has_groups a "common enabled,shared"
check "... and sees no volume of the other" not on a sh -c 'vxstat | grep vol1'
check "a shared group cannot take the private name" on a sh -ec \
	"vxdg deport common; vxdg -s -n data import common 2>&1 | grep -E 'private disk group|named data'; vxdg -s import common"
check "the cluster cannot take the private group" not on a vxdg -sC import data
check "b deports it" on b vxdg deport data
check "it cannot take the shared name" fails_with 'named common' b vxdg -n common import data
check "it becomes shared" on b vxdg -s import data
wait_for 30 "a reads it" has_data a
check "... and so does b" has_data b
check "it becomes private again" on a sh -ec "vxdg deport data; vxdg import data"
check "it is mounted" on a mount /dev/vx/dsk/data/vol1 /mnt
check "a leaves the cluster" on a vxclustadm stopnode
check "the file system stays writable, and the volume grows" on a sh -ec \
	"dd if=/dev/zero of=/mnt/more bs=64k count=4 conv=fsync; vxassist -g data growby vol1 1m; umount /mnt"
check "no private group takes a name that the cluster has" fails_with 'shared disk group' a sh -c \
	"vxdg deport data; vxdg -n common import data"
check "the data is whole" on a sh -ec "vxdg import data; vxvol -g data verify vol1; e2fsck -fn /dev/vx/rdsk/data/vol1"
check "every private region is wiped" on a sh -ec \
	'vxdg deport data; for d in d1 d2 d3; do dd if=/dev/zero of=/dev/vxdisk/$d bs=1M count=1 oflag=direct; done'
check "the group is restored" on a sh -ec "vxconfigrestore -p data; vxconfigrestore -c data"
check "... as a private one" has_groups a "data enabled"
check "... with its data" has_data a
