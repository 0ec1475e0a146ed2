#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=32 cpu=10
#
# While pgbench runs, another node makes a full backup and two increments from instant snapshots (V140), as docs/backups.md
# does. PostgreSQL starts from the restored image with consistent balances. With half of the last increment it does not.
#
#	a: pgbench -> PostgreSQL -> XFS -> data/db		b: qemu-img, nbdinfo <- snapshots of data/db
# shellcheck disable=SC2016 # the nodes expand these
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/postgresql.sh
. "$TEST_DIR/postgresql.sh"
# shellcheck source=tests/lab/backup.sh
. "$TEST_DIR/backup.sh"

server_stop() {
	pg pg_ctl -D /mnt/data -m immediate stop && poll 30 - on a umount /mnt
}

snapshot_take() {	# snapshot_take NAME: sets committed to the transactions that it must have
	wait_for 60 "pgbench commits" transactions_exceed $(($(transactions) + 300))
	committed=$(transactions)
	check "snapshot $1" on b vxsnap -g data make "source=db/newvol=$1/cache=pool"
}

image_restore() {	# image_restore IMAGE: into a new volume of that name
	on b sh -ec "vxassist -g data make $1 320m d3; qemu-img convert -n -f qcow2 -O raw /var/tmp/$1.qcow2 '$(uri "$1")'"
}

backup_is_sound() {	# backup_is_sound VOLUME
	volume_mount "$1" && database_is_sound
}

lab_start 2 --disks 3 --size 768
for node in a b; do
	check "$node joins" on $node sh -ec 'printf "disks = /dev/vxdisk/*\nfencing = unsafe-none\ncompat = 2\n" >/etc/vxha/vxha.conf
		vxiod; vxconfigd; vxclustd; vxclustadm startnode'
done
check "a group with a volume and a cache" on a sh -ec 'vxdisk setup d1 d2 d3; vxdg -s init data d1=d1 d2=d2 d3=d3
	vxassist -g data make db 320m layout=mirror logtype=drl d1 d2
	vxassist -g data make cachevol 200m d1; vxmake -g data cache pool cachevolname=cachevol; vxcache -g data start pool'
wait_for 30 "it is a block device" on a test -b /dev/vx/dsk/data/db
check "mkfs.xfs" on a mkfs.xfs -q /dev/vx/dsk/data/db
check "it is mounted" volume_mount db
check "... with a directory for the database" on a install -d -o postgres /mnt/data
check "initdb" pg initdb --no-sync --locale=C /mnt/data
check "... and its files are on disk" on a sync -f /mnt
check "PostgreSQL starts" server_start
check "pgbench makes its tables" pg pgbench -q -i
pg pgbench -n -c 2 -R 300 -T 600 >/dev/null 2>&1 </dev/null &
clients=$!

echo "# three nights"
snapshot_take mon
check "the full backup" on b qemu-img convert -f raw -O qcow2 "$(uri mon)" /var/tmp/mon.qcow2
snapshot_take tue
check "the first increment" increment_make tue tue mon
check "mon is removed" on b vxedit -g data -rf rm mon
check "a checkpoint writes the tables" pg psql -Xc CHECKPOINT
snapshot_take wed
check "the second increment" increment_make wed wed tue
check "... and one that lacks every other range" increment_make torn wed tue 'sed -n n;p'
check "pgbench still runs" kill -0 "$clients"
check "the increment without a checkpoint is less than half of the full backup" on b sh -c \
	'cd /var/tmp; ls -l ./*.qcow2; test $((2 * $(stat -c %s tue.qcow2))) -lt $(stat -c %s mon.qcow2)'
check "the chain equals the last snapshot" backup_equals wed
check "PostgreSQL stops" server_stop
wait "$clients" || true
check "the snapshots are removed" on b vxedit -g data -rf rm tue wed

echo "# the restore"
check "the chain is restored" image_restore wed
check "PostgreSQL starts from it with all $committed transactions, and the balances agree" backup_is_sound wed
check "PostgreSQL stops" server_stop
check "the incomplete chain is restored" image_restore torn
check "... and the same check fails" not backup_is_sound torn
sed "s/^/# /" "$TEST_OUTPUT"
