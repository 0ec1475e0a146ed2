#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The services of docs/monitoring.md under systemd, with Debian's node_exporter and snmpd as their
# packages set them up. vxstatus and vxdmpadm notice a failed path of real multipath.
#
#	n1 == san1, san2 == d1 d2: the private group local
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"
MIB=.1.3.6.1.4.1.8072.9999.9999.8942

metric() {	# metric REGEX
	output_has "$1" on n1 'exec 3<>/dev/tcp/127.0.0.1/9100; printf "GET /metrics HTTP/1.0\r\n\r\n" >&3; grep ^vxha_ <&3'
}

snmp_shows() {
	output_has "$1" on n1 "snmpwalk -v2c -c watchers -t 10 127.0.0.1 $MIB"
}

vm_start 1 --luns 2 --size 128
package=$(list_packages)
check "the packages install" install_packages "$package" "${package%/*}"/vxha-snmp_*.deb
check "each LUN has a map with two paths" attach_luns
check "the service starts" on n1 "echo 'disks = /dev/disk/by-id/wwn-*' >>/etc/vxha/vxha.conf
	rm -f /etc/corosync/corosync.conf; systemctl start vxha"
check "a private group gets a mirrored volume" on n1 "vxdisksetup -i $(lun 1); vxdisksetup -i $(lun 2)
	vxdg init local d1=$(lun 1) d2=$(lun 2); vxassist -g local make home 8m layout=mirror"
check "a mail command keeps its letters" on n1 'printf "#!/bin/sh\ncat >>/run/letters\n" | install /dev/stdin /usr/local/bin/mail'
check "snmpd is configured" on n1 "printf '%s\n' 'view vxha included $MIB' 'rocommunity watchers 127.0.0.1 -V vxha' \
	>>/etc/snmp/snmpd.conf; systemctl start snmpd prometheus-node-exporter"
check "the services are enabled" on n1 'install -m 755 /etc/vxha/hooks.d/mail.sample /etc/vxha/hooks.d/mail
	systemctl enable --now vxha-notify vxha-metrics.timer vxsnmpd'
wait_for 120 "node_exporter has the health" metric '^vxha_health.* 0$'
wait_for 120 "snmpd has the volume" snmp_shows '"home"'

check "a plex is detached" on n1 vxplex -g local det home-02
wait_for 60 "the timer refreshes the metrics" metric '^vxha_volume_degraded.* 1$'
wait_for 60 "snmpd has the problem" snmp_shows '1 of 2 mirrors'
wait_for 60 "the journal has the event" on n1 'journalctl -u vxha-notify | grep plex.detached'
wait_for 60 "the hook has mailed the remedy" on n1 'grep vxrecover /run/letters'
check "the plex is attached" on n1 vxrecover -g local

check "a storage network fails" vm cut n1 san2
wait_for 300 "vxstatus counts the paths" output_has 'local/d1 has only 1 of 2 paths' on n1 'vxstatus -q || true'
wait_for 60 "vxdmpadm shows a disabled path" output_has DISABLED on n1 vxdmpadm getsubpaths
# Remedy: path.multipath: Repair
check "the network is back" vm heal n1 san2
wait_for 300 "all is well" on n1 vxstatus
expect "vxdmpadm shows four enabled paths" on n1 'test "$(vxdmpadm getsubpaths | grep -c ENABLED)" = 4'
expect "the timer leaves nothing in the journal" not on n1 'journalctl -q -u vxha-metrics.service | grep .'
expect "no unit has failed" not on n1 'systemctl --failed --no-legend | grep vx'
