#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=shared seconds=61 cpu=24
#
# vxvol verify (V44) while all nodes write: plexes that are equal are found equal; blocks that are spoiled on a disk, below the
# program, are found, these and no others, and made equal; the node that compares loses power, another one goes on.
#
#	data	d1 d2: plexes of vol1	d3 d1: its logs
# shellcheck disable=SC2046  # lists of nodes are split on purpose
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

verify() {	# verify NODE EXIT-STATUS [OPTIONS...]: the result is in $WORK/result
	local node=$1 wanted=$2 status=0
	shift 2
	on "$node" vxvol -g "$GROUP" "$@" --json verify "$VOLUME" ${SOURCE:+"source=$SOURCE"} >"$WORK/result" || status=$?
	cat "$WORK/result"
	[ "$status" = "$wanted" ]
}

found() {	# found JQ
	json_is "$1" <"$WORK/result"
}

spoil() {	# spoil PLEX SECTOR COUNT: other bytes there
	local path sector
	read -r path sector <<<"$(place_of "$1" "$2")"
	on a sh -c "head -c $(($3 * 512)) /dev/urandom | dd of=$path bs=512 seek=$sector oflag=direct conv=notrunc,fsync status=none"
}

comparing() {	# on NODE: it is under way
	on "$1" vxtask --json list | tee /dev/stderr |
		json_is '[.tasks[] | select(.type == "VERIFY" and .done > 0 and .done < .total)] | length == 1'
}

comparer() {	# the node that began the last comparison
	last_member_to_log "vxiod.*vol=$VOLUME: its . plexes are compared$"
}

lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
check "both plexes are equal, vxvol verify says" verify b 0
check "... of how many it says, too" found '.equal and .places == 0 and .source == "vol1-01"'

# the writers use the first 156 MiB of 200
writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked
check "they are equal while all nodes write" verify c 0
wait_for 15 "the writers make progress" writers_grow a b c
check "a piece behind theirs is written, because unwritten ones are not compared (V115)" \
	on a dd if=/dev/urandom of="$DEVICE" bs=1M seek=195 count=5 oflag=direct conv=notrunc,nocreat
check "sectors are spoiled, on the second plex" spoil vol1-02 400000 8
check "... some more, over the border of a block" spoil vol1-02 400100 9
check "they are found, from another node" verify c 65
check "these, and no others" found '[.differences[] | [.offset, .length, .plexes]] ==
	[[400000, 8, ["vol1-02"]], [400096, 16, ["vol1-02"]]]'
check "nothing was made equal" verify a 65
check "V253: -o fix alone chooses neither" verify a 65 -o fix
SOURCE=vol1-01 check "they are made equal" verify b 0 -o fix
check "... these" found '.fixed and .equal and .places == 2'
check "there is nothing left" verify a 0

# ---- checksums (V176) show which of two mirrors has decayed, while all nodes write ----
dump_sum() {	# dump_sum PLEX: of the MiB behind the writers' part
	on b sh -c "vxplex -g $GROUP dump $1 399360 1m | md5sum"
}
check "checksums are switched on" on a vxvol -g "$GROUP" set checksums=on "$VOLUME"
wait_for 60 "a verification has checksums of the quiet part" eval 'verify b 0 && found ".checked_length >= 10240"'
sound=$(dump_sum vol1-01)
check "the first plex decays" spoil vol1-01 400000 1
check "... and the second one elsewhere" spoil vol1-02 400800 1
check "vxplex dump shows that" test "$(dump_sum vol1-01)" != "$sound"
check "a verification repairs both without -o fix" verify c 0
check "... and names them" found '[.repaired[] | [.offset, .plexes]] == [[400000, ["vol1-01"]], [400800, ["vol1-02"]]] and .decayed == []'
check_is "both plexes have the data from before" "$sound $sound" "$(dump_sum vol1-01) $(dump_sum vol1-02)"
check "checksums are switched off" on a vxvol -g "$GROUP" set checksums=off "$VOLUME"

# ---- the node that compares loses power ----
victim=$(comparer)	# it stays so through a view (V25)
asker=$(for n in $NODES; do [ "$n" = "$victim" ] || echo "$n"; done | head -n 1)
check "a sector is spoiled" spoil vol1-02 408000 1
on "$asker" vxvol -g "$GROUP" -o slow=100,iosize=1m --json verify "$VOLUME" >"$WORK/result" 2>"$WORK/errors" &
asked=$!
wait_for 30 "they are compared, slowly" comparing "$asker"
check_is "node $victim does it" "$victim" "$(comparer)"
lab autoboot off
check "node $victim, which compares, loses power" lab crash "$victim"
wait_writers "$victim"
wait_for 90 "the others go on" view_without "$victim"
wait_for 60 "another one compares" comparing "$asker"
check "not slowly any more" on "$asker" vxtask set slow=0 "$VOLUME"
status=0
wait "$asked" || status=$?
check_is "the command that was typed before has the result" 65 "$status"
check "... the right one" found '[.differences[] | .offset] == [408000]'
story_all_back
writers_stop $NODES
SOURCE=vol1-01 check "they are made equal" verify c 0 -o fix
check "no acknowledged write is missing, the plexes are equal" data_is_intact
check "the configuration is the same everywhere" same_config
for node in $NODES; do
	check "no daemon of $node met an impossible state" on "$node" sh -c '! ls /var/lib/vxha/*.blackbox'
done
