#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=29 cpu=13
#
# A group loses half of its configuration copies while it is written to, and goes on with the other half (D22): a mirror
# on two disks is worth something. What comes back gets its copy again (D23), so that the other disk may fail then.
#
#	two	d1 d2: plexes of v, and its two copies
#	four	d3 d4 | d5 d6: plexes of w on d3 and d5; two shelves, one fails
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

volume_runs_on() {	# volume_runs_on GROUP PLEXES: so many are there, on every node
	local n
	for n in a b c; do
		on "$n" vxprint -g "$1" -ht | tee /dev/stderr | awk -v want="$2" '
			$1 == "pl" && $3 ~ /^[vw]$/ && $4 == "ENABLED" && $5 == "ACTIVE" { have++ } END { exit have != want }' || return 1
	done
}

write_to() {	# write_to GROUP VOLUME: 1 MiB from each node
	local n
	for n in a b c; do
		on "$n" timeout 50 dd if=/dev/urandom of="/dev/vx/rdsk/$1/$2" bs=64k count=16 oflag=direct conv=notrunc || return 1
	done
}

lab_start 3 --pacemaker --disks 6 --size 128
story_need cluster
check "disks are set up" on a sh -c 'for d in d1 d2 d3 d4 d5 d6; do vxdisk setup $d || exit 1; done'
check "a group of two disks" on a vxdg -s init two d1=d1 d2=d2 newvolumes=shared
check "a mirror on them" on b vxassist -g two make v 20m layout=mirror logtype=drl
check "a group of four disks" on a vxdg -s init four d3=d3 d4=d4 d5=d5 d6=d6 newvolumes=shared
check "a mirror on two of them" on b vxassist -g four make w 20m layout=mirror d3 d5
wait_for 60 "all plexes are equal" eval 'GROUP=two VOLUME=v volume_synced && volume_runs_on two 2'
check "all nodes write" write_to two v

echo "# one of two disks fails"
inject "d2 fails everywhere" lab_everywhere disk-fail d2
check "writes go on" write_to two v
check "the group is enabled" output_has "two +enabled,shared" on c vxdg list
check "its plex is detached" volume_runs_on two 1
check "the other copy decides alone" copies_online two 1
check "changes work" on c vxassist -g two make small 1m
check "d2 is back" lab_everywhere disk-heal d2
check "it is seen again" on a vxdisk scandisks
check "... and made equal" on a vxrecover -g two
wait_for 30 "both plexes are there" volume_runs_on two 2
wait_for 20 "it has its copy again" copies_online two 2
inject "the other disk fails everywhere" lab_everywhere disk-fail d1
check "writes go on, on the disk that was lost before" write_to two v
check "its plex is detached" volume_runs_on two 1
check "d1 is back" lab_everywhere disk-heal d1

echo "# one of two shelves fails"
check "d5 and d6 fail everywhere" lab_everywhere disk-fail d5 d6
check "writes go on" write_to four w
check "one plex is left" volume_runs_on four 1
check "two copies are left" copies_online four 2

echo "# more than half is lost at once: that is for a person to decide"
check "d5 and d6 are back" lab_everywhere disk-heal d5 d6
check "they are seen again" on a vxdisk scandisks
check "... and made equal" on a vxrecover -g four
wait_for 30 "both plexes are there" volume_runs_on four 2
wait_for 20 "all copies are there" copies_online four 4
inject "three of four disks fail everywhere" fail_at_once d3 d4 d6
on c timeout 50 dd if=/dev/urandom of=/dev/vx/rdsk/four/w bs=64k count=1 oflag=direct conv=notrunc &
writer=$!
wait_for 30 "the group is disabled" output_has "four +disabled" on c vxdg list
check "... and says why" output_has "^disabled: .*cop(y|ies)" on c vxdg list four
check "the others are given up" on b vxdg -f -s import four
wait_for 20 "it is enabled" output_has "four +enabled,shared" on c vxdg list
check "the write that waited is done" wait "$writer"
check "writes go on" write_to four w
check "one plex is left" volume_runs_on four 1
for n in a b c; do
	check "no daemon of $n met an impossible state" on "$n" sh -c '! ls /var/lib/vxha/*.blackbox'
done
