# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016
#
# The lines of vxassist, vxresize, vxevac, vxmirror, vxsnap, mkfs and mount, and the zeroing of a volume (V91).

makes() {	# makes 'LINE' 'CHECK': as right, for a line that makes the volume "new", which is then removed
	right "$1" "$2; vxassist -g dg1 remove volume new"
}

disks_are() {	# disks_are PLEX 'DISK...': the disks of its subdisks, in the order of the columns
	OUT=$(on b vxprint -g dg1 -st | awk -v plex="$1" '$1 == "sd" && $3 == plex { print $7, $4 }' | sort | cut -d' ' -f2 | xargs)
	echo "$OUT" && is "$2"
}

fs_has_blocks() {	# fs_has_blocks NUMBER: the ext4 in vol1 has so many blocks of 1 KiB, and is consistent
	shows "^Block count: $1$" on a dumpe2fs -h /dev/vx/dsk/dg1/vol1 && on a e2fsck -fn /dev/vx/dsk/dg1/vol1
}

# ---- questions ----
right 'vxassist -g dg1 maxsize' 'has "^Maximum volume size: [0-9]+ \([0-9]+Mb\)$"'
# shellcheck disable=SC2034 # the checks below use it
largest=$(cut -d' ' -f4 <<<"$OUT")
right 'vxassist -g dg1 maxsize layout=concat' 'has "^Maximum volume size: $largest "'
right 'vxassist -g dg1 -p maxsize' 'is "$largest"'
right 'vxassist -g dg1 maxgrow vol1' 'has "^Volume vol1 can be extended by $largest to:? $((largest + 40960)) "'
right 'vxassist help showattrs' 'has "^#Attributes:" "layout=nomirror,nostripe" "mirrors=2"'

# ---- make ----
right "vxassist -g dg1 make vol1 10m 2>&1 | grep 'Record already exists in disk group'" 'record "^v vol1 .* 40960 "'
makes 'vxassist -g dg1 make new 10M' 'record "^v new .*ENABLED ACTIVE 20480 .* fsgen$"'
makes 'vxassist -g dg1 make new 20480' 'record "^v new .* 20480 "'
makes 'vxassist -g dg1 make new 20480b' 'record "^v new .* 20480 "'
makes 'vxassist -g dg1 make new 10m layout=mirror' 'record "^v new .*ENABLED ACTIVE" "^pl new-02 new .* 20480 "'
makes 'vxassist -b -g dg1 make new 10m layout=mirror nmirror=3' 'record "^pl new-03 new .* 20480 "'
makes 'vxassist -g dg1 make new 10m layout=mirror init=active' 'record "^v new .*ENABLED ACTIVE" "^pl new-02 new "'
makes 'vxassist -g dg1 make new 10m layout=mirror,log nmirror=2' 'record "^pl new-02 new .* 20480 " "^pl new-03 new .* LOG"'
makes 'vxassist -g dg1 make new 10M layout=log' 'record "^v new .* 20480 "; no_record "^pl new-02 "'
makes 'vxassist -b -g dg1 make new 10m layout=stripe' 'record "^pl new-01 .* STRIPE "'
makes 'vxassist -b -g dg1 make new 12m layout=stripe disk01 disk02 disk03' 'record "^pl new-01 .* STRIPE 3/"; no_record "new-01 disk04"'
makes 'vxassist -b -g dg1 make new 12m layout=stripe stripeunit=32k ncol=3' 'record "^pl new-01 .* STRIPE 3/64 "'
makes 'vxassist -g dg1 make new 12m layout=stripe ncols=3' 'record "^pl new-01 .* STRIPE 3/"'
makes 'vxassist -g dg1 make new 12m layout=mirror-stripe nmirror=2 ncol=2 stripewidth=32k' \
	'record "^pl new-01 .* STRIPE 2/64 " "^pl new-02 .* STRIPE 2/64 "'
makes 'vxassist -g dg1 make new 12m layout=stripe-mirror nmirror=2 ncol=2' 'record "^pl new-01 .* STRIPE 2/" " new-L02-02 new-L02 "'
makes 'vxassist -b -g dg1 -o ordered make new 12m layout=mirror-stripe ncol=2 disk01 disk02 disk03 disk04' \
	'disks_are new-01 "disk01 disk02"; disks_are new-02 "disk03 disk04"'
