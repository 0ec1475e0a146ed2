#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=63 cpu=20
#
# PostgreSQL has its data and its WAL on two volumes. One eastern disk fails, and later the western site is lost. PostgreSQL
# starts from the eastern disks with consistent balances (V151, V154). In a group without siteconsistent it does not.
#
#	east: d1 (db) d2 (wal)		west: d3 (db) d4 (wal)		town: d5, with only a configuration copy (D54)
# shellcheck disable=SC2016 # the nodes expand these
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/postgresql.sh
. "$TEST_DIR/postgresql.sh"
# shellcheck source=tests/lab/cockpitlib.sh
. "$TEST_DIR/cockpitlib.sh"
NODES='a b'

group_make() {	# group_make on|off
	on a sh -ec "vxdisk -f setup d1 d2 d3 d4 d5; vxdg -s init data d1=d1 d2=d2 d3=d3 d4=d4 d5=d5
		vxdisk -g data settag d1 d2 site=east; vxdisk -g data settag d3 d4 site=west; vxdisk -g data settag d5 site=town
		vxdg -g data addsite east; vxdg -g data addsite west; vxdg -g data set siteconsistent=$1
		vxassist -g data make db 320m logtype=drl d1 d3; vxassist -g data make wal 320m logtype=drl d2 d4"
}

volumes_mount() {
	volume_mount db && on a mkdir -p /mnt/wal && volume_mount wal /mnt/wal
}

volumes_unmount() {
	pg pg_ctl -D /mnt/data -m immediate stop
	poll 30 - on a umount /mnt/wal && poll 30 - on a umount /mnt
}

database_make() {
	poll 30 - on a test -b /dev/vx/dsk/data/wal &&
		on a sh -ec 'mkfs.xfs -qf /dev/vx/dsk/data/db; mkfs.xfs -qf /dev/vx/dsk/data/wal' && volumes_mount &&
		on a install -d -o postgres /mnt/data /mnt/wal/wal && pg initdb --no-sync --locale=C -X /mnt/wal/wal /mnt/data &&
		on a sync -f /mnt /mnt/wal && server_start && pg pgbench -q -i
}

