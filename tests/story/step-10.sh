# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# shellcheck disable=SC2034
story_10_title="Mistakes"
ERROR_FORM='^vxha vx[a-z]+ ERROR V-[0-9]+-[0-9]+-[0-9]+ '

mistake() {	# mistake NODE COMMAND PATTERN: refused, clearly, and nothing changed anywhere
	local before
	before=$(config_everywhere)
	refused "$1" "$2"
	prove "the reason is told" grep -Eq "$ERROR_FORM.*($3)" <<<"$OUT"
	prove "nothing was changed on any node" config_is_still "$before"
}

config_is_still() {
	local after
	after=$(config_everywhere) || return 1
	[ "$after" = "$1" ] || { diff <(echo "$1") <(echo "$after"); return 1; }
}

config_everywhere() {
	local n
	for n in $NODES; do
		echo "== $n" && on "$n" vxprint -g "$GROUP" -ht && on "$n" vxdg list && on "$n" vxdisk list || return 1
	done
}

story_10() {
	local reason="node c.*$FOURTH"
	[ -z "$LOCAL" ] || reason="does not see" # The disk is not exported.
	story_need volume
	say "Each of these is refused with its reason, and changes nothing anywhere."
	mistake a "vxdg -s init $GROUP $FOURTH=$FOURTH" "exist"
	typed a "vxdisk setup $FOURTH"
	[ -n "$LOCAL" ] || lab disk-fail c "$FOURTH"
	mistake a "vxdg -g $GROUP adddisk $FOURTH=$FOURTH" "$reason"
	[ -n "$LOCAL" ] || lab disk-heal c "$FOURTH"
	mistake b "vxdg -g $GROUP adddisk d9=d9" "d9"
	mistake b "vxassist -g $GROUP make big 900g" "space"
	mistake c "vxassist -g $GROUP make odd 12zz" "12zz"
	mistake c "vxassist -g nosuch make v 10m" "nosuch"
	mistake a "vxassist -g $GROUP make $VOLUME 10m" "exist"
	maintenance_begin
	typed c "vxclustadm stopnode"
	refused c "vxassist -g $GROUP make out 10m"
	prove "a node out of the cluster says so" grep -Eq "$ERROR_FORM.*[Cc]luster" <<<"$OUT"
	prove "and nothing came of it" vol_missing a out
	typed c "vxclustadm startnode"
	await 60 "it is back" all_members
	typed a "pcs property set maintenance-mode=false"
}
