# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# released.sh - for tests that take over what the released program has made: volumes of each kind, and writers on them
#
#	data, shared, d1 to d4		vol1 (mirror with a log), layered (stripe-mirror), block (mirror, as a block device)
#	more, shared, d5 and d6		striped; fixed, which keeps the random bytes that the released program wrote
#
# Releases 0.2.0 to 0.5.0 run at compat = 2. Release 0.2.0 also makes a snapshot, configuration backups and a private group on d7 and d8.
# Release 0.3.0 does the same, and leaves work under way that the new program must finish:
#
#	data				relaid, whose relayout is paused; origin, with the instant snapshots thin and full
#	rooms, shared, d10 and d11	sited, with a mirror at each site; the site west (d11) is detached
#
# Releases 0.4.0 and 0.5.0 do all that too, and their vxbackup begins a chain of backups of data/saved.
# Release 0.6.0 runs without the key compat. It adds files with checksums, and data/behind, whose plex stores the cause of a full copy.
#
# The test sets RELEASE to the version, and sources this file after check.sh.
#
# Every node writes its third of the blocks of each volume. A journal lasts for the whole test.

# shellcheck disable=SC2034 # for the tests
NEW_BUILD=${LAB_BUILD:-build}
SHARING='' # These releases do not know newvolumes, and their volumes are shared without it.
# An upgrade keeps the vxha.conf of the release. 0.1.0 refuses the key compat.
CONFIGURE="mkdir -p /etc/vxha && echo 'disks = /dev/vxdisk/*' >/etc/vxha/vxha.conf"
case $RELEASE in
0.1.0) OLD_BUILD=build/released OLD_PROTOCOL=23 OLD_FORMAT=1.1 UNCACHED=dsk ;;
0.2.0) OLD_BUILD=build/released-0.2.0 OLD_PROTOCOL=24 OLD_FORMAT=1.2 UNCACHED=rdsk ;;
0.3.0) OLD_BUILD=build/released-0.3.0 OLD_PROTOCOL=25 OLD_FORMAT=1.3 UNCACHED=rdsk ;;
0.4.0) OLD_BUILD=build/released-0.4.0 OLD_PROTOCOL=26 OLD_FORMAT=1.4 UNCACHED=rdsk ;;
0.5.0) OLD_BUILD=build/released-0.5.0 OLD_PROTOCOL=27 OLD_FORMAT=1.5 UNCACHED=rdsk ;;
0.6.0) OLD_BUILD=build/released-0.6.0 OLD_PROTOCOL=28 OLD_FORMAT=1.5 UNCACHED=rdsk ;;
esac
[[ $RELEASE != 0.[2-5].0 ]] || setting compat 2

paths_set() {
	DEVICE=/dev/vx/$UNCACHED/data/vol1
	STAMPED="$UNCACHED/data/vol1 $UNCACHED/data/layered blk/data/block dsk/more/striped"
	FIXED=/dev/vx/$UNCACHED/more/fixed
}

# The package's check on stopped nodes that have the new program. Release 0.1.0 passes it only after the changelog's step.
level_change() {
	local package_check="VXHA_PREFIX=$TREE/$OLD_BUILD/root/usr $TREE/packaging/upgrade-check upgrade"

	if [ "$RELEASE" = 0.1.0 ]; then
		check "the package refuses to replace the release" fails_with 'does not say compat = 2' a sh -c "$CONFIGURE && $package_check"
		setting compat 2
		UNCACHED=rdsk
		paths_set
	fi
	check "the package may replace the release" on a sh -c "$CONFIGURE && $package_check"
}

paths_set
SNAPSHOT=/dev/vx/rdsk/data/snap
PRIVATE=/dev/vx/rdsk/local/home
SPARE_BLOCK=6141 # the writers end before this block
declare -A stampers=() # by node: the process ids
SHARED_GROUPS='data more' DISK_COUNT=9
RAW=/dev/vx/rdsk
BACKUPS=$WORK/backups
VALUE_FILES='/etc/vxha/defaultdg /var/lib/vxha/hostid'
ongoing_writes=0

