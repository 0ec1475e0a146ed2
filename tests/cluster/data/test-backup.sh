#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=32 cpu=15
#
# vxbackup takes a full backup when its chain is broken (V185, V202), and no failure costs an earlier backup (V186).
# An unfinished restore is not served (V203), a backup keeps no node (V204), and an earlier volume keeps its backups (V205).
# The rotation proves all that stays (V222), and a restore that cannot begin changes no volume (V223).
#
#	a, b: both see the directory of the backups		data/one with change maps, data/two without
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b"
BACKUPS=$WORK/backups RAW=/dev/vx/rdsk/data
declare -A sums

scribble() {	# scribble VOLUME FIRST-BLOCK [SOURCE]: 128 KiB
	on a dd if="${3:-/dev/urandom}" of="$RAW/$1" bs=64k seek="$2" count=2 iflag=fullblock oflag=direct conv=notrunc,fsync
}

sum_of() {
	on a sh -c "cksum <$RAW/$1"
}

makes() {	# makes NODE JQ [WORD...]: the JSON of the new backup
	on "$1" vxbackup --json make "$BACKUPS" "${@:3}" | tee /dev/stderr "$WORK/last" | json_is "$2" &&
		sums[$(jq .number "$WORK/last")]=$(sum_of one)
}

makes_within() {	# makes_within BYTES
	on a vxbackup --json make "$BACKUPS" | tee /dev/stderr | json_is ".type == \"incremental\" and .volumes[0].image_bytes <= $1"
}

makes_full() {	# makes_full REASON
	makes a ".type == \"full\" and (.reason | test(\"$1\"))"
}

restores() {	# restores NUMBER
	on a vxbackup -f restore "$BACKUPS" "backup=$1" one=copy && [ "$(sum_of copy)" = "${sums[$1]}" ]
}

states_are() {
	on a vxbackup --json list "$BACKUPS" | jq -r '[.backups[] | "\(.number):\(.state)"] | join(" ")' | tee /dev/stderr | grep -qxF "$1"
}

has_mirrors() {	# has_mirrors VOLUME COUNT
	on a vxstatus --json | jq ".volumes[] | select(.name == \"$1\") | .mirrors" | tee /dev/stderr | grep -qx "$2"
}

failure_is_reported() {	# failure_is_reported VOLUME
	on a sh -c 'vxstatus -q || true' | grep -A1 "last backup of volume data/$1 has failed"
}

# Prints what a restore must bring back.
settings_of() {
	local directory

	directory=$(mktemp -d -p "$WORK")
	on a vxbackup -g data --json make "$directory" "$1" |
		jq -cS '.volumes[0] | del(.name, .guid, .snapshot, .snapshot_id, .checkpoint, .crc32c, .image_bytes)'
}

forget_mirrors() {	# forget_mirrors BACKUP-DIRECTORY: as release 0.4.0 wrote it
	jq 'del(.checksum) | .volumes[] |= (.mirrors = 0 | del(.logs, .columns, .layered, .sector_bytes, .grain_bytes))' "$1/backup.json" >"$WORK/old.json" &&
		cp "$WORK/old.json" "$1/backup.json"
}

restore_says() {	# restore_says REGEX WORD...: it succeeds, with that on its standard error
	on a vxbackup "${@:2}" 2>"$WORK/said" && output_has "$1" cat "$WORK/said"
}

restore_knows_mirrors() {	# restore_knows_mirrors WORD...
	on a vxbackup "$@" 2>"$WORK/said" && ! grep 'does not record' "$WORK/said"
}

snapshot_of() {	# snapshot_of INDEX: of the newest backup
	jq -r ".volumes[$1].snapshot" "$WORK/last"
}

snapshots_are() {	# snapshots_are COUNT
	[ "$(on a vxsnap -g data list | grep -c '^vxb-')" = "$1" ]
}

# after_qemu_io COMMAND: with HOOKED as its PATH, vxbackup runs the command in the middle of an increment.
HOOKED=PATH=$WORK/bin:/usr/sbin:/usr/bin
after_qemu_io() {
	mkdir -p "$WORK/bin"
	printf '#!/bin/sh\n/usr/bin/qemu-io "$@" && %s\n' "$1" >"$WORK/bin/qemu-io"
	chmod +x "$WORK/bin/qemu-io"
}

backup_stalls() {	# backup_stalls NODE
	rm -f "$WORK/stalled"
	after_qemu_io "touch $WORK/stalled && exec sleep 600"
	on "$1" env "$HOOKED" vxbackup make "$BACKUPS" >"$WORK/stalled.out" 2>&1 </dev/null &
	stalled=$!
	wait_for 60 "a backup on $1 is half done" test -e "$WORK/stalled"
}

