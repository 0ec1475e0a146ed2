# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# apt.sh - runs apt on the host for a guest's tree, for mkimage and mkrepo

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
