# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# iodlib.sh - for lab tests of vxiod alone: iodctl plays vxconfigd, for the private volume g/v on node a
# shellcheck disable=SC2034 # the tests use the variables
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "${BASH_SOURCE[0]}")/testlib.sh"

TOOLS=${IODCTL%/*}
D1=/dev/vxdisk/d1 D2=/dev/vxdisk/d2 D3=/dev/vxdisk/d3
FILE=/dev/vx/rdsk/g/v
BLOCK=/dev/vx/blk/g/v
URI="nbd+unix:///g/v?socket=/run/vxha/nbd.sock"
DATA_OFFSET=$((4096 * 512)) # of the volume on each disk
TEST_LOOPS=()

on() {
	lab run a "$@"
}

sh_on() {
	on timeout 60 bash -c "$*" 2>&1
}

ctl() {
	on timeout 60 "$IODCTL" "$@" 2>&1
}

# fails_with REGEX COMMAND...
fails_with() {
	output_has "$1" not "${@:2}"
}

logged() {
	on grep -E "$1" /var/log/vxha/vxiod.log
}

# load_volume OPTION...: 8 MiB without a log, unless the options say otherwise
load_volume() {
	ctl load --len 16384 --no-log --state clean "$@" && lab wait-for 10 "$TEST_DIR/lab" run a test -s $FILE
}

# attach_loop PATH FILE [OPTION...]: makes PATH a block device on FILE, and sets $loop to its name in /sys/block
attach_loop() {
	local device

	for _ in 1 2 3 4 5; do # another lab may take the free device first
		device=$(losetup -f)
		device=${device%% *} loop=${device#/dev/}
		if sh_on "rm -f $1 && mknod $1 b 7 ${loop#loop} && { [ -e $device ] || mknod $device b 7 ${loop#loop}; } &&
			losetup --direct-io=on ${*:3} $device $2"; then
			TEST_LOOPS+=("$1")
			return
		fi
	done
	return 1
}

# Loop devices belong to the machine, not to the lab. One that is in use goes with its last user.
detach_loops() {
	local path

	for path in "${TEST_LOOPS[@]}"; do
		on losetup -d "$path" 2>/dev/null || true
	done
	TEST_LOOPS=()
}
