# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016
#
# vxprint, vxinfo, vxstat and vxtask

types_are() {	# types_are WORDS: the types of the records in $OUT, with repetitions left out
	[ "$(awk '/^(dg|dm|v|pl|sd|sv|v2|p2|s2) / { print $1 }' <<<"$OUT" | uniq | xargs)" = "$1" ]
}

words_are() {	# words_are COUNT: in each line of $OUT that is not empty
	[ "$(awk 'NF { print NF }' <<<"$OUT" | sort -u)" = "$1" ]
}

PLAIN_V='^v vol1 fsgen ENABLED 40960 - ACTIVE - -$'
TYPED_V='^v vol1 - ENABLED ACTIVE 40960 SELECT - fsgen$'
TYPED_PL='^pl vol1-01 vol1 ENABLED ACTIVE 40960 CONCAT - RW$'
TYPED_SD='^sd disk01-01 vol1-01 disk01 0 40960 0 d1 ENA$'
TYPED_DM='^dm disk01 d1 auto [0-9]+ [0-9]+ -$'
GROUP_LINE='^Disk group: dg1$'
export PLAIN_V TYPED_V TYPED_PL TYPED_SD TYPED_DM GROUP_LINE

right 'vxprint -g dg1' 'words_are 9; has "^TY NAME ASSOC " "$PLAIN_V" "^pl mvol-03 mvol ENABLED LOGONLY - LOG "'
right 'vxprint -g dg1 -v' 'words_are 9; types_are v; has "$PLAIN_V"'
right 'vxprint -ng dg1' 'words_are 1; has ^dg1$ ^disk01$ ^vol1-01$ ^vol1$'
right 'vxprint -t -u m -g dg1' 'types_are "dg dm sd pl v"; has "^v vol1 - ENABLED ACTIVE 20.00m " "^sd disk01-01 .* 0.00m 20.00m 0.00m d1 "'
right 'vxprint -g dg1 -v -q -Q -F "%type %dgname %name %admin_state %kstate"' 'words_are 5; has "^v dg1 vol1 ACTIVE ENABLED$"'
for line in 'vxprint -ht' 'vxprint -Aht' 'vxprint -rth'; do
	right "$line" 'has "$GROUP_LINE" "^V NAME RVG/VSET/CO .* UTYPE$" "$TYPED_DM" "$TYPED_V" "$TYPED_PL" "$TYPED_SD"'
done
for line in 'vxprint -g dg1 -ht' 'vxprint -htg dg1' 'vxprint -thg dg1'; do
	right "$line" 'has "$TYPED_DM" "$TYPED_V" "$TYPED_PL" "$TYPED_SD"; lacks "$GROUP_LINE"'
done
for line in 'vxprint' 'vxprint -h' 'vxprint -A'; do
	right "$line" 'has "$GROUP_LINE" "$PLAIN_V"; [[ $OUT == *"dg dg1"*"dm disk01"*"v  vol1"*"pl vol1-01"*"sd disk01-01"* ]]'
done
right 'vxprint -htvq' 'has "$TYPED_V" "$TYPED_SD"; lacks "NAME|^dm|Disk group"'
right 'vxprint -htq' 'has "$TYPED_DM" "$TYPED_SD"; lacks "NAME|Disk group"'
right 'vxprint -hvt' 'has "$TYPED_V" "$TYPED_SD"; lacks ^dm'
right 'vxprint -g dg1 -hvt' 'has "$TYPED_V" "$TYPED_SD"; lacks ^dm'
for line in 'vxprint -g dg1 -t vol1' 'vxprint -g dg1 -vt' 'vxprint -vt vol1'; do
	right "$line" 'types_are v; has "$TYPED_V"'
