# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016
#
# The lines of vxdg, vxdctl, vxclustadm and vxconfigbackup, and the default disk group.

# ---- listings ----
right 'vxdg list dg1' 'has "^Group: dg1$" "^dgid: [0-9]" "^flags: shared cds$" "^detach-policy: global$"'
right '/sbin/vxdg list dg1' 'has "^Group: dg1$"'
right 'vxdg list nodg1; test $? -ne 0' 'is ""; grep -q "nodg1: no such disk group" <<<"$ERR"'
right 'vxdg list' 'has "^NAME STATE ID$" "^dg1 enabled,shared,cds [0-9.]+a$"'
right 'vxdg -q list' 'has "^dg1 enabled"; lacks NAME'
right 'vxdg free' 'has "^GROUP DISK DEVICE TAG OFFSET LENGTH FLAGS$" "^dg1 disk01 d1 d1 40960 [0-9]+ -$"'
right 'vxdg -g dg1 free' 'has "^DISK DEVICE TAG OFFSET LENGTH FLAGS$" "^disk01 d1 d1 40960 [0-9]+ -$"'
right 'vxdg -qg dg1 free' 'has "^disk04 d4 d4 0 [0-9]{6} -$"; lacks DISK'
given 'vxedit -g dg1 set spare=on disk04; vxedit -g dg1 set nohotuse=on disk03'
right 'vxdg -g dg1 spare' 'has "^disk04 d4 d4 0 [0-9]+ s$"; lacks "disk0[123]"'
right 'vxdg -g dg1 nohotuse' 'has "^disk03 .* n$"; lacks "disk0[124]"'
given 'vxedit -g dg1 set spare=off disk04; vxedit -g dg1 set nohotuse=off disk03'
right 'vxdctl -c mode' 'has "^mode: enabled: cluster active - MASTER$" "^master: a$"'
right 'vxdctl mode' 'is "mode: enabled"'
right 'vxdctl list' 'has "^Volboot file$" "^hostid: a$"'
right 'vxdctl license' 'has "^All features are available:$" Mirroring'
also_refused 'vxdctl hostid other' 'the host id is the host name'
right 'vxclustadm nidmap' 'has "^a .*Joined: Master" "^b .*Joined: Slave"'
right 'vxclustadm -v nodestate' 'has "^state: cluster member" "members.0.=0x3"'
given 'dd if=/dev/vxdisk/d5 of=/tmp/d5.label bs=1M count=1 iflag=direct status=none
	dd if=/dev/zero of=/dev/vxdisk/d5 bs=1M count=1 oflag=direct conv=notrunc status=none; vxdisk scandisks
	vxdisk list | grep -q "^d5 .*invalid"
	dd if=/tmp/d5.label of=/dev/vxdisk/d5 bs=1M oflag=direct conv=notrunc status=none'
right 'vxdctl enable' 'shows "^d5 .* online$" vxdisk list'

# ---- the configuration ----
label_wipe='dd if=/dev/zero of=/dev/vxdisk/d4 bs=1M count=1 oflag=direct conv=notrunc status=none'
label_is_back='on b sh -c "dd if=/dev/vxdisk/d4 bs=1M count=1 iflag=direct status=none | grep -aq disk04"'
given "$label_wipe"
right 'vxdg flush' "$label_is_back"
given "$label_wipe"
right 'vxdg -g dg1 flush' "$label_is_back"
right 'vxconfigbackup' 'on a grep -q mvol "$(awk "\$1 == \"dg1\" { print \$3 }" <<<"$OUT")"'
right 'vxdg upgrade dg1' 'grep -q "dg1: already has the newest version" <<<"$ERR"'
also_refused 'vxdg upgrade nodg1' 'no such disk group'
also_refused 'vxdg -T 140 upgrade dg1' 'the only disk group version'
given 'echo renumbered | dd of=/dev/vx/rdsk/dg1/m2 bs=4k conv=sync,notrunc,fsync status=none'
right 'vxdg -g dg1 reminor 45000' 'shows "minors: >= 45000" on b vxprint -l dg1; shows "minor=45001" on b vxprint -l m2
	shows "^renumbered" on b head -c 11 /dev/vx/dsk/dg1/m2'
also 'vxdg reminor dg1' 'shows "minors: >= 1000$" vxprint -l dg1'
also_refused 'vxdg -g dg1 reminor 70000' 'from 0 to 65000'
given 'vxplex -g dg1 det m2-02; vxplex -g dg1 -b -o slow=1000,iosize=64k att m2 m2-02'
also_refused 'vxdg reminor dg1 2000' 'volume m2 is being synchronized'
given 'vxtask -g dg1 abort m2'
fixture
right 'vxdg -g dg1 set cds=on' 'shows "^flags: .*cds" vxdg list dg1'
also 'vxdg -g dg1 set cds=off 2>&1' 'has "NOTICE .* cds=off has no effect"'
refused 'vxdg -g dg1 set coordinator=on' 'no coordinator disks.*fence_scsi'
also_refused 'vxdg -s init dg2 d5 coordinator=on' 'no coordinator disks'
right 'vxdg -o expand listmove dg1 dg2 vol1' 'has "^disk01 .*vol1 "'
right 'vxdg -o expand split dg1 dg2 vol1' 'shows "^v vol1 .*ENABLED" vxprint -g dg2 -v'
right 'vxdg join dg2 dg1' 'shows "^v vol1 .*ENABLED" vxprint -g dg1 -v'
given 'vxdg split dg1 dg2 disk04'
right 'vxdg -o expand move dg1 dg2 vol1' 'shows "^v vol1 .*ENABLED" vxprint -g dg2 -v'
given 'vxdg join dg2 dg1'
refused 'vxdg -n dg2 -o useclonedev=on -o tag=t1 -o updateid import dg1' 'cannot select clones by a tag.*vxdisk offline'

