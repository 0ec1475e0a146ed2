# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# node-disks.sh - the part of node.sh that gives each disk its name: a multipath map in /dev/mapper, or a link

# Prints NAME=WWID of each disk that this node uses.
used_disks() {
	echo "$DISKS"
	[ "$FENCE" != sbd ] || echo "sbd=$SBD_DISK"
}

# A disk without a path holds its I/O for four checks, 20 s. Then the I/O fails, and vxha goes on with the other mirror.
multipath_settings() {
	local entry
	# The mpathpersist of Debian 12 does not find a key in the section "multipaths", and then cannot fence.
	[ "$FENCE" != scsi ] || printf 'defaults {\n\treservation_key 0x%s\n}\n' "$(reservation_key "$NODE_INDEX")"
	echo 'multipaths {'
	for entry in $(used_disks); do
		printf '\tmultipath {\n\t\twwid %s\n\t\talias %s\n' "${entry#*=}" "${entry%=*}"
		if [ "$FENCE" = scsi ]; then # A queued write of a fenced node could land late.
			printf '\t\tno_path_retry fail\n'
		else
			printf '\t\tno_path_retry 4\n'
		fi
		printf '\t}\n'
	done
	echo '}'
}

configure_multipath() {
	local entry changed=
	if update_file /etc/multipath/conf.d/vxha-lab.conf <<<"$(multipath_settings)"; then changed=yes; fi
	for entry in $(used_disks); do
		grep -qsF "/${entry#*=}/" /etc/multipath/wwids || echo "/${entry#*=}/" >>/etc/multipath/wwids
	done
	enable_units multipathd.service
	if [ -n "$changed" ]; then systemctl reload-or-restart multipathd; else systemctl start multipathd; fi
}

set_initiator_name() {
	local line=InitiatorName=${TARGET%:*}:${NODE_NAMES[NODE_INDEX]} file=/etc/iscsi/initiatorname.iscsi
	! grep -qsxF "$line" $file || return 0
	! iscsiadm -m session >/dev/null 2>&1 ||
		die "this machine has iSCSI sessions under another initiator name. Attach the disks yourself, and leave PORTALS empty."
	write_file $file 600 <<<"$line"
	systemctl try-restart iscsid
}

# At boot the initiator keeps trying for some minutes, in case the storage server starts later than the node.
log_in() {
	local record=(iscsiadm -m node -T "$TARGET" -p "$1:3260")
	! grep -qsxF "$1" /sys/class/iscsi_connection/*/persistent_address || return 0
	"${record[@]}" >/dev/null 2>&1 || "${record[@]}" -o new
	"${record[@]}" -o update -n node.startup -v automatic -n node.session.initial_login_retry_max -v 20 \
		-n 'node.conn[0].timeo.noop_out_timeout' -v $((5 * SLOW))
	"${record[@]}" --login || die "cannot log in to $TARGET at $1. Run san.sh on the storage server first."
}

link_local_disks() {
	local entry link
	mkdir -p "$LOCAL_DISKS"
	for entry in $DISKS; do
		link=$LOCAL_DISKS/${entry%=*}
		wait_for 60 "the disk ${entry#*=}" test -b "${entry#*=}"
		[ "$(readlink "$link")" = "${entry#*=}" ] || ln -sfn "${entry#*=}" "$link"
	done
}

attach_shared_disks() {
	local entry
	configure_multipath
	if [ -n "$PORTALS" ]; then
		set_initiator_name
		enable_units iscsid.service open-iscsi.service
		for entry in $PORTALS; do log_in "$entry"; done
		# This unit logs out at shutdown, which it only does if it was started.
		systemctl start open-iscsi
	fi
	for entry in $(used_disks); do
		wait_for 60 "the multipath map ${entry%=*} of the disk ${entry#*=}" test -b "/dev/mapper/${entry%=*}"
	done
}
