# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016
#
# The lines of vxdg, vxdctl, vxclustadm and vxconfigbackup, and the default disk group.
right 'vxdg list dg1' 'has "^Group: dg1$" "^dgid: [0-9]" "^flags: .*shared" "^detach-policy: global"'
right 'vxdg list nodg1; test $? -ne 0' 'is ""; grep -q nodg1 <<<"$ERR"'
level1 'vxdg list' 'has "^dg1 enabled,shared [0-9]"; vxprint -ht; vxdisk list'
also_refused 'vxdg destroy nodg1' nodg1
fixture
