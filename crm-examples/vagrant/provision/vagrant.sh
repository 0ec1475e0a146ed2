#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# vagrant.sh NAME MAC=ADDRESS... - gives a Vagrant machine what a real server has before the other scripts run:
# its name, its addresses, the settings, and ssh as root to the other machines
# shellcheck source=crm-examples/vagrant/provision/lib.sh
. "$(dirname "$0")/lib.sh"
name=$1
shift
upload=$(getent passwd "${SUDO_USER:-vagrant}" | cut -d: -f6)/vxha-lab

set_name() {
	local entry
	write_file /etc/hostname <<<"$name"
	hostname "$name"
	{
		is_local || echo "$QNETD san"
		for entry in $NODES; do echo "${entry#*=} ${entry%=*}"; done
	} | write_block /etc/hosts
}

set_addresses() {
	local entry changed=
	for entry in "$@"; do
		if update_file "/etc/systemd/network/05-vxha-${entry#*=}.network" <<-EOF; then changed=yes; fi
			[Match]
			MACAddress=${entry%=*}

			[Network]
			Address=${entry#*=}/24
			LinkLocalAddressing=no
		EOF
	done
	enable_units systemd-networkd.service
	[ -z "$changed" ] || systemctl restart systemd-networkd
}

# All machines share one key, which the Vagrantfile has made for this lab. A machine that is made anew has another
# host key, and only the lab's machines are on these addresses, so host keys are not checked.
allow_ssh() {
	install -d -m 700 /root/.ssh
	write_file /root/.ssh/id_ecdsa 600 <"$upload/id_ecdsa"
	[ -e /root/.ssh/authorized_keys ] || touch /root/.ssh/authorized_keys
	ssh-keygen -y -f /root/.ssh/id_ecdsa | write_block /root/.ssh/authorized_keys
	write_file /root/.ssh/config <<-EOF
		Host san $QNETD ${NODE_NAMES[*]} ${NODE_ADDRESSES[*]}
		StrictHostKeyChecking no
		UserKnownHostsFile /dev/null
		LogLevel ERROR
	EOF
}

write_file "$SETTINGS" <"$upload/vxha-lab.conf"
read_settings
set_name
set_addresses "$@"
allow_ssh
rm -r "$upload"
