#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=70 cpu=20
#
# Pacemaker fails two file systems over, by a move and by a crash in turn, and they always come up writable. The volume of one
# has become exclusive while it was mounted. FAILOVERS=N sets their number.
#
#	a, b, c with Pacemaker: ext4 -> /dev/vx/dsk/data/{plain,sole}
# Rules: V232, V234, V236, V237.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

runs_on() {
	on "$1" sh -c 'mountpoint /var/plain && mountpoint /var/sole'
}

# Prints how many lines each file system has afterwards.
append() {
	on "$1" sh -ec 'for v in plain sole; do echo >>/var/$v/lines; sync /var/$v/lines /var/$v; wc -l </var/$v/lines; done | xargs'
}

find_server() {
	for server in $(others_of "$1"); do
		! runs_on "$server" || return 0
	done
	return 1
}

lab_start 3 --pacemaker --disks 3
story_need group
check "two volumes get file systems" on a sh -ec "vxassist -g data make plain 8m; vxassist -g data make sole 8m exclusive=on
	for v in plain sole; do mkfs.ext4 -q /dev/vx/dsk/data/\$v; done"
check "the disk group becomes a resource" load_example crm shared-group DG=data
check "... and so do the file systems" on a crm -F configure <<'END'
primitive plain ocf:heartbeat:Filesystem params device=/dev/vx/dsk/data/plain directory=/var/plain fstype=ext4 op monitor interval=60s
primitive sole ocf:heartbeat:Filesystem params device=/dev/vx/dsk/data/sole directory=/var/sole fstype=ext4 op monitor interval=60s
group both plain sole meta resource-stickiness=100
order both-after-data Mandatory: vxdg-data-clone both
colocation both-with-data inf: both vxdg-data-clone
commit
END
wait_for 120 "they are mounted" find_server none
check "the shared one becomes exclusive" on a vxvol -g data set exclusive=on plain

for ((turn = 1; turn <= ${FAILOVERS:-4}; turn++)); do
	old=$server
	if ((turn % 2)); then
		check "$turn: they are banned from $old" on "$old" crm_resource --resource both --ban --node "$old"
	else
		inject "$turn: $old loses power" lab crash "$old"
	fi
	wait_for 120 "... and come up on another node" find_server "$old"
	check_is "... writable, with all that was written" "$turn $turn" "$(append "$server")"
	check "... and may run on each node again" on "$server" crm_resource --resource both --clear
	wait_for 120 "... and $old has the disk group" on "$old" test -b /dev/vx/dsk/data/sole -a -e /run/vxha/vxdg.data
done
check "no action has failed" not output_has 'Failed Resource Actions' on "$server" crm_mon -1