setting compat 2
setting fencing unsafe-none
lab_start 2 --disks 4 --size 512 --no-autoboot
for node in $NODES; do
	check "node $node starts" eval "daemons_start $node && on $node vxclustadm startnode"
done
wait_for 30 "both are members" settled 2 a b
check "two volumes, one of which ends within a region" on a sh -ec 'vxdisk setup d1 d2; vxdg -s init data d1=d1 d2=d2
	vxassist -g data make one 8200k layout=mirror logtype=drl; vxassist -g data make two 24m user=nobody mode=0640'
check "both get data" eval 'scribble one 0 && scribble one 8 && scribble two 3'
mkdir "$BACKUPS"

echo "# increments"
check "an empty directory needs names" fails_with 'has no backups' a vxbackup make "$BACKUPS"
check "a dry run says what it would do" output_has 'would be a full one' on a vxbackup -g data -n make "$BACKUPS" one two
check "... and writes nothing" eval "snapshots_are 0 && ! ls $BACKUPS | grep -vx lock"
check "the first backup is full" makes a '.type == "full" and .number == 1' -g data one two keep=3 increments=2
check "data is added and zeroed, and the volume's last block changes" eval "scribble one 40 && scribble one 0 /dev/zero &&
	on a dd if=/dev/urandom of=$RAW/one bs=4k seek=2049 count=1 oflag=direct conv=notrunc"
check "another node makes an increment" makes b '.type == "incremental" and .parent == 1'
check "... of little more than the three grains that changed" json_is '.volumes[0].image_bytes < 1100000' <"$WORK/last"
check "only the volume without maps keeps a snapshot" snapshots_are 1
check "... so the other one takes discards" on a blkdiscard -f -o 4m -l 1m /dev/vx/dsk/data/one
check "the backup still equals the volumes, apart from what has changed" on b vxbackup -o compare verify "$BACKUPS"
check "a comparison does not fill its temporary directory" fails_with V-80-1-2118 b sh -ec \
	"mkdir /run/small; mount -t tmpfs -o size=64k none /run/small; TMPDIR=/run/small vxbackup -o compare verify $BACKUPS"
check "the first backup is restored" restores 1
check "... with its mirrors" has_mirrors copy 2
check "... and the second" restores 2
check "the status has its age" output_has '^data/one +0:0[0-9] ' on a vxstatus
check "... and the metrics its time" output_has "volume_backup_timestamp_seconds.*\"two\".* $(jq .time_s "$WORK/last")" \
	on a vxstat --prometheus
check "a timer finds nothing to do" output_has 'last one is recent' on a vxbackup make "$BACKUPS" age=1
check "a volume is not left out by mistake" fails_with 'has backups of data/two' a vxbackup make "$BACKUPS" one

echo "# failures"
check "a wrong setting fails a backup, and is not kept for the next" fails_with 'typo' a vxbackup make "$BACKUPS" cache=typo
check "a timer does nothing on a node that has not activated the group" output_has 'has not activated' on b sh -ec \
	"vxdg -g data set activation=off; vxbackup make $BACKUPS age=0; vxdg -g data set activation=sw"
check "one changes" scribble one 50
backup_stalls a
check "a second backup is refused" fails_with 'another vxbackup' b vxbackup make "$BACKUPS"
check "... and a timer leaves it to the first" output_has 'another vxbackup' on b vxbackup make "$BACKUPS" age=0
lab kill a vxbackup TERM
check "a signal ends the backup" not wait $stalled
check "... which cleans up" eval "snapshots_are 1 && test ! -e $BACKUPS/vxbackup.partial"
check "... and the status reports the failure" fails_with 'last backup of volume data/one has failed' a sh -c 'vxstatus -q >&2'
after_qemu_io "dd if=/dev/zero of=\$(ls $RAW/vxb-*-3-1) bs=4k count=1 conv=notrunc,fsync status=none"
check "a write to the new snapshot fails the backup" fails_with 'its snapshot was written to' a env "$HOOKED" vxbackup make "$BACKUPS"
check "a small file system gets a copy of the directory" on a sh -ec "mount -t tmpfs -o size=4m small /mnt; cp -a $BACKUPS/. /mnt
	dd if=/dev/urandom of=$RAW/two bs=1M seek=8 count=6 oflag=direct conv=notrunc"
