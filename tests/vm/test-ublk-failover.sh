#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Applications on ublk devices survive the loss of their node. Both nodes write stamped blocks to a shared volume, and
# Pacemaker runs PostgreSQL on n1, as crm-examples/postgresql does. n1 loses power under pgbench.
#
#	n1, n2 == d1 d2		pgbench -> PostgreSQL -> XFS -> /dev/vx/dsk/data/db (exclusive)
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/alone.sh
. "$VM_DIR/lib/alone.sh"

DB=/dev/vx/dsk/data/db PLAIN=/dev/vx/dsk/data/plain

# as USER NODE COMMAND...
as() {
	on "$2" env -C / runuser -u "$1" -- "${@:3}"
}

# sql NODE STATEMENT
sql() {
	as postgres "$1" "$PG_BIN/psql" -XAtc "$2"
}

add_database() {
	cib_add <<XML
<resources><group id="db">
	$(primitive_xml db-vol ocf:vxha:vxvol diskgroup=data volume=db)
	$(primitive_xml db-fs ocf:heartbeat:Filesystem device=$DB directory=/mnt fstype=xfs)
	$(primitive_xml db-server ocf:heartbeat:pgsql "pgctl=$PG_BIN/pg_ctl" pgdata=/mnt/data socketdir=/run/postgresql)
</group></resources>
<constraints>
	<rsc_order id="db-order" first="vxdg-data-clone" then="db"/>
	<rsc_colocation id="db-with" rsc="db" with-rsc="vxdg-data-clone" score="INFINITY"/>
	<rsc_location id="db-prefers" rsc="db" node="n1" score="100"/>
</constraints>
XML
}

# The clients write the id of each committed receipt to /share, which outlasts their node.
start_clients() {
	printf '%s\n' 'INSERT INTO receipts DEFAULT VALUES RETURNING id \gset' '\shell echo :id' >"$STATE/share/receipt.sql"
	: >"$STATE/share/committed"
	on n1 "install -m 644 /share/receipt.sql /tmp/; cd /
		setsid runuser -u postgres -- $PG_BIN/pgbench -n -c 4 -T 3000 -b tpcb-like -f /tmp/receipt.sql \
			>>/share/committed 2>/share/pgbench.out </dev/null &"
}

commits_exceed() {
	[ "$(wc -l <"$STATE/share/committed")" -gt "$1" ]
}

no_row_is_lost() {
	sql n2 'SELECT id FROM receipts' | sort >"$STATE/rows" &&
		! grep -xE '[0-9]+' "$STATE/share/committed" | sort | comm -23 - "$STATE/rows" | grep .
}

vm_start 2 --luns 2 --size 512
PG_BIN=$(on n1 'echo /usr/lib/postgresql/*/bin')
on n1 test -x "$PG_BIN/pgbench" || fatal "The guest image has no PostgreSQL. Run 'tests/vm/vm image --rebuild'."
cluster_start
check "a shared group is made" make_group data 1 2
check "a mirrored volume is made" make_volume data vol1 16m
check "a volume is made for the user nobody" make_volume data own 8m user=nobody mode=0600 init=active
check "an exclusive volume is made" make_volume data db 400m exclusive=on init=active
for node in $NODES; do
	wait_for 120 "$node has ublk devices" output_has '^ublkb' kernel_name "$node" $DB
done

check "a user who is not root passes fio's verification" as nobody n2 fio --name=verify --filename=/dev/vx/dsk/data/own \
	--rw=randwrite --bs=4k --direct=1 --ioengine=libaio --iodepth=8 --verify=crc32c --verify_state_save=0
check "another user cannot read that volume" not as postgres n2 dd if=/dev/vx/dsk/data/own of=/dev/null count=1

# V230 to V234
check "a plain volume gets ext4 on n1" on n1 "vxdg -g data set newvolumes=exclusive && vxassist -g data make plain 16m &&
	mkfs.ext4 -q $PLAIN && mount $PLAIN /mnt"
wait_for 60 "the device of n2 becomes read-only" output_has 1 on n2 blockdev --getro $PLAIN
check "... so cp fails there" not on n2 cp /etc/passwd $PLAIN
check "... and so does a mount" not on n2 mount $PLAIN /mnt
check "n1 unmounts it" on n1 umount /mnt
for move in 1 2 3; do
	for node in n2 n1; do
		check "move $move: it is writable on $node" on $node "mount -t ext4 $PLAIN /mnt && echo >>/mnt/moves && umount /mnt"
	done
done

check "n1 makes a file system" on n1 mkfs.xfs -K $DB
check "n1 mounts it" on n1 "mount $DB /mnt; install -d -o postgres /mnt/data"
check "initdb" as postgres n1 "$PG_BIN/initdb" --no-sync --locale=C /mnt/data
check "n1 unmounts it" on n1 "echo \"listen_addresses = ''\" >>/mnt/data/postgresql.conf; umount /mnt"
check "Pacemaker gets the database" add_database
RETRY_PAUSE=5 wait_for 600 "it runs on n1" sql n1 'SELECT 1'
check "df shows the volume's name" output_has "^$DB " on n1 df /mnt
check "n2 cannot mount the volume" not on n2 mount $DB /mnt
check "... nor write to it" not on n2 cp /etc/passwd $DB
check "its log names the holder" on n2 'grep "node n1: data/db" /var/log/vxha/vxiod.log'
check "pgbench makes its tables" as postgres n1 "$PG_BIN/pgbench" -q -i
check "the receipts get a table" sql n1 'CREATE TABLE receipts (id bigserial PRIMARY KEY)'
check "both nodes write stamped blocks" each_node writer_start data vol1
check "pgbench starts" start_clients
wait_for 600 "transactions are committed" commits_exceed 100

vm off n1
NODES=n2
wait_for 300 "n2 goes on alone" members_are n2 n2
check_is "n1 was fenced first" 1 "$(fence_count)"
check "n2 writes again" writer_advances n2 vol1
RETRY_PAUSE=5 wait_for 600 "Pacemaker starts the database on n2" sql n2 'SELECT 1'
note "$(wc -l <"$STATE/share/committed") receipts"
check "every committed row is there" no_row_is_lost
check_is "pgbench's balances agree with its history" 1 "$(sql n2 'SELECT count(DISTINCT sum) FROM (
	SELECT sum(abalance) FROM pgbench_accounts UNION SELECT sum(tbalance) FROM pgbench_tellers UNION
	SELECT sum(bbalance) FROM pgbench_branches UNION SELECT coalesce(sum(delta), 0) FROM pgbench_history) AS sums')"
check "the database takes new transactions" as postgres n2 "$PG_BIN/pgbench" -n -t 20
check "no action of Pacemaker has failed" not output_has 'Failed Resource Actions' on n2 crm_mon -1

wait_for 300 "the dirty regions are resynchronized" volume_in_sync data vol1
check "n2 saw no I/O error" writer_stop n2 vol1
note "$(writer_summary n2 vol1)"
check "no acknowledged write of either node is lost" writes_intact n2 data vol1
check "the mirrors are equal on the LUNs" plexes_equal data vol1
