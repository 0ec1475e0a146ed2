# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# apt.sh - fills a guest's tree with apt on the host and makes a disk of it, for mkimage, mkdisk and mkrepo

# mirror_of LABEL: the address from which the host gets the archive of that label.
mirror_of() {
	# shellcheck disable=SC2016 # a field of apt
	apt-get indextargets --format '$(REPO_URI)' "Label: $1" | sort -u | grep -m 1 . || {
		echo "The host has no apt source for the archive $1. Add one and run apt-get update." >&2
		return 1
	}
}

apt_sources() {
	local main security

	main=$(mirror_of Debian) && security=$(mirror_of Debian-Security) || return
	echo "deb $main $1 main"
	echo "deb $security $1-security main"
}

# in_tree ROOT COMMAND...: the mounts and processes of the command end with it.
in_tree() {
	cp --remove-destination /etc/resolv.conf "$1/etc/resolv.conf"
	# shellcheck disable=SC2016
	DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 unshare --mount --pid --fork \
		sh -c 'mount -t proc proc "$1/proc" && exec chroot "$@"' sh "$@"
}

# run_without_services ROOT 'SHELL TEXT'...: afterwards the tree has neither apt's downloads nor its lists.
run_without_services() {
	local root=$1 command
	shift

	printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
	chmod 755 "$root/usr/sbin/policy-rc.d"
	for command in "$@" 'apt-get clean'; do
		in_tree "$root" bash -ec "cd /root; $command"
	done
	rm -rf "$root/usr/sbin/policy-rc.d" "$root"/var/lib/apt/lists/*
}

make_disk() {
	local root=$1 disk=$2

	: >"$root/etc/resolv.conf"
	touch "$root/etc/.updated" "$root/var/.updated" # the first boot need not rebuild any cache
	truncate -s 6G "$disk"
	mke2fs -q -t ext4 -E lazy_itable_init=0,lazy_journal_init=0 -d "$root" "$disk"
}
