#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=32 cpu=10
#
# While pgbench runs, vxbackup on another node makes a full backup and two increments (V140). PostgreSQL starts from the restored
# volume with consistent balances. The backup before it lacks transactions.
#
#	a: pgbench -> PostgreSQL -> XFS -> data/db		b: vxbackup <- snapshots of data/db
# shellcheck disable=SC2016 # the nodes expand these
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/postgresql.sh
. "$TEST_DIR/postgresql.sh"
BACKUPS=/var/tmp

server_stop() {
	pg pg_ctl -D /mnt/data -m immediate stop && poll 30 - on a umount /mnt
}

backup_make() {	# backup_make TYPE: sets committed to the transactions that it must have
	wait_for 60 "pgbench commits" transactions_exceed $(($(transactions) + 300))
	committed=$(transactions)
	check "the backup is $1" output_has "\"type\": *\"$1\"" on b vxbackup -g data --json make $BACKUPS db cache=pool
}

backup_is_sound() {	# backup_is_sound VOLUME
	volume_mount "$1" && database_is_sound
}

lab_start 2 --disks 3 --size 1024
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
backup_make full
backup_make incremental
check "a checkpoint writes the tables" pg psql -Xc CHECKPOINT
backup_make incremental
check "pgbench still runs" kill -0 "$clients"
check "the increment without a checkpoint is less than half of the full backup" on b sh -c \
	"cd $BACKUPS; ls -l 0*/"'; test $((2 * $(stat -c %s 000002/db.qcow2))) -lt $(stat -c %s 000001/db.qcow2)'
check "the chain equals the volume" on b vxbackup -o compare verify $BACKUPS
check "PostgreSQL stops" server_stop
wait "$clients" || true

echo "# the restore"
check "the last backup is restored to a new volume" on b vxbackup restore $BACKUPS db=wed
check "PostgreSQL starts from it with all $committed transactions, and the balances agree" backup_is_sound wed
check "PostgreSQL stops" server_stop
check "the backup before it is restored over that volume" on b vxbackup -f restore $BACKUPS backup=2 db=wed
check "... and the same check fails" not backup_is_sound wed
sed "s/^/# /" "$TEST_OUTPUT"
