#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=10 cpu=3
#
# V209: vxiod chooses its I/O back end, serves a mirror with each, and vxdctl check names it.
# shellcheck source=tests/lab/iodlib.sh
. "$(dirname "$0")/../../lab/iodlib.sh"

REFUSING=$TEST_DIR/../tools/without-io-uring

configure() {	# configure BACK_END
	sh_on "vxclustadm daemons --stop && echo 'io_backend = $1' >/etc/vxha/vxha.conf"
}

finds() {	# finds ID REGEX [WRAPPER]: the status and the text of the finding
	on sh -c "${3:-} vxdctl --json check || true" |
		jq -r --arg id "$1" '.findings[] | select(.id == $id) | [.[] | strings] | join(" ")' | tee /dev/stderr | grep -E "$2"
}

has_pool() {
	sh_on 'grep -x vxiod-disk /proc/$(cat /run/vxha/vxiod.pid)/task/*/comm'
}

keeps_data() {
	load_volume --disk $D1 --disk $D2 && sh_on "head -c 8M /dev/urandom >/var/tmp/data && nbdcopy --flush /var/tmp/data '$URI' &&
		cmp /var/tmp/data $FILE && cmp -n 8M -i 0:$DATA_OFFSET /var/tmp/data $D1 && cmp -n 8M -i 0:$DATA_OFFSET /var/tmp/data $D2"
}

# The pool keeps its threads for 10 s, and would need dozens for this load. AIO refuses a write to a page that is cached.
needs_no_threads() {
	on blockdev --flushbufs $D1 $D2 && on fio --name=load --filename=$FILE --direct=1 \
		--ioengine=libaio --bs=4k --rw=randwrite --iodepth=32 &&
		[ "$(has_pool | tee /dev/stderr | wc -l)" -lt 16 ]
}

lab_start 1 --disks 2 --size 16
check "vxha.conf demands io_uring" configure io_uring
check "where that is refused, vxiod names the ways out" fails_with "io_backend = auto.*kernel.io_uring_disabled.*seccomp" sh_on "$REFUSING vxiod"
check "... and the check reports an error" finds kernel.io_uring 'error.*Set io_backend = auto in vxha.conf' "$REFUSING"
# Remedy: kernel.io_uring: Set io_backend = auto
check "vxha.conf leaves the choice to vxiod" configure auto
check "vxiod starts without io_uring" on "$REFUSING" vxiod
wait_for 10 "its log says so" logged 'io_uring cannot be used .*pool of threads'
check "the check names the back end that vxiod uses" finds kernel.io_uring 'ok.*back end is threads, because io_uring cannot be used'
check "block devices are loop devices" finds kernel.block_driver 'ok.*made by loop, because ublk needs io_uring'
check "both mirrors get what is written" keeps_data

check "vxha.conf chooses threads" configure threads
check "vxiod starts" on vxiod
check "it has the pool" has_pool
check "a mirror is loaded" load_volume --disk $D1 --disk $D2
check "its writes go through Linux AIO, and take no threads" needs_no_threads
check "the check says why" finds kernel.io_uring 'ok.*back end is threads, as set in vxha.conf'

check "vxha.conf leaves the choice to vxiod again" configure auto
if finds kernel.io_uring 'cannot be used' >/dev/null 2>&1; then
	skip_part "vxiod prefers io_uring" "this machine refuses io_uring"
	exit
fi
check "vxiod starts" on vxiod
check "it has no pool" not has_pool
check "the check names io_uring" finds kernel.io_uring 'ok.*io_uring is available, and is the I/O back end'
check "both mirrors get what is written" keeps_data
