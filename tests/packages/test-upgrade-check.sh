#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The packages and make install replace a release up to 0.5.0 only if its vxha.conf says compat = 2 (V69).
# test: tier=check lab=none seconds=2 cpu=1
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
# shellcheck source=tests/packages/checks.sh
. tests/packages/checks.sh

root=$(mktemp -d)
trap 'rm -rf --one-file-system "$root"' EXIT
conf=$root/etc/vxha/vxha.conf mark=$root/var/lib/vxha/level-2.package status=0
mkdir -p "$root"/{usr/sbin,etc/vxha,var/lib/vxha}

installed_is() {	# installed_is VERSION
	printf '#!/bin/sh\necho "vxclustd %s, cluster protocol 23 to 27"\n' "$1" >"$root/usr/sbin/vxclustd"
	chmod +x "$root/usr/sbin/vxclustd"
}

upgrade() {	# upgrade [TEXT of vxha.conf]
	[ $# = 0 ] || printf '%b\n' "$1" >"$conf"
	DPKG_ROOT=$root packaging/upgrade-check upgrade
}

check "a first installation needs no file" upgrade || status=1
installed_is 0.6.0
check "... nor does an upgrade from 0.6.0" upgrade || status=1
installed_is 0.5.0
check "one from 0.5.0 is refused, with the danger" refuses 'page cache' upgrade || status=1
check "... by make install too" refuses 'set compat = 2' env -u MAKEFLAGS -u MAKELEVEL make -s install DESTDIR="$root" || status=1
check "... which adds no file" prints "$root/usr/sbin/vxclustd" find "$root" -type f || status=1
for text in 'debug = no' 'compat = 1' '#compat = 2' 'compat = 1 # 2' 'compat = 2\ncompat = 1' 'compat = 21'; do
	check "'$text' is refused" refuses 'does not say compat = 2' upgrade "$text" || status=1
done
check "no refusal has left a mark" test ! -e "$mark" || status=1
for text in 'compat = 2' '#compat = 1\ncompat=2\r' ' Compat: "2" # as VxVM' 'compat = 1\ncompat = 2'; do
	check "'$text' is accepted" upgrade "$text" || status=1
done
check "... and remembered, since a package may replace the file" test -e "$mark" || status=1
exit $status