check "an increment does not fit there" fails_with 'No space left' a vxbackup make /mnt
check "... nor does a full backup" fails_with 'No space left' a vxbackup -o full make /mnt
check "its chain is still good" on a vxbackup -o compare verify /mnt
after_qemu_io "{ (echo read 0 512; sleep 3) | /usr/bin/qemu-io -r -f raw nbd+unix:///data/\$(basename $RAW/vxb-*-3-1)?socket=/run/vxha/nbd.sock >/dev/null 2>&1 &
	until ss -Hx | grep -q nbd.sock; do sleep 0.1; done; sleep 0.5; vxdg -g data set activation=off && touch $WORK/off; }"
check "a backup does not keep its node from giving the group up" fails_with 'not activated' b env "$HOOKED" vxbackup make "$BACKUPS"
check "... and removes its snapshots all the same" eval "test -e $WORK/off && snapshots_are 1 && on b vxdg -g data set activation=sw"
backup_stalls b
check "node b loses power" lab crash b
wait $stalled || true
wait_for 60 "node a goes on" settled 1 a
check "the earlier backups are good" states_are '1:good 2:good'
check "the next backup is still an increment" makes a '.number == 3 and .parent == 2'
check "... and has the data" restores 3
check "what node b has left is gone" snapshots_are 1
check "... and so is the failure" not failure_is_reported one

echo "# broken chains, and the rotation"
check "a chain ends after two increments" makes_full 'all its increments'
check "the last snapshot is written" scribble "$(snapshot_of 1)" 5
check "the next backup is full" makes_full 'of two was written to'
check "the first chain stays while one of its backups is kept" states_are '1:good 2:good 3:good 4:good 5:good'
check "the last snapshot is refreshed" eval "scribble one 60 && on a vxsnap -g data refresh $(snapshot_of 1)"
check "the next backup is full" makes_full 'of two was refreshed'
check "the first chain is removed" states_are '4:good 5:good 6:good'
check "the last snapshot is removed" on a vxedit -g data -rf rm "$(snapshot_of 1)"
check "the next backup is full" makes_full 'of two is gone'
check "the volume grows" eval 'on a vxassist -g data growby one 1m && scribble one 135 && on a vxedit -g data -rf rm copy'
check "that needs no full backup" makes a '.number == 8 and .parent == 7'
check "... and is restored" restores 8

echo "# damage, and restores that are refused"
check "one byte of the full image changes" dd if=/dev/zero of="$BACKUPS/000007/one.qcow2" bs=1 count=1 conv=notrunc
check "a restore finds that" fails_with 'Backup 7: is damaged' a vxbackup -f restore "$BACKUPS" one
check_is "... and leaves the volume alone" "${sums[8]}" "$(sum_of one)"
check "the other volume can be restored" on a vxbackup restore "$BACKUPS" two=other
check "... with its owner and mode" output_has '^nobody 640$' on a stat -c '%U %a' $RAW/other
check "the verification fails" fails_with 'does not match its checksum' a vxbackup verify "$BACKUPS"
check "the next backup is full" makes_full 'chain is damaged'
check "damaged backups do not count for the rotation" eval "on a vxbackup prune $BACKUPS keep=2 &&
	states_are '6:good 7:damaged 8:broken 9:good'"
check "the rotation leaves a foreign directory alone" eval "mkdir $BACKUPS/000001 && touch $BACKUPS/000001/dump &&
	on a vxbackup prune $BACKUPS keep=1 && states_are '1:damaged 9:good' && test -e $BACKUPS/000001/dump"
check "a volume is not overwritten without -f" fails_with 'it exists' a vxbackup restore "$BACKUPS"
check "... nor while it is open" fails_with 'is open' a sh -c "exec 3<$RAW/one; vxbackup -f restore $BACKUPS"
check "... nor if that could cost a snapshot" fails_with 'overflow the cache' a sh -ec "
	vxsnap -g data make source=copy/newvol=mine/cachesize=4m; vxbackup -f restore $BACKUPS one=copy"
check "both volumes are restored in place" eval "scribble one 1 && on a vxbackup -f restore $BACKUPS"
check_is "... with the data of the backup" "${sums[9]}" "$(sum_of one)"

echo "# the number of mirrors"
BACKUPS=$WORK/layouts
mkdir "$BACKUPS"
check "a layered volume, one with a detached mirror, and one with a snapshot mirror" on a sh -ec 'vxdisk setup d3 d4
	vxdg -g data adddisk d3=d3 d4=d4
	vxassist -g data make layered 4m layout=stripe-mirror ncol=2 init=zero
	vxassist -g data make three 4m layout=mirror nmirror=3 init=zero; vxplex -g data det three-03
	vxassist -g data make single 4m; vxassist -g data snapstart single; vxassist -g data snapwait single'
