# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Backups of snapshots of the group data in /var/tmp of node b, as docs/backups.md makes them.

uri() {
	echo "nbd+unix:///data/$1?socket=/run/vxha/nbd.sock"
}

increment_make() {	# increment_make IMAGE SNAPSHOT BASE [FILTER of the list of reads]
	# shellcheck disable=SC2016 # the node expands it
	on b sh -ec 'cd /var/tmp
		nbdinfo --map="qemu:dirty-bitmap:$3" "$2" >changes
		qemu-img create -q -f qcow2 -F raw -b "$2" "$1.qcow2"
		awk "$5" changes | $4 >reads
		qemu-io -C -f qcow2 "$1.qcow2" <reads >/dev/null
		qemu-img rebase -u -f qcow2 -F qcow2 -b "$3.qcow2" "$1.qcow2"' - "$1" "$(uri "$2")" "$3" "${4:-cat}" \
		'$3 == 1 { for (; $2 > 0; $2 -= n) { n = $2 < 2^22 ? $2 : 2^22; printf "read -q %.0f %d\n", $1, n; $1 += n } }'
}

backup_equals() {	# backup_equals SNAPSHOT: the image of that name has its data
	on b qemu-img compare -F raw "/var/tmp/$1.qcow2" "$(uri "$1")"
}
