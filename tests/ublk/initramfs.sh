# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# initramfs.sh - builds the root of a small guest from this machine's programs and a kernel of fetch-kernel

# initramfs_begin ROOT PROGRAM...: the programs come with their libraries.
initramfs_begin() {
	mkdir -p "$1"/{bin,dev,proc,run,sys,tmp}
	ln -s bin "$1/sbin"
	cp -t "$1/bin" /bin/busybox /sbin/modprobe "${@:2}"
	ldd "$1"/bin/* | awk '/^\t/ && $(NF - 1) ~ /^\// { print $(NF - 1) }' | sort -u | xargs cp -L --parents -t "$1"
	cp --parents -t "$1" /etc/ld.so.cache # A newer compiler has its libraries outside the standard directories.
}

# initramfs_add_modules ROOT KERNEL-DIRECTORY MODULE...
initramfs_add_modules() (
	cd "$2" || exit
	modprobe -C /dev/null -d "$2" -S "$(ls lib/modules)" --show-depends -a "${@:3}" |
		grep -o 'lib/modules/[^ ]*' | sort -u | xargs cp --parents -t "$1" lib/modules/*/modules.{order,builtin*}
	# Unpacked modules load faster, and modprobe then needs no library that ldd does not show.
	find "$1/lib/modules" -name '*.xz' -exec busybox unxz {} +
	depmod -b "$1" "$(ls lib/modules)"
)

# initramfs_pack ROOT >FILE
initramfs_pack() (
	cd "$1" && find . | busybox cpio -o -H newc -R 0:0
)