has_ongoing_work() {
	[ "$OLD_PROTOCOL" -ge 25 ]
}

has_vxbackup() {
	[ "$OLD_PROTOCOL" -ge 26 ]
}

has_checksums() {
	[ "$OLD_PROTOCOL" -ge 28 ]
}

if has_ongoing_work; then
	SHARED_GROUPS+=' rooms' DISK_COUNT=11 STAMPED+=' rdsk/data/relaid'
fi

# The lab that starts next runs the released program.
released_need() {
	local status=0 said

	said=$("$TREE/tests/build-released" "$RELEASE" 2>&1) || status=$?
	[ "$status" != 77 ] || skip "$said"
	check "release $RELEASE is built${said:+: $said}" test "$status" = 0
	export LAB_BUILD=$OLD_BUILD
}

# runs_build BUILD NODE [DAEMON...]: the daemons that run there are the programs of that build.
runs_build() {
	local build=$1 node=$2 daemon
	shift 2

	[ $# -gt 0 ] || set -- vxiod vxconfigd vxclustd
	for daemon in "$@"; do
		on "$node" sh -c "cmp /proc/\$(cat /run/vxha/$daemon.pid)/exe $TREE/$build/root/usr/sbin/$daemon" || return 1
	done
}

protocol_is() {
	local node

	for node in $NODES; do
		output_has "^Cluster running at protocol $1\$" on "$node" vxdctl protocolversion || return 1
	done
}

# If the package's check agrees, the programs and agents of the new build cover those of the node now, and are the node's own
# from its next boot on.
install_new() {
	on "$1" "$TREE/packaging/upgrade-check" upgrade || return 1
	lab product "$1" "$NEW_BUILD" && on "$1" sh -ec "cd $TREE/build/lab/$LAB/product-$1
		for file in sbin/* lib/ocf/resource.d/vxha; do
			[ ! -e /usr/\$file ] || mount --bind \$file /usr/\$file # a new program appears at the next boot
		done"
}

# A node is a member before Pacemaker has started its groups, and on a busy machine long before.
pacemaker_is_idle() {
	on a crm_resource --wait --timeout 10s
}

newest_protocol() {	# newest_protocol NODE: the highest that its daemons support
	on "$1" vxdctl protocolrange | sed -n 's/.*maxprotoversion: //p'
}

protocol_stays() {	# protocol_stays NODE: it runs the new program, and another node runs the released one (R21)
	if [ "$(newest_protocol "$1")" = "$OLD_PROTOCOL" ]; then
		check "vxdctl upgrade has nothing to raise" on "$1" vxdctl upgrade
	else
		check "the mixed cluster refuses to raise the protocol" fails_with 'The protocol was not raised' "$1" vxdctl upgrade
	fi
	check "the cluster keeps the released protocol" protocol_is "$OLD_PROTOCOL"
}

protocol_raise() {	# protocol_raise NODE: all nodes run the new program
	local newest

	newest=$(newest_protocol "$1")
	check "vxdctl upgrade succeeds" on "$1" vxdctl upgrade
	wait_for 20 "all nodes run protocol $newest" protocol_is "$newest"
}

# A resource may name /dev/vx/blk. Pacemaker moves this one off each node that is upgraded.
mount_make() {
	check "a file system is made on a device in /dev/vx/blk" on a sh -ec 'vxassist -g data make files 8m nmirror=2 block=on
		mkfs.ext4 -q /dev/vx/blk/data/files'
	check "... and Pacemaker mounts it" on a sh -ec 'pcs cluster cib /tmp/cib
		pcs -f /tmp/cib resource create files ocf:heartbeat:Filesystem device=/dev/vx/blk/data/files directory=/mnt fstype=ext4 \
			op monitor interval=2s
		clone=$(crm_resource --list | sed -n "s/.*Clone Set: \([^ ]*data[^ ]*\) .*/\1/p")
		pcs -f /tmp/cib constraint order "${clone:-vxclust-clone}" then files
		pcs -f /tmp/cib constraint colocation add files with "${clone:-vxclust-clone}"
		pcs cluster cib-push /tmp/cib --config'
	mount_moves a
}

mount_moves() {	# mount_moves NODE: the mount goes there, has the lines of all earlier moves, and gets another
	check "the mount is sent to $1" on "$1" cibadmin --modify --allow-create --scope constraints \
		--xml-text "<rsc_location id='files-node' rsc='files' node='$1' score='INFINITY'/>"
	wait_for 90 "... and arrives" on "$1" mountpoint /mnt
	touch "$WORK/moves"
	check "... with what was written to it" on "$1" sh -ec "touch /mnt/moves; cmp /mnt/moves $WORK/moves
		echo $1 | tee -a $WORK/moves >>/mnt/moves; sync /mnt/moves"
	check "... and its resource has not failed" not output_has files on "$1" crm_mon -1 --exclude=all --include=failures
}

volumes_make() {
	check "groups with mirrored, layered, block and striped volumes are made" on a sh -ec '
		vxdisk setup d1 d2 d3 d4 d5 d6
		vxdg -s init data d1=d1 d2=d2 d3=d3 d4=d4
		vxdg -s init more d5=d5 d6=d6
		vxassist -g data make vol1 24m layout=mirror logtype=drl
		vxassist -g data make layered 24m layout=stripe-mirror ncol=2 logtype=drl
		vxassist -g data make block 24m layout=mirror logtype=drl
		vxvol -g data set block=on block
		vxassist -g more make striped 24m layout=stripe ncol=2
		vxassist -g more make fixed 4m layout=mirror'
	ongoing_volumes_make
	wait_for 60 "their devices are on all nodes" devices_there
	wait_for 60 "their mirrors are in sync" all_in_sync
	head -c 4M /dev/urandom >"$WORK/fixed"
	check "one volume gets random bytes" on b dd if="$WORK/fixed" of=$FIXED bs=1M oflag=direct conv=notrunc
	check_is "the labels have disk format $OLD_FORMAT" "$OLD_FORMAT" "$(label_format d1)"
}

label_format() {	# label_format DISK: prints MAJOR.MINOR, which follow the magic (vxconfigd/format/block_codec.h)
	on a dd if="/dev/vxdisk/$1" bs=1M count=1 iflag=direct status=none >"$WORK/label"
	od -An -tu2 -N4 -j $(($(grep -abo vxhaLABL "$WORK/label" | sed -n '1s/:.*//p') + 8)) "$WORK/label" | awk '{ print $1 "." $2 }'
}

# Makes what release 0.2.0 added. The writers run, and no volume may be made in the group "more" afterwards.
additions_make() {
	[ "$RELEASE" != 0.1.0 ] || return 0
	check "a snapshot is taken under writes" on a sh -ec "vxsnap -g data addmir vol1; vxsnap -g data make source=vol1/newvol=snap"
	wait_for 60 "... and read" on a dd if=$SNAPSHOT of="$WORK/snapshot" bs=1M
	check "a private group on a gets a mirrored volume with data" on a sh -ec "vxdisk setup d7 d8; vxdg init local d7=d7 d8=d8
		vxassist -g local make home 4m layout=mirror logtype=drl
		dd if=$WORK/fixed of=$PRIVATE bs=1M oflag=direct conv=notrunc,nocreat"
	check "a volume gets data and is removed, so that only the backups describe it" on a sh -ec "vxassist -g more make removed 4m
		dd if=$WORK/fixed of=/dev/vx/rdsk/more/removed bs=1M oflag=direct conv=notrunc,nocreat
		vxconfigbackup more; vxassist -g more remove volume removed"
}

# The new program uses what additions_make has made. The writers have stopped.
additions_check() {
	[ "$RELEASE" != 0.1.0 ] || return 0
	check "/dev/vx/dsk still has block devices" on_all test -b /dev/vx/dsk/data/vol1
	check "the snapshot has its data on all nodes" on_all cmp "$WORK/snapshot" $SNAPSHOT
	check "... and its origin has changed" output_has differ on a cmp $SNAPSHOT $DEVICE
	check "... and its record of changes is still valid" output_has '^snap .* vol1 +ACTIVE +changes ' on b vxsnap -g data list
	check "the snapshot is refreshed" on b vxsnap -g data refresh snap
	wait_for 60 "... and has the data of its origin" on b cmp $SNAPSHOT $DEVICE
	private_group_start
	check "... and equal mirrors" on a "$TREE/tests/tools/plexcmp" local home
	check "... and is still locked for a" fails_with 'host a' b vxdg import local
	check "the removed volume is made from a backup of the release" on a sh -ec \
		'vxmake -g more --from-backup removed; vxvol -g more start removed'
	wait_for 60 "... with its data" on c cmp "$WORK/fixed" /dev/vx/rdsk/more/removed
}

# The release writes small files with checksums (D70) on node a.
files_make() {
	has_checksums || return 0
	check "the release runs without the key compat" on_all sh -c '! grep compat /etc/vxha/vxha.conf'
	check "node a gets a default disk group and a backup of the configuration" on a sh -ec 'vxdctl defaultdg data; vxconfigbackup data'
	check "... and its files have checksums" on a sh -ec "for path in $VALUE_FILES /var/lib/vxha/backup; do
		grep -rl 'vxha checksum crc32c=' \$path; done"
	on a sh -c "cat $VALUE_FILES >$WORK/values"
}

files_check() {
	has_checksums || return 0
	check "the default disk group of the release is kept" output_has '^data$' on a vxdg defaultdg
	check "... and no file with a value has changed" on a sh -c "cat $VALUE_FILES | cmp - $WORK/values"
	check "no daemon has taken a file for damaged" on_all sh -c '! grep -E "is damaged|checksum" /var/log/vxha/*.log'
}

# V40: the volume has a log again and the plex is offline, so only the plex's record still knows the first cause.
cause_make() {
	has_checksums || return 0
	check "a detached plex outlasts the last log of its volume" on a sh -ec "vxassist -g data make behind 4m layout=mirror logtype=drl d1 d2
		vxplex -g data det behind-02; vxassist -g data remove log behind nlog=0
		dd if=$WORK/fixed of=$RAW/data/behind bs=1M oflag=direct conv=notrunc,nocreat
		vxassist -g data addlog behind; vxmend -g data off behind-02"
}

cause_check() {
	has_checksums || return 0
	check "the plex that has outlasted its log is attached" on b sh -ec 'vxmend -g data on behind-02; vxplex -g data att behind behind-02'
	check "... in full, for the cause that the release has stored" output_has 'behind-02.*because the volume has lost its last log' \
		on "$(master_node)" cat /var/log/vxha/vxconfigd.log
	check "... and equals the other plex" on a "$TREE/tests/tools/plexcmp" data behind
	check "... with the data" on c cmp "$WORK/fixed" $RAW/data/behind
}

# The zeroes count as written, so the relayout has all of its volume to copy.
ongoing_volumes_make() {
	has_ongoing_work || return 0
	check "volumes for a relayout, instant snapshots and two sites are made" on a sh -ec "
		vxassist -g data make relaid 24m layout=mirror logtype=drl d3 d4
		dd if=/dev/zero of=$RAW/data/relaid bs=1M count=24 oflag=direct conv=notrunc,nocreat
		vxassist -g data make origin 4m layout=mirror logtype=drl d1 d2
		vxassist -g data make full 4m d3
		vxdisk setup d10 d11; vxdg -s init rooms d10=d10 d11=d11
		vxdisk -g rooms settag d10 site=east; vxdisk -g rooms settag d11 site=west
		vxdg -g rooms addsite east; vxdg -g rooms addsite west; vxdg -g rooms set siteconsistent=on
		vxassist -g rooms make sited 4m logtype=drl"
}

# The snapshots and the site west keep the bytes of $WORK/fixed from now on, and $WORK/current follows their volumes.
ongoing_start() {
	has_ongoing_work || return 0
	cp "$WORK/fixed" "$WORK/current"
	check "two volumes get random bytes" current_copy a bs=1M
	check "one gets a space-optimized snapshot, and a full-sized one that is not filled" on a sh -ec "
		vxsnap -g data make source=origin/newvol=thin/cachesize=16m/autogrow=no/alloc=d4
		vxsnap -g data make source=origin/snapvol=full/syncing=no"
	check "the other loses its site west" on a vxdg -g rooms detachsite west
	check "a relayout begins under writes" on a vxassist -g data -b -o slow=60000,iosize=1m relayout relaid layout=stripe ncol=2
	wait_for 120 "... and copies a part" output_has 'ATCOPY/R .* 0/96/[1-9]' on a vxtask list relaid
	check "... and is paused" on a vxtask pause relaid
	ongoing_write
}

current_copy() {	# current_copy NODE OPERAND...: dd copies that part of $WORK/current to both volumes.
	on "$1" sh -ec "for volume in data/origin rooms/sited; do
		dd if=$WORK/current of=$RAW/\$volume oflag=direct conv=notrunc,nocreat,fsync ${*:2}; done"
}

# Each node writes into a region of 64 KiB that has not been copied for the snapshots yet, and then all nodes read.
ongoing_write() {
	local node block

	has_ongoing_work || return 0
	wait_for 120 "all nodes have the snapshots and the volume of the sites" on_all ls $RAW/{data/{origin,thin,full},rooms/sited}
	for node in $NODES; do
		block=$((ongoing_writes++ * 32 + 1))
		dd if=/dev/urandom of="$WORK/current" bs=4k seek=$block count=1 conv=notrunc status=none
		check "node $node writes beside the snapshots and the detached site" current_copy "$node" bs=4k skip=$block seek=$block count=1
	done
	check "all nodes read the old data in the snapshots, and the new data in the volumes" ongoing_data_is_right
}

ongoing_data_is_right() {
	on_all sh -ec "cd $RAW; same() { dd if=\$1 bs=1M status=none | cmp - $WORK/\$2 || ! echo in \$1; }
		same data/thin fixed; same data/full fixed; same data/origin current; same rooms/sited current"
}

west_has() {	# west_has FILE: reads the mirror from its disk, behind the private region of 65,536 sectors.
	local sector

	sector=$(on a vxprint -g rooms -ht sited | awk '$1 == "sd" && $4 == "d11" && $6 == 8192 { print $5 }')
	on a dd if=/dev/vxdisk/d11 bs=1M count=4 skip=$(((65536 + sector) * 512)) iflag=direct,skip_bytes | cmp - "$1"
}

# The new program finishes what ongoing_start has begun. The writers have stopped.
ongoing_finish() {
	has_ongoing_work || return 0
	ongoing_write
	check "the detached site still has its point in time" west_has "$WORK/fixed"
	check "it is reattached" on b vxdg -g rooms reattachsite west
	wait_for 120 "... and gets the writes of both releases" west_has "$WORK/current"

	check "the full-sized snapshot is still not filled" output_has '^full .* SYNCING ' on b vxsnap -g data list
	check "it is filled" on b sh -ec 'vxsnap -g data syncstart full; vxsnap -g data syncwait full'
	check "... and all data is as before" ongoing_data_is_right
	check "the origin is restored from the space-optimized snapshot" on c sh -ec \
		'vxsnap -g data restore origin source=thin; vxsnap -g data syncwait origin'
	check "... and has the old data" on a cmp "$WORK/fixed" $RAW/data/origin

	check "the relayout is still paused" output_has '/P ' on a vxtask list relaid
	stampers_start c
	stampers_write c
	check "it is finished under writes" on b vxrelayout -g data -o slow=0 start relaid
	check "... of which none has failed" stampers_stop c
	check_is "both mirrors are striped" 2 "$(on a vxprint -g data -ht relaid | grep -c '^pl .* ACTIVE .* STRIPE ')"
	check "... and have every acknowledged write" data_is_whole a
	check "... and are equal on the disks" on a "$TREE/tests/tools/plexcmp" data relaid
}

# saved_write BLOCK SOURCE: overwrites 128 KiB of the volume "saved" from that block of 64 KiB on. $WORK/saved follows it.
saved_write() {
	dd if="$2" of="$WORK/saved" bs=64k seek="$1" count=2 iflag=fullblock conv=notrunc status=none &&
		on a dd if="$WORK/saved" of=$RAW/data/saved bs=64k skip="$1" seek="$1" count=2 oflag=direct conv=notrunc,nocreat,fsync
}

backup_make() {	# backup_make NODE NUMBER: $WORK/saved.NUMBER is what that backup must hold
	cp "$WORK/saved" "$WORK/saved.$2" && on "$1" vxbackup -g data make "$BACKUPS" saved
}

backups_are() {	# backups_are "NUMBER:TYPE:PARENT:STATE..." WORD...: as that vxbackup command lists them
	on b vxbackup --json "${@:2}" "$BACKUPS" >"$WORK/listed" && tee /dev/stderr <"$WORK/listed" |
		json_is '[.backups[] | "\(.number):\(.type):\(.parent):\(.state)"] | join(" ") == $wanted' --arg wanted "$1"
}

# The released vxbackup makes a full backup and an increment. The last write is known only to the snapshot that 0.4.0
# keeps, or to the change map.
backups_make() {
	has_vxbackup || return 0
	mkdir "$BACKUPS"
	cp "$WORK/fixed" "$WORK/saved"
	check "a volume gets data to back up" on a sh -ec "vxassist -g data make saved 4m layout=mirror logtype=drl
		dd if=$WORK/saved of=$RAW/data/saved bs=1M oflag=direct conv=notrunc,nocreat"
	check "the release backs it up" backup_make a 1
	check "one part changes, and another is zeroed" eval 'saved_write 4 /dev/urandom && saved_write 8 /dev/zero'
	check "the release backs it up again" backup_make a 2
	check "the volume changes after that" saved_write 16 /dev/urandom
	! has_checksums || check_is "the three JSON files have checksums" 3 \
		"$(grep -rl --include='*.json' 'vxha checksum crc32c=' "$BACKUPS" | wc -l)"
}

# The new vxbackup continues the chain (V185), and leaves the backups of the release as they are (V186).
backups_check() {
	local chain='1:full:0:good 2:incremental:1:good' number

	has_vxbackup || return 0
	check "the backups of the release are listed" backups_are "$chain" list
	check "... and match their checksums" backups_are "$chain" verify
	check "the volume changes again" saved_write 5 /dev/urandom
	check "another node backs it up" backup_make c 3
	check "... as an increment that equals its snapshot" backups_are "$chain 3:incremental:2:good" -o compare verify
	for number in 1 2 3; do
		check "backup $number is restored" on b vxbackup restore "$BACKUPS" backup=$number saved=restored$number
		check "... byte for byte" on b cmp "$WORK/saved.$number" $RAW/data/restored$number
	done
	check "a restored volume is exclusive (V235)" output_has 'exclusive=on' on b vxprint -g data -l restored3
	check "the site declares its sharing, and restores again" on b sh -ec \
		"vxdg -g data set newvolumes=shared; vxbackup restore $BACKUPS saved=shared"
	check "... and that volume is shared" output_has 'exclusive=off.* declared_shared=on' on b vxprint -g data -l shared
}

# These two do what vxha.service does. An imported private group keeps vxiod and vxconfigd running when its node leaves.
private_group_close() {
	[ "$RELEASE" != 0.1.0 ] || return 0
	check "node a closes its private group" on a sh -ec 'vxvol -g local stopall; vxdg -h a deport local'
}

private_group_start() {
	[ "$RELEASE" != 0.1.0 ] || return 0
	wait_for 60 "the private group is imported on a, and has its data" on a sh -ec "vxvol -g local startall; cmp $WORK/fixed $PRIVATE"
}

devices_there() {
	local node

	for node in $NODES; do
		on "$node" sh -c "cd /dev/vx && ls $STAMPED $FIXED" || return 1
	done
}

# Every volume and every plex is ACTIVE or a log, and nothing is being copied. The paused relayout and the offline plex do not count.
all_in_sync() {
	local group

	for group in data more; do
		on a vxprint -g $group -ht | tee /dev/stderr |
			awk '$1 ~ /^(v|pl)$/ && !/relaid|behind-02/ { seen++; bad += $4 != "ENABLED" || $5 !~ /^(ACTIVE|LOG)$/ } END { exit bad || !seen }' ||
			return 1
	done
	[ -z "$(on a vxtask -q list | grep -v relaid)" ]
}

stampers_start() {	# stampers_start NODE...
	local node device before

	for node in "$@"; do
		before=${NODES%%"$node"*}
		for device in $STAMPED; do
			on "$node" "$STAMP" write "/dev/vx/$device" --node "$node" --volume "${device##*/}" --count $SPARE_BLOCK \
				--step 3 --phase $((${#before} / 2)) --rate 40 --journal "$WORK/journal.${device##*/}.$node" \
				>>"$WORK/writer.$node" 2>&1 </dev/null &
			stampers[$node]+=" $!"
		done
	done
}

# stampers_reap NODE: waits for the end of its writers; false if one of them failed.
stampers_reap() {
	local pid status=0

	for pid in ${stampers[$1]}; do
		wait "$pid" || status=1
	done
	stampers[$1]=''
	return "$status"
}

stampers_stop() {	# stampers_stop NODE: false if a write has ever failed there
	lab kill "$1" stamp TERM && stampers_reap "$1" || { cat "$WORK/writer.$1" && false; }
}

# stampers_write NODE...: each of their writers gets more writes acknowledged.
stampers_write() {
	local node device journal
	local -A least=()

	for node in "$@"; do
		for device in $STAMPED; do
			journal=$WORK/journal.${device##*/}.$node
			least[$journal]=$(($(stat -c %s "$journal" 2>/dev/null || echo 0) + 1024))
		done
	done
	wait_for 120 "all writers of $* make progress" journals_have_grown
}

journals_have_grown() {	# to the sizes in its caller's array "least"
	local journal

	for journal in "${!least[@]}"; do
		if ! [ "$(stat -c %s "$journal")" -ge "${least[$journal]}" ]; then
			echo "${journal##*/} stands still; the writers of that node said: $(tail -n 4 "$WORK/writer.${journal##*.}")"
			on "${journal##*.}" vxclustadm nodestate
			return 1
		fi
	done
}

stamps_are_whole() {	# stamps_are_whole NODE PATH VOLUME [OPTION of stamp check]
	local node journals=()

	for node in $NODES; do
		journals+=(--journal "$WORK/journal.$3.$node")
	done
	on "$1" "$STAMP" check "$2" --volume "$3" "${journals[@]}" "${@:4}"
}

data_is_whole() {	# data_is_whole NODE [OPTION of stamp check]
	local device

	for device in $STAMPED; do
		stamps_are_whole "$1" "/dev/vx/$device" "${device##*/}" "${@:2}" || return 1
	done
	on "$1" cmp "$WORK/fixed" $FIXED
}

mirrors_are_equal() {
	local volume

	for volume in 'data vol1' 'data block' 'data layered-L01' 'data layered-L02' 'more fixed'; do
		# shellcheck disable=SC2086 # group and volume
		on a "$TREE/tests/tools/plexcmp" $volume || return 1
	done
}

# What no upgrade may change: the records with their places on the disks, and the ids of groups and disks.
# The logs are left out: they get change maps after the upgrade, and grow for that. Release 0.1.0 prints the usage type in column 3.
layout_print() {
	on "$1" sh -ec 'for group in data more; do
		vxprint -g $group -ht | grep -v " LOG " | awk "\$1 ~ /^(dg|sd|sv)\$/ { \$1 = \$1; print } \$1 ~ /^(v|pl)\$/ { print \$1, \$2, \$3 == \"-\" ? \$9 : \$3, \$6, \$7 }"
	done'
}

disks_have_udid() {	# disks_have_udid NODE DISK...
	local node=$1 disk
	shift

	for disk in "$@"; do
		on "$node" vxdisk list "$disk" | tee /dev/stderr | grep -E '^udid: +[^ -]' >/dev/null || return 1
	done
}

no_daemon_crashed() {
	local node

	for node in $NODES; do
		on "$node" sh -c '! ls /var/lib/vxha/*.blackbox' || return 1
	done
}
