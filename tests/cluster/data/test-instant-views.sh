#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=51 cpu=20
#
# What others see of instant snapshots: holes and changes over NBD (V140), and the output of vxstatus, vxnotify, the
# metrics, vxinfo, vxprint and vxtask while snapshots are filled, caches run out of space, and a restore fails.
#
#	a (master), b		data: vol (mirrored on d1 and d2), its snapshots and their caches
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/cockpitlib.sh
. "$TEST_DIR/cockpitlib.sh"

on() {
	lab run "$@"
}

uri() {
	echo "nbd+unix:///data/$1?socket=/run/vxha/nbd.sock"
}

scribble() {	# scribble VOLUME OFFSET-KIB LENGTH-KIB
	on b dd if=/dev/urandom of="/dev/vx/rdsk/data/$1" bs=64k seek=$(($2 / 64)) count=$(($3 / 64)) \
		iflag=fullblock conv=notrunc,fsync status=none
}

block_status() {	# block_status VOLUME COMMAND CONTEXT...: both replies must be the same
	on a "$TEST_DIR/../tools/nbd-status" "data/$1" "${@:2}" | awk '++seen[$0] == 2' | xargs
}

status_is() {	# status_is JQ-CONDITION
	on a vxstatus --json | tee /dev/stderr | jq -e "$1"
}

problems_are() {	# problems_are ID...
	status_is "[.problems[].id] == (\"$*\" | split(\" \"))"
}

event_came() {
	on a grep -E "$1" /var/log/events
}

field() {	# field VOLUME NAME
	on a vxprint -g data -m "$1" -F "%$2"
}

lab_start 2 --disks 4 --size 256
for node in a b; do
	check "$node joins" on $node sh -ec 'printf "disks = /dev/vxdisk/*\nfencing = unsafe-none\ncompat = 2\n" >/etc/vxha/vxha.conf
		vxiod; vxconfigd; vxclustd; vxclustadm startnode'
done
check "a group with a volume and a cache" on a sh -ec 'vxdisk setup d1 d2 d3 d4; vxdg -s init data d1=d1 d2=d2 d3=d3 d4=d4
	vxassist -g data make vol 64m layout=mirror logtype=drl d1 d2
	vxassist -g data make cachevol 8m d3; vxmake -g data cache pool cachevolname=cachevol; vxcache -g data start pool'
wait_for 30 "all is well" problems_are
check "vxnotify runs" on a sh -c 'setsid vxnotify --state </dev/null >/var/log/events 2>&1 &'

echo "# NBD"
check "b writes" scribble vol 0 8192
check "snapshot mon" on a vxsnap -g data make source=vol/newvol=mon/cache=pool
check "b writes" scribble vol 1024 128
check "snapshot tue" on a vxsnap -g data make source=vol/newvol=tue/cache=pool
check "b writes" scribble vol 32768 64
check "snapshot wed" on a vxsnap -g data make source=vol/newvol=wed/cache=pool
check_is "wed offers the other two" "base:allocation qemu:dirty-bitmap:mon qemu:dirty-bitmap:tue" \
	"$(on a nbdinfo --json "$(uri wed)" | jq -r '.exports[0].contexts[]' | sort | xargs)"
check_is "the origin offers none" base:allocation "$(on a nbdinfo --json "$(uri vol)" | jq -r '.exports[0].contexts[]')"
check_is "two contexts on one connection are exact" "qemu:dirty-bitmap:mon 1024+128 32768+64 qemu:dirty-bitmap:tue 32768+64" \
	"$(block_status wed true qemu:dirty-bitmap:tue qemu:dirty-bitmap:mon | sed 's/ qemu/\nqemu/' | sort | xargs)"
check_is "qemu-img reads the same changes" "1048576+131072 33554432+65536" "$(on a qemu-img map --output=json --image-opts \
	driver=nbd,server.type=unix,server.path=/run/vxha/nbd.sock,export=data/wed,x-dirty-bitmap=qemu:dirty-bitmap:mon |
	jq -r '.[] | select(.data | not) | "\(.start)+\(.length)"' | xargs)"
for volume in vol mon wed; do
	check "$volume has holes" output_has ' 3 +hole,zero' on a nbdinfo --map "$(uri $volume)"
	check "... and a copy that skips them is complete" on a sh -c \
		"nbdcopy '$(uri $volume)' /tmp/copy && cmp /tmp/copy /dev/vx/rdsk/data/$volume"
done
check_is "a base that is refreshed after the negotiation fails the request" "error 5" \
	"$(block_status wed 'vxsnap -g data refresh tue' base:allocation qemu:dirty-bitmap:tue)"
check_is "... and so does one that is removed" "error 5" "$(block_status wed 'vxedit -g data -rf rm tue' qemu:dirty-bitmap:tue)"

check "random clients, which also hang up during a query, find no data in a hole" on a sh -ec "
	vxassist -g data make thin 16m layout=mirror logtype=drl d3 d4; $TEST_DIR/../fuzz/nbd /run/vxha/nbd.sock data/thin 1 12"
wait_for 20 "... and leave the volume closed" on a vxedit -g data -rf rm thin

echo "# all is well"
check "snapshots and caches are no problem" problems_are
check "vxstatus lists them" status_is '(.snapshots | map([.name, .origin, .state, .cache]) | sort) ==
	[["mon", "vol", "valid", "pool"], ["wed", "vol", "valid", "pool"]] and .caches[0].used_bytes > 131072 and .caches[0].snapshots == 2'
