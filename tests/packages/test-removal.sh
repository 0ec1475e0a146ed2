#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The removal scripts of both package formats leave no unit enabled, and tell a host how to stop its daemons.
# test: tier=check lab=none seconds=2 cpu=1
#
# The scripts run against mock commands, with a private /run.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
[ -n "${TEST_UNSHARED:-}" ] || TEST_UNSHARED=1 exec unshare --mount tests/packages/test-removal.sh
# shellcheck source=tests/packages/checks.sh
. tests/packages/checks.sh

work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
wants=$work/root/etc/systemd/system/multi-user.target.wants status=0
mount -t tmpfs tmpfs /run && mkdir -p /run/systemd/system "$work/bin" "$wants" || exit 2

mock() {	# mock NAME SCRIPT
	printf '#!/bin/sh\n%s\n' "$2" >"$work/bin/$1" && chmod +x "$work/bin/$1"
}

deb_prerm() {
	PATH=$work/bin:$PATH sh packaging/debian/prerm remove
}

rpm_preun() {
	PATH=$work/bin:$PATH sh -c "$(sed -n '/^%preun$/,/^%postun/{/^%/!p}' packaging/vxha.spec.in)" - 0
}

mock systemctl "echo \"\$*\" >>$work/calls"
mock deb-systemd-invoke "echo \"\$*\" >>$work/calls"
mock vxclustadm 'echo vxiod 4711'
for script in deb_prerm rpm_preun; do
	check "$script names the unit of a host without a cluster" refuses 'systemctl stop vxha' $script || status=1
done

mock vxclustadm true
check "deb_prerm succeeds without daemons" deb_prerm || status=1
check "rpm_preun succeeds without daemons" rpm_preun || status=1
for file in $(grep -l '^\[Install\]' packaging/systemd/*); do
	unit=${file##*/}
	ln -s "/usr/lib/systemd/system/$unit" "$wants/${unit/@/@instance}"
	check "deb: $unit is stopped" grep -E "^stop .*\b${unit/@/@[*]}" "$work/calls" || status=1
	check "rpm: $unit is disabled" grep -E "^disable .*\b$unit" "$work/calls" || status=1
done
check "the purge succeeds" env DPKG_ROOT="$work/root" sh packaging/debian/postrm purge || status=1
check "it leaves no unit enabled" prints "" ls "$wants" || status=1
exit $status
