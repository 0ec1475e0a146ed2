# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# node-vxha.sh - the part of node.sh that installs vxha's package
#
# A package in DEBS/SUITE is taken as it is. Without one the first node builds it from the tree, and the others copy it.

CACHE=/var/cache/vxha-lab

# Prints the package with the highest version in a directory, or nothing.
newest_package() { compgen -G "$1/vxha_*_$(dpkg --print-architecture).deb" | sort -V | tail -n 1 || true; }

archive_tree() {
	tar -C "$TREE" -c --sort=name --mtime=@0 --owner=0 --group=0 --exclude=.git --exclude=.vagrant \
		--exclude=./build --exclude='./build-*' .
}

# Builds in a copy of the tree, unless the tree is as it was at the last build. The compiler comes from the Debian mirror.
build_package() {
	local checksum dependencies
	checksum=$(archive_tree | sha256sum)
	[ "$checksum" != "$(cat $CACHE/built 2>/dev/null)" ] || return 0
	say "$DEBS/$SUITE has no package of vxha. Building one from $TREE."
	rm -rf $CACHE/tree $CACHE/deb $CACHE/built
	mkdir -p $CACHE/tree $CACHE/deb
	archive_tree | tar -C $CACHE/tree -x --touch
	mapfile -t dependencies < <("$TREE/packaging/build-dependencies")
	install_packages "${dependencies[@]}"
	[ -x $CACHE/gcc/bin/gcc ] || { rm -rf $CACHE/gcc && "$TREE/packaging/get-gcc" $CACHE/gcc; }
	make -C $CACHE/tree -j"$(nproc)" CC=$CACHE/gcc/bin/gcc deb >$CACHE/build.log 2>&1 ||
		die "make deb has failed. The end of $CACHE/build.log: $(tail -n 20 $CACHE/build.log)"
	cp "$CACHE/tree/build/deb/$SUITE"/vxha_*.deb $CACHE/deb/
	echo "$checksum" >$CACHE/built
}

copy_package() {
	rm -rf $CACHE/deb
	on "${NODE_ADDRESSES[0]}" tar -C $CACHE -c deb | tar -C $CACHE -x ||
		die "cannot copy vxha's package from ${NODE_NAMES[0]}. Run node.sh there first."
}

install_vxha() {
	local package checksum dependencies
	mkdir -p $CACHE
	package=$(newest_package "$DEBS/$SUITE")
	if [ -z "$package" ]; then
		if [ "$NODE_INDEX" = 0 ]; then build_package; else copy_package; fi
		package=$(newest_package $CACHE/deb)
	fi

	# Two builds of a changed tree can have the same version, so the checksum tells whether this one is installed.
	checksum=$(sha256sum <"$package")
	if [ "$checksum" != "$(cat $CACHE/installed 2>/dev/null)" ] || ! command -v vxdg >/dev/null; then
		mapfile -t dependencies < <(dpkg-deb -f "$package" Depends | tr , '\n' | awk '{ sub(/:.*/, "", $1); print $1 }')
		install_packages "${dependencies[@]}"
		dpkg --force-confold --install "$package" || apt_get --fix-broken --no-remove install
		echo "$checksum" >$CACHE/installed
	fi
	if is_local; then
		write_block /etc/vxha/vxha.conf <<<"disks = $LOCAL_DISKS/*"
		return
	fi
	# iSCSI and multipath need 10 + 5 * SLOW seconds to leave a silent path.
	write_block /etc/vxha/vxha.conf <<<"disks = ${DISK_NAMES[*]/#//dev/mapper/}
mirror_timeout_s = $((15 + 5 * SLOW))"
}
