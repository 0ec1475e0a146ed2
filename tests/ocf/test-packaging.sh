#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=20 cpu=6
#
# test-packaging.sh - the sample of vxha.conf names every key with its default, and nothing else; what is installed;
# the links at the paths of VxVM; what the shell's completion offers
# shellcheck disable=SC2317 # functions are called by check
set -u
# shellcheck source=tests/ocf/lib.sh
. "${0%/*}/lib.sh"

# Only an upgrade needs the key compat.
sample_is_complete() {
	sed -n 's/^#\([a-z_]* = .*\)/\1/p' "$tree/packaging/vxha.conf" | sort >"$work/sample"
	sed -n 's/^	X(\([a-z_]*\), "\([^"]*\)".*/\1 = \2/p' "$tree/base/conf/conf.h" | grep -v '^compat ' | sort >"$work/code"
	[ -s "$work/code" ] && diff "$work/code" "$work/sample"
}

sets_nothing() {
	! grep -v '^#' "$tree/packaging/vxha.conf" | grep .
}

# Every file that a user has to find is there, and nothing is offered that is not.
installs() {
	make -s -C "$tree" install DESTDIR="$work/root" PREFIX=/usr >/dev/null || return
	cd "$work/root/usr" || return
	for program in sbin/*; do
		[ -e "share/man/man8/${program#sbin/}.8" ] || { echo "$program has no manual page"; return 1; }
	done
	for agent in lib/ocf/resource.d/vxha/*; do
		[ -e "share/man/man7/ocf_vxha_${agent##*/}.7" ] || { echo "$agent has no manual page"; return 1; }
	done
	[ -e share/man/man5/vxha.conf.5 ] && [ -e ../etc/vxha/vxha.conf ] || return
	for link in share/bash-completion/completions/*; do
		[ -e "$link" ] || { echo "$link leads to nothing"; return 1; }
		[ "${link##*/}" = vxha ] || [ -x "sbin/${link##*/}" ] || { echo "$link is of no program"; return 1; }
	done
}

# It uses what installs() has left. A pkg-config that knows no net-snmp would give the empty SNMP_LIBS.
snmp_is_apart() {
	equal "files of vxha-snmp" "$(find "$work/root" -name 'vxsnmpd*' -o -name 'VXHA-MIB*')" '' || return
	make -n -B -C "$tree" programs install SNMP_LIBS= >"$work/commands" && ! grep -E 'agentx|netsnmp' "$work/commands"
}

# It uses what installs() has left.
examples_are_installed() {
	diff -r -x vagrant "$tree/crm-examples" "$work/root/usr/share/doc/vxha/examples" &&
		mkdir -p "$work/copy/usr/share" && cp -a "$work/root/usr/share/doc" "$work/copy/usr/share/" &&
		make -s -C "$tree" uninstall DESTDIR="$work/copy" PREFIX=/usr &&
		equal "left by uninstall" "$(find "$work/copy/usr/share/doc" -mindepth 1)" ''
}

links_make() {	# links_make TARGET ROOT
	make -s -C "$tree" "$1" DESTDIR="$2" PREFIX=/usr
}

# It uses what installs() has left.
links() {
	links_make install-links "$work/root" && links_make install-links "$work/root" || return
	for directory in etc/vx/bin opt/VRTS/bin; do
		for program in "$work"/root/usr/sbin/*; do
			tool=${program##*/}
			case $tool in vxclustd | vxiod) continue ;; esac
			equal "$directory/$tool" "$(readlink "$work/root/$directory/$tool")" "/usr/sbin/$tool" || return
		done
	done
	touch "$work/root/opt/VRTS/bin/hastatus"
	links_make uninstall-links "$work/root" || return
	equal left "$(cd "$work/root" && find etc opt -path 'etc/vx' -o -path 'opt/VRTS/bin/*')" opt/VRTS/bin/hastatus
}

# links_refuse PATH COMMAND: the command makes a trace of VxVM at that path. Both targets then change nothing.
links_refuse() {
	root=$(mktemp -d "$work/vxvm.XXXXXX") && mkdir -p "$root${1%/*}" && $2 "$root$1" || return
	before=$(find "$root" -printf '%p %i %l\n')
	for target in install-links uninstall-links; do
		! links_make "$target" "$root" 2>"$work/refusal" && grep -F "$1 " "$work/refusal" || return
	done
	equal files "$(find "$root" -printf '%p %i %l\n')" "$before"
}

links_spare_vxvm() {
	links_refuse /etc/vx/bin/vxdisksetup touch &&
		links_refuse /etc/vx/bin 'ln -s /usr/lib/vxvm/bin' &&
		links_refuse /opt/VRTS/bin/vxprint 'ln -s /opt/VRTSvxvm/bin/vxprint' &&
		links_refuse /usr/lib/vxvm/bin/vxdisksetup touch
}

# offered TOOL WORD...: what completion offers for the last word, which may be empty
offered() {
	PATH=$tree/build/bin:$clean_path bash -c '
		. "$0"
		COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
		_vxha "$1" 2>/dev/null
		printf "%s\n" "${COMPREPLY[@]}"' "$tree/packaging/bash-completion/vxha" "$@" | sort
}

# Operations first, then options after a dash: all of them, and those only.
completion() {
	for program in "$tree"/build/bin/*; do
		tool=${program##*/}
		case $tool in vxclustd | vxconfigd | vxiod) continue ;; esac
		equal "$tool -" "$(offered "$tool" -)" "$("$program" --list-words | sed -n 's/^option //p' | sort)" || return
		verbs=$("$program" --list-words | sed -n 's/^verb //p' | sort)
		[ -z "$verbs" ] || equal "$tool" "$(offered "$tool" "")" "$verbs" || return
		PATH=$clean_path bash -c '. "$0" && complete -p "$1" >/dev/null' \
			"$tree/packaging/bash-completion/vxha" "$tool" || return
	done
	equal vxdisksetup "$(offered vxdisksetup -i f)" format= || return
	equal attributes "$(offered vxdg set "" | tr '\n' ' ')" "activation= cds= coordinator= dgfailpolicy= diskdetpolicy= fss= ioship= newvolumes= siteconsistent= "
}

check "vxha.conf: the sample has all keys with their defaults" sample_is_complete
check "vxha.conf: the sample sets nothing" sets_nothing
check "what is installed has its manual page and completion" installs
check "the examples are installed, and uninstalled" examples_are_installed
check "the main package is built and installed without net-snmp" snmp_is_apart
check "the paths of VxVM get links, and lose only those" links
check "the links do not replace a real VxVM" links_spare_vxvm
check "completion offers what the programs know" completion
finish
