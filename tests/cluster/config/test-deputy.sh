#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=32 cpu=10
#
# A node dies in mid-write while the group is disabled and its master has none of the volumes: a deputy folds its map (T20).
#
#	the volume and its logs: d4 d5	most copies of the configuration: d1 d2 d3
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

lab_start 3 --pacemaker --disks 5
story_need group
check "two more disks" on a sh -c "vxdisk setup d4 d5 && vxdg -g $GROUP adddisk d4=d4 d5=d5"
check "the volume is made" on a vxassist -g "$GROUP" make "$VOLUME" 8m layout=mirror logtype=drl init=active d4 d5
wait_for 30 "the device is there on all nodes" device_there
check "Pacemaker starts and stops nothing" on a crm_attribute --type rsc_defaults --name maintenance --update true
inject "most copies fail everywhere" fail_at_once d1 d2 d3
check "c leaves and joins" on c sh -c 'vxclustadm stopnode && vxclustadm startnode'
wait_for 30 "the group is disabled" group_is disabled a
check "c has no volume" on c test ! -e "$DEVICE"
check "c is made master" on a vxclustadm setmaster c

on b sh -c "$STAMP write $DEVICE --node b --volume $VOLUME --from 0 --count 1 --rate 10 >/dev/null 2>&1 &"
wait_for 20 "b writes" on a sh -c "! cmp -s -n 4096 $DEVICE /dev/zero"
check "b loses power, with a write on one plex only" power_off_torn b "$(second_plex)" 1
wait_for 60 "the others go on" view_without b
wait_for 10 "a has folded the map of b" output_has "vol=$VOLUME: 1 of [0-9]+ regions need recovery" on a cat /var/log/vxha/vxiod.log

check "the copies are back" lab_everywhere disk-heal d1 d2 d3
wait_for 90 "the group is enabled" group_enabled a c
wait_for 60 "both plexes are equal on the disks" plexes_equal
