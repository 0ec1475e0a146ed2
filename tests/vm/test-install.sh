#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# Follows docs/install.md word for word on three clean servers, up to the loss of a node.
#
#	n1, n2, n3 -- san1, san2 -- three data disks, one sbd disk
#
# The test supplies only what the page asks for: names, disks, a watchdog, the package and an apt source.
#
# VM_APT=guest runs the page's apt-get commands in the guests too, which is the default with KVM. Under emulation
# that takes too long. So VM_APT=host runs these commands first, in a chroot, and all three guests boot from its tree.
# That tree also gets the changes of FOR_EMULATION, so it is not quite the stock Debian that a user has.
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

PAGE=$TREE/docs/install.md
export VM_RUN_LIMIT=3600 VM_MEMORY=2048
[ "$VM_ACCEL" = kvm ] || : "${VM_APT:=host}"
PREREQUISITES='--no-install-recommends open-iscsi' # one path is enough here, so the servers need no multipath
FOR_EMULATION=(
	'echo "default_request_timeout = 900" >>/usr/lib/python3/dist-packages/pcs/settings.py'
	'echo PCSD_WORKER_COUNT=1 >>/etc/default/pcsd' # each of the ten workers would load all of pcs
	'rm -f /etc/init.d/*' # each costs "systemctl enable" further reloads of systemd, and all have units
)

# Prints "PROMPT COMMAND" for each command that the page has for the nodes, with the token that it advises for virtual machines.
page_commands() {
	sed -nE -e "/ pcs cluster setup /s/ --enable/ totem token=$VM_TOKEN&/" -e 's/^    (all|n[1-3])# /\1 /p' "$PAGE"
}

# page_output COMMAND: the lines that the page shows below the command.
page_output() {
	COMMAND=$1 awk 'shown && /^    / && !/^    [a-z0-9]+# / { print substr($0, 5); next }
		{ shown = substr($0, index($0, "# ") + 2) == ENVIRON["COMMAND"] }' "$PAGE"
}

provide_packages() {
	local lists

	mapfile -t lists < <(page_commands | grep -oP 'apt-get install \K[^|&;]+')
	mkdir "$STATE/share/"{repo,debs} &&
		list_packages | xargs cp -t "$STATE/share/debs" && cp "$STATE"/share/debs/* "$STATE/share/repo/" &&
		"$VM_DIR/mkrepo" "$CACHE" "$STATE/share/repo" "${lists[@]}" "$PREREQUISITES" &&
		on_all 'cp /share/debs/*.deb /root/; echo "deb [trusted=yes] file:/share/repo ./" >/etc/apt/sources.list
			rm -f /etc/apt/sources.list.d/*' &&
		on_all "apt-get update -qq; apt-get install -qq -y $PREREQUISITES"
}

# Sets 'disk' to an image after the page's apt-get commands. It is kept until they or the packages change.
install_on_host() {
	local apt packages images=$VM_CACHE/$VM_SUITE

	mapfile -t apt < <(page_commands | sed -n 's/^all \(apt-get \)/\1/p')
	apt+=("apt-get install -y $PREREQUISITES" "${FOR_EMULATION[@]}")
	packages=$(SUITE=$VM_SUITE list_packages) && vm image || return
	disk=$images/page-$({ xargs cat <<<"$packages" && echo "${apt[*]}"; } | md5sum | cut -c 1-8).raw
	[ ! -e "$disk" ] || return 0
	find "$images" -maxdepth 1 -name 'page-*.raw' -mmin +240 -delete
	"$VM_DIR/mkdisk" "$images" "$disk" "$(dirname "${packages%%$'\n'*}")" "${apt[@]}"
}

# follow PROMPT COMMAND
follow() {
	if [ "$1" = all ]; then on_all "$2"; else on "$1" "$2"; fi 2>&1 | tee "$STATE/reply"
	return "${PIPESTATUS[0]}"
}

if [ "${VM_APT:-guest}" = host ]; then
	check "the page's apt-get commands succeed in a clean $VM_SUITE" install_on_host
	mapfile -t commands < <(page_commands | grep -v '^all apt-get ')
	vm_start 3 --disk "$disk" --luns 4
	check "the servers have ended their boot" on_all 'systemctl is-system-running --wait || true'
else
	mapfile -t commands < <(page_commands)
	vm_start 3 --clean --luns 4
	check "the servers have no cluster software" on_all '! command -v corosync pacemakerd vxdg'
	check "the servers have the package and an apt source" provide_packages
fi
check "the servers have the shared disks" login_iscsi 10.91.2.254

check "the page has commands" test ${#commands[@]} -gt 10
for line in "${commands[@]}"; do
	prompt=${line%% *} command=${line#* }
	case $command in
	'vxdctl check') # no later command depends on it
		expect "$prompt# $command" follow "$prompt" "$command"
		;;
	*nidmap) # any node may be the master, so the page's output is only an example
		check "$prompt# $command" follow "$prompt" "$command"
		check_is "it lists three members" 3 "$(grep -c Joined "$STATE/reply")"
		;;
	*)
		check "$prompt# $command" follow "$prompt" "$command"
		[ -z "$(page_output "$command")" ] ||
			check_is "it prints what the page shows" "$(page_output "$command")" "$(cat "$STATE/reply")"
		;;
	esac
done

check "n3 was reset" is_off n3
NODES='n1 n2'
wait_for 300 "n1 and n2 are the members" members_are n1 n1 n2
check "n1 writes" on n1 'echo "written on n1" | dd of=/dev/vx/rdsk/data/vol1 bs=4k seek=1 conv=sync,notrunc,fsync'
check "n2 reads it" output_has 'written on n1' on n2 'dd if=/dev/vx/rdsk/data/vol1 bs=4k skip=1 count=1 | head -n 1'
wait_for 600 "the mirrors are in sync" volume_in_sync data vol1
check "the mirrors are equal on the LUNs" plexes_equal data vol1
check "n3 boots" vm on n3
wait_for 900 "n3 joins again by itself" members_are n1 n1 n2 n3
wait_for 600 "n3 reads what n1 wrote meanwhile" output_has 'written on n1' on n3 'dd if=/dev/vx/rdsk/data/vol1 bs=4k skip=1 count=1 | head -n 1'