site_is() {	# site_is SITE "STATE ALONE"
	[ "$(on b vxstatus --json | jq -r ".sites[] | select(.name == \"$1\") | .state + \" \" + .alone")" = "$2" ]
}

site_metrics() {	# prints METRIC/SITE for each that is 1
	on b vxstat --prometheus | sed -n 's|^vxha_site_\([a-z_]*\){.*group="data",site="\(.*\)"} 1$|\1/\2|p' | sort -t/ -k2 | xargs
}

plex_on() {	# plex_on VOLUME DISK
	on b vxprint -g data -ht "$1" | awk -v disk="$2" '$1 == "pl" { is_data = $6 != "LOGONLY" } $1 == "sd" && is_data && $4 == disk { print $3; exit }'
}

is_detached() {	# is_detached VOLUME DISK
	output_has "^pl $(plex_on "$1" "$2") .*DETACHED" on b vxprint -g data -ht
}

reads_of() {	# reads_of NODE DISK
	on "$1" vxstat -g data -d --json "$2" | jq '.objects[0].reads'
}

reads_stay_off() {	# reads_stay_off NODE DISK: the node reads the volume, but not that disk
	local before
	before=$(reads_of "$1" "$2")
	on "$1" dd if=/dev/vx/rdsk/data/db of=/dev/null bs=4k count=300 iflag=direct && [ "$(reads_of "$1" "$2")" = "$before" ]
}

disaster() {
	check "a database on both volumes" database_make
	pg pgbench -n -c 2 -R 300 -T 600 >/dev/null 2>&1 </dev/null &
	clients=$!
	wait_for 60 "pgbench commits" transactions_exceed 300
	committed=$(transactions)
	check "the eastern disk of the WAL fails" lab_everywhere disk-fail d2
	wait_for 60 "its plex is detached" is_detached wal d2
	wait_for 60 "pgbench goes on" transactions_exceed $(($(transactions) + 300))
	check "a checkpoint writes the tables" pg psql -Xc CHECKPOINT
	wait_for 60 "d2 holds no configuration copy any more" not output_has "config disk d2" on a vxdg list data
	"$@"
	check "the western site is lost" lab_everywhere disk-fail d3 d4
	check "the application ends" volumes_unmount
	wait "$clients" || true
	check "the eastern disk is repaired" lab_everywhere disk-heal d2
	wait_for 90 "the volumes are stopped" on a sh -c 'vxdctl enable; vxvol -g data stopall'
	check "b finds the disk too" on b vxdctl enable
}

east_is_detached() {
	check "the plex on the sound eastern disk is detached too" is_detached db d1
	check "the status says that the east could not carry the group" site_is east "detached no"
	check "that plex is not attached alone" output_has V-80-1-1955 on a sh -c "! vxplex -g data att db $(plex_on db d1) 2>&1"
}

# The database can end only when its I/O to the lost sites has failed, after outage_wait_s.
lab_start 2 --disks 5 --size 512
for node in $NODES; do
	check "$node joins" on "$node" sh -ec 'printf "disks = /dev/vxdisk/*\nfencing = unsafe-none\ncompat = 2\noutage_wait_s = 20\n" >/etc/vxha/vxha.conf
		vxiod; vxconfigd; vxclustd; vxclustadm startnode'
done

echo "# two sites"
check "a site-consistent group" group_make on
wait_for 60 "the east could start it alone" site_is east "active starts"
check "... and so could the west" site_is west "active starts"
check "node a is in the east" on a vxdctl set site=east
check "... and says so" output_has "^siteid: east" on a vxdctl list
wait_for 30 "it reads nothing from the west (V155)" reads_stay_off a d3
check "... but from the east" not reads_stay_off a d1
check "the west is detached by command" on b vxdg -g data detachsite west
wait_for 20 "the status leads from each volume to its site" output_has "are back: vxdg -g data reattachsite west" \
	on a sh -c '! vxstatus -q'
# Remedy: remedy_recover: When all nodes and disks of site
check "... and attached again" on b vxdg -g data -o overridessb reattachsite west
wait_for 60 "... and is complete" site_is west "active starts"
check "a volume is made at one site" on a vxassist -g data make one 20m site:west allsites=off siteconsistent=off
check_is "... and lies there" west "$(on a vxprint -g data -s -e 'vol=="one"' -F %site)"
check "it cannot be site-consistent" output_has V-80-1-1953 on a sh -c '! vxvol -g data set siteconsistent=on one 2>&1'
check "... until it has a mirror at the other site" on a sh -ec 'vxassist -g data mirror one site:east
	vxvol -g data set siteconsistent=on one; vxvol -g data rdpol siteread one'
check "a DCO's version has no effect" output_has "has no effect" on a sh -c 'vxsnap -g data prepare one dcoversion=20 2>&1'
check "it is removed" on a vxassist -g data remove volume one
check "a volume is made with mirror=site" on a vxassist -g data make two 4m mirror=site init=active
check_is "... and has a mirror at each site" "east west" "$(on a vxprint -g data -s -e 'vol=="two" && !sd_is_log' -F %site | sort | xargs)"
check "it is removed" on a vxassist -g data remove volume two

echo "# a site comes back by itself (V153)"
inject "d2 fails" lab_everywhere disk-fail d2
check "a write notices it" on b dd if=/dev/urandom of=/dev/vx/rdsk/data/wal bs=64k count=1 oflag=direct conv=notrunc
check "the east is detached" site_is east "detached no"
check_is "the metrics say so" "detached/east incomplete/east active/west starts_alone/west" "$(site_metrics)"
if ! cockpit_missing >/dev/null; then
	check "Cockpit starts" cockpit_start a
	wait_for 30 "... and shows both sites" cockpit_shows '#sites' 'data/east detached Could not carry.* data/west active Could carry'
	check "... without an error" cockpit_clean
	check "Cockpit stops" cockpit_stop
fi
check "d2 is the only disk of an enclosure" on b vxdisk -g data settag d2 enclosure=B
wait_for 30 "vxdmpadm shows that as disconnected" output_has "^B .* DISCONNECTED " on b vxdmpadm listenclosure all
check "... with its disk" output_has "^d2 +DISABLED " on b vxdmpadm getdmpnode enclosure=B
check "d2 is back" lab_everywhere disk-heal d2
wait_for 90 "the east is complete again" site_is east "active starts"

echo "# the disaster"
disaster east_is_detached
check "going back needs -f" output_has V-80-1-1958 on a sh -c '! vxdg -g data usesite east 2>&1'
check "the group goes back to the east" on a vxdg -g data -f usesite east
check "the volumes start" on a vxvol -g data startall
check "they are mounted" volumes_mount
check "PostgreSQL starts with all $committed transactions, and the balances agree" database_is_sound
check "it stops" volumes_unmount

echo "# the same without siteconsistent"
check "the west is back" lab_everywhere disk-heal d3 d4
check "the group is destroyed" on a sh -ec 'vxdctl enable; vxdg destroy data'
check "b finds the disks" on b vxdctl enable
check "another group" group_make off
disaster check "the plex on the sound eastern disk stays" not is_detached db d1
check "the eastern plexes are chosen" on a sh -ec "vxmend -g data -f fix clean $(plex_on wal d2)
	vxmend -g data -f fix clean $(plex_on db d1); vxvol -g data startall"
check "they are mounted" volumes_mount
check "the same check of the database fails" not database_is_sound
sed "s/^/# /" "$TEST_OUTPUT"
