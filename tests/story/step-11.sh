# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# shellcheck disable=SC2034
story_11_title="A disk is pulled for good, and a spare takes over"

disks_of_volume() {
	on a vxprint -g "$GROUP" -ht "$VOLUME" | awk '$1 == "sd" { print $4 }'
}

cable_everywhere() {	# cable_everywhere disk-fail|disk-heal DISK
	local n
	for n in $(nodes_with_disk "$2"); do
		lab "$1" "$n" "$2" >/dev/null
	done
}

is_rebuilt_without() {	# is_rebuilt_without DISK
	local disks
	disks=$(disks_of_volume) && grep -qx "$FOURTH" <<<"$disks" && ! grep -qx "$1" <<<"$disks" &&
		on b vxinfo -g "$GROUP" -r "$VOLUME" | tee /dev/stderr | grep -q " full "
}

story_11() {
	local master pulled
	story_need volume
	master=$(master_node)
	say "Disk $FOURTH becomes a spare. Hot relocation normally waits ten minutes for a disk to come back; here the master waits 3 s."
	on "$master" sh -c "echo 'relocation_delay_s = 3' >>/etc/vxha/vxha.conf"
	typed "$master" "vxconfigd -k"
	story_need group
	typed a "vxdisk setup $FOURTH${LOCAL:+ && vxdisk export $FOURTH}"
	typed a "vxdg -g $GROUP adddisk $FOURTH=$FOURTH"
	typed a "vxedit -g $GROUP set spare=on $FOURTH"
	pulled=$(disks_of_volume | head -n 1)
	writers_start
	await 30 "all six writers have acknowledged writes" writers_acked
	say "All nodes write, and disk $pulled is pulled. From here on nobody types a command that changes anything."
	cable_everywhere disk-fail "$pulled"
	await 30 "the volume is reported as degraded" on b grep "vol=$VOLUME redundancy=degraded" /var/log/vxha/vxconfigd.log
	typed b "vxinfo -g $GROUP -r"
	await 90 "the volume is fully redundant again, on the spare" is_rebuilt_without "$pulled"
	typed b "vxprint -g $GROUP -ht $VOLUME"
	await 15 "all writers make progress" writers_grow a b c
	writers_stop a b c
	prove "no acknowledged write is missing" stamps_good b
	prove "both plexes are equal, byte by byte, on the disks" plexes_equal
	cable_everywhere disk-heal "$pulled"
}
