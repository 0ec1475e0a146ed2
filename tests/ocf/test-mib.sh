#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=1 cpu=1
#
# test-mib.sh - smilint accepts VXHA-MIB; the MIB, vxsnmpd and their documentation agree
# shellcheck disable=SC2317 # functions are called by check
set -u
# shellcheck source=tests/ocf/lib.sh
. "${0%/*}/lib.sh"
mib=$tree/packaging/snmp/VXHA-MIB.txt
vxsnmpd=$tree/build/snmp/vxsnmpd
# Debian's net-snmp comes without the IETF's base MIBs. The package erlang-snmp has them.
base_mibs=$(printf '%s\n' /usr/lib/erlang/lib/snmp-*/mibs | tail -n 1)

# smilint exits with 0 whatever it finds. Level 6 is its strictest.
smilint_is_silent() {
	equal findings "$(SMIPATH=$base_mibs:/usr/share/snmp/mibs smilint -c /dev/null -l 6 "$mib" 2>&1)" ''
}

traps_agree() {
	sed -n 's/^	\[\([0-9]*\)\] = "\(.*\)",$/\1 \2/p' "$tree/agent/snmp/trap.c" >"$work/code"
	tr -s ' \n' ' ' <"$mib" | tr '}' '\n' |
		sed -n 's/.*Its event is \([a-z.]*\)\..* vxhaNotifications \([0-9]*\) $/\2 \1/p' >"$work/mib"
	[ -s "$work/code" ] && diff "$work/code" "$work/mib"
}

traps_are_documented() {
	! sed -n 's/ NOTIFICATION-TYPE$//p' "$mib" | grep -vxF "$(grep -o 'vxha[A-Za-z]*' "$tree/docs/monitoring.md")"
}

options_agree() {
	equal options "$("$vxsnmpd" --help | sed -n 's/^ .* --\([a-z-]*\) .*/\1/p')" \
		"$(sed -n 's/^\.It Fl.* -\([a-z-]*\).*/\1/p' "$tree/man/vxsnmpd.8")"
}

refuses() {	# refuses TEXT ARGUMENT...
	text=$1
	shift
	timeout 10 "$vxsnmpd" --socket "$work/no-socket" "$@" 2>"$work/error"
	equal "exit status of $*" $? 2 && grep -F -e "$text" "$work/error"
}

mistakes_are_refused() {
	refuses 'whole seconds' --interval 0 && refuses 'whole seconds' --stale-after 9x &&
		refuses 'longer than the interval' --stale-after 5 && refuses 'unexpected argument' start
}

if command -v smilint >/dev/null && [ -d "$base_mibs" ] && [ -e /usr/share/snmp/mibs/NET-SNMP-MIB.txt ]; then
	check "smilint accepts the MIB" smilint_is_silent
else
	skip "smilint accepts the MIB" "needs the packages smitools, erlang-snmp and libsnmp-base"
fi
check "the MIB and vxsnmpd give each event the same trap" traps_agree
check "docs/monitoring.md names each trap" traps_are_documented
if [ -x "$vxsnmpd" ]; then
	check "--help and the manual page have the same options" options_agree
	check "vxsnmpd refuses wrong command lines" mistakes_are_refused
else
	skip "the command line of vxsnmpd" "needs the package libsnmp-dev"
fi
finish