makes 'vxassist -g dg1 make new 10m layout=mirror-concat' 'record "^pl new-02 new .* CONCAT "'
makes 'vxassist -g dg1 make new 10m layout=concat-mirror' \
	'record " new-L01-02 new-L01 "; head -c 65536 /dev/urandom >"$WORK/pattern"
	on a dd if="$WORK/pattern" of=/dev/vx/rdsk/dg1/new bs=64k conv=notrunc
	on b cmp -n 65536 "$WORK/pattern" /dev/vx/rdsk/dg1/new'
refused 'vxassist -g dg1 make new 10m layout=raid5' 'no RAID-5'
makes 'vxassist -b -g dg1 make new 10m disk03 disk04' 'record "^sd [^ ]+ new-01 disk0[34] "'
makes 'vxassist -b -g dg1 make new 10m \!disk01' 'record "^sd [^ ]+ new-01 disk0[234] "'
makes 'vxassist -g dg1 make new 10M alloc=disk03' 'disks_are new-01 disk03'
makes 'vxassist -b -g dg1 make new 10m layout=mirror tag=t1=v' 'shows "^v new dg1 t1=v$" vxassist -g dg1 listtag'
makes 'vxassist -g dg1 make new 10m user=nobody group=nogroup mode=660' \
	'shows "^nobody nogroup 660$" on b stat -L -c "%U %G %a" /dev/vx/dsk/dg1/new'
makes 'vxassist -g dg1 -U gen make new 10m' 'record "^v new .* gen$"'
right 'vxassist -g dg1 settag vol1 t1=v' 'NODE=b shows "^v vol1 dg1 t1=v$" vxassist -g dg1 listtag'

# ---- mirrors and logs ----
right 'vxassist -g dg1 mirror big' 'record "^pl big-02 big ENABLED ACTIVE"'
given 'vxplex -g dg1 -o rm dis big-02; vxdg -g dg1 adddisk disk05=d5'
NODE=b right 'vxassist -g dg1 mirror big disk05' 'record "^pl big-02 big ENABLED ACTIVE"; disks_are big-02 disk05'
given 'vxplex -g dg1 -o rm dis big-02; vxdg -g dg1 rmdisk disk05'
also 'timeout -s INT 1 vxassist -g dg1 -o slow=5000 mirror big 2>&1; test $? = 124' \
	'has "continues in the background .vxtask list"; record "^pl big-02 big ENABLED TEMPRMSD"; vxtask abort big'
also 'vxassist -g dg1 -b -o slow=5000 -t mine mirror big' 'record "^pl big-02 big ENABLED TEMPRMSD"; soon vxtask abort mine'
also 'vxassist -g dg1 -b -o slow=5000 make new 32m layout=mirror' 'record "^v new .*ENABLED SYNC"; vxassist -g dg1 remove volume new'
right 'vxassist -f -g dg1 -b mirror vol1 disk04' 'disks_are vol1-02 disk04; soon record "^pl vol1-02 vol1 ENABLED ACTIVE"'
given 'vxplex -g dg1 -o rm dis vol1-02'
right 'vxassist -g dg1 addlog m2' 'record "^pl m2-03 m2 .* LOG"'
right 'vxassist -g dg1 remove log mvol' 'record "^pl mvol-0[34] mvol .* LOG"; not record "^pl mvol-03 " "^pl mvol-04 "'
right 'vxassist -g dg1 remove mirror m2 \!disk03' 'record "^sd [^ ]+ m2-0[12] disk02 "; no_record "^sd [^ ]+ m2-0[12] disk03 "'
right 'vxmirror -g dg1 -a' \
	'record "^pl vol1-02 vol1 ENABLED ACTIVE" "^pl big-02 big ENABLED ACTIVE" "^pl m2-01 m2 ENABLED ACTIVE" "^pl m2-02 m2 ENABLED ACTIVE"'
right 'vxassist -g dg1 remove mirror m2' 'record "^pl m2-0[12] m2 ENABLED ACTIVE"; not record "^pl m2-01 " "^pl m2-02 "'

