# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# shellcheck disable=SC2016 # the checks are expanded when they run
# VxVM's names for fields, the words that have no effect in vxha, and the repair of a failed DCO. None is part of the sample.

noticed() {	# noticed WORD...: a notice on standard error says that each has no effect
	local word
	for word in "$@"; do
		grep -Eq -e "NOTICE .* $word has no effect: " <<<"$ERR" || { echo "no notice of $word"; return 1; }
	done
}

# ---- words without an effect ----
also 'vxassist -g dg1 make home 4m layout=mirror logtype=dco ndcomirs=2 dcolen=264 loglen=1m init=active disk01 disk04' \
	'noticed dcolen=264 loglen=1m; is ""; record "^pl home-03 home ENABLED LOG" "^pl home-04 home ENABLED LOG"'
also 'vxsnap -g dg1 prepare vol1 drl=sequential ndcomirror=1' 'noticed drl=sequential; record "^pl vol1-02 vol1 ENABLED LOG"'
also 'vxdg -s -o override init dg2 nlog=2 d5 && vxdctl audit && vxdg destroy dg2' \
	'noticed "-o override" nlog=2; has "vxdg -s -o override init dg2 nlog=2 d5"'
also 'vxvol -g dg1 stop m2; vxmend -g dg1 off m2-02; ! vxmend -g dg1 off m2-01 && vxmend -g dg1 fix stale m2-01 -o force' \
	'record "^pl m2-01 m2 DETACHED STALE"'
also 'vxdg -o expand,verify split dg1 dg2 big' 'not vxdg list dg2; record "^v big .*ENABLED"'
also_refused 'vxdg -o expand,other split dg1 dg2 big' '-o other'

# ---- vxmend clear ----
also 'vxmend -g dg1 clear tutil big-01 && vxmend -r clear putil0,all big' 'noticed "clear tutil" "clear putil0,all"'
also_refused 'vxmend -g dg1 clear tutil big-01 none-01' 'none-01'
also_refused 'vxmend -g dg1 clear tutil,state big' 'state: '

# ---- the log stands for the DCO ----
also 'vxprint -g dg1 -F "%hasdcolog %dco_name %badlog %drl" home big' 'has "^on home-03 off on$" "^off - off off$"'
also 'vxprint -g dg1 -F%regionsz "$(vxprint -g dg1 -F%dco_name home)"' 'is 512'
given 'vxplex -g dg1 det home-03'
also 'vxprint -g dg1 -F%dco_name home; vxprint -g dg1 -n -e "badlog"' 'is "$(printf "%s\n" home-04 home-03)"'
given 'vxplex -g dg1 -f det home-04'
also 'vxprint -g dg1 -F%badlog home "$(vxprint -g dg1 -F%dco_name home)"' 'is "$(printf "%s\n" on on)"'
also 'vxrecover -g dg1 home; vxprint -g dg1 -m home' 'has "^ badlog=off$" "^ dco_name=home-03$" "^ log_type=REGION$" "^ log_len=[1-9]"'

# ---- snap objects ----
given 'for name in SNAP-home copy; do vxassist -g dg1 snapstart home; vxassist -g dg1 snapshot home $name; done'
also 'vxassist -g dg1 snapclear home SNAP-home_snp; vxsnap -g dg1 list' 'lacks "^SNAP-home "; has "^copy .* home "; record "^v SNAP-home "'
also 'vxassist -g dg1 snapclear SNAP-home home_snp' 'noticed snapclear'
also 'vxassist -g dg1 snapclear copy home_snp; vxsnap -g dg1 list' 'lacks "^copy "; record "^v copy "'
also_refused 'vxassist -g dg1 snapclear none home_snp' 'none'

# ---- the rest of the public procedures ----
given 'vxedit -g dg1 set failing=on disk04'
also 'vxprint -g dg1 -F%failing disk04; vxedit -g dg1 set failing=off disk04; vxprint -g dg1 -F%failing disk04' \
	'is "$(printf "%s\n" on off)"'
also 'vxdisk list d6' 'has "^flags: .*invalid"; lacks "^group:"'
given 'vxplex -g dg1 det mvol-02; vxplex -g dg1 -b -o slow=5000,iosize=64k,nofmr,numchild=4 att mvol mvol-02'
also true 'soon shows "^Progress: .* of 20480 Blocks$" vxtask -l list mvol'
given 'vxtask abort mvol'

# ---- an attribute works on the siblings of its verb, and -b on every verb ----
also 'vxassist -g dg1 make sib 4m drl=off dcoversion=20 regionsz=128' 'noticed drl=off; record "^pl sib-0. sib ENABLED LOG"'
also 'vxassist -g dg1 snapstart sib dcoversion=20 && vxassist -g dg1 -b snapshot sib sib-snap' 'record "^v sib-snap "'
also 'vxassist -g dg1 -o allplexes snapback sib-snap' 'no_record sib-snap; record SNAPDONE'
given 'vxassist -g dg1 make sib2 4m disk01'
also 'vxsnap -g dg1 prepare sib2 drl=off fastresync=on ndcomirs=1 logdisk=disk04' 'record "^sd disk04-.. sib2-02 "'
also 'vxsnap -g dg1 -b unprepare sib2' 'noticed -b; no_record "^pl sib2-02"'
given 'vxassist -g dg1 make sib3 4m layout=mirror,nolog disk01 disk02'
also 'vxassist -g dg1 addlog sib3 logtype=dco drl=off logdisk=disk03' 'record "^sd disk03-.. sib3-03 "'
also_refused 'vxtune volpagemod_max_memsz 65536' 'vxha.conf'
also_refused 'vxtrace -g dg1 -o dev sib' 'vxstat -t'
