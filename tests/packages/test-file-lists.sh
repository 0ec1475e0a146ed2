#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Each Debian package and each RPM has exactly the files, modes and links that its make target installs.
# Both builds use the compiler that make was given. The RPM also keeps the flags of the distribution, owns its directories,
# and names the least version of each library.
# test: tier=ci lab=none seconds=76 cpu=25
#
# make deb and make rpm run in a copy of the tree. They pack copies of the programs in build/, and compile nothing.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
# shellcheck source=tests/packages/checks.sh
. tests/packages/checks.sh
unset MAKEFLAGS MFLAGS MAKELEVEL DESTDIR PREFIX SAN FAULTS PROTOCOL_MAX

declare -A TARGETS=([vxha]=install [vxha-links]=install-links [vxha-snmp]=install-snmp [cockpit-vxha]=install-cockpit
	[ansible-collection-vxha]=install-ansible)
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
trap 'exit 130' INT TERM HUP
tree=$work/tree status=0
compiler="$work/compiler -pipe"

# make prefers a GNUmakefile. This one passes each goal to the real Makefile, and declares the programs up to date.
copy_tree() {
	local program options="B=$work/build COMPILE=false"

	mkdir -p "$tree" "$work"/build/{bin,udev,snmp}
	tests/lint/files | tar -cf - -T - | tar -xf - -C "$tree" || return
	for program in build/{bin,udev,snmp}/*; do
		strip -o "$work/$program" "$program" || return
		options+=" --old-file=$work/$program"
	done
	printf '#!/bin/sh\nexec %s "$@"\n' "${CC:-gcc}" | install /dev/stdin "$work/compiler"
	cat >"$tree/GNUmakefile" <<-END
		.PHONY: forward \$(MAKECMDGOALS)
		forward: ; @echo "\$(MAKECMDGOALS): \$\$CC \$\$CFLAGS" >>$work/goals; \$(MAKE) -f Makefile $options \$(MAKECMDGOALS)
		\$(MAKECMDGOALS): forward ; @:
	END
}

# Compressing the packages and splitting off their debug information would only take time.
# As on RHEL 9, only those sections of the spec get the compiler and its flags that call %set_build_flags.
# As in redhat-rpm-config, the flags include annobin and link-time optimization unless the spec turns them off.
make_packages() {
	printf '%s\n' '%_binary_payload w0.ufdio' '%_source_payload w0.ufdio' '%debug_package %{nil}' \
		'%_annotated_build 1' '%_lto_cflags -flto=auto' \
		'%set_build_flags export CC=gcc CFLAGS="-fstack-protector-strong %{?_annotated_build:-fplugin=annobin} %{_lto_cflags}"' >"$work/.rpmmacros"
	HOME=$work DEB_BUILD_OPTIONS=nostrip DPKG_DEB_COMPRESSOR_TYPE=none make -C "$tree" "$1" CC="$compiler"
}

# unpack_deb and unpack_rpm fill $work/FORMAT/PACKAGE, and list the configuration files in $work/FORMAT.conffiles.
unpack_deb() {
	local file root

	for file in "$tree"/build/deb/*/*.deb; do
		root=$work/deb/$(dpkg-deb -f "$file" Package)
		mkdir -p "$root" && dpkg-deb -x "$file" "$root" || return
	done
	dpkg-deb -I "$tree"/build/deb/*/vxha_*.deb conffiles >"$work/deb.conffiles"
}

unpack_rpm() {
	local file root

	for file in "$tree"/build/rpm/*.rpm; do
		[[ $file != *.src.rpm ]] || continue
		root=$work/rpm/$(rpm -qp --queryformat '%{NAME}' "$file")
		mkdir -p "$root" && rpm2archive -n - <"$file" | tar -xpf - -C "$root" || return
	done
	rpm -qp --configfiles "$tree"/build/rpm/vxha-[0-9]*."$(uname -m)".rpm >"$work/rpm.conffiles"
}

has_installed_files() {	# has_installed_files FORMAT PACKAGE
	[ -n "$(list_files "$work/make/$2")" ] &&
		diff -U0 --label "make ${TARGETS[$2]}" --label "$1" <(list_files "$work/make/$2") <(list_files "$work/$1/$2")
}

check_format() {
	local format=$1 package

	check "make $format builds the packages" make_packages "$format" && check "they unpack" "unpack_$format" || return
	check "$format: there is one package for each install target" diff <(ls "$work/make") <(ls "$work/$format") || status=1
	for package in "${!TARGETS[@]}"; do
		check "$format: $package has the files of make ${TARGETS[$package]}" has_installed_files "$format" "$package" || status=1
	done
	check "$format: the files of vxha in /etc are its configuration files" \
		diff <(find "$work/make/vxha/etc" -type f -printf '/etc/%P\n' | sort) <(sort "$work/$format.conffiles")
}

# With another compiler the Makefile would make the programs anew.
each_make_has() {	# each_make_has FORMAT REGEX: the compiler and the flags of each run of make in that build match
	awk -v start="$1:" '$1 ~ /^(deb|rpm):$/ { inside = $1 == start; next } inside' "$work/goals" | tee "$work/$1.goals"
	grep -q '^install:' "$work/$1.goals" && ! grep -v ": $2$" "$work/$1.goals"
}

rpms_own_directories() {
	{
		find "$work"/rpm/*/ -mindepth 1 -type d -printf '/%P\n' | grep -E 'vx|VRTS'
		awk '$1 == "d" { print $2 }' packaging/tmpfiles.conf
	} | { ! grep -vxFf <(rpm -qpl "$tree"/build/rpm/*.{noarch,"$(uname -m)"}.rpm); }
}

rpm_names_versions() {
	local libraries

	libraries=$(rpm -qp --requires "$tree"/build/rpm/*.src.rpm | sed -n 's/^pkgconfig(\(.*\))/\1/p')
	[ -n "$libraries" ] && ! grep -v ' >= ' <<<"$libraries" && pkg-config --print-errors --exists "$libraries"
}

check "the tree and its compiled programs are copied" copy_tree || exit 1
check "this test knows every install target" \
	diff <(printf '%s\n' "${TARGETS[@]}" | sort) <(sed -n 's/^\(install[a-z-]*\):.*/\1/p' Makefile packaging/*.mk | sort -u) || status=1
for package in "${!TARGETS[@]}"; do
	check "make ${TARGETS[$package]} works" make -C "$tree" "${TARGETS[$package]}" DESTDIR="$work/make/$package" || exit 1
done
for format in deb rpm; do
	check "make $format refuses a compiler that writes an RPATH" \
		refuses 'writes an RPATH' make -C "$tree" $format CC="$compiler -Wl,-rpath,$work" || status=1
done
: >"$work/goals"
check_format deb || status=1
check_format rpm || status=1
check "deb: each run of make has the given compiler" each_make_has deb "$compiler .*" || status=1
check "rpm: each run of make has the given compiler, and those flags of the distribution that need no plugin" \
	each_make_has rpm "$compiler -fstack-protector-strong *" || status=1
check "rpm: the packages own the directories of vxha" rpms_own_directories || status=1
check "rpm: each library has a least version, which this machine has" rpm_names_versions || status=1
exit $status
