# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# changelib.sh - what the tests of disk changes share: two nodes without Pacemaker, and a writer on each
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES="a b"

start_all() {
	daemons_start a && on a vxclustadm startnode && daemons_start b && on b vxclustadm startnode
}

restart_all() {	# restart_all [COMMAND...]: the command runs while the cluster is down
	local n
	for n in b a; do
		on "$n" sh -c 'vxclustadm stopnode && vxclustadm daemons --stop' || return 1
	done
	"${@:-:}" && start_all
}

# Both nodes write to the first 4 MiB of the volume.
load_start() {
	# shellcheck disable=SC2034 # writer_start and writers_stop use it
	WRITERS=''
	writer_start a a-own --from 0 --count 512
	writer_start b b-own --from 512 --count 512
}

load_goes_on() {
	local n before
	for n in $NODES; do
		before=$(stat -c %s "$WORK/journal.$n-own") || return 1
		poll 20 - journal_exceeds "$n" "$before" || return 1
	done
}

journal_exceeds() {
	[ "$(stat -c %s "$WORK/journal.$1-own")" -gt "$2" ]
}

load_is_intact() {
	load_goes_on && writers_stop a b && stamps_good a && stamps_good b
}

fill() {	# fill NODE GROUP/VOLUME: writes 2 MiB, and prints their checksum
	on "$1" sh -ec "head -c 2M /dev/urandom >/tmp/data
		dd if=/tmp/data of=/dev/vx/rdsk/$2 bs=1M oflag=direct conv=notrunc,fsync status=none; md5sum </tmp/data"
}

all_read() {	# all_read GROUP/VOLUME CHECKSUM
	local n
	for n in $NODES; do
		[ "$(on "$n" sh -c "dd if=/dev/vx/rdsk/$1 bs=1M count=2 iflag=direct status=none | md5sum")" = "$2" ] || return 1
	done
}

all_attached() {	# all_attached [GROUP]: every plex is in use and up to date
	local records
	records=$(on a vxprint -g "${1:-$GROUP}" -ht | tee /dev/stderr) && [ -n "$records" ] &&
		! grep -Eq 'DETACHED|DISABLED|STALE|SYNC| WO$' <<<"$records"
}

listed() {	# listed NODE REGEX: a line of vxdisk list, after blanks are squeezed
	on "$1" vxdisk list | tr -s ' ' | tee /dev/stderr | grep -Ex -e "$2" >/dev/null
}
