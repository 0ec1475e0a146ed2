# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# shellcheck disable=SC2016 # the checks are expanded when they run
# Spellings and combinations that the sample does not have.

# ---- lengths ----
also 'vxassist -g dg1 make half 1.5m; vxassist -g dg1 make hex 0x1000; vxassist -g dg1 make sum 1m+512k-16' \
	'record "^v half .* 3072 " "^v hex .* 4096 " "^v sum .* 3056 "'

# ---- a log with a new mirror ----
NODE=b also 'vxassist -g dg1 mirror vol1 layout=log' \
	'record "^pl vol1-02 vol1 ENABLED ACTIVE" "^pl vol1-03 vol1 ENABLED LOG"; vxvol -g dg1 verify vol1'
also 'vxassist -g dg1 mirror m2 layout=mirror,log' 'record "^pl m2-03 m2 ENABLED ACTIVE" "^pl m2-04 m2 ENABLED LOG"'
also 'vxassist -g dg1 mirror mvol layout=mirror,log' 'record "^pl mvol-05 mvol ENABLED ACTIVE"; no_record "^pl mvol-06 "'
also 'vxassist -g dg1 remove mirror mvol alloc=\!disk02' 'no_record "^pl mvol-01 "'

# ---- the tasks of a layered volume ----
given 'vxassist -g dg1 -b -o slow=5000,iosize=256k make lay 16m layout=stripe-mirror ncol=2'
also 'until vxtask -v lay list | grep -q lay-L; do sleep 0.2; done; timeout 2 vxtask monitor lay; test $? = 124' \
	'has "RECOV.* lay-L0[12] "'
also 'until [ "$(vxtask -q list lay | wc -l)" = 2 ]; do sleep 0.2; done; vxtask pause lay' \
	'soon shows "RECOV/P.* lay-L01 " vxtask list; soon shows "RECOV/P.* lay-L02 " vxtask list'
NODE=b also 'vxtask set slow=0 lay && vxtask resume lay && vxtask -w 1 monitor lay; vxtask -a list lay' \
	'has "RECOV/D.* lay-L01 " "RECOV/D.* lay-L02 "'

# ---- a start leaves a detached plex alone ----
given 'vxplex -g dg1 det m2-02; vxvol -g dg1 stop m2'
also 'vxvol -g dg1 start m2' 'has "^warning: .*m2-02.*vxrecover -g dg1 m2"; record "^pl m2-02 m2 DETACHED STALE"'

# ---- vxedit ----
also 'vxedit -g dg1 -v -r set mode=0640 vol1' 'shows "mode=0640" vxprint -g dg1 -l vol1'
also 'vxedit -g dg1 -p rename big-01 big-09' 'record "^pl big-09 big "'
also_refused 'vxedit -g dg1 -ps -rf rm big' 'big: is a volume'
also_refused 'vxedit -g dg1 set comment=x disk01' 'disk01: .*only volumes'
also 'vxprint -g dg1 -F %pl_num big' 'is 1'
