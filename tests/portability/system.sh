# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # the scripts that source this file use its variables
#
# system.sh - reads the table of systems. The scripts that source it run in the top directory.

HERE=tests/portability

system_names() {
	awk '/^[a-z]/ { print $1 }' $HERE/systems
}

system_read() {	# system_read NAME: sets a variable for each column, and the directory of the build
	if ! read -r system compiler root protobuf emulator < <(awk -v name="$1" '$1 == name' $HERE/systems); then
		echo "$1 is no system: choose one of $(system_names | xargs)" >&2
		exit 2
	fi
	build_dir=build/systems/$system
}

system_skip_unless_possible() {
	if [ "$(uname -m)" != x86_64 ]; then
		echo "skip - the tools for $system run on x86-64"
		exit 77
	elif [[ $compiler == *=* ]] && ! command -v micromamba >/dev/null; then
		echo "skip - $system needs packages of conda-forge, and micromamba is not installed"
		exit 77
	fi
}

# Prints the directory of a root SUITE:ARCHITECTURE.
system_fetch_debian_root() {
	local suite=${root%:*}

	[ "$suite" != host ] || suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
	# shellcheck disable=SC2046 # a list of names
	$HERE/fetch debian "$suite" "${root#*:}" $(packaging/build-dependencies | grep -e '-dev$' | grep -v snmp) check libc6-dev
}
