#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# A private mirrored volume on ublk, in one emulated guest without systemd, cluster or network. guest.sh has the checks.
# test: tier=ci lab=none seconds=136 cpu=47
#
#	guest == d1 d2 d3		SCSI disks, which are sparse files on the host
#
# With --count it runs count.sh instead, which is a benchmark and needs fio and perf. UBLK_KERNEL names another directory
# with vmlinuz and lib/modules.
#
# The guest runs from an initramfs with BusyBox, the staged programs, the shipped vxha.conf and the host's libraries.
# Rules: V9, V47, V70, V71, V77.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=tests/packages/checks.sh
. tests/packages/checks.sh
# shellcheck source=tests/ublk/initramfs.sh
. tests/ublk/initramfs.sh
PATH=$PATH:/usr/sbin:/sbin

script=guest.sh more_programs=()
[ "${1:-}" != --count ] || script=count.sh more_programs=(/usr/bin/{fio,perf})
KERNEL=${UBLK_KERNEL:-$PWD/build/ublk-kernel}
LIMIT_S=900
if [ "$(uname -m)" != x86_64 ]; then
	echo "skip - the guest is x86-64, and runs the programs of this machine"
	exit 77
fi
work=$(mktemp -d)
root=$work/root guest=''
trap '[ -z "$guest" ] || kill "$guest"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM HUP

make_initramfs() {
	initramfs_begin "$root" build/root/usr/sbin/vx{iod,configd,clustadm,disk,dg,assist,vol,print,task} build/tests/stamp{,_check} \
		/bin/{bash,cmp,dd} /sbin/blkdiscard "${more_programs[@]}"
	initramfs_add_modules "$root" "$KERNEL" virtio_pci virtio_scsi sd_mod fuse ublk_drv loop
	mkdir -p "$root"/{etc/vxha,var/lib,var/log}
	cp packaging/vxha.conf "$root/etc/vxha"
	cp tests/ublk/init tests/packages/checks.sh "$root"
	cp "tests/ublk/$script" "$root/guest.sh"
	initramfs_pack "$root" >"$work/initramfs"
}

# The first serial port is the kernel's console, and the second carries the results.
run_guest() {
	local disk disks=() status=0

	for disk in 1 2 3; do
		truncate -s 96M "$work/d$disk"
		disks+=(-drive "id=d$disk,file=$work/d$disk,format=raw,if=none,cache=unsafe,discard=unmap"
			-device "scsi-hd,drive=d$disk,scsi-id=$disk,wwn=0x500000000000000$disk")
	done
	timeout --foreground $LIMIT_S qemu-system-x86_64 -accel tcg -cpu Nehalem -smp 1 -m 768 -nodefaults -display none -no-reboot \
		-kernel "$KERNEL/vmlinuz" -initrd "$work/initramfs" \
		-append 'console=ttyS0 loglevel=5 panic=-1 mitigations=off no_timer_check cryptomgr.notests scsi_mod.scan=sync' \
		-serial "file:$work/console" -chardev "stdio,id=results,logfile=$work/results" -serial chardev:results \
		-device virtio-scsi-pci "${disks[@]}" </dev/null &
	guest=$!
	wait "$guest" || status=$?
	guest=''
	return "$status"
}

guest_has_passed() {
	tail -n 15 "$work/console"
	[ "$status" = 0 ] && grep -qx '# guest.sh: exit status 0' "$work/results"
}

check "qemu, BusyBox and kmod are installed" tests/deps qemu-system-x86 busybox kmod
check "a Debian kernel is unpacked" tests/ublk/fetch-kernel "$KERNEL"
make_initramfs
status=0
run_guest || status=$?
check "the guest has passed all checks and powered off within $LIMIT_S s" guest_has_passed