# ---- sizes and file systems ----
right 'vxassist -g dg1 growto vol1 30m' 'record "^v vol1 .*ACTIVE 61440 "'
right 'vxassist -g dg1 growby vol1 10M' 'record "^v vol1 .*ACTIVE 81920 "'
also_refused 'vxassist -g dg1 shrinkto vol1 10m' 'use -f'
given 'vxassist -g dg1 remove volume vol1; vxassist -g dg1 -U gen make vol1 20m disk01'
right 'vxassist -g dg1 shrinkby vol1 304' 'record "^v vol1 .*ACTIVE 40656 "'
right 'vxassist -g dg1 shrinkto vol1 10m' 'record "^v vol1 .*ACTIVE 20480 "'
right 'mkfs -t ext4 -q /dev/vx/rdsk/dg1/vol1' 'fs_has_blocks 10240'
given 'wipefs -qa /dev/vx/dsk/dg1/vol1'
right 'mkfs -t ext4 -q /dev/vx/dsk/dg1/vol1' 'fs_has_blocks 10240'
right 'mount -t ext4 /dev/vx/dsk/dg1/vol1 /mnt' \
	'shows "^/dev/vx/dsk/dg1/vol1 /mnt ext4 " on a cat /proc/mounts; shows "^/dev/vx/dsk/dg1/vol1 " on a df /mnt'
given 'echo first >/mnt/file; umount /mnt'
right 'vxresize -g dg1 -f vol1 +10m' 'record "^v vol1 .*ACTIVE 40960 "; fs_has_blocks 20480' # vxassist has just shrunk it (V247).
right 'vxresize -g dg1 vol1 30m' 'record "^v vol1 .*ACTIVE 61440 "; fs_has_blocks 30720'
given 'vxresize -g dg1 vol1 20m'
right 'vxresize -g dg1 -b -F ext4 -t tag1 vol1 30m disk03' 'disks_are vol1-01 "disk01 disk03"; fs_has_blocks 30720'

# ---- moves ----
file_says() {	# file_says VOLUME TEXT: the file in its ext4, as node b reads it
	shows "^$2$" on b debugfs -R "cat file" "/dev/vx/rdsk/dg1/$1"
}

given 'vxassist -g dg1 make new 2m layout=mirror logtype=drl'
right 'vxassist -g dg1 convert new layout=concat-mirror' 'record "^v new-L01 "'
also 'vxassist -g dg1 convert new layout=mirror-concat; vxassist -g dg1 remove mirror new' 'no_record "^v new-L01 "'
makes 'vxassist -g dg1 -t myconv relayout new layout=stripe ncolumn=2 stripeunit=32k tmpsize=1m' 'record "^pl new-0[12] new ENABLED ACTIVE .* STRIPE 2/64 "'
right 'vxassist -g dg1 move vol1 \!disk01 disk02' 'disks_are vol1-01 "disk02 disk03"; file_says vol1 first'
given 'vxassist -g dg1 remove volume big m2 mvol; vxassist -g dg1 move vol1 \!disk02 disk01'
right 'vxevac -g dg1 disk01 disk04' 'disks_are vol1-01 "disk04 disk03"; file_says vol1 first'

# ---- snapshots ----
right 'vxsnap -g dg1 prepare vol1' 'record "^pl vol1-0. vol1 .* LOG"'
right 'vxsnap -g dg1 make source=vol1/newvol=snap1/cachesize=10m' 'soon file_says snap1 first'
given 'vxedit -g dg1 -rf rm snap1'
right 'vxassist -g dg1 snapstart vol1' 'record "^pl vol1-0. vol1 ENABLED SNAPDONE"'
right 'vxassist -g dg1 snapshot vol1 snap1' 'file_says snap1 first'
right 'vxsnap -g dg1 list' 'has "^snap1 .*vol1"'
given 'mount /dev/vx/dsk/dg1/vol1 /mnt; echo second >/mnt/file; umount /mnt'
right 'vxsnap -g dg1 restore vol1 source=snap1' 'file_says vol1 first; file_says snap1 first'
right 'vxsnap -g dg1 dis snap1' 'OUT=$(vxsnap -g dg1 list); lacks snap1; file_says snap1 first'
given 'vxassist -g dg1 remove volume snap1; vxassist -g dg1 snapstart vol1'
right 'vxsnap -g dg1 -f unprepare vol1' 'no_record SNAPDONE; file_says vol1 first'
right 'vxassist -g dg1 remove volume vol1' 'no_record vol1; not on b test -e /dev/vx/dsk/dg1/vol1'

