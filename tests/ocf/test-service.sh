#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=33 cpu=5
#
# What vxha.service does with a private group whose disks come many minutes after the boot. The utilities are stand-ins,
# and so is sleep, which counts the service's passes. tests/cluster/config/test-private.sh has the real ones.
set -u
# shellcheck source=tests/ocf/lib.sh
. "$(dirname "$0")/lib.sh"

# run_service IMPORTER: the disks come in pass 160, and the group is enabled 10 passes after its import.
run_service() {
	rm -rf "$work/host"
	mkdir -p "$work/host/bin"
	cat >"$work/host/bin/sleep" <<-'EOF'
		#!/bin/sh
		cd "$VXHA_RUN_DIR" && read -r pass <pass || exit 1
		imported=$(cat imported 2>/dev/null)
		state=disabled
		[ -z "$imported" ] || [ "$pass" -lt $((imported + 10)) ] || state=enabled
		case "${0##*/} $*" in
		'sleep 2')
			echo $((pass + 1)) >pass
			[ "$pass:$IMPORTER" != 159:administrator ] || echo 160 >imported
			[ "$pass" -lt 200 ]
			;;
		'vxdisk -s list')
			[ "$pass" -lt 160 ] ||
				printf '%s\n' "flags: online autoimport${imported:+ imported}" 'dgname: late' 'dgid: 17' 'hostid: a'
			;;
		'vxdg -o autoimport import 17') echo "$pass" >imported ;;
		'vxdg -q list') echo "late $state 17" ;;
		'vxvol -g late startall') [ $state = enabled ] && echo "$pass" >>started ;;
		esac
	EOF
	chmod +x "$work/host/bin/sleep"
	for tool in vxclustadm vxdisk vxdg vxvol; do ln -s sleep "$work/host/bin/$tool"; done
	echo 0 >"$work/host/pass"
	: >"$work/host/started"
	IMPORTER=$1 VXHA_RUN_DIR=$work/host PATH=$work/host/bin:$PATH "$tree/ocf/.vx-service" start
}

starts_its_own_import() {
	run_service service
	equal "the passes that started the volumes" "$(cat "$work/host/started")" 170
}

leaves_another_import() {
	run_service administrator
	equal "the last pass" "$(cat "$work/host/pass")" 201 &&
		equal "the passes that started the volumes" "$(cat "$work/host/started")" ''
}

check "the volumes of a late group start once, when the group is enabled" starts_its_own_import
check "the volumes of a late group that the administrator imported stay as they are" leaves_another_import
finish
