# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# loop.sh - gives a test in a root one loop device at a time

loop=

# attach FILE: makes $loop a loop device on the file. The root's /dev has no node for it yet.
attach() {
	detach
	loop=$(losetup --find) && loop=${loop% (lost)} &&
		{ [ -b "$loop" ] || mknod "$loop" b 7 "${loop#/dev/loop}"; } && losetup "$loop" "$1" || { loop= && return 1; }
}

detach() {
	[ -z "$loop" ] || losetup --detach "$loop"
	loop=
}

trap detach EXIT
mountpoint -q /sys || mount -t sysfs -o ro sysfs /sys || exit 1
[ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237 || exit 1