check "a backup records their mirrors" makes a '[.volumes[].mirrors] == [2, 3, 1]' -g data layered three single
check "... and their restore has no warning" restore_knows_mirrors restore "$BACKUPS" layered=layered2 three=three2 single=single2
check "... and gives them as many" eval 'has_mirrors layered2 2 && has_mirrors three2 3 && has_mirrors single2 1'
rm "$WORK/bin/qemu-io"
printf '#!/bin/sh\nexit 1\n' >"$WORK/bin/qemu-img"
chmod +x "$WORK/bin/qemu-img"
check "a restore whose tool does not run is refused" fails_with 'is not restored' a env "$HOOKED" vxbackup -f restore "$BACKUPS" three=three2
rm "$WORK/bin/qemu-img"
check "... and its target can still be read" on a cmp $RAW/three $RAW/three2
check "a restore cannot make its last target" not on a vxbackup -f restore "$BACKUPS" layered=first three=three2 single=d1
check "... and leaves the others as they were" on a sh -c "! vxprint -g data first && cmp $RAW/three $RAW/three2"
check "two disks are reserved" on a vxedit -g data set reserve=on d3 d4
check "a restore without room for all mirrors warns" restore_says 'WARNING .* few: gets only 2 of its 3 mirrors' restore "$BACKUPS" three=few
check "... and gives as many as fit" has_mirrors few 2
check "the disks are free again" on a vxedit -g data set reserve=off d3 d4
check "the backup becomes one of release 0.4.0" forget_mirrors "$BACKUPS/000001"
UNKNOWN='WARNING .* old: backup 1 does not record the number of mirrors.*vxassist -g data mirror old nmirror=1 '
check "a dry run warns of that" restore_says "$UNKNOWN" -n restore "$BACKUPS" three=old
check "... and so does the restore" restore_says "$UNKNOWN" restore "$BACKUPS" three=old
check "... whose advice works" on a sh -ec "$(sed -n 's/.*mirror it with: //p' "$WORK/said")"
check "... and adds a mirror" has_mirrors old 2
check "a volume that exists keeps its mirrors, without a warning" restore_knows_mirrors -f restore "$BACKUPS" three=old
check "an increment on that backup records them" makes a '.parent == 1 and [.volumes[].mirrors] == [2, 3, 1]'
check "... which the warning for the old backup then uses" restore_says 'backup 2 records 3.* nmirror=2 ' \
	-n restore "$BACKUPS" backup=1 three=older

echo "# from the directory alone"
BACKUPS=$WORK/with-a-hyphen
mkdir "$BACKUPS"
check "a volume has all kinds of settings" on a sh -ec 'vxassist -g data make rich 4m layout=mirror-stripe ncol=2 stripeunit=32k \
	logtype=drl nlog=2 regionsize=64k sectorsize=4096 usetype=gen "comment=for the shop" tag=owner=me,plain user=nobody init=zero
	vxvol -g data set checksums=on rich; vxvol -g data rdpol round rich'
check "it gets data" scribble rich 2
check "its first backup names the timer" output_has "'vxha-backup@.*-with.x2da.x2dhyphen.timer'" on a vxbackup -g data make "$BACKUPS" rich keep=1
settings=$(settings_of rich) data=$(sum_of rich)
check "the volume is lost, and made again" on a sh -ec 'vxedit -g data -rf rm rich; vxassist -g data make rich 8m layout=mirror logtype=drl'
check "the nightly job refuses the empty one" fails_with 'an earlier data/rich' a vxbackup make "$BACKUPS"
check "with -f it keeps the earlier backup" restore_says 'keeps the backups of an earlier' -f make "$BACKUPS"
check "... beside the new one" states_are '1:good 2:good'
check "a restore into it names the other sectors" restore_says 'sectors of 4096 bytes' -nf restore "$BACKUPS" backup=1
check "the empty one goes" on a vxedit -g data -rf rm rich
printf '#!/bin/sh\n/usr/bin/qemu-img "$@" && [ "$1" != convert ]\n' >"$WORK/bin/qemu-img"
chmod +x "$WORK/bin/qemu-img"
check "a restore fails" fails_with 'only partly restored' a env "$HOOKED" vxbackup restore "$BACKUPS" backup=1
check "nobody reads that volume" on a sh -c "! head -c 512 $RAW/rich && test ! -e /dev/vx/dsk/data/rich &&
	qemu-io -r -f raw -c 'read 0 4096' 'nbd+unix:///data/rich?socket=/run/vxha/nbd.sock' 2>&1 | grep 'not permitted'"
