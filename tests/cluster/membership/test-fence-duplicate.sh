#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=35 cpu=12
#
# Nodes a and b both ask for the fencing of c, and a dies before it is done. The fencers then list the request of b, a
# duplicate, as pending for ever. A later fencing of c must count nevertheless (R6).
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

device_set() {	# device_set PARAMETER VALUE
	on b crm_resource --resource fence --set-parameter "$1" --parameter-value "$2"
}

pending_are() {	# pending_are COUNT: requests to fence c
	[ "$(on b stonith_admin --history c --verbose --output-as=xml | tee /dev/stderr | grep -c 'status="pending"')" = "$1" ]
}

fences_c() {
	on b stonith_admin --list c | grep -x fence
}

lab_start 3 --pacemaker --disks 3
story_need volume
check "a fencing of c is delayed" device_set pcmk_delay_base 'c:600s'
wait_for 20 "the fence device has been restarted with that" on b crm_resource --wait
on a stonith_admin --reboot c --timeout 900 >/dev/null 2>&1 &
wait_for 10 "a asks for it" pending_are 1
on b stonith_admin --reboot c --timeout 900 >/dev/null 2>&1 &
wait_for 10 "b asks for it, too" pending_are 2
check "a loses power" lab crash a
check "the device cannot fence c for a while" device_set pcmk_host_list 'a b'
wait_for 60 "... as the fencer knows" not fences_c
wait_for 60 "b and c go on" settled 2 b c
check "one more request fails, and ends the one of a" not on b stonith_admin --reboot c --timeout 5
check "the delay ends" device_set pcmk_delay_base 0
check "the device can fence c again" device_set pcmk_host_list 'a b c'
wait_for 120 "a comes back" all_back
wait_for 20 "the duplicate is still pending" pending_are 1

check "c joins anew, while Pacemaker looks away" on c sh -c \
	'crm_attribute --name maintenance-mode --update true && vxclustadm stopnode && vxclustadm startnode &&
	crm_attribute --name maintenance-mode --delete'
wait_for 20 "the fencer can fence c" fences_c
check "c stays off when it is fenced" lab autoboot off
check "c loses power" lab crash c
wait_for 30 "its fencing counts" settled 2 a b