check "... also as text" output_has '^data/pool +ok +[0-9]+% +8.00m +[0-9]{3}[.0-9]*m +2$' on a vxstatus
check "vxinfo calls them started" not output_has 'Unusable|Unstartable' on a vxinfo -g data
check "vxprint has the cache" output_has '^co +pool +cachevol +ENABLED +ACTIVE$' on a vxprint -g data -ht
check "... and names it in the snapshot's line" output_has '^v +mon +pool +ENABLED +ACTIVE' on a vxprint -g data -ht
check "... and in JSON" output_has '^spaceopt valid vol pool$' sh -c "LAB=$LAB $TEST_DIR/lab run a vxprint -g data --json mon |
	jq -r '.groups[0].records[0].link | [.kind, .state, .source, .cache] | join(\" \")'"
check "-m has the grain of the maps" output_has "^	dcoregionsz=[1-9]" on a vxprint -g data -m vol
check_is "the volume is prepared, and the cache volume is not" "on off" "$(field vol instant) $(field cachevol instant)"
wait_for 10 "devopen is off" output_has '^off$' field vol devopen
check_is "... and on while it is open" on "$(on a sh -c 'vxprint -g data -m vol -F %devopen 3</dev/vx/rdsk/data/vol')"
check "vxmake reads such a description" on a sh -ec 'vxassist -g data make spare 8m layout=mirror logtype=drl d3 d4
	vxprint -g data -hm spare >/tmp/spare; grep restore=off /tmp/spare; vxedit -g data -rf rm spare
	vxmake -g data -d /tmp/spare; vxedit -g data -rf rm spare'

echo "# the cache runs out of space"
check "it may grow only a little" on a vxcache -g data set maxautogrow=8448k pool
check "b writes" scribble vol 40960 6656
wait_for 20 "vxstatus warns early" problems_are cache.low
check "it may not grow" on a vxcache -g data set autogrow=off highwatermark=80 pool
wait_for 20 "vxstatus calls it full" problems_are cache.full
check "... and so do the metrics" output_has '^vxha_cache_full\{.*cache="pool"\} 1$' on a vxstat --prometheus
wait_for 20 "... and vxnotify" event_came 'warning +cache.full'
if ! cockpit_missing >/dev/null; then
	check "Cockpit starts" cockpit_start a
	wait_for 30 "... and shows the snapshot with its cache" cockpit_volume data/mon 'Space-optimized snapshot of vol.*Cache pool full'
	check "... without an error" cockpit_clean
	check "Cockpit stops" cockpit_stop
fi
check "the origin is written beyond that" scribble vol 49152 4096
wait_for 20 "both snapshots are invalid, which is a warning" status_is '.health == "warning" and
	[.problems[].id] == ["snapshot.invalid", "snapshot.invalid"]'
wait_for 20 "vxnotify says why" event_came 'snapshot.invalid .*data/mon .*cache was full'
check "vxprint shows it" output_has '^v +mon .* INVALID' on a vxprint -g data -ht
check "the resource agent is told of no fault" not output_has '^(degraded=yes|idle=yes|lost=.)' on a vxclustadm resourcestate data
check_is "their changes cannot be told" "error 5" "$(block_status wed true qemu:dirty-bitmap:mon)"
check_is "... and they have no holes" base:allocation "$(block_status wed true base:allocation)"
check "the remedy works" on a sh -ec 'vxsnap -g data refresh mon; vxedit -g data -rf rm wed'
wait_for 20 "all is well" problems_are

echo "# a fill"
check "a full-sized snapshot that is not filled" on a sh -ec 'vxassist -g data make full 64m d4; vxsnap -g data prepare full d4
	vxsnap -g data make source=vol/snapvol=full/syncing=no'
wait_for 20 "it is no problem" status_is '.problems == [] and any(.snapshots[]; .name == "full" and .state == "paused")'
wait_for 20 "vxnotify reports it" event_came 'snapshot.paused .*data/full'
check "vxtask shows the fill once it runs" output_has 'SNAPSYNC/R .* 0/1024/[0-9]+ VOL full data' on a sh -c \
	'vxsnap -g data syncresume full && vxtask list'
check "it ends" on a vxsnap -g data syncwait full
check "... and so does its task" not output_has SNAPSYNC on a vxtask list
wait_for 20 "vxnotify reports that" event_came 'snapshot.ready .*data/full'

echo "# a restore fails"
check "the volume is restored from mon" on a vxsnap -g data restore vol source=mon syncing=no
wait_for 20 "vxstatus lists the restore" status_is '.problems == [] and (.restores | map([.name, .source, .state])) == [["vol", "mon", "paused"]]'
check "vxprint -m too" output_has '^	restore=on$' on a vxprint -g data -m vol
wait_for 20 "vxnotify too" event_came 'restore.paused .*data/vol'
check "the volume is stopped, and the cache's disk is given up" on a sh -ec 'vxvol -g data -f stop vol; vxdg -g data -f -k rmdisk d3'
wait_for 30 "that is critical" status_is '.health == "critical" and any(.problems[]; .id == "restore.invalid")'
wait_for 20 "vxnotify reports it" event_came 'critical +restore.invalid'
