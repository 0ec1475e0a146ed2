# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# files.sh - for tests of file systems, mounted at $MOUNT: which files must be there after a crash?

# Writes files, each of random bytes, until it dies; tells of each that is on stable storage.
files_start() {	# files_start NODE
	: >"$WORK/files"
	on "$1" sh -c '
		for i in $(seq 100000); do
			head -c $((i % 7 * 9973 + 100)) /dev/urandom >/tmp/new
			dd if=/tmp/new of='$MOUNT'/file$i conv=fsync 2>/dev/null || exit 1
			echo "$(md5sum </tmp/new) file$i"
		done' >>"$WORK/files" 2>/dev/null </dev/null &
	FILES=$!
}

files_wait() {	# until it has died
	wait "$FILES" || true
}

files_told() {	# files_told COUNT
	[ "$(wc -l <"$WORK/files")" -gt "$1" ]
}

files_there() {	# files_there NODE
	on "$1" sh -c 'while read -r sum _ name; do
			[ "$(md5sum <'$MOUNT'/$name)" = "$sum  -" ] || { echo "$name differs"; exit 1; }
		done' <"$WORK/files"
}