done
right 'vxprint -ht -v vol1' 'types_are "v pl sd"; has "$TYPED_SD"'
right 'vxprint -g dg1 vol1' 'types_are "v pl sd"; has "^pl vol1-01 vol1 "'
right 'vxprint -g dg1 disk01' 'types_are dm; has "^dm disk01 d1 "'
right 'vxprint -v -q -g dg1' 'has "$PLAIN_V"; lacks "^[^v]"'
right 'vxprint -g dg1 -F %kstate vol1' 'is ENABLED'
right 'vxprint -g dg1 disk01-01 -F %da_name' 'is d1'
right "vxprint -g dg1 -e'pl_subdisk.sd_dm_name == \"disk01\"' -F\"%plex\"" 'is vol1-01'
right 'vxprint -g dg1 -v -F "%{name}"' 'is "$(printf "%s\n" big m2 mvol vol1)"'
right 'vxprint -g dg1 -G -F %align' 'is 16'
right "vxprint -g dg1 -v vol1 -u m '-F  \"%{name} - %{len}\"'" 'has "vol1 - 20.00m"'
right 'vxprint -qv vol1' 'types_are v; words_are 9'
right 'vxprint -r vol1' 'has "$GROUP_LINE"; types_are "v pl sd"'
right 'vxprint -Q -d' 'types_are dm; lacks "Disk group"'
right 'vxprint -htd -g dg1' 'types_are dm; has "$TYPED_DM"'
right 'vxprint -m dg1' 'has "^dg dg1$" "^ shared=on$"'
right 'vxprint -g dg1 -m' 'has "^vol vol1$" "^ len=40960$" "^dm disk01$"'
right 'vxprint -g dg1 -vpshm' 'has "^vol vol1$" "^plex vol1-01$" "^sd disk01-01$"; lacks "^dm "'
right 'vxprint -S' 'has "^VOLUMES PLEXES SUBDISKS PLEXFREE SDFREE DISKS$" "^4 [78] [78] 0 0 4$"'
right 'vxprint -G' 'types_are dg'
right 'vxprint -v' 'types_are v'
right 'vxprint -p' 'types_are pl'
right 'vxprint -s' 'types_are sd'
right 'vxprint -d' 'types_are dm'
right 'vxprint -vl' 'has "^Volume: big$" "^Volume: vol1$"; lacks ^Plex:'
right 'vxprint -lp' 'has "^Plex: vol1-01$"; lacks ^Volume:'
right 'vxprint -st' 'types_are sd; has "$TYPED_SD"'
right 'vxprint -pt' 'types_are pl; has "$TYPED_PL"'
right 'vxprint -l vol1-01' 'has "^Plex: vol1-01$"; lacks "^(Subdisk|Volume):"'
right 'vxprint -l dg1' 'has "^minors: >= [0-9]+$"'
right 'vxprint -thf' 'has "$TYPED_V" "$TYPED_SD"'
right 'vxprint -tdg dg1' 'types_are dm; has "$TYPED_DM"'
right 'vxprint -tsg dg1' 'types_are sd; has "$TYPED_SD"'
right 'vxprint -lvg dg1 -v m2' 'OUT=$(sed -n 5p <<<"$OUT"); has "^assoc: plexes=m2-01,m2-02$"'
also 'vxprint -g dg1 -F %len vol1 big' 'is "$(printf "%s\n" 40960 65536)"'
also 'vxprint -g dg1 -ht -F vol:V=%name -F sd:S=%device vol1' 'has ^V=vol1$ "$TYPED_PL" ^S=d1$'
also 'vxprint -g dg1 -a vol1 big' 'has "^vol vol1 .* len=40960 " "^vol big "; lacks "^[^v]"'
also_refused 'vxprint -e "len >"' 'at character 6: expected a field'
also_refused 'vxprint -u x' 'unknown unit'

right 'vxinfo' 'has "^vol1 fsgen Started$"'
right 'vxinfo -g dg1' 'words_are 3; has "^big fsgen Started$"'
right 'vxinfo -g dg1 vol1' 'has "^vol1 fsgen Started$"; lacks ^big'
right 'vxinfo -p -g dg1' 'has "^vol vol1 fsgen Started$" "^plex vol1-01 ACTIVE$"'

NODE=b given 'for volume in vol1 big; do dd if=/dev/zero of=/dev/vx/rdsk/dg1/$volume bs=1M count=1 oflag=direct conv=notrunc; done'
right 'vxstat -g dg1' 'has "^vol vol1 [0-9]+ [1-9][0-9]* [0-9]+ 2048 [0-9]+\.[0-9]{2} [0-9]+\.[0-9]{2}$"'
right 'vxstat -g dg1 -i 1 -c 2' 'has "^vol vol1 .* 2048 " "^vol vol1 [0-9]+ 0 [0-9]+ 0 [0-9.]+ 0.00$"'
right 'vxstat -o alldgs' 'has "^DG dg1$" "^vol vol1 "'
right 'vxstat -g dg1 -i 1 -c 2 -u h' 'has "^vol vol1 .* 1.00m "'
right 'vxstat -g dg1 -ffc -d' 'has "FAILED CORRECTED" "^dm disk01 0 0 0 0$"'
right 'vxstat -g dg1 -d' 'has "^dm disk01 .* 2048 "; lacks ^vol'
right 'vxstat -d' 'OUT=$(sed 1,2d <<<"$OUT"); types_are dm; words_are 8'
right 'vxstat -s' 'has "^sd disk01-01 .* 2048 "'
right 'vxstat -ps vol1' 'has "^pl vol1-01 .* 2048 " "^sd disk01-01 "; lacks "^vol|big|disk02"'
also_refused 'vxstat -f R' 'has no RAID-5'
also 'vxstat -r vol1; vxstat -vd' 'has "^vol vol1 [0-9]+ 0 " "^dm disk01 [0-9]+ 0 " "^vol big .* 2048 "'
right 'vxstat -g dg1 -r' 'is ""; shows "^vol big [0-9]+ 0 " vxstat -g dg1'

