# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016
#
# vxdg init, import and deport of private disk groups

is_private() {	# is_private GROUP: on node a, and not on b
	shows "^$1 enabled(,cds)? " vxdg list && not on b vxdg list "$1"
}

is_usable() {	# is_usable GROUP
	is_private "$1" && soon on a dd if="/dev/vx/rdsk/$1/vol1" of=/dev/null count=1
}

is_temporary() {
	vxprint -g dg1 -G -m | grep -q temporary=on
}

right 'vxdg init dg2 d5' 'is_private dg2'
given 'vxdg destroy dg2'
right 'vxdg init dg2 dg201=d5' 'is_private dg2; shows "^dm dg201 d5 " vxprint -g dg2'
given 'vxdg destroy dg2'
right 'vxdg deport dg1' 'not vxdg list dg1; not on b vxdg list dg1'
right 'vxdg import dg1' 'is_usable dg1; not is_temporary'
given 'vxdg deport dg1'
right 'vxdg -t import dg1' 'is_usable dg1; is_temporary'
right 'vxdg deport -h b dg1' 'not vxdg list dg1; shows "^hostid: b$" vxdisk list d1'
also_refused 'vxdg import dg1' 'owned by host b'
right 'vxdg -tfC import dg1' 'is_usable dg1; is_temporary'
given 'vxdg -h b deport dg1'
right 'vxdg -C import dg1' 'is_usable dg1; shows "^hostid: a$" vxdisk list d1'
given 'vxdg deport dg1'
also 'vxdg -t -n dg2 import dg1' 'is_usable dg2; not vxdg list dg1; shows "^d1 .* dg2 " vxdisk list' # D55
also_refused 'vxdg split dg2 dg3 vol1' 'has a temporary name'
also 'vxdg deport dg2' 'not vxdg import dg2; vxdg import dg1; is_usable dg1'
given 'vxdg deport dg1'
also_refused 'vxdg -st import dg1' 'for private disk groups'
right 'vxdg -n dg2 import dg1' 'is_usable dg2; not vxdg list dg1'
given 'vxdg -n dg1 deport dg2; vxdg import dg1'
right 'vxdg -n dg2 deport dg1' 'not vxdg import dg1; vxdg import dg2; is_usable dg2'
given 'vxdg -n dg1 deport dg2'
check "the path of a to d4 fails" lab disk-fail a d4
also_refused 'vxdg import dg1' 'does not see disk disk04'
right 'vxdg -f import dg1' 'is_usable dg1'
check "the path is back" lab disk-heal a d4
given 'vxdisk scandisks'
given 'vxdg deport dg1'
right 'vxdg -s import dg1' 'shows "^dg1 enabled,shared" on b vxdg list'
given 'vxdg -h b deport dg1'
right 'vxdg -sC import dg1' 'shows "^dg1 enabled,shared" on b vxdg list; record "^v vol1 "'
