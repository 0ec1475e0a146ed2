#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=200 cpu=145
#
# Each verb that can overwrite, cut or remove data, against each state of its target, without and with -f (V250, V251,
# V252). A cell keeps the data, or is refused with the cause and the way on, unless may_take() says that it was asked for.
# The verbs come from api/verbs.def, so a new one fails this test until it has a line in COMMANDS.
#
#	a (master), b	d1: the target t; d2: its relative r; d3: the unrelated volume o
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

RAW=/dev/vx/rdsk/data BLOCK=/dev/vx/dsk/data BACKUPS=$WORK/backups
WAY_ON='-f\b|[ (]vx[a-z]+ [-a-z]| first\b|choose |try again|name the |remove (it|that)| are needed'
# These refusals say that the verb has nothing to work on.
NOTHING_TO_DO='V-80-1-(1037|1083|1096) |: not found in disk group'

# @ stands for the target. Its plex is t-01, and its subdisk d1-01.
declare -A COMMANDS=(
	[vxassist remove]='-g data remove volume @'
	[vxassist shrinkby]='-g data shrinkby @ 1m'
	[vxassist shrinkto]='-g data shrinkto @ 1m'
	[vxassist snapabort]='-g data snapabort @'
	[vxassist snapback]='-g data snapback @'
	[vxassist snapclear]='-g data snapclear @'
	[vxbackup prune]="prune $BACKUPS"
	[vxbackup restore]="restore $BACKUPS o=@"
	[vxcache make]='-g data make c cachevolname=@'
	[vxcache shrinkcacheby]='-g data shrinkcacheby r_co-01 1m'
	[vxcache shrinkcacheto]='-g data shrinkcacheto r_co-01 1m'
	[vxconfigrestore restore]='-p data'
	[vxdg adddisk]='-g other adddisk d1'
	[vxdg destroy]='destroy data'
	[vxdg init]='-s init third d1'
	[vxdg rmdisk]='-g data -k rmdisk d1'
	[vxdg usesite]='-g data usesite east'
	[vxdisk init]='init d1'
	[vxdisk resize]='-g data resize d1 length=1536k'
	[vxdisk setup]='setup d1'
	[vxdisksetup setup]='-i d1'
	[vxdiskunsetup unsetup]='d1'
	[vxedit rm]='-g data -r rm @'
	[vxmake make]='-g data cache c cachevolname=@'
	[vxmend fix]='-g data fix stale t-01'
	[vxplex att]='-g data att o t-01'
	[vxplex cp]='-g data cp o t-01'
	[vxplex dis]='-g data -o rm dis t-01'
	[vxplex mv]='-g data mv o-01 t-01'
	[vxrescue copy]="copy data/o $RAW/@"
	[vxresize resize]='-g data @ 64k'
	[vxsd dis]='-g data -o rm dis d1-01'
	[vxsd mv]='-g data mv d3-01 d1-01'
	[vxsnap dis]='-g data dis @'
	[vxsnap make]='-g data make source=o/snapvol=@'
	[vxsnap reattach]='-g data reattach @'
	[vxsnap refresh]='-g data refresh @'
	[vxsnap restore]='-g data restore @ source=r'
	[vxsnap rmmir]='-g data rmmir @'
	[vxsnap unprepare]='-g data unprepare @'
	[vxvol init]='-g data init zero @'
	[vxvol set]='-g data set len=1m @'
	[vxvol verify]='-g data -o fix verify @'
)

# ---- the states ----

# Prints the commands that make the target. A change after each snapshot makes the two ends differ.
role_script() {
	local ext4="mkfs.ext4 -qF -O ^has_journal -E lazy_itable_init=0,nodiscard"
	local t="vxassist -g data make t 2m init=zero d1" r="vxassist -g data make r 2m init=zero d2"
	local cached=cachesize=8m/alloc=d2

	case $1 in
	fsgen) echo "$t; $ext4 $RAW/t" ;;
	gen) echo "$t usetype=gen; $ext4 $RAW/t" ;;
	journal) echo "$t usetype=gen; vxassist -g data make fs 4m init=zero d4; mkfs.ext4 -qF -b 1024 -O journal_dev $BLOCK/t
		mkfs.ext4 -qF -b 1024 -E lazy_itable_init=0 -J device=$BLOCK/t $BLOCK/fs" ;;
	swap) echo "$t usetype=gen; mkswap -q $RAW/t" ;;
	partitioned) echo "$t usetype=gen; echo label:gpt | sfdisk -q $RAW/t" ;;
	layered) echo "vxassist -g data make t 2m init=zero usetype=gen layout=stripe-mirror ncol=2 stripeunit=8k; $ext4 $RAW/t" ;;
	plex) echo "$t; $ext4 $RAW/t; vxvol -g data stop t; vxplex -g data -f dis t-01; vxedit -g data -r rm t" ;;
	snapshot | restore-source)
		echo "$r usetype=gen; $ext4 $RAW/r; vxsnap -g data addmir r d1; vxsnap -g data make source=r/newvol=t; $ext4 $RAW/r"
		echo "vxedit -g data rename t-01 t-log; vxedit -g data rename \$(vxprint -g data -p -F %name -e 'pl_volume==\"t\"' | head -n 1) t-01"
		[ "$1" = snapshot ] || echo "vxsnap -g data restore r source=t syncing=no"
		;;
	origin) echo "$t usetype=gen; $ext4 $RAW/t; vxsnap -g data addmir t d2; vxsnap -g data make source=t/newvol=r; $ext4 $RAW/t" ;;
	cached-snapshot) echo "$r; $ext4 $RAW/r; vxsnap -g data make source=r/newvol=t/$cached; $ext4 $RAW/r" ;;
	cached-origin) echo "$t usetype=gen; $ext4 $RAW/t; vxsnap -g data make source=t/newvol=r/$cached; mkswap -q $RAW/t" ;;
	filling-snapshot) echo "$t; $r; $ext4 $RAW/r; vxsnap -g data make source=r/snapvol=t/syncing=no" ;;
	backup-source) echo "$t; $ext4 $RAW/t; vxsnap -g data make source=t/newvol=vxb-1-1-1/$cached" ;;
	esac
}