NODE=b given 'vxdg -g dg1 set activation=off'
right 'vxdg -g dg1 set activation=exclusivewrite' 'shows "a=ew b=off" vxdg list dg1'
right 'vxdg -g dg1 set activation=sw' 'shows "a=sw b=off" vxdg list dg1'
right 'vxdg -g dg1 set activation=readonly' 'shows "a=ro b=off" vxdg list dg1'
right 'vxdg -g dg1 set activation=sharedread' 'shows "a=sr b=off" vxdg list dg1'
right 'vxdg -g dg1 set activation=sharedwrite' 'shows "a=sw b=off" vxdg list dg1'
NODE=b given 'vxdg -g dg1 set activation=sw'

# ---- disks ----
right 'vxdg -g dg1 adddisk disk05=d5' 'record "^dm disk05 d5 "'
right 'vxdg -g dg1 rmdisk disk05' 'no_record "^dm disk05"'
right 'vxdg -g dg1 adddisk d5' 'record "^dm d5 d5 "'
right 'vxdg -g dg1 rmdisk d5 # after adddisk d5' 'no_record "^dm d5"'
right 'vxdg -g dg1 -k rmdisk disk03' 'record "^dm disk03 .*REMOVED" "^sd disk03-01 m2-02 "'
right 'vxdg -g dg1 -k adddisk disk03=d5' 'record "^dm disk03 d5 "'
right 'vxdg destroy dg1' 'not on b vxdg list dg1; shows "^d1 [^ ]+ - - online$" vxdisk list'
right 'vxdg destroy nodg1; test $? = 11' 'grep -q "nodg1: no such disk group" <<<"$ERR"'
right 'vxdg -s init dg2 dg201=d5' 'GROUP=dg2 record "^dm dg201 d5 "; vxdg destroy dg2'
right 'vxdg -s init dg2 d5' 'GROUP=dg2 record "^dm d5 d5 "; vxdg destroy dg2'
also_refused 'vxdg -s init bootdg d5' reserved
also_refused 'vxdg -s init defaultdg d5' reserved

# ---- the default group ----
fixture
given 'vxdg -s init dg2 disk01=d5; vxassist -g dg2 make vol1 1m; vxassist -g dg2 make only2 1m'
right 'vxdg bootdg' 'is nodg'
also 'vxdg defaultdg' 'is nodg'
also_refused 'vxassist make new 10m' 'no disk group given'
also_refused 'vxassist remove volume vol1' 'vol1: the name is ambiguous.*(dg1, dg2|dg2, dg1)'
also_refused 'vxprint -g defaultdg' 'no such disk group'
also_refused 'vxrecover -s only2 vol1' 'vol1: the name is ambiguous'
NODE=b also 'vxassist remove volume only2' 'GROUP=dg2 no_record only2'
given 'vxplex -g dg1 det m2-02'
also 'vxrecover -b m2' 'soon record "^pl m2-02 m2 ENABLED ACTIVE"'
right 'vxdctl defaultdg dg1' 'shows "^dg1$" vxdg defaultdg; shows "^nodg$" on b vxdg defaultdg'
right 'vxdg defaultdg' 'is dg1'
also 'vxprint -g defaultdg; vxdg list defaultdg' 'has "^dg dg1 " "^Group: dg1$"; lacks dg2'
also 'vxprint -G; vxdg -q free' 'has "^dg dg2 " "^dg2 disk01 "'
also 'vxprint -F %len vol1; vxinfo vol1 | wc -l; vxstat vol1 | grep -c vol1' 'is "$(printf "40960\n1\n1")"'
also 'vxprint -A -F %len vol1; vxstat -o alldgs vol1' 'has "^40960$" "^2048$" "^DG dg2"'
also 'export VXVM_DEFAULTDG=dg2; vxdg defaultdg; vxdg -s defaultdg; vxassist make two 1m' \
	'is "$(printf "dg2\ndg1")"; GROUP=dg2 record "^v two "'
also_refused 'VXVM_DEFAULTDG=nodg vxassist make new 10m' 'no disk group given'
also_refused 'VXVM_DEFAULTDG=a/b vxassist make new 10m' 'VXVM_DEFAULTDG: "a/b" is not the name'
also_refused 'vxassist remove volume two' 'two.*dg1'
also_refused 'vxvol stop vol1 dg2/two' 'vol1: the name is ambiguous.*dg1, dg2'
right 'vxassist -b make new 10m' 'record "^v new .* 20480 "'
given 'vxassist -g dg1 mirror big disk04; vxtask monitor; vxplex -g dg1 det big-02'
right 'vxrecover -b big' 'soon record "^pl big-02 big ENABLED ACTIVE"'
right 'vxvol stop vol1' 'record "^v vol1 [^ ]+ DISABLED CLEAN"; GROUP=dg2 record "^v vol1 [^ ]+ ENABLED"'
right 'vxassist remove volume vol1' 'no_record "^v vol1 "; GROUP=dg2 record "^v vol1 "'
also 'vxdctl --dry-run defaultdg dg2; vxdg defaultdg' 'has "^dg1$"'
also 'vxdctl defaultdg nodg; vxdg defaultdg' 'is nodg'
