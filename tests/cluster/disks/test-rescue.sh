#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=45 cpu=18
#
# vxrescue copies each layout from the disks alone: in use, after a crash of all nodes, without each disk, and with each block of the
# metadata damaged. A copy equals its volume, or the command fails and says why. It writes nothing to the disks.
# Rules: D73, D74, D75.
#
#	a (master), b	data: d1 to d4; d5 and d6: the group pair, and then targets
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

RAW=/dev/vx/rdsk DISK=/dev/vxdisk OUT=$WORK/out
# The volume, its disks unless it is mirrored, and its attributes.
LAYOUTS='concat|d1 d2|d1
stripe|d2 d3 d4|layout=stripe ncol=3 stripeunit=24k d2 d3 d4
mirror||layout=mirror logtype=drl d1 d2
mirror-stripe||layout=mirror-stripe ncol=2 stripeunit=8k
stripe-mirror||layout=stripe-mirror ncol=2 stripeunit=16k
concat-mirror||layout=concat-mirror'
VOLUMES=$(cut -d'|' -f1 <<<"$LAYOUTS")

# rescue GROUP/VOLUME [WORD...]: leaves the copy in $OUT, and the messages in $OUT.said.
rescue() {
	local status=0

	rm -f "$OUT"
	on a vxrescue copy "$1" "$OUT" "${@:2}" 2>"$OUT.said" || status=$?
	cat "$OUT.said"
	return $status
}

copies() {	# copies GROUP/VOLUME [WORD...]
	rescue "$@" && cmp "$OUT" "$WORK/${1#*/}"
}

said() {
	grep -Eq -e "$1" "$OUT.said"
}

refuses() {	# refuses REGEX GROUP/VOLUME [WORD...]
	! rescue "${@:2}" && said "ERROR .*$1" && [ ! -e "$OUT" ]
}

all_are_copied() {	# all_are_copied [DEVICE...]
	local volume

	for volume in $VOLUMES full; do
		copies "data/$volume" "$@" || return 1
	done
}

state_is() {	# state_is PLEX STATE [DEVICE...]
	on a vxrescue --json list "${@:3}" | jq -r --arg plex "$1" '.groups[].volumes[].mirrors[] | select(.name == $plex).state' |
		tee /dev/stderr | grep -qx "$2"
}

write() {	# write GROUP/VOLUME
	on a sh -ec "head -c \$(stat -c %s $RAW/$1) /dev/urandom >$WORK/${1#*/}; dd if=$WORK/${1#*/} of=$RAW/$1 bs=1M conv=notrunc,fsync"
}

image() {	# image DISK NAME
	on a dd if="$DISK/$1" of="$WORK/$2" bs=1M iflag=direct conv=sparse status=none
}

disk_sums() {
	on a sh -c "for disk in $DISK/d[1-4]; do dd if=\$disk bs=1M iflag=direct status=none | cksum; done"
}

flip() {	# flip BLOCK IMAGE...: a second call undoes it
	python3 -c 'import sys
for path in sys.argv[2:]:
    with open(path, "r+b") as file:
        file.seek(int(sys.argv[1]) * 4096 + 130); byte = file.read(1)[0]; file.seek(-1, 1); file.write(bytes([byte ^ 4]))' "$@"
}

lab_start 2 --disks 6 --size 32 --array
check "both nodes join" start_all
check "two groups are made" on a sh -ec 'vxdisk setup d1 d2 d3 d4 d5 d6 privlen=1m; vxdg -s init data d1 d2 d3 d4; vxdg -s init pair d5 d6
	vxassist make pair/twin 1m layout=mirror'
while IFS='|' read -r volume _ attributes; do
	# shellcheck disable=SC2086 # a list of words
	check "volume $volume is made" on a vxassist make "data/$volume" 2100k $attributes
done <<<"$LAYOUTS"
check "one grows onto another disk" on a vxassist growby data/concat 1m d2
check "a layered one grows" on a vxassist growby data/stripe-mirror 1m
for volume in $VOLUMES; do
	check "volume $volume gets random bytes" write "data/$volume"
done
check "snapshots of each kind are made" on a sh -ec 'vxsnap addmir data/mirror d3; vxsnap make source=data/mirror/newvol=full
	vxassist mirror data/full d4; vxsnap make source=data/stripe/newvol=thin/cachesize=8m
	vxassist make data/filling 2100k; vxsnap make source=data/mirror-stripe/snapvol=filling/syncing=no'