hold() {	# hold COMMAND [PATTERN of its use]: it runs on b until release
	on b sh -c "$1 >/dev/null 2>&1 & echo \$! >/tmp/holder" && poll 20 - output_has "${2:-\\(pid}" on b vxclustadm volumes
}

hold_export() {
	hold "qemu-io -f raw -r -c 'sleep 900000' 'nbd+unix:///data/$1?socket=/run/vxha/nbd.sock'"
}

state_make() {
	on a sh -ec "vxdg -s init data d1 d2 d3 d4 newvolumes=shared; vxassist -g data make o 2m init=zero d3; $(role_script "$ROLE")" || return 1
	[ "$USE" = idle ] || poll 20 - on b test -b $BLOCK/t || return 1
	case $USE in
	mounted-here) on a sh -ec "mount $BLOCK/t /mnt; sync -f /mnt" ;;
	mounted-there) on b sh -ec "mount $BLOCK/t /mnt; sync -f /mnt" ;;
	container) hold "unshare -m sh -c 'mount $BLOCK/t /mnt && sync -f /mnt && exec sleep 900'" 'mounted at' ;;
	detached) on b sh -ec "mount $BLOCK/t /mnt; sync -f /mnt" && hold 'sleep 900 </mnt' 'mounted at' && on b umount -l /mnt ;;
	file-system) on b sh -ec "mount -o journal_path=$BLOCK/t $BLOCK/fs /mnt; sync -f /mnt" ;;
	loop) on b sh -ec "$TEST_DIR/loop-mount $BLOCK/t /mnt; sync -f /mnt" ;;
	block-device) hold "sleep 900 <$BLOCK/t" ;;
	file) hold "sleep 900 <$RAW/t" ;;
	nbd) hold_export t ;;
	backup) hold_export vxb-1-1-1 ;;
	esac && BEFORE=$(survey)
}

group_is_destroyed() {
	on a sh -c '! vxdg list data || vxdg destroy data'
}

state_end() {
	case $USE in
	idle) ;;
	mounted-here) on a umount /mnt ;;
	mounted-there | file-system | loop) on b umount /mnt ;;
	*) on b sh -c 'kill $(cat /tmp/holder)' ;;
	esac && poll 20 - group_is_destroyed
}

# Prints the checksums of the target, of its relative, and of the records.
survey() {
	local target=if=$RAW/t

	[ "$ROLE" != plex ] || target='if=/dev/vxdisk/d1 skip=1 count=2'
	on a sh -c "dd $target bs=1M iflag=direct | cksum; dd if=$RAW/r bs=1M iflag=direct | cksum
		vxprint -g data -ht | cksum" 2>/dev/null | tr ' \n' ': '
}

# ---- the cells ----

may_take() {	# may_take target|relative VERB KIND FLAG
	if [ "$2" = 'vxdg destroy' ]; then
		[ "$USE" = idle ]
	elif [ "$2$4" = 'vxdg rmdisk-f' ]; then # It declares the last disk of the target dead.
		[[ $USE == idle || $USE == backup ]]
	elif [ "$1" = relative ] || [[ $USE != idle && $USE != backup ]]; then
		false
	elif [[ $2 == 'vxsnap dis' || $2 == 'vxassist snapclear' ]]; then
		false
	elif [ "$2$4" = 'vxbackup restore-f' ]; then # It writes as a program would, so the snapshots keep their data.
		[ "$USE" = idle ]
	else
		case $ROLE:$3$4 in
		restore-source:* | backup-source:* | cached-origin:removes* | cached-origin:cuts*) false ;;
		*:removes* | *:replaces* | *:cuts-f) true ;;
		*snapshot:* | *origin:*) false ;;
		*) [ "$4" = -f ] ;;
		esac
	fi
}

