#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=26 cpu=5
#
# What a node writes into its page cache while another node has an exclusive volume never lands later (V101).
#
#	a, b	d1: group data, with the exclusive volume vol1
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

V=/dev/vx/dsk/data/vol1 RAW=/dev/vx/rdsk/data/vol1

# user_begin PATH CODE: a process on b opens the path as descriptor 3, runs CODE, and stays until user_end.
user_begin() {
	on b sh -c "rm -f /tmp/ready /tmp/end /tmp/ended /tmp/last; mkfifo /tmp/end
		( (exec 3<>$1; $2; : >/tmp/ready; . /tmp/end) >/tmp/last 2>&1; : >/tmp/ended ) </dev/null >/dev/null 2>&1 &" &&
		poll 10 - on b test -e /tmp/ready
}

user_end() {	# user_end [CODE]: that is the last thing which the process runs
	on b sh -c "echo '${1:-:}' >/tmp/end" && poll 10 - on b test -e /tmp/ended
}

cached() {	# prints the code that writes one page of a word, without a read and without a flush
	echo "yes $1 | head -c 4096 >/tmp/page; dd if=/tmp/page bs=4096 status=none >&3"
}

a_writes() {
	on a sh -c "yes $1 | head -c 4096 | dd of=$V bs=4096 iflag=fullblock oflag=direct conv=fsync status=none"
}

holds() {
	[ "$(on a dd if="$RAW" bs=3 count=1 status=none | tee /dev/stderr)" = "$1" ]
}

b_is_read_only() {
	[ "$(on b sh -c "cat /sys/dev/block/\$(stat -c %Hr:%Lr $V)/ro")" = 1 ]
}

# A mapping is no user, and the read-only flag does not stop its writes.
late_write() {	# late_write HOW PATH [LAST-CODE]
	check "b maps the device, $1" user_begin /dev/null "exec python3 /tmp/map.py $2 write"
	wait_for 10 "a holds the volume" on a vxvol -g data hold vol1
	wait_for 10 "... and the device of b becomes read-only" b_is_read_only
	check "... so a buffered write fails there" not on b sh -c "exec 3<>$2 && $(cached OLD)"
	check "b writes through its mapping" on b sh -c 'kill -USR1 "$(cat /tmp/ready)"'
	check "a writes" a_writes NEW
	check "a lets go" on a vxvol -g data release vol1
	check "b closes the device" user_end "${3:-}"
	check "the data of a stands" holds NEW
	check "a writes again" a_writes END
}

lab_start 2 --disks 1 --size 48
check "both nodes join" start_all
check "an exclusive volume is made" on a sh -ec "vxdisk setup d1 privlen=1m; vxdg -s init data d1
	vxassist -g data make vol1 4m; vxassist -g data make plain 4m exclusive=off"
wait_for 20 "b has its device" on b test -b "$V" -a -b /dev/vx/dsk/data/plain
check "b gets a node that vxiod does not know" on b sh -c "mknod /tmp/own b \$(stat -c '0x%t 0x%T' $V)"

# A mapping keeps the device open, and its pages in the cache, without a descriptor.
on b sh -c 'cat >/tmp/map.py' <<'END'
import ctypes, os, signal, sys
libc = ctypes.CDLL(None)
libc.mmap.restype = ctypes.c_void_p
writes = len(sys.argv) > 2
os.close(3)
fd = os.open(sys.argv[1], os.O_RDWR if writes else os.O_RDONLY)
page = libc.mmap(None, ctypes.c_size_t(4096), 3 if writes else 1, 1, fd, ctypes.c_long(0))
os.read(fd, 4096)
os.close(fd)


def write(*_):
    if os.fork() == 0:  # The write may end with SIGBUS.
        ctypes.memmove(page, b"OLD", 3)
        os._exit(0)
    os.wait()


signal.signal(signal.SIGUSR1, write)
with open("/tmp/pid", "w") as file:
    print(os.getpid(), file=file)
os.rename("/tmp/pid", "/tmp/ready")
os.system(open("/tmp/end").read())
END
late_write "by the volume's node" "$V"
late_write "and will open the device again" "$V" "dd if=$V of=/dev/null bs=4096 skip=9 count=1 iflag=direct"
late_write "by its own node" /tmp/own
if [ "$(printf '6.5\n%s\n' "$(uname -r)" | sort -V | head -1)" = 6.5 ]; then
	late_write "by its own node, and will read first" /tmp/own "dd if=/tmp/own of=/dev/null bs=4096 skip=9 count=1"
	check "a direct write by its own node works" on b sh -c "yes DIR | dd of=/tmp/own bs=4096 count=1 iflag=fullblock oflag=direct"
	check "... and lands" holds DIR
fi

check "b writes into its cache while the volume is free" user_begin "$V" "$(cached OWN)"
wait_for 10 "that keeps a out" fails_with busy a dd if="$RAW" of=/dev/null count=1
check "b closes the device" user_end
check "its write has landed" holds OWN

check "b reads, and keeps only a mapping" user_begin /dev/null "exec python3 /tmp/map.py $V"
check "a takes the volume, and writes" a_writes TWO
check "b reads again" user_end "head -c 3 $V"
check_is "... and gets no stale page" TWO "$(on b cat /tmp/last)"

check "b writes into its cache of a shared volume" user_begin /dev/vx/dsk/data/plain "$(cached OLD)"
check "that one becomes exclusive" on a vxvol -g data set exclusive=on plain
check "... and b keeps it" fails_with busy a dd if=/dev/vx/rdsk/data/plain of=/dev/null count=1
check "b closes it" user_end
wait_for 10 "its write has landed" output_has '^OLD' on a head -c 3 /dev/vx/rdsk/data/plain

check "b gets the kernel's node of the device" on b sh -ec "vxvol -g data set block=on vol1
	mknod /dev/\$(basename \$(realpath /sys/dev/block/\$(stat -c '%Hr:%Lr' $V))) b \$(stat -c '0x%t 0x%T' $V)
	vxvol -g data set block=off vol1"
kernel_node=/dev/$(on b sh -c "basename \$(realpath /sys/dev/block/\$(stat -c '%Hr:%Lr' $V))")
check "a writes" a_writes ONE
wait_for 10 "a cached write by that node is reported, and lands" sh -c "
	LAB=$LAB $TEST_DIR/lab run a dd if=$RAW of=/dev/null count=1 &&
	LAB=$LAB $TEST_DIR/lab run b sh -c 'yes DEV | dd of=$kernel_node bs=4096 count=1 iflag=fullblock conv=fsync'"
check "... with its data" holds DEV