right 'vxtask list' 'has "^TASKID PTID TYPE/STATE PCT PROGRESS"; lacks "^ ?[0-9]"'
also 'vxtask -q list ended' 'is ""'
also_refused "vxunreloc -g dg1 -t \$'a\\e[2J' disk01" '-t a\\x1b\[2J: a task tag has'
given 'for volume in m2 mvol; do
	vxplex -g dg1 det $volume-02
	vxplex -g dg1 -t nightly -o slow=1000,iosize=64k,nofmr att $volume $volume-02 >/dev/null 2>&1 &
done'
also true 'soon shows "ATCOPY/R .* m2 " vxtask list; soon shows "ATCOPY/R .* mvol " vxtask list'
TASKID=$(vxtask -q list m2 | awk '{ print $1 }')
export TASKID
right 'vxtask -l list' 'has "^Task: $TASKID running$" "^Tag: nightly$"'
right 'vxtask -h list' 'has "^ ?$TASKID ATCOPY/R "'
right 'vxtask pause TASKID' 'soon shows ATCOPY/P vxtask list m2'
also 'vxtask -p list' 'has " m2 "; lacks " mvol "'
right 'vxtask resume TASKID' 'soon shows ATCOPY/R vxtask list m2'
also 'vxtask -c 1 -v m2 monitor' 'has " m2 "; lacks " mvol "'
NODE=b also 'vxtask pause nightly' 'soon shows "ATCOPY/P .* nightly$" vxtask list m2; soon shows ATCOPY/P vxtask list mvol'
right 'vxtask abort TASKID' 'record "^pl m2-02 m2 DETACHED "'
given 'vxtask set slow=1 nightly; (sleep 2; vxtask resume mvol) >/dev/null 2>&1 &'
right 'vxtask monitor' 'has " mvol "; soon record "^pl mvol-02 mvol ENABLED ACTIVE "; shows "^-$" vxprint -g dg1 -F %task_tag mvol'

given 'vxvol -g dg1 stop big; vxprint -g dg1 -vpshm big | sed "/^vol big/a tag=\"owner=a b %s\"" >/tmp/big.desc
	vxassist -g dg1 remove volume big; vxmake -g dg1 -d /tmp/big.desc'
also 'vxprint -g dg1 -F %tag big; vxprint -l big; vxprint -m big; vxprint --json big' \
	'has "^owner=a b %s$" "^tag: owner=a b %s$" "^ tag=.owner=a b %s.$" "name.: .owner."'
also 'vxvol -g dg1 --dry-run set comment=x mvol' 'has "^change v mvol comment=->x$"'
also_refused "vxedit -g dg1 set comment=\$'a\\n\\e[2J\\xff%n' vol1" 'comment=a\\x0a\\x1b\[2J\\xff%n: '
also 'vxdctl audit; cat /var/log/vxha/*.log' 'has "comment=a.x0a.x1b\[2J.xff%n"; lacks "$(printf "\033")"'
given 'vxassist -g dg1 make layers 8m layout=stripe-mirror ncol=2 init=active'
also 'vxprint -g dg1 -rt layers' 'has "^sv " "^v2 " "^s2 "; lacks "^sd "'
also 'vxprint -g dg1 layers' 'words_are 9; has "^sv layers-"'
given 'vxdg -s init dg2 d5'
also 'vxprint -g dg2 -v; echo $?' 'is 11'

check "d3 fails on all nodes" lab_everywhere disk-fail d3
given 'vxdisk scandisks'
NODE=b given 'vxdisk scandisks'
also true 'soon record "^dm disk03 .* NODEVICE$"'
right 'vxprint -g dg1 # disk03 lost on all nodes' 'has "^dm disk03 .* NODEVICE " "^sd disk03-01 .* NODEVICE "; lacks "^dm disk01 .* NODEVICE"'
check "d3 is back" lab_everywhere disk-heal d3
given 'vxdisk scandisks'
NODE=b given 'vxdisk scandisks'
also true 'soon no_record NODEVICE'