cell() {	# cell TOOL VERB KIND FLAG
	local verb="$1 $2" line said status=0 was is
	line="$1 $4 ${COMMANDS[$verb]//@/t}"
	said=$(on a sh -c "$line" 2>&1) || status=$?
	read -ra was <<<"$BEFORE"
	read -ra is <<<"$(survey)"
	CELLS=$((CELLS + 1))
	if [ "$status" != 0 ]; then
		REFUSED=$((REFUSED + 1))
		[ "${is[*]}" = "${was[*]}" ] || echo "$line: is refused, and changes something: $said"
		grep -Eq -e "ERROR V-80-1-.*($WAY_ON)" -e "$NOTHING_TO_DO" <<<"$said" || echo "$line: names no way on: $said"
		[[ $USE == idle || $said != *'give -f'* && $said != *'use -f'* ]] || echo "$line: advises -f beside a user: $said"
		[[ $said != *' is open'* || $said == *"node $HOLDER: "* ]] || echo "$line: does not name node $HOLDER: $said"
	fi
	[ "${is[0]}" = "${was[0]}" ] || may_take target "$verb" "$3" "$4" || echo "$line: takes the target: $said"
	[ "${is[1]}" = "${was[1]}" ] || may_take relative "$verb" "$3" "$4" || echo "$line: takes its relative: $said"
	[ "${is[*]}" = "${was[*]}" ] || { state_end && state_make; } >"$WORK/remake" 2>&1 || { cat "$WORK/remake"; return 1; }
}

cells_hold() {
	local row flag

	for row in "${ROWS[@]}"; do
		for flag in '' -f; do
			# shellcheck disable=SC2086 # three words
			[[ -n $flag && -z ${TAKES_FORCE[${row% *}]} ]] || cell $row "$flag" || return 1
		done
	done >"$WORK/faults"
	! grep . "$WORK/faults"
}

state() {	# state ROLE USE
	ROLE=$1 USE=$2 HOLDER=b
	[ "$USE" != mounted-here ] || HOLDER=a
	check "$ROLE, $USE: the target is made" state_make
	check "... and all verbs spare it" cells_hold
	check "... and it is removed" state_end
}

lab_start 2 --disks 5 --size 32
check "both nodes join" start_all

mapfile -t ROWS < <(grep -o '^[A-Z]*(vx[a-z]*' "$TEST_DIR/../../vxconfigd/api/verbs.def" | cut -d'(' -f2 | sort -u |
	on a sh -c 'while read -r tool; do $tool --list-words 2>/dev/null | sed -n "s/^harm \([^ ]* [^ ]*\) .*/$tool \1/p"; done')
check_is "each verb that can harm data has a command" "$(printf '%s\n' "${ROWS[@]% *}" | sort)" "$(printf '%s\n' "${!COMMANDS[@]}" | sort)"
declare -A TAKES_FORCE
for verb in "${!COMMANDS[@]}"; do
	TAKES_FORCE[$verb]=yes
done
for verb in 'vxdisk resize' 'vxsd dis' 'vxsd mv' 'vxsnap rmmir'; do
	TAKES_FORCE[$verb]=''
done
mkdir "$BACKUPS"
check "another group and a backup are made" on a sh -ec "vxdisk setup d1 d2 d3 d4 d5 privlen=1m; vxdg -s init other d5
	vxdg -s init data d1 d2 d3 d4; vxassist -g data make o 2m init=zero d3; vxbackup -g data make $BACKUPS o; vxdg destroy data"

check "a new volume in the space of a removed file system needs no -f" on a sh -ec "vxdg -s init data d1 d2 d3 d4
	for layout in d1 'layout=mirror d1 d2' 'layout=mirror,nolog d1 d2'; do
		length=\$(vxassist -g data -p maxsize \$layout); vxassist -g data make o \$length d3
		for command in 'vxmake -g data cache c cachevolname=t; vxedit -g data rm c' 'vxsnap -g data make source=o/snapvol=t'; do
			vxassist -g data make t \$length \$layout; mkfs.ext4 -qF $RAW/t; vxedit -g data -rf rm t
			vxassist -g data make t \$length \$layout; eval \$command; vxedit -g data -rf rm t
		done
		vxedit -g data -rf rm o
	done
	vxdg destroy data"

CELLS=0 REFUSED=0
for use in mounted-here mounted-there container detached loop block-device file nbd; do
	state gen $use
done
state journal file-system
for role in snapshot origin; do # Some verbs take only these.
	state $role mounted-there
	state $role nbd
done
for role in gen fsgen swap partitioned layered plex snapshot origin cached-snapshot cached-origin filling-snapshot restore-source; do
	state $role idle
done
state backup-source backup
echo "# $CELLS cells of ${#ROWS[@]} verbs, of which $REFUSED were refused"
