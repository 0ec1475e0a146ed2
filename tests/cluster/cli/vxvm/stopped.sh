# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016
#
# A volume is built from the bottom up, and a stopped one is repaired (V156 to V159).

has_data() {	# has_data VOLUME: node b reads what the test has written
	soon on b cmp -n 1048576 "$WORK/proof" "/dev/vx/rdsk/dg1/$1"
}

is_mirrored() {	# is_mirrored VOLUME: all plexes are up to date and equal
	soon no_record "^pl [^ ]+ $1 [A-Z]+ STALE" && soon record "^v $1 .*ENABLED ACTIVE" && vxvol -g dg1 verify "$1"
}

head -c 1M /dev/urandom >"$WORK/proof"
write_proof="dd if=$WORK/proof bs=1M oflag=direct conv=notrunc status=none of=/dev/vx/rdsk/dg1"

# ---- a volume without a plex ----
also 'vxmake -g dg1 -U fsgen vol new' 'record "^v new .*DISABLED EMPTY 0 "; shows "^new .*Unstartable" vxinfo -g dg1'
also_refused 'vxvol -g dg1 start new' 'has no data plex'
also 'for form in -l -m -ht -r -A --json; do vxprint -g dg1 $form | grep -q new || exit; done; vxstatus; vxstat --prometheus' 'has ^OK "volume=.new"'
also 'vxvol -g dg1 stopall && vxvol -g dg1 startall && vxrecover -g dg1 -s' 'record "^v vol1 .*ENABLED" "^v new .*DISABLED"'
also 'vxclustadm resourcestate dg1' 'has "^stopped_volumes=$"'
also_refused 'vxdg -o expand split dg1 dg2 new vol1' 'lies on no disk'
also 'vxedit -g dg1 rm new && vxmake -g dg1 --from-backup new' 'record "^v new .*DISABLED EMPTY 0 "'

# ---- it gets its plexes and its length ----
given 'vxmake -g dg1 sd s1 disk04,0,8m; vxmake -g dg1 plex p1 sd=s1; vxmake -g dg1 sd s2 disk01,64m,8m; vxmake -g dg1 plex p2 sd=s2'
also 'vxplex -g dg1 att new p1 p2' 'record "^v new .*EMPTY 16384 " "^pl p1 new DISABLED EMPTY" "^pl p2 new DISABLED STALE"'
also_refused 'vxvol -g dg1 set len=9m new' 'cannot grow beyond'
also 'vxvol -g dg1 set len=4m new' 'record "^v new .*EMPTY 8192 "'
also "vxvol -g dg1 start new && $write_proof/new" 'is_mirrored new; has_data new'
also 'vxvol -g dg1 stop new && vxvol -g dg1 set len=8m init=active new && vxvol -g dg1 start new' 'is_mirrored new; has_data new'

# ---- the only plex leaves and returns ----
given "$write_proof/vol1"
also_refused 'vxplex -g dg1 -f dis vol1-01' 'last up-to-date plex'
given 'vxvol -g dg1 stop vol1'
also_refused 'vxplex -g dg1 dis vol1-01' '-f dis vol1-01'
also 'vxplex -g dg1 -f dis vol1-01' 'record "^v vol1 .*DISABLED EMPTY 40960 " "^pl vol1-01 - "'
also 'vxplex -g dg1 att vol1 vol1-01 && vxmend -g dg1 fix clean vol1-01 && vxvol -g dg1 start vol1' 'has_data vol1'
also 'vxedit -g dg1 set failing=on disk01 && vxedit -g dg1 set failing=off disk01' 'no_record FAILING'

# ---- the same beside an older mirror ----
given "vxplex -g dg1 det mvol-02; $write_proof/mvol; vxvol -g dg1 stop mvol; vxplex -g dg1 -f dis mvol-01"
also 'vxplex -g dg1 att mvol mvol-01' 'record "^pl mvol-01 mvol DETACHED STALE" "^pl mvol-02 mvol DETACHED STALE"'
also_refused 'vxvol -g dg1 start mvol' 'no plex is up to date'
also 'vxmend -g dg1 fix clean mvol-01 && vxplex -g dg1 att mvol mvol-02 && vxvol -g dg1 start mvol' 'is_mirrored mvol; has_data mvol'
