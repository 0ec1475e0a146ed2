# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# PostgreSQL with the tables of pgbench in /mnt/data of node a, on volumes of the group data. A test sources it after testlib.sh.

PG_BIN=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
[ -x "$PG_BIN/pgbench" ] || skip "needs PostgreSQL (make deps)"

on() {
	lab run "$@"
}

pg() {	# pg PROGRAM ARGUMENT...: on node a
	on a env -C / PGHOST=/tmp setpriv --reuid postgres --regid postgres --clear-groups "$PG_BIN/$1" "${@:2}"
}

# The lab's nodes share one kernel, and the copies have the UUID of the original.
volume_mount() {	# volume_mount VOLUME [DIRECTORY]
	poll 30 - on a test -b "/dev/vx/dsk/data/$1" && on a mount -o nouuid "/dev/vx/dsk/data/$1" "${2:-/mnt}"
}

server_start() {
	on a rm -f /mnt/data/postmaster.pid && pg pg_ctl -D /mnt/data -l /tmp/postgresql.log -t 60 -o '-h "" -k /tmp' start </dev/null
}

transactions() {
	pg psql -XAtc 'SELECT count(*) FROM pgbench_history'
}

transactions_exceed() {
	[ "$(transactions)" -gt "$1" ]
}

# It must have at least as many transactions as the variable committed says.
# shellcheck disable=SC2154 # the test sets that
database_is_sound() {
	server_start && transactions_exceed $((committed - 1)) &&
		[ "$(pg psql -XAtc 'SELECT count(DISTINCT sum) FROM (
		SELECT sum(abalance) FROM pgbench_accounts UNION SELECT sum(tbalance) FROM pgbench_tellers UNION
		SELECT sum(bbalance) FROM pgbench_branches UNION SELECT sum(delta) FROM pgbench_history) AS sums')" = 1 ]
}