cp "$WORK/mirror" "$WORK/full"
check "the origin of the full copy changes" write data/mirror

echo "# in use"
check "each layout is copied" all_are_copied
check "... with a warning" said 'WARNING .*may be in use on a b,'
check "a slow copy notices the heartbeats" output_has 'were written during the copy' \
	on a sh -c 'exec 3>&1; vxrescue copy data/mirror - 2>&3 | { sleep 5; cat; } >/dev/null'
check "a space-optimized snapshot is refused" refuses 'space-optimized' data/thin
check "a snapshot that is not filled is refused" refuses 'not filled' data/filling
check "... as the list says" output_has '^data/thin .* cannot be copied: it is a space-optimized' on a vxrescue list
check "an unknown volume is refused" refuses 'not found in disk group data' data/none
check "a mirror of another volume is refused" refuses 'none of its mirrors' data/mirror plex=stripe-01
check "a volume is no target" fails_with 'is a volume of vxha' a vxrescue -f copy data/full $RAW/data/mirror

echo "# old mirrors"
check "a volume has old data" write pair/twin
check "its group is deported" on a vxdg deport pair
check "a deported group is copied" copies pair/twin
check "... without a warning" not said .
image d5 d5.early
check "it is imported, and gets new data" eval 'on a sh -ec "vxdg -s import pair; vxvol -g pair startall" && write pair/twin'
check "it is deported again" on a vxdg deport pair
image d5 d5.late
check "a disk that was rolled back is stale" state_is twin-01 'on a stale disk' "$WORK/d5.early" $DISK/d6
check "... and is not read" copies pair/twin "$WORK/d5.early" $DISK/d6
check "two images of one disk are refused" refuses 'copies of one disk' pair/twin "$WORK/d5.early" "$WORK/d5.late"
check "two paths to one disk are one" copies pair/twin $DISK/d5 $DISK/../vxdisk/d5
check "... with a warning that the other disk may be newer" said 'only 1 of its 2 configuration copies'
cp "$WORK/twin" "$WORK/old"
check "a mirror is detached, and misses writes" eval 'on a sh -ec "vxdg -s import pair; vxvol -g pair startall; vxplex det pair/twin-01" &&
	write pair/twin'
check "it is out of date" state_is twin-01 'out of date'
check "... and is not read" copies pair/twin
check "alone it is refused" refuses 'no whole, up-to-date mirror' pair/twin $DISK/d5
check "... unless it is named" eval 'rescue pair/twin $DISK/d5 plex=twin-01 && said "is out of date" && cmp "$OUT" "$WORK/old"'
check "the group is deported" on a vxdg deport pair
image d6 d6.went-on
check "its first disk is forced alone" eval 'NODES="a b" lab_everywhere disk-fail d6 &&
	on a sh -ec "vxdisk scandisks; vxdg -s -f import pair; vxdg deport pair"'
check "a side that has only missed that is no other side" on a vxrescue list $DISK/d5 "$WORK/d6.went-on"
image d5 d5.forced
check "the second disk is forced alone" eval 'NODES="a b" lab_everywhere disk-fail d5 && NODES="a b" lab_everywhere disk-heal d6 &&
	on b vxdctl -f forget pair && on a sh -ec "vxdctl -f forget pair; vxdisk scandisks; vxdg -s -f import pair; vxdg deport pair"'
check "diverged disks are refused" refuses 'have diverged' pair/twin "$WORK/d5.forced" $DISK/d6
check "... and one side is copied" copies pair/twin $DISK/d6
check "the first disk is back" lab_everywhere disk-heal d5
check "both disks are erased" on a sh -c "for disk in d5 d6; do dd if=/dev/zero of=$DISK/\$disk bs=1M count=1 oflag=direct; done"

echo "# all nodes crash"
read -r first place < <(on a vxprint -ht data/mirror | awk '$1 == "sd" && $3 == "mirror-01" { print $4, 2048 + $5 }')
for node in $NODES; do
	inject_now "node $node stands still" lab pause "$node" vxclustd
done
inject_now "they lose power, and a boots without vxha" eval 'lab crash a && lab crash b && lab boot a && not on a pgrep "^vx"'
sums=$(disk_sums)
check "each layout is copied" all_are_copied
check "a pipe gets the same" on a sh -c "vxrescue copy data/stripe-mirror - | cmp - $WORK/stripe-mirror"
for missing in d1 d2 d3 d4; do
	mapfile -t others < <(printf "$DISK/%s\n" d{1..4} | grep -v $missing)
	while IFS='|' read -r volume needs _; do
		if [[ $needs == *$missing* ]]; then
			check "without $missing, $volume is refused" refuses 'no whole, up-to-date mirror' "data/$volume" "${others[@]}"
		else
			check "without $missing, $volume is copied" copies "data/$volume" "${others[@]}"
		fi
	done <<<"$LAYOUTS"
