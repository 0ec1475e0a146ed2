#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The packages and make install refuse a cluster below protocol 28 (R21), a running daemon of a release before 0.6.0, and such an
# installed release unless its vxha.conf says compat = 2 (V69). The programs are mocks in a root directory of the test.
# test: tier=check lab=none seconds=4 cpu=2
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
# shellcheck source=tests/packages/checks.sh
. tests/packages/checks.sh

work=$(mktemp -d)
trap 'daemons_stop; rm -rf --one-file-system "$work"' EXIT
root=$work/root status=0
conf=$root/etc/vxha/vxha.conf
mkdir -p "$root"/{usr/sbin,etc/vxha,var/lib/vxha,run/vxha}

expect() {
	check "$@" || status=1
}

mock() {	# mock PROGRAM COMMANDS
	printf '#!/bin/sh\n%s\n' "$2" >"$root/usr/sbin/$1"
	chmod +x "$root/usr/sbin/$1"
}

installed_is() {	# installed_is VERSION
	mock vxclustd "echo vxclustd '$1, cluster protocol 23 to 27'"
}

# The program of a running script would be the shell, so this one is compiled. Its file is gone, as after an upgrade.
daemon_start() {	# daemon_start NAME ANSWER to --version
	${CC:-gcc} -x c -o "$work/$1" - <<-END || exit 2
		#include <stdio.h>
		#include <unistd.h>
		int main(int argc, char **argv) { return argc > 1 ? printf("%s %s\n", "$1", "$2") < 0 : sleep(600); }
	END
	"$work/$1" &
	echo $! >"$root/run/vxha/$1.pid"
	EVENTUALLY_PAUSE_S=0.01 eventually grep -qx "$1" "/proc/$!/comm" || exit 2
	rm "$work/$1"
}

daemons_stop() {
	jobs -pr | xargs -r kill
	wait
}

upgrade() {	# upgrade [TEXT of vxha.conf]
	[ $# = 0 ] || printf '%b\n' "$1" >"$conf"
	DPKG_ROOT=$root packaging/upgrade-check upgrade
}

preinst() {
	DPKG_ROOT=$root packaging/upgrade-check "$@"
}

echo "# the installed release"
expect "the script has no percent sign for rpmbuild to expand" prints '' sed -n '/%/p' packaging/upgrade-check
expect "a first installation needs no file" upgrade
expect "one over the files of a removed 0.5.0 is refused" refuses 'does not say compat = 2' preinst install 0.5.0-1+deb12 0.7.0-1+deb12
expect "... but not over those of 0.6.0" preinst install 0.6.0-1+deb12 0.7.0-1+deb12
for version in 0.6.0 0.7.0 0.10.0 1.0.0; do
	installed_is $version
	expect "an upgrade from $version needs no file" upgrade
done
mock vxclustd 'exit 127 # vxclustd 0.6.0, cluster protocol'
expect "... also if the installed program lacks its libraries" upgrade
mock vxclustd 'exit 127'
expect "one from a release that is not known is refused" refuses 'does not say compat = 2' upgrade
installed_is 0.5.0
expect "one from 0.5.0 is refused, with the danger" refuses 'page cache' upgrade
expect "... by make install too" refuses 'set compat = 2' env -u MAKEFLAGS -u MAKELEVEL make -s install DESTDIR="$root"
expect "... which adds no file" prints "$root/usr/sbin/vxclustd" find "$root" -type f
expect "dpkg may undo a failed upgrade" preinst abort-upgrade 0.7.0-1+deb12
for text in 'debug = no' 'compat = 1' '#compat = 2' 'compat = 1 # 2' 'compat = 2\ncompat = 1' 'compat = 21'; do
	expect "'$text' is refused" refuses 'does not say compat = 2' upgrade "$text"
done
for text in 'compat = 2' '#compat = 1\ncompat=2\r' ' Compat: "2" # as VxVM' 'compat = 1\ncompat = 2'; do
	expect "'$text' is accepted" upgrade "$text"
done
expect "no mark is left" prints '' find "$root/var/lib/vxha" -type f

echo "# the daemons that run"
installed_is 0.6.0
daemon_start vxiod 0.5.0
expect "a vxiod of 0.5.0 is refused under an installed 0.6.0" refuses 'vxiod that runs on this node is of release 0.5.0' upgrade
expect "... with the step" refuses 'Restart the daemons under release 0.6.0, or stop them' upgrade
mock vxclustadm "echo vxiod $!"
echo $$ >"$root/run/vxha/vxiod.pid"
expect "... also if only vxclustadm knows its pid" refuses 'vxiod that runs' upgrade
daemons_stop
expect "stale pids do not count, whether their process has ended or is another program" upgrade
daemon_start vxiod 0.6.0
daemon_start vxconfigd '(vxha) 0.1.0'
expect "an old vxconfigd is refused beside a new vxiod" refuses 'vxconfigd that runs on this node is of release 0.1.0' upgrade
daemons_stop
daemon_start vxiod 'has no version'
expect "so is a daemon that does not tell its release" refuses 'of release unknown' upgrade
daemons_stop

echo "# the protocol"
daemon_start vxiod 0.6.0
daemon_start vxconfigd '(vxha) 0.6.0'
mock vxdctl 'exit 1'
expect "daemons of 0.6.0 without a vxclustd are accepted" upgrade
daemon_start vxclustd '0.6.0, cluster protocol 27 to 28'
mock vxclustadm 'echo state: cluster member'
expect "a member whose vxconfigd does not answer is refused" refuses 'protocol of its cluster cannot be found out' upgrade
for protocol in 23 27; do
	mock vxdctl "echo Cluster running at protocol $protocol"
	expect "protocol $protocol is refused" refuses 'runs a protocol below 28' upgrade
done
expect "... with the step" refuses 'all nodes to release 0.6.0 and run vxdctl upgrade first, or stop the cluster on all nodes' upgrade
for protocol in 28 100; do
	mock vxdctl "echo Cluster running at protocol $protocol"
	expect "protocol $protocol is accepted" upgrade
done
mock vxdctl 'echo "Cluster inactive; this node joins at protocol 27 to 28"'
mock vxclustadm 'echo state: joining'
expect "a node that joins is refused" refuses 'cannot be found out' upgrade
mock vxclustadm 'echo state: out of cluster'
expect "one that is out of the cluster is accepted" upgrade
exit $status
