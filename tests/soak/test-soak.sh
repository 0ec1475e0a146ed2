#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=70 cpu=30
#
# Plays DAYS days of production with the shipped examples. SEED chooses the nodes, disks, changes and failures.
# Nothing may be fenced, fail or get lost unless the day's failure explains it.
# With LOCAL=1 the disks are inside the nodes. Then all nodes go into standby in turn, the cluster stops on every second day,
# and only a failure may cost a full copy. SOAK_NODES="a b" plays it on two.
# IO_WHILE_FENCING sets that key of vxha.conf. With SLOW_FENCING=SECONDS no fencing succeeds for so long after a loss.
# With PRESSURE=1 the whole machine is short of CPU time and of free memory during the days. No daemon may count as hung.
#
#	group db:	pgbench -> PostgreSQL -> XFS -> data/db
#	group files:	soak-writer -> ext4 with -o discard -> data/files
# At the end a new, empty cluster restores the backups.
# Rules: R12, R29, R32, R56, V9, V44, V77, V202.
# shellcheck disable=SC2016,SC2046,SC2086 # the nodes expand these, and lists are split on purpose
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../lab/testlib.sh"
# shellcheck source=tests/lab/postgresql.sh
. "$TEST_DIR/postgresql.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

SEED=${SEED:-1} DAYS=${DAYS:-1}
NODES=${SOAK_NODES:-$NODES}
DISKS=$(story_disks $((${LOCAL:-0} + 5)))
LYING_DISK=${DISKS##* }
BACKUPS=$WORK/backups
ALERTS=/var/log/pacemaker/alerts.log
FAILURES=(power_loss network_loss disk_loss path_loss array_outage vxconfigd_crash site_power_loss)
TROUBLES=(hanging_disk slow_array late_writes slow_holes rejected_holes full_pool)

pick() {	# pick WORD...: sets picked to one of them
	shift $((RANDOM % $#))
	picked=$1
}

node_of() {	# node_of RESOURCE
	on "$witness" crm_resource --resource "$1" --locate --quiet | grep .
}

# ---- the applications ----

client() {	# client NODE PROGRAM ARGUMENT...
	on "$1" env -C / PGHOST="$address" PGUSER=postgres PGCONNECT_TIMEOUT=3 "$PG_BIN/$2" "${@:3}"
}

# The clients run beside the server, so that no connection outlives its node. They print the id of each committed receipt.
clients_run() {
	while [ -d "$WORK" ]; do
		for node in $NODES; do
			! on "$node" test -e /mnt/data/postmaster.pid ||
				client "$node" pgbench -n -R 40 -T 3600 -b tpcb-like@9 -f /var/lib/receipt.sql || true
		done
		sleep 1
	done
}

writers_run() {
	while [ -d "$WORK" ]; do
		for node in $NODES; do
			on "$node" "$TREE/tests/soak/soak-writer" /srv /run/files-ready || true
		done
		sleep 1
	done
}

receipts() {
	grep -xE '[0-9]+' "$WORK/committed" | sort
}

receipts_exceed() {
	[ "$(receipts | wc -l)" -gt "$1" ]
}

files_change() {
	on "$(node_of files-fs)" timeout 20 sh -c 'exec 2>&- && before=$(ls /srv) && sleep 1 && [ "$(ls /srv)" != "$before" ]'
}

applications_work() {
	wait_for 180 "the database commits" receipts_exceed $(($(receipts | wc -l) + 4))
	wait_for 180 "files are written" files_change
}

no_row_is_lost() {
	receipts >"$WORK/receipts"
	client "$(node_of db-server)" psql -XAtc 'SELECT id FROM receipts' | sort | comm -23 "$WORK/receipts" - | not grep .
}

# ---- the cluster ----

load_fast() {	# load_fast FILE [PARAMETER=VALUE...]: loads it with half of its monitor intervals
	# The lab's nodes share one kernel, which may still know the UUID from the mount of a node that is off.
	perl -pe 's/(monitor interval=)(\d+)/$1 . $2 \/ 2/e; s/fstype=xfs/$& options=nouuid/' "$1" >"$WORK/example.crm" &&
		on a env "${@:2}" sh "$TREE/crm-examples/load-crm.sh" "$WORK/example.crm"
}

group_build() {
	local options

	options="$(wc -w <<<"$NODES") --pacemaker $(story_lab_options "$(wc -w <<<"$DISKS")") --size 1024 --memory 6144 ${LOCAL:+--encrypt}"
	if [ "$DAYS" = 1 ]; then
		lab_start $options
	else
		lab_start $options --cache
		check "$LYING_DISK keeps its data under a hole" lab disk-holes $LYING_DISK lie
	fi
	[ -z "${IO_WHILE_FENCING:-}" ] || setting io_while_fencing "$IO_WHILE_FENCING"
	story_conf
	check "three-nodes is loaded" load_fast "$TREE/crm-examples/three-nodes/three-nodes.crm"
	check "the alert agent is installed" on_all \
		install -m 755 /usr/share/pacemaker/alerts/alert_file.sh.sample /var/lib/pacemaker/alert_file.sh
	check "alerts is loaded" load_example crm alerts AGENT=/var/lib/pacemaker/alert_file.sh RECIPIENT=$ALERTS
	wait_for 120 "all nodes are members" all_members
	check "the disks are set up" disks_set_up $DISKS
	check "the group is made" on a vxdg -s ${LOCAL:+-o fss} init data $(disk_pairs a $DISKS)
}

cache_make() {	# cache_make CACHE VOLUME
	on a sh -ec "vxmake -g data cache $1 cachevolname=$2 autogrow=on maxautogrow=400m; vxcache -g data start $1"
}

cluster_build() {
	local examples=$TREE/crm-examples cache_size=16m

	group_build
	check "the volumes are made" on a sh -ec 'vxassist -g data make db 320m layout=mirror exclusive=on
		vxassist -g data make files 64m layout=mirror exclusive=on'
	# No cache grows during a fencing, so with slow ones each has room from the start.
	[ -z "${SLOW_FENCING:-}" ] || cache_size=160m
	check "the volume of the cache is made" on a vxassist -g data make cachevol $cache_size layout=mirror
	check "the cache is made" cache_make pool cachevol
	if [ -n "${SLOW_FENCING:-}" ]; then
		check "files gets a cache of its own" on a vxassist -g data make filescachevol $cache_size layout=mirror
		check "... which starts" cache_make filespool filescachevol
	fi
	wait_for 30 "they are block devices" on a test -b /dev/vx/dsk/data/db -a -b /dev/vx/dsk/data/files
	check "the file systems are made" on a sh -ec 'mkfs.ext4 -q -b 4096 /dev/vx/dsk/data/files; mkfs.xfs -q /dev/vx/dsk/data/db
		mount -o nouuid /dev/vx/dsk/data/db /mnt; install -d -o postgres /mnt/data'
	check "initdb" pg initdb --no-sync --data-checksums --locale=C /mnt/data
	address=$(on a ip -j -4 address show eth0 | jq -r '.[0].addr_info[0].local | sub("[0-9]+$"; "200")')
	check "the database is configured" on a sh -ec "cd /mnt/data
		printf '%s\n' \"listen_addresses = '$address'\" min_wal_size=32MB max_wal_size=64MB >>postgresql.conf
		echo log_destination=syslog >>postgresql.conf; echo 'host all all samenet trust' >>pg_hba.conf; cd /; umount /mnt"
	check "shared-group is loaded" load_fast "$examples/shared-group/shared-group.crm" DG=data
	check "postgresql is loaded" load_fast "$examples/postgresql/postgresql.crm" \
		DG=data VOLUME=db DIRECTORY=/mnt PG_BIN="$PG_BIN" ADDRESS="$address" PREFIX_LENGTH=24
	check "the group files is loaded" load_fast "$TREE/tests/soak/files.crm"
	wait_for 120 "Pacemaker starts the database" client a psql -Xc 'CREATE TABLE receipts (id bigserial PRIMARY KEY)'
	check "pgbench makes its tables" client a pgbench -q -i
	check "... and gets its script" on_all sh -c \
		'printf "%s\n" "INSERT INTO receipts DEFAULT VALUES RETURNING id \gset" "\shell echo :id" >/var/lib/receipt.sql'
	: >"$WORK/committed"
	clients_run >>"$WORK/committed" 2>/dev/null </dev/null &
	writers_run >/dev/null 2>&1 </dev/null &
}

cluster_recovers() {
	wait_for 180 "all nodes are members" all_members
	check "Pacemaker is idle" on a crm_resource --wait --timeout 180s
	wait_for 240 "vxstatus finds nothing wrong" on a vxstatus
	applications_work
}

# ---- the administrator's work ----

backup_make() {	# backup_make DIRECTORY VOLUME... cache=CACHE
	local type=incremental

	[ $((day % 7)) != 0 ] || type=full
	mkdir -p "$1"
	pick $NODES
	check "$picked makes a backup, which is $type" output_has "\"type\": *\"$type\"" on "$picked" vxbackup -g data --json make "$@"
	pick $NODES
	check "$picked finds it equal to the volumes" on "$picked" vxbackup -o compare verify "$1"
}

# One node makes the copies for a cache. So only services with caches of their own go on while any other node is fenced (V208).
backups_make() {
	receipts >"$WORK/backed-up"
	if [ -n "${SLOW_FENCING:-}" ]; then
		backup_make "$BACKUPS" db cache=pool
		backup_make "$BACKUPS-files" files cache=filespool
	else
		backup_make "$BACKUPS" db files cache=pool
	fi
}

backups_restore() {
	if [ -n "${SLOW_FENCING:-}" ]; then
		on a vxbackup restore "$BACKUPS" db=restored && on a vxbackup restore "$BACKUPS-files" files
	else
		on a vxbackup restore "$BACKUPS" db=restored files
	fi
}

# A second server runs beside the first, without an address.
restored_database_is_sound() {
	local status=0

	on a sh -ec 'mkdir -p /run/restored; mount -o nouuid /dev/vx/dsk/data/restored /run/restored
		rm -f /run/restored/data/postmaster.pid' &&
		pg pg_ctl -D /run/restored/data -l /tmp/restored.log -t 120 -o '-h "" -k /tmp -p 5433' start </dev/null &&
		pg psql -p 5433 -XAtc 'SELECT id FROM receipts' | sort | comm -23 "$WORK/backed-up" - | not grep . || status=1
	pg pg_ctl -D /run/restored/data -m immediate stop && poll 30 - on a umount /run/restored && return $status
}

backup_restore() {
	check "the database is restored to a new volume" on a vxbackup restore "$BACKUPS" db=restored
	wait_for 30 "... which has a device" on a test -b /dev/vx/dsk/data/restored
	check "PostgreSQL starts from it, with every row from before the backup" restored_database_is_sound
	wait_for 30 "the volume is removed" on a vxedit -g data -rf rm restored
}

# Only the directory of the backups is left.
disaster() {
	check "the cluster and its disks are lost" lab down
	group_build
	check "the backups are restored" backups_restore
	wait_for 30 "... and have devices" on a test -b /dev/vx/dsk/data/restored -a -b /dev/vx/dsk/data/files
	check "PostgreSQL starts in the new cluster, with every row from before the backup" restored_database_is_sound
	check "the other file system is sound" on a sh -ec 'e2fsck -E journal_only -p /dev/vx/dsk/data/files; e2fsck -fn /dev/vx/dsk/data/files'
	wait_for 120 "both volumes are mirrored" on a sh -c 'vxstatus --json | jq -e "[.volumes[].redundancy] == [\"full\", \"full\"]"'
}

pick_disk() {	# picks a disk with data of a volume
	pick db files cachevol
	pick $(on a vxprint -g data -ht "$picked" | awk '$1 == "sd" { print $4 }' | sort -u)
}

maintenance() {
	check "fstrim runs as its timer does" on "$(node_of files-fs)" fstrim --quiet-unsupported /srv
	check "... also for the database" on "$(node_of db-fs)" fstrim --quiet-unsupported /mnt
	pick $NODES
	check "a scrub on $picked finds no difference" on "$picked" vxvol -g data -o all verifyall
	if ((RANDOM % 2)); then
		check "db grows with its file system" on "$(node_of db-fs)" vxresize -g data db +16m
	else
		pick_disk
		check "$picked is evacuated" on a vxevac -g data "$picked"
	fi
	if [ -n "$LOCAL" ]; then
		orderly_stops
	else
		one_standby
	fi
}

one_standby() {
	pick $NODES
	check "$picked goes into standby" on a sh -ec "crm_standby -N $picked -v on; crm_resource --wait --timeout 180s"
	applications_work
	check "... and returns" on a crm_standby -N "$picked" -D
	cluster_recovers
}

# ---- orderly stops of nodes with local disks ----

full_copies() {
	local node

	for node in $NODES; do
		on "$node" grep -E 'vol=(db|files|cachevol): .* of ([0-9]+) of \2 regions begins' /var/log/vxha/vxiod.log || true
	done | sort
}

full_copies_excuse() {
	full_copies >"$WORK/full-copies"
}

no_new_full_copy() {
	full_copies | comm -13 "$WORK/full-copies" - | not grep .
}

# A node goes as soon as the one before it is a member, or even while Pacemaker is starting that one. Nobody waits for a resync.
rolling_standby() {
	local node

	pick $NODES
	for node in "$picked" $(others_of "$picked"); do
		check "$node goes into standby" on a sh -ec "crm_standby -N $node -v on; crm_resource --wait --timeout 300s"
		check "... and has left" not is_member "$node"
		check "... and is called back" on a crm_standby -N "$node" -D
		((RANDOM % 2)) || wait_for 120 "... and is a member" is_member "$node"
	done
}

# As with "pcs cluster stop --all" and a reboot. Pacemaker's history of fencings ends with that.
cluster_restart() {
	local node stop stops=()

	for node in $NODES; do
		on "$node" timeout 300 sh -c 'kill "$(pidof pacemakerd)"; while pidof pacemakerd; do sleep 0.3; done; sync' >/dev/null &
		stops+=($!)
	done
	for stop in "${stops[@]}"; do
		check "a node stops together with the others" wait "$stop"
	done
	for node in $NODES; do
		inject_now "$node is switched off" lab crash "$node"
	done
	lab_settle
	fencings=0
}

# The full copies before it are those of a failure, a new volume or an evacuation.
orderly_stops() {
	cluster_recovers
	full_copies_excuse
	rolling_standby
	cluster_recovers
	check "the rolling standby has cost no full copy" no_new_full_copy
	if (((SEED + day) % 2 == 0)); then
		check_is "nobody was fenced" "$fencings" "$(fenced_sum)"
		cluster_restart
		cluster_recovers
		check "the stop of the cluster has cost no full copy" no_new_full_copy
	fi
}

# ---- the failures and their repairs ----

fencer_breaks() {
	[ -z "${SLOW_FENCING:-}" ] || check "the power switch is out of order" on a pcs stonith disable fence --wait=60
}

# The examples use exclusive volumes.
fencer_recovers_later() {
	[ -n "${SLOW_FENCING:-}" ] || return 0
	wait_for 60 "$victim is missed" output_has "^reconfig: " on "$witness" vxclustadm nodestate
	sleep "$SLOW_FENCING"
	if [ "${IO_WHILE_FENCING:-}" != none ]; then
		[ "$(node_of db-fs)" = "$victim" ] || wait_for 20 "the database commits meanwhile" receipts_exceed $(($(receipts | wc -l) + 4))
		[ "$(node_of files-fs)" = "$victim" ] || wait_for 20 "files are written meanwhile" files_change
	fi
	check "the power switch works again" on "$witness" pcs stonith enable fence
}

power_loss() {
	fencer_breaks
	[ -z "${SLOW_FENCING:-}" ] || lab autoboot off
	check "$victim loses power" lab crash "$victim"
	victim_is_fenced
	[ -z "${SLOW_FENCING:-}" ] || lab_settle
}

network_loss() {
	lab autoboot off
	[ "$NODES" != "a b" ] || check "$witness will win the race to fence" \
		on a crm_resource --resource fence --set-parameter pcmk_delay_base --parameter-value "$witness:15s"
	[ "$NODES" != "a b" ] || check "Pacemaker is idle" on a crm_resource --wait --timeout 180s
	fencer_breaks
	check "$victim loses its network" lab cut "$victim"
	victim_is_fenced
	lab_settle
}

victim_is_fenced() {
	fencer_recovers_later
	wait_for 120 "$victim is fenced" on "$witness" grep "Fencing .* of $victim " $ALERTS
	excused=$victim
	fencings=$((fencings + 1))
	applications_work
}

disk_loss() {
	pick_disk
	check "$picked fails" lab disk-fail all "$picked"
	applications_work
	check "$picked returns" lab disk-heal all "$picked"
}

path_loss() {
	if [ -n "$LOCAL" ]; then
		local detaches

		detaches=$(detach_count)
		check "the data cable of $victim is pulled" lab cut-data "$victim"
		sleep 8
		applications_work
		check_is "no mirror is detached" "$detaches" "$(detach_count)"
		check "... and plugged in" lab heal "$victim"
		return
	fi
	pick_disk
	check "$victim loses its path to $picked" lab disk-fail "$victim" "$picked"
	applications_work
	check "the path returns" lab disk-heal "$victim" "$picked"
}

failed_flushes() {	# failed_flushes NODE VOLUME
	on "$1" grep -c "vol=$2: a flush has failed" /var/log/vxha/vxiod.log || true
}

# A flush that the disks fail as the outage begins cannot wait (V55). The manual says to restart that service.
array_outage() {
	local service
	local -A host before

	for service in db files; do
		host[$service]=$(node_of $service-fs)
		before[$service]=$(failed_flushes "${host[$service]}" $service)
	done
	NODES=all check "all disks fail" lab_everywhere disk-fail $DISKS
	sleep 3
	NODES=all check "... and return" lab_everywhere disk-heal $DISKS
	wait_for 240 "the group is sound again" on a vxstatus
	for service in db files; do
		[ "$(failed_flushes "${host[$service]}" $service)" != "${before[$service]}" ] || continue
		excused+=" ${host[$service]}"
		check "$service is restarted, because its flush has failed" on a sh -ec "pcs resource disable $service --wait=180
			pcs resource cleanup $service; pcs resource enable $service --wait=180"
	done
}

# The new file leaves unflushed writes in the disks' caches. Pacemaker's history of fencings ends with the power.
site_power_loss() {
	local node disk crashes=()

	on "$(node_of files-fs)" dd if=/dev/urandom of=/srv/.unflushed bs=64k count=64 oflag=direct status=none
	for node in $NODES; do
		lab crash "$node" &
		crashes+=($!)
	done
	check "all nodes lose power" wait "${crashes[@]}"
	for disk in $DISKS; do
		[ "$DAYS" = 1 ] || check "... and $disk its cache" lab disk-power-loss $disk
	done
	lab_settle
	wait_for 180 "all nodes are members again" all_members
	fencings=$(fenced_sum)
	cluster_recovers
	check "the mirrors are equal" on a vxvol -g data -o all verifyall
}

vxconfigd_crash() {
	check "the vxconfigd of $victim is killed" lab kill "$victim" vxconfigd
}

# A week has each kind of failure.
failure() {
	pick "$(node_of db-fs)" "$(node_of files-fs)" "$(master_node)"
	victim=$picked
	witness=$(others_of "$victim" | head -n 1)
	"${FAILURES[(SEED + day) % ${#FAILURES[@]}]}"
	cluster_recovers
}

# ---- the troubles of the array ----

detach_count() {
	on "$witness" grep -c ' is detached' /var/log/vxha/vxconfigd.log || true
}

# A file is written and removed, and its space is discarded.
discards_run() {
	on "$(node_of files-fs)" sh -ec 'head -c 4M /dev/urandom >/srv/.trim; sync -f /srv; rm /srv/.trim; sync -f /srv
		fstrim --quiet-unsupported /srv'
}

hanging_disk() {
	pick_disk
	check "$picked hangs" lab disk-slow all "$picked" 600000
	sleep 30
	applications_work
	may_detach=yes
}

slow_array() {
	for disk in $DISKS; do
		check "$disk is slow" lab disk-slow all $disk 400
	done
	sleep 20
}

late_writes() {
	pick_disk
	[ -z "$LOCAL" ] || victim=$(nodes_with_disk "$picked")
	check "the I/O of $victim to $picked is held, as in a switch of paths" lab disk-slow "$victim" "$picked" 600000
	sleep 6
}

# holes_are HOW MS
holes_are() {
	for disk in ${DISKS% *}; do
		check "the holes of $disk $1 after $2 ms" lab disk-holes $disk "$1" "$2"
	done
	check "a new volume gets its zeroes" on a vxassist -g data make scratch 64m layout=mirror
	check "... and is discarded" on a blkdiscard /dev/vx/dsk/data/scratch
	check "... and has equal mirrors" on a vxvol -g data -o all verify scratch
	check "the file system discards" discards_run
	wait_for 30 "the volume is removed" on a vxedit -g data -rf rm scratch
}

slow_holes() {
	holes_are work 500
}

rejected_holes() {
	holes_are fail 0
}

full_pool() {
	pick_disk
	check "the pool of $picked is full" lab disk-full "$picked"
	sleep 10
	check "the group still takes changes" on a vxedit -g data set "comment=day$day" db
}

# Only a hanging disk may cost a mirror.
trouble() {
	local detaches may_detach='' disk

	pick "$(node_of db-fs)" "$(node_of files-fs)"
	victim=$picked
	detaches=$(detach_count)
	"${TROUBLES[(SEED + day) % ${#TROUBLES[@]}]}"
	NODES=all check "the array is sound again" lab_everywhere disk-heal $DISKS
	check "... but for the holes of $LYING_DISK" lab disk-holes $LYING_DISK lie
	cluster_recovers
	[ -n "$may_detach" ] || check_is "nothing was detached" "$detaches" "$(detach_count)"
}

# ---- the audit ----

# The alerts also have the failures that have expired in crm_mon. A probe has no interval, and may find a resource stopped.
no_action_has_failed() {
	! on "$1" grep -E "operation '(start|stop|monitor \()" $ALERTS | grep -Evi ': (ok|cancelled|.*degraded)'
}

# No day makes a daemon hang.
no_daemon_was_killed() {
	on "$1" cat /var/log/vxha/vxiod.log /var/log/vxha/vxclustd.log >"$WORK/daemons.log" &&
		not grep -E 'vxiod kills it|hangs: no word' "$WORK/daemons.log"
}

pages_reclaimed() {
	awk '/^pgsteal_file / { sum += $2 } /^pgsteal_proactive / { sum -= $2 } END { print sum }' /proc/vmstat
}

memory_is_short() {	# the kernel has reclaimed 1 GiB since the last time
	local now

	now=$(pages_reclaimed)
	[ $(((now - reclaimed) * $(getconf PAGESIZE))) -gt $((1 << 30)) ] && reclaimed=$now
}

pressure_begins() {
	reclaimed=$(pages_reclaimed)
	check "vxclustd has real-time priority, and so the short limit" output_has SCHED_RR on a sh -c 'chrt -p "$(pidof vxclustd)"'
	"$TREE/tests/soak/pressure" /var/tmp >/dev/null </dev/null &
	wait_for 1800 "the free memory is used up" memory_is_short
}

audit() {
	local node

	for node in $NODES; do
		check "no daemon of $node has counted as hung" no_daemon_was_killed "$node"
	done
	[ -z "${PRESSURE:-}" ] || check "memory was short during the day" memory_is_short
	check_is "only the lost nodes were fenced, and once each" "$fencings" "$(fenced_sum)"
	for node in $(others_of "$excused"); do
		check "no resource action has failed on $node" no_action_has_failed "$node"
		check "... and no application has had an error" not on "$node" grep -E 'soak-writer: |postgres.*(PANIC|Input/output|checksum)' /var/log/syslog
	done
	[ -z "$LOCAL" ] || check "no mirror was copied in full since the failure" no_new_full_copy
	check "every committed row is there" no_row_is_lost
	check "the logs are rotated" on_all sh -ec "for log in $ALERTS /var/log/syslog; do cat \$log >>\$log.1; : >\$log; done"
}

RANDOM=$SEED
witness=a fencings=0 day=0
cluster_build
cluster_recovers
backups_make
[ -z "${PRESSURE:-}" ] || pressure_begins
for day in $(seq "$DAYS"); do
	echo "# day $day of seed $SEED"
	excused=''
	maintenance
	[ "$day" = 1 ] || trouble
	failure
	if [ -n "$LOCAL" ]; then
		cluster_recovers # The write that the applications have waited for may have detached a mirror.
		full_copies_excuse
	fi
	backups_make
	backup_restore
	audit
done
disaster
