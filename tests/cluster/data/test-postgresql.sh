#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=68 cpu=25
#
# A volume serves ordinary applications. PostgreSQL in the group of
# crm-examples/postgresql loses its node under pgbench, and then serves every committed row at the same address. A user who
# is not root passes fio's verification on a volume that belongs to that user.
#
#	a, b, c with Pacemaker: pgbench -> PostgreSQL -> XFS -> /dev/vx/dsk/data/db (exclusive) -> two disks
# Rules: V6, V33, V46, V67, V68.
# shellcheck disable=SC2016 # the nodes expand these
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

DB=/dev/vx/dsk/data/db
PG_BIN=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
[ -x "$PG_BIN/pgbench" ] || skip "needs PostgreSQL (make deps)"

as() {	# as USER NODE COMMAND...
	on "$2" env -C / setpriv --reuid "$1" --regid "$(id -g "$1")" --clear-groups "${@:3}"
}

sql() {	# sql NODE STATEMENT
	as postgres "$1" "$PG_BIN/psql" -d "host=$address connect_timeout=5" -XAtc "$2"
}

# Sets server to the node on which Pacemaker runs the database, as node $1 knows it.
find_server() {
	server=$(on "$1" crm_resource --resource db-server --locate --quiet) && [ -n "$server" ] && sql "$server" 'SELECT 1'
}

commits_exceed() {
	[ "$(wc -l <"$WORK/committed")" -gt "$1" ]
}

# Each id that a client was told is committed must be in the table.
no_row_is_lost() {
	sql "$server" 'SELECT id FROM receipts' | sort >"$WORK/rows" &&
		! grep -xE '[0-9]+' "$WORK/committed" | sort | comm -23 - "$WORK/rows" | grep .
}

lab_start 3 --pacemaker --disks 3 --size 512
story_need group

echo "# a user who is not root"
check "a volume is made for the user nobody" \
	on a vxassist -g data make raw 16m layout=mirror logtype=drl user=nobody mode=0600 d2 d3
for device in /dev/vx/dsk/data/raw /dev/vx/rdsk/data/raw; do
	wait_for 30 "that user owns $device on node b" output_has '^nobody 600$' on b stat -Lc '%U %a' $device
	check "... and passes fio's verification there" as nobody b fio --disk_util=0 --name=verify --filename=$device --size=8m \
		--rw=randwrite --bs=4k --direct=1 --ioengine=libaio --iodepth=8 --verify=crc32c --verify_state_save=0
	check "... and another user cannot read it" not as postgres b dd if=$device of=/dev/null count=1
done

echo "# the database"
check "the volume is made" on a vxassist -g data make db 400m layout=mirror logtype=drl exclusive=on init=active
wait_for 30 "it is a block device" on a test -b $DB
check "mkfs.xfs" on a mkfs.xfs -q $DB
# The lab's nodes share one kernel, which may still know the UUID from the mount of a node that is off.
check "it is mounted" on a sh -c "mount -o nouuid $DB /mnt && install -d -o postgres /mnt/data"
check "initdb" as postgres a "$PG_BIN/initdb" --no-sync --locale=C /mnt/data
address=$(on a ip -j -4 address show eth0 | jq -r '.[0].addr_info[0].local | sub("[0-9]+$"; "200")')
check "it is configured and unmounted" on a sh -ec "echo \"listen_addresses = '$address'\" >>/mnt/data/postgresql.conf
	echo 'host all all samenet trust' >>/mnt/data/pg_hba.conf; umount /mnt"
check "the disk group becomes a resource" load_example crm shared-group DG=data
sed 's/fstype=xfs/& options=nouuid/' "$TREE/crm-examples/postgresql/postgresql.crm" >"$WORK/example.crm"
check "the example is loaded" on a env DG=data VOLUME=db DIRECTORY=/mnt PG_BIN="$PG_BIN" ADDRESS="$address" PREFIX_LENGTH=24 \
	sh "$TREE/crm-examples/load-crm.sh" "$WORK/example.crm"
wait_for 120 "Pacemaker starts the database" find_server a
victim=$server
other=$(tr ' ' '\n' <<<"$NODES" | grep -vx "$victim" | head -n 1)
for node in $(others_of "$victim"); do
	check "$node reaches it at its address" sql "$node" 'SELECT 1'
done
check "df shows the volume's name" output_has "^$DB " on "$victim" df /mnt
check "$other cannot mount the volume" not on "$other" mount -o nouuid $DB /mnt
check "... nor hold it" fails_with "node $victim: .*held by vxvol hold" "$other" vxvol -g data hold db
check "the disk group is banned from $other" on "$other" crm_resource --resource vxdg-data-clone --ban --node "$other"
wait_for 60 "... and stops there" not on "$other" test -e /run/vxha/vxdg.data
check "the ban is lifted" on "$other" sh -c 'crm_resource --resource vxdg-data-clone --clear && crm_resource --wait --timeout 120s'
check "the group starts although $victim holds a volume" output_has "^$other\$" on "$other" crm_resource -r vxdg-data-clone --locate --quiet
check "pgbench makes its tables" as postgres "$victim" "$PG_BIN/pgbench" -q -i
check "... and there is one for receipts" sql "$victim" 'CREATE TABLE receipts (id bigserial PRIMARY KEY)'

echo "# its node loses power"
on "$victim" tee /tmp/receipt.sql >/dev/null <<'SQL'
INSERT INTO receipts DEFAULT VALUES RETURNING id \gset
\shell echo :id
SQL
: >"$WORK/committed"
as postgres "$victim" "$PG_BIN/pgbench" -n -c 4 -T 600 -b tpcb-like -f /tmp/receipt.sql >>"$WORK/committed" 2>/dev/null </dev/null &
clients=$!
wait_for 120 "transactions are committed" commits_exceed 300
before=$(on "$victim" stat -fc %b /mnt)
check "vxresize grows the volume meanwhile" on "$victim" vxresize -g data db +32m
check "... and its file system" test "$(on "$victim" stat -fc %b /mnt)" -gt "$before"
wait_for 120 "more transactions are committed" commits_exceed $(($(wc -l <"$WORK/committed") + 100))
lab autoboot off
inject "$victim loses power" lab crash "$victim"
wait "$clients" || true
wait_for 180 "Pacemaker starts the database on another node" find_server "$other"
check "... after it has fenced $victim" fenced_more_than "$other" "$victim" 0
echo "# $(wc -l <"$WORK/committed") receipts"
client=$(others_of "$victim" | xargs -n 1 | grep -vx "$server")
wait_for 30 "$client reaches it at the same address" sql "$client" 'SELECT 1'
check "every committed row is there" no_row_is_lost
check_is "pgbench's balances agree with its history" 1 "$(sql "$server" 'SELECT count(DISTINCT sum) FROM (
	SELECT sum(abalance) FROM pgbench_accounts UNION SELECT sum(tbalance) FROM pgbench_tellers UNION
	SELECT sum(bbalance) FROM pgbench_branches UNION SELECT coalesce(sum(delta), 0) FROM pgbench_history) AS sums')"
check "the database takes new transactions" as postgres "$server" "$PG_BIN/pgbench" -n -t 20

echo "# Pacemaker stops everything"
check "a volume is held by hand" on "$other" vxvol -g data hold raw
check "all resources are told to stop" on "$other" crm_attribute --name stop-all-resources --update true
wait_for 180 "they stop" output_has 'No active resources' on "$other" crm_mon -1
check "no action has failed" not output_has 'Failed Resource Actions' on "$other" crm_mon -1