check "... or backs it up" fails_with 'only partly restored' a vxbackup make "$BACKUPS"
# Remedy: backup.restoring: Unless
check "the status says so" fails_with 'restore of backup 1 is unfinished' a sh -c 'vxstatus -q >&2'
check "the same command finishes it" on a vxbackup restore "$BACKUPS" backup=1
check_is "... with the data" "$data" "$(sum_of rich)"
wait_for 10 "... a block device" on a test -b /dev/vx/dsk/data/rich
check_is "... and all settings" "$settings" "$(settings_of rich)"
check "the nightly job takes the restored volume" makes a '.number == 3 and .removed == []'
check "the earlier backups go on request" eval "on a vxbackup -f prune $BACKUPS && states_are 3:good"
check "two disks are reserved" on a vxedit -g data set reserve=on d3 d4
check "a dry run says that the stripe does not fit" restore_says 'lacks the disks for layout=mirror-stripe' -n restore "$BACKUPS" rich=poor

echo "# an increment right after scattered writes"
BACKUPS=$WORK/busy
check "a larger volume is backed up" on a sh -ec "mkdir $BACKUPS; vxassist -g data make busy 256m layout=mirror logtype=drl
	vxbackup -g data make $BACKUPS busy"
check "100 blocks change" on a fio --name=change --disk_util=0 --filename=$RAW/busy --direct=1 --rw=randwrite --number_ios=100
check "the increment has their grains, and not the regions that were still marked" \
	makes_within $((101 * 256 * 1024))

echo "# the rotation and a damaged chain"
check "a second chain begins" on a vxbackup -o full make "$BACKUPS" keep=2
check "its image decays" on a sh -c "printf XXXX | dd of=$BACKUPS/000003/busy.qcow2 bs=1 seek=1000000 conv=notrunc"
check "the backup that would end the first chain notices that" fails_with 'Backup 3: is damaged' a vxbackup make "$BACKUPS"
check "... and removes nothing" states_are '1:good 2:good 3:damaged 4:broken'
check "... and the status warns" failure_is_reported busy
check "the next backup is a full one" output_has 'Backup 5 is a full one' on a vxbackup make "$BACKUPS"
check "... which ends the warning" not failure_is_reported busy

echo "# failures outside the copy"
check "an older image decays" on a sh -c "printf XXXX | dd of=$BACKUPS/000002/busy.qcow2 bs=1 conv=notrunc"
check "the verification finds that" fails_with 'Backup 2: is damaged' a vxbackup verify "$BACKUPS"
check "... and the status warns" failure_is_reported busy
check "a timer makes the next backup" output_has 'Backup 6 is' on a vxbackup make "$BACKUPS" age=12
check "... which ends the warning" not failure_is_reported busy
check "the directory becomes read-only" on a sh -ec "mount --bind $BACKUPS /mnt; mount -o remount,bind,ro /mnt"
check "a timer fails there" fails_with 'Read-only' a vxbackup make /mnt age=12
check "... but no backup was due" not failure_is_reported busy
check "a backup that is due fails too" fails_with 'Read-only' a vxbackup make /mnt
check "... and the status names the directory" output_has 'vxbackup make /mnt;' failure_is_reported busy
# Remedy: backup.failed: Repeat it
check "it is repeated in a writable directory" on a sh -ec 'mount -o remount,bind,rw /mnt; vxbackup make /mnt'
check "... which ends the warning" not failure_is_reported busy
check "another backup fails" fails_with typo a vxbackup make /mnt cache=typo
check "those backups have ended" on a sh -ec "$(failure_is_reported busy | grep -o 'vxassist -g data removetag .*')"
check "... and so has the warning" not failure_is_reported busy

echo "# the rotation and a damaged chain before the newest"
BACKUPS=$WORK/kept
check "two chains are kept" on a sh -ec "mkdir $BACKUPS; vxbackup -g data make $BACKUPS three keep=2; vxbackup -o full make $BACKUPS"
check "the second decays" on a sh -c "printf XXXX | dd of=$BACKUPS/000002/three.qcow2 bs=1 conv=notrunc"
check "the backup that would end the first notices that" fails_with 'Backup 2: is damaged' a vxbackup -o full make "$BACKUPS"
check "... and removes nothing" states_are '1:good 2:damaged 3:good'