done
check "what is left of a volume can be taken" eval '! rescue data/concat $DISK/d1 plex=concat-01 && said "zeroes in place of 2048 sectors" &&
	cmp -n 2100k "$OUT" "$WORK/concat"'

echo "# targets"
check "a file is not overwritten" fails_with 'it exists; give -f' a vxrescue copy data/mirror "$OUT"
check "... nor by a dry run" eval 'on a vxrescue -n -f copy data/mirror "$OUT" && cmp -n 2100k "$OUT" "$WORK/concat"'
check "... but with -f" eval 'on a vxrescue -f copy data/mirror "$OUT" && cmp "$OUT" "$WORK/mirror"'
check "a device gets the copy" on a sh -ec "vxrescue -f copy data/stripe $DISK/d5; cmp -n \$(stat -c %s $WORK/stripe) $DISK/d5 $WORK/stripe"
check "a disk is no target" fails_with 'is a disk of vxha' a vxrescue -f copy data/mirror $DISK/d4
check "... nor through standard output" fails_with 'is a disk of vxha' a sh -c "vxrescue copy data/mirror - >$DISK/d4"
truncate -s 4m "$WORK/parted"
sfdisk -q "$WORK/parted" <<<'start=2048'
on a dd if=$DISK/d4 of="$WORK/parted" bs=1M seek=1 count=1 conv=notrunc status=none
check "... nor what has one as a partition" fails_with 'has one as a partition' a vxrescue -f copy data/mirror "$WORK/parted"
check "an image on a file system without direct I/O is read" eval 'rm "$OUT" && on a unshare -m sh -ec "mount -t ramfs none /mnt
	dd if=$DISK/d1 of=/mnt/d1 bs=1M conv=sparse status=none; vxrescue copy data/mirror $OUT /mnt/d1" && cmp "$OUT" "$WORK/mirror"'
check "a mistyped device does not become a file" fails_with 'no such device' a vxrescue -f copy data/mirror /dev/sdq9
check "a full target is an error" fails_with 'incomplete.*No space' a vxrescue copy data/mirror /dev/full
check_is "nothing was written to the disks" "$sums" "$(disk_sums)"

echo "# damage"
for disk in d1 d2 d3 d4; do
	image $disk "image.$disk"
done
# The label, the reservations, the headers, the heartbeat, both bodies and the journal of a private region of 1 MiB.
for block in {0..8} 101 194 195; do
	flip "$block" "$WORK/image.d1"
	check "block $block of one disk is damaged, and the copy is right" copies data/stripe-mirror "$WORK"/image.d?
	flip "$block" "$WORK"/image.d[2-4]
	check "... of all disks, and it is right or refused" eval 'copies data/stripe-mirror "$WORK"/image.d? ||
		refuses "(cannot be read: .*intact|not found in disk group)" data/stripe-mirror "$WORK"/image.d?'
	flip "$block" "$WORK"/image.d?
done
flip 4 "$WORK"/image.d? && flip 5 "$WORK"/image.d?
check "damaged copies are named" eval 'refuses "intact configuration" data/mirror "$WORK"/image.d? && said "image.d3: its configuration copy"'
flip 0 "$WORK/image.d1" && flip 1 "$WORK/image.d1"
check "a damaged label is named" eval 'refuses "none of the 1 devices" data/mirror "$WORK/image.d1" && said "image.d1: is left out: .*label"'
dd if=/dev/zero of="$WORK/image.d1" bs=8k count=1 conv=notrunc status=none
check "an overwritten label is named" eval 'refuses "none of the 1" data/mirror "$WORK/image.d1" && said "label has been overwritten"'
inject_now "a sector of the first mirror is bad" lab disk-bad "$first" $((place + 2051))
check "the other mirror supplies it" copies data/mirror
check "without that mirror the rest is copied" eval '! rescue data/mirror $DISK/$first && said "the 8 sectors from sector 2048 on" &&
	cmp -n 1M "$OUT" "$WORK/mirror" && cmp -i 1028k "$OUT" "$WORK/mirror"'
