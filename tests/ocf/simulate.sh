# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
#
# simulate.sh - plays a cluster in the file $cib with crm_simulate; it takes the place of lib.sh
#
# It starts the test again without a network, in a mount namespace in which the agents of this tree can look installed.
PATH=$PATH:/usr/sbin:/sbin
if [ "${VXHA_EXAMPLES:-}" != inside ]; then
	export VXHA_EXAMPLES=inside
	[ "$(id -u)" = 0 ] && flags=-mn || flags=-rmn
	unshare $flags true 2>/dev/null && exec unshare $flags "$0" "$@"
	echo "ok - ${0##*/} # SKIP no namespace can be made here"
	exit 77
fi
# shellcheck source=tests/ocf/lib.sh
. "${0%/*}/lib.sh"

# shellcheck disable=SC2034 # for the tests
examples=$tree/crm-examples
cib=$work/cib.xml
export HOME="$work" CIB_file="$cib"
[ ! -x /usr/sbin/pcs ] || PATH=$tree/tests/lab/prefork:$PATH

# Copies, because the work directory is removed at the end.
install_agents() {
	cp -a /usr/lib/ocf/resource.d "$work/agents" && rm -rf "$work/agents/vxha" && cp -a "$tree/ocf" "$work/agents/vxha" &&
		cp -a /usr/sbin/. "$work/sbin" && cp -a "$tree/tests/lab/fence_vxlab" "$work/sbin/" &&
		mount --bind "$work/agents" /usr/lib/ocf/resource.d && mount --bind "$work/sbin" /usr/sbin
}

squeeze() {
	awk 'NF { $1 = $1; print }'
}

# plays ACTIONS [OPTION...]: after the events of these options, Pacemaker does exactly these actions, in any order.
# They are a list such as "Fence c, Start db a, Move db a b". The cluster is then as after them.
plays() {
	want=$(echo "$1" | tr ',' '\n' | squeeze | sort)
	shift
	crm_simulate -x "$cib" -S -O "$work/next.xml" --quorum true "$@" >"$work/played" 2>&1 || { cat "$work/played"; return 1; }
	mv "$work/next.xml" "$cib"
	equal actions "$(sed -n "/^Transition Summary:/,/^\$/ { s/Fence ([a-z]*) \([a-z0-9]*\) .*/Fence \1/; s/).*//; s/:[0-9]*//; s/[(>]//g
		s/ - / /; s/^ *\* //p; }" "$work/played" | grep -v '^[A-Za-z]* *fence ' | squeeze | sort)" "$want"
}

# in_order ACTIONS: the last transition ran these, such as "db stop on a, db start on b", in this order.
in_order() {
	echo "$1" | tr ',' '\n' | squeeze >"$work/order"
	equal order "$(sed -n 's/.* Resource action: //p; s/.* Fencing \([a-z0-9]*\) .*/fence \1/p' "$work/played" | squeeze |
		grep -xFf "$work/order")" "$(cat "$work/order")"
}
