# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# shellcheck disable=SC2016 # the checks are expanded when they run
#
# Three public backup procedures that use instant snapshots, line by line. Their lines are not part of the sample.

says() {	# says VOLUME TEXT [GROUP]: its first line, as the other node reads it
	soon shows "^$2$" on b head -n 1 "/dev/vx/rdsk/${3:-dg1}/$1"
}

tell() {	# tell TEXT VOLUME...: each volume begins with the text and its own name
	given "for volume in ${*:2}; do echo $1 \$volume | dd of=/dev/vx/rdsk/dg1/\$volume conv=notrunc,fsync status=none; done"
}

link_is() {	# link_is VOLUME "KIND STATE SOURCE", or "" if it has all its data
	[ "$(vxprint -g dg1 --json "$1" | jq -r '.groups[0].records[0].link // {} | [.[("kind", "state", "source")] // empty] | join(" ")' |
		tee /dev/stderr)" = "$2" ]
}

given 'vxassist -g dg1 remove volume big m2 mvol vol1'

# ---- a full-sized snapshot that is refreshed for each backup ----
given 'vxassist -g dg1 make vol 8m disk01; vxassist -g dg1 make vol-snap 8m disk02
	vxsnap -g dg1 prepare vol; vxsnap -g dg1 prepare vol-snap'
tell first vol
also 'vxsnap -g dg1 -o nofreeze make source=vol/snapvol=vol-snap' 'says vol-snap "first vol"; shows "^vol-snap .* fullinst vol " vxsnap -g dg1 list'
tell second vol
also 'vxsnap -g dg1 refresh vol-snap source=vol' 'says vol-snap "second vol"'
tell third vol
also 'vxsnap -g dg1 -o nofreeze refresh vol-snap source=vol' 'says vol-snap "third vol"'
tell fourth vol
also 'vxsnap -g dg1 syncwait vol-snap' 'link_is vol-snap ""; says vol-snap "third vol"'
also 'vxsnap -g dg1 dis vol-snap' 'OUT=$(vxsnap -g dg1 list); lacks vol-snap; says vol-snap "third vol"'
given 'vxedit -g dg1 -rf rm vol-snap'

# ---- a space-optimized snapshot before an upgrade, and the way back; the script relies on the exit statuses ----
also 'vxprint -g dg1 -m | grep dcoregionsz' 'has "dcoregionsz=[1-9]"'
given 'vxassist -g dg1 make LVvol_ 4m disk03'
also 'vxmake -g dg1 cache LOvol_ cachevolname=LVvol_ regionsize=64k' 'record "^co LOvol_ LVvol_ "'
also 'vxmake -g dg1 cache LOvol_ cachevolname=LVvol_ regionsize=64k; echo $?' 'is 12'
also 'vxprint -g dg1 -m LVvol_ -F %devopen' 'is off'
also 'vxcache -g dg1 start LOvol_' 'record "^co LOvol_ LVvol_ ENABLED ACTIVE"'
also 'vxcache -g dg1 start LOvol_; echo $?' 'is 25'
also 'vxsnap -g dg1 make source=vol/newvol=L_vol_/cache=LOvol_' 'link_is L_vol_ "spaceopt valid vol"; says L_vol_ "fourth vol"'
tell upgraded vol
also 'vxcache -g dg1 listvol LOvol_' 'has "^L_vol_"; says L_vol_ "fourth vol"'
also 'vxprint -m -g dg1 vol | grep restore=' 'has "^ restore=off$"'
also 'vxsnap -g dg1 restore vol source=L_vol_ syncing=no' 'says vol "fourth vol"'
also 'vxprint -m -g dg1 vol | grep restore=' 'has "^ restore=on$"'
also 'vxsnap -g dg1 syncresume vol && vxsnap -g dg1 syncwait vol && vxprint -m -g dg1 vol | grep restore=' \
	'has "^ restore=off$"; says vol "fourth vol"; says L_vol_ "fourth vol"'
also_refused 'vxcache -g dg1 stop LOvol_' 'L_vol_'
also 'vxsnap -g dg1 dis L_vol_' 'says L_vol_ "fourth vol"; says vol "fourth vol"'
also 'vxedit -g dg1 -rf rm L_vol_' 'no_record L_vol_'
also 'vxsnap -g dg1 dis L_vol_; echo $?' 'is 2'
also 'vxcache -g dg1 stop LOvol_' 'not record "^co LOvol_ LVvol_ ENABLED"'
also 'vxcache -g dg1 stop LOvol_; echo $?' 'is 26'
also 'vxedit -g dg1 -rf rm LOvol_' 'no_record "LOvol_|LVvol_"'
also 'vxcache -g dg1 stop LOvol_; echo $?' 'is 11'
also 'vxsnap -g dg1 unprepare vol' 'no_record " LOG"; says vol "fourth vol"'
given 'vxedit -g dg1 -rf rm vol'

# ---- three volumes are backed up on another host ----
given 'for n in 1 2 3; do vxassist -g dg1 make vol$n 4m disk01; vxassist -g dg1 make snapvol$n 4m disk03; done'
also 'vxprint -g dg1 -F%instant vol1' 'is off'
also 'vxsnap -g dg1 prepare vol1 regionsize=128k ndcomirs=2 alloc=disk01,disk02' \
	'record "^sd disk01-.. vol1-0[23] " "^sd disk02-.. vol1-0[23] "'
also 'vxprint -g dg1 -F%instant vol1' 'is on'
given 'for n in 2 3; do vxsnap -g dg1 prepare vol$n alloc=disk01,disk02; done
	for n in 1 2 3; do vxsnap -g dg1 prepare snapvol$n ndcomirs=2 alloc=disk03,disk04; done'
tell first vol1 vol2 vol3
also 'vxsnap -g dg1 make source=vol1/snapvol=snapvol1 source=vol2/snapvol=snapvol2 source=vol3/snapvol=snapvol3' \
	'for n in 1 2 3; do says snapvol$n "first vol$n"; done'
tell second vol1 vol2 vol3
also 'vxsnap -g dg1 refresh snapvol1 source=vol1 snapvol2 source=vol2 snapvol3 source=vol3 syncing=yes' \
	'for n in 1 2 3; do says snapvol$n "second vol$n"; done'
tell third vol1 vol2 vol3
also 'vxsnap -g dg1 syncwait snapvol1' 'link_is snapvol1 ""'
given 'vxsnap -g dg1 syncwait snapvol2 snapvol3'
also 'vxdg split dg1 sdg snapvol1 snapvol2 snapvol3' 'no_record "snapvol|disk0[34]"; shows "^v snapvol3 " vxprint -g sdg -v'
also 'vxdg deport sdg' 'not vxdg list sdg'
NODE=b also 'vxdg import sdg' 'not on a vxdg list sdg'
NODE=b also 'vxrecover -g sdg -m snapvol1' 'for n in 1 2 3; do says snapvol$n "second vol$n" sdg; done'
NODE=b also 'vxdg deport sdg' 'not vxdg list sdg'
also 'vxdg -s import sdg' 'on b vxdg list sdg'
also 'vxdg join sdg dg1' 'not vxdg list sdg; record "^v snapvol3 "'
also 'vxrecover -g dg1 -m snapvol1' 'says snapvol1 "second vol1"'
also 'vxsnap -g dg1 refresh snapvol1 source=vol1 snapvol2 source=vol2 snapvol3 source=vol3 syncing=yes' \
	'for n in 1 2 3; do says snapvol$n "third vol$n"; done'
