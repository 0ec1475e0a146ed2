#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=40 cpu=15
#
# New space reads as zeroes in every layout, from the first moment on (V240, V241, V242). A large volume on disks without holes
# gets a log for that (V245), and freed space is taken last (V246).
#
#	a (master), b	d1 d2 d3 d4, whose first 24 MiB have old bytes: group data
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

RAW=/dev/vx/rdsk/data/v
ASSIST="vxassist -g data"

soil_disks() {
	on a sh -ec "for disk in d1 d2 d3 d4; do
		$ASSIST make old maxsize init=active \$disk
		yes SECRET | dd of=${RAW%/*}/old bs=1M count=24 iflag=fullblock oflag=direct conv=notrunc status=none
		$ASSIST remove volume old
	done"
}

has_only() {	# has_only NODE TEXT MIB: apart from zeroes, that is all in so much of the volume
	[ "$(on "$1" sh -c "dd if=$RAW bs=1M count=$3 iflag=direct status=none | tee /tmp/read | tr -d '\0' | head -c 99")" = "$2" ] &&
		[ "$(on "$1" stat -c %s /tmp/read)" = $(($3 << 20)) ]
}

put() {	# put NODE TEXT KIB
	on "$1" sh -c "printf $2 | dd of=$RAW bs=512 seek=$(($3 * 2)) conv=sync,notrunc oflag=direct status=none"
}

has_length() {	# has_length NODE MIB
	[ "$(on "$1" stat -c %s "$RAW")" = $(($2 << 20)) ]
}

remove() {
	on a vxassist -g data remove volume "${1:-v}"
}

lab_start 2 --disks 4 --size 1400
check "both nodes join" start_all
check "a group is made" on a sh -ec "vxdisk setup d1 d2 d3 d4 privlen=1m; vxdg -s init data d1 d2 d3 d4"

check "a volume is made and removed" on a sh -ec "$ASSIST make gone 4m d1; printf kept | dd of=${RAW%/*}/gone conv=notrunc,fsync status=none"
check "... at once" remove gone
check "the next one spares its space" on a sh -ec "$ASSIST make v 4m d1; $ASSIST growby v 4m"
check "... so the removal can be undone" on a sh -ec "vxmake -g data --from-backup gone; vxvol -g data start gone"
check "... with its data" output_has '^kept' on a head -c 4 "${RAW%/*}/gone"
check "both are removed" on a vxassist -g data remove volume v gone

check "a mirror with change maps is made" on a sh -c "$ASSIST make v 16m layout=mirror logtype=drl"
check "... and gets a sector near its end" put a end 15000
check "... which is cut off" on a sh -c "$ASSIST -f shrinkto v 13m"
check "a growth does not zero that unasked (V247)" fails_with 'vxassist init=active' a sh -c "$ASSIST growto v 16m"
check "init=active grows it back" on a sh -c "$ASSIST growto v 16m init=active"
wait_for 20 "... b sees that" has_length b 16
check "... and has the sector" has_only b end 16
check "it is removed" remove

for layout in layout=concat "layout=stripe ncol=3" layout=mirror,nolog "layout=mirror logtype=drl" \
	"layout=stripe-mirror,nolog ncol=2 stripeunit=2m" "layout=stripe-mirror ncol=2 stripeunit=2m logtype=drl"; do
	check "$layout: the disks have old bytes" soil_disks
	check "... a volume is made, with a slow first resync" on a sh -c "$ASSIST -b -o slow=60000,iosize=64k make v 8m $layout"
	wait_for 20 "... b has its device" has_length b 8
	check "... b writes a sector" put b one 1500
	check "... a reads only that" has_only a one 8
	check "... it grows" on a sh -c "$ASSIST -b growto v 16m"
	wait_for 20 "... b sees that" has_length b 16
	check "... b writes a sector there" put b two 15000
	check "... b reads only those" has_only b onetwo 16
	check "... it shrinks and grows" on a sh -ec "$ASSIST -f shrinkto v 13m; $ASSIST -b growto v 16m init=zero"
	wait_for 20 "... a sees that" has_length a 16
	check "... and the second sector is gone" has_only a one 16
	if [[ $layout = *drl ]]; then
		check "... its logs must stay" output_has "new space is being filled" on a sh -c "! $ASSIST remove log v nlog=0 2>&1"
	fi
	check "... it is removed" remove
done

check "the disks have old bytes" soil_disks
check "init=active keeps them" on a sh -ec "$ASSIST make v 8m init=active d1; grep -qa SECRET $RAW"
check "it is removed" remove

CONFIGURE+=" && echo 'punch_holes = no' >>/etc/vxha/vxha.conf"
check "the cluster restarts, and punches no holes from now on" restart_all
SLOW="$ASSIST -b -o slow=60000"
check "a large volume is made" on a sh -c "$SLOW make v 1200m d1"
check "... with a log" output_has LOGONLY on a vxprint -g data -ht v
wait_for 20 "... b has its device" has_length b 1200
check "... b writes a sector" put b one 20000
check "... a reads only that" has_only a one 24
check "it is removed" remove
check "a dry run without a log warns" output_has "has to write the zeroes" on a sh -c "$ASSIST -n make v 1200m layout=nolog d1 2>&1"
for layout in "d2" "layout=mirror,nolog d3 d4"; do
	check "$layout: a small volume is made" on a sh -c "$ASSIST make v 1m $layout"
	check "... without a log" not output_has LOGONLY on a vxprint -g data -ht v
	check "... a writes a sector" put a one 900
	check "... it grows much" on a sh -c "$SLOW growto v 1200m"
	check "... and gets a log" output_has LOGONLY on a vxprint -g data -ht v
	wait_for 20 "... b sees that" has_length b 1200
	check "... b writes a sector there" put b two 20000
	check "... b reads only those" has_only b onetwo 24
	check "... it is removed" remove
done
