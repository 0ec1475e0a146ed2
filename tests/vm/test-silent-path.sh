#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# An iSCSI path goes silent under writes (V172). With the defaults that costs a mirror, and vxdctl check warns of it. With each of the
# recommended settings it costs none. The two mirrors of each volume use different paths, so only one of them waits.
#
#	n1 -- san1 -- LUN 1, LUN 3        data/vol1, shared, on LUNs 1 and 2
#	   \- san2 -- LUN 2, LUN 4        own/vol2, private, on LUNs 3 and 4
# shellcheck disable=SC2016 # the guest expands these
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
# shellcheck source=tests/vm/lib/alone.sh
. "$VM_DIR/lib/alone.sh"

VOLUMES=(data/vol1 own/vol2)

finding_is() {
	on n1 'vxdctl --json check || true' | jq -e --arg status "$1" '.. | objects | select(.id == "disks.failover") | select(.status == $status)'
}

detach_count() {
	on n1 'grep -c " is detached" /var/log/vxha/vxconfigd.log || true'
}

all_paths_are_active() {
	[ "$(on n1 "multipathd show paths raw format '%t %T'" | grep -c '^active ready')" = $((2 * LUNS)) ]
}

has_failed_path() {
	on n1 "multipathd show paths raw format '%t'" | grep failed
}

# use_path LUN ADDRESS: each path is a group of its own, in the order of the slaves of the map's table.
use_path() {
	on n1 "map=\$(cat /sys/block/\$(basename \$(realpath $(lun "$1")))/dm/name) group=1
		for number in \$(dmsetup table \$map | grep -oE '[0-9]+:[0-9]+'); do
			if grep -qxF $2 /sys/dev/block/\$number/device/../../connection*/iscsi_connection/*/persistent_address; then
				dmsetup message \$map 0 switch_group \$group; exit
			fi
			group=\$((group + 1))
		done; exit 1"
}

use_different_paths() {
	use_path 1 10.91.2.254 && use_path 2 10.91.3.254 && use_path 3 10.91.2.254 && use_path 4 10.91.3.254
}

start_volumes() {
	alone_start && alone_activate data vol1 && retry 120 on n1 test -b /dev/vx/dsk/own/vol2
}

# silence_path: sets detached to the number of plexes that it has cost.
silence_path() {
	local volume before

	before=$(detach_count)
	wait_for 120 "all paths are active" all_paths_are_active
	check "the mirrors use different paths" use_different_paths
	for volume in "${VOLUMES[@]}"; do
		rm -f "$STATE/share/${volume#*/}".n1.*
		check "n1 writes to $volume" writer_start n1 "${volume%/*}" "${volume#*/}"
	done
	vm cut n1 san1
	wait_for 120 "multipath fails the path" has_failed_path
	for volume in "${VOLUMES[@]}"; do
		check "the writes to $volume go on" writer_advances n1 "${volume#*/}"
	done
	vm heal n1 san1
	for volume in "${VOLUMES[@]}"; do
		check "... without an error" writer_stop n1 "${volume#*/}"
		note "$volume: $(writer_summary n1 "${volume#*/}")"
		wait_for 300 "$volume has both mirrors" volume_in_sync "${volume%/*}" "${volume#*/}"
		check "... and each write" writes_intact n1 "${volume%/*}" "${volume#*/}"
		check "... on both LUNs" plexes_equal "${volume%/*}" "${volume#*/}"
	done
	detached=$(($(detach_count) - before))
}

vm_start 1 --luns 4
check "the packages install" install_packages
check "each LUN has a map with two paths" attach_luns
check "Corosync is configured" configure_corosync
check "vxha is configured" on n1 'systemctl start corosync
	printf "compat = 2\nfencing = unsafe-none\ndisks = /dev/disk/by-id/wwn-*\n" >/etc/vxha/vxha.conf'
check "vxha starts" alone_start
check "the volumes are made" on n1 "vxdisk setup $(lun 1) $(lun 2) $(lun 3) $(lun 4)
	vxdg -s init data d1=$(lun 1) d2=$(lun 2) newvolumes=shared; vxdg init own d3=$(lun 3) d4=$(lun 4)
	vxassist -g data make vol1 32m layout=mirror; vxassist -g own make vol2 32m layout=mirror"
check "... and have their devices" start_volumes

echo "# the defaults"
expect "vxdctl check warns" finding_is warning
silence_path
note "the defaults have cost $detached plexes"

echo "# a longer limit"
check "vxha stops" alone_stop
check "mirror_timeout_s is 20" on n1 'echo "mirror_timeout_s = 20" >>/etc/vxha/vxha.conf'
check "vxha starts" start_volumes
expect "vxdctl check is content" finding_is ok
silence_path
expect "no plex was detached" test "$detached" = 0

echo "# shorter time-outs"
check "vxha stops" alone_stop
check "iSCSI and multipath get the short time-outs" on n1 'sed -i /^mirror_timeout_s/d /etc/vxha/vxha.conf
	systemctl stop multipathd.socket multipathd; until multipath -F; do sleep 2; done; iscsiadm -m node --logout; udevadm settle
	iscsiadm -m node -o update -n "node.conn[0].timeo.noop_out_interval" -v 2 -n "node.conn[0].timeo.noop_out_timeout" -v 2
	sed -i "s/^}/\tfast_io_fail_tmo 2\n}/" /etc/multipath.conf; iscsiadm -m node --login; udevadm settle'
check "the maps are back" start_multipath
check "vxha starts" start_volumes
expect "vxdctl check is content" finding_is ok
silence_path
expect "no plex was detached" test "$detached" = 0