# ---- zeroing ----
# The group is empty now. Each volume below lies within the first 9 MiB of d1 to d4, where OLD_DATA leaves its bytes.
OLD_DATA='vxassist -g dg1 make old 36m layout=stripe ncol=4
	tr "\0" x </dev/zero | dd of=/dev/vx/rdsk/dg1/old bs=1M count=36 iflag=fullblock conv=notrunc status=none
	vxassist -g dg1 remove volume old'
SLOWLY='slow=1000,iosize=256k'
ZERO=/dev/vx/rdsk/dg1/zero

is_withheld() {	# is_withheld NODE...: the volume has no device and no NBD export there
	local node
	for node in "$@"; do
		on "$node" sh -c "! test -e $ZERO && ! test -e ${ZERO/rdsk/dsk} &&
			! nbdinfo --size 'nbd+unix:///dg1/zero?socket=/run/vxha/nbd.sock'" || return 1
	done
}

is_midway() {	# The zeroing has done its first window, and rests.
	soon shows '"done": *[1-9]' vxtask --json list && is_withheld a b
}

holds() {	# holds TEXT: both nodes read the text and then only zeroes, and the plexes are in sync
	local node
	for node in a b; do
		soon on "$node" test -e "$ZERO" &&
			on "$node" bash -c "cmp $ZERO <({ printf '$1'; cat /dev/zero; } | head -c 8m)" || return 1
	done
	no_record 'DETACHED|STALE|SYNC' && { [ -n "${ONE_PLEX:-}" ] || vxvol -g dg1 verify zero; }
}

# The node writes as soon as it has a device. A pass that ran after that would destroy the text.
WRITE="until test -e $ZERO; do sleep 0.01; done; printf kept | dd of=$ZERO conv=nocreat,notrunc,fsync status=none"
AGAIN="vxassist -g dg1 remove volume zero; $OLD_DATA"

# shellcheck disable=SC2034 # "also" types on that node
for NODE in b a; do
	also 'vxassist -g dg1 make zero 1m init=zero && test -b /dev/vx/dsk/dg1/zero' 'vxassist -g dg1 remove volume zero'
done
given "$OLD_DATA"
also 'vxassist -g dg1 make zero 8m init=active layout=mirror' 'shows "^xxxx$" on b head -c 4 $ZERO'
given 'vxassist -g dg1 remove volume zero'
NODE=b also 'vxassist -g dg1 make zero 8m init=zero layout=stripe-mirror ncol=2' 'holds ""'
given "$AGAIN; vxassist -g dg1 make zero 8m init=none layout=mirror"
also 'vxvol -g dg1 init zero zero' 'holds ""'
also_refused 'vxvol -g dg1 init zero zero' 'only an EMPTY volume'

given "$AGAIN"
also "vxassist -g dg1 -b -o $SLOWLY make zero 8m init=zero" 'is_midway'
also 'vxtask abort zero' 'is_withheld a b'
also "vxvol -g dg1 stop zero && vxvol -g dg1 -o $SLOWLY start zero" 'is_midway; record "^v zero .* SYNC "'
NODE=b also "vxvol -g dg1 stop zero && vxvol -g dg1 start zero && $WRITE" 'ONE_PLEX=1 holds kept'

given "$AGAIN"
also "vxassist -g dg1 -b -o $SLOWLY make zero 8m init=zero layout=mirror,log" 'is_midway'
also 'vxplex -g dg1 det zero-02 && vxdg deport dg1 && vxdg -s import dg1' 'is_withheld a b'
NODE=b also "vxvol -g dg1 stopall && vxvol -g dg1 startall && $WRITE && vxrecover -g dg1" 'holds kept'

# V25: the second minor number of the group belongs to node b.
given "$AGAIN; vxassist -g dg1 make first 1m disk04"
also "vxassist -g dg1 -b -o $SLOWLY make zero 8m init=zero layout=mirror,log" 'is_midway'
check "node b zeroes" output_has 'resync .* begins' on b sh -c 'grep "vxiod.*vol=zero" /var/log/syslog | tail -1'
check "node b loses power" lab crash b
wait_for 30 "node a is alone" output_has "^b .*Out of Cluster" on a vxclustadm nidmap
also 'vxprint -g dg1 zero' 'has " SYNC "; is_withheld a; soon vxtask set slow=0 zero'
given "$WRITE"
check "node b boots" lab boot b
check "node b joins" node_start b
also 'vxdg deport dg1 && vxdg -s import dg1 && vxrecover -g dg1 -s' 'holds kept'
