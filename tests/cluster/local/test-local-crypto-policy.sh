#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=30 cpu=8
#
# V199: two nodes whose crypto policies have no common curve name that cause. They connect once they have a large one.
LOCAL=1
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES='a b'

forbid() {	# forbid NODE CURVE...
	{ echo '[overrides]'; printf 'tls-disabled-group = GROUP-%s\n' "${@:2}"; } | on "$1" install -D -m 644 /dev/stdin /etc/gnutls/config
}

says() {	# says NODE COMMAND REGEX
	output_has "$3" on "$1" sh -c "$2 || true"
}

lab_start 2 --pacemaker --local-disks 1 --encrypt
check "node a allows only large curves" forbid a X25519 X448 SECP256R1
check "... and node b only small ones" forbid b SECP384R1 SECP521R1
story_need cluster
check "a exports its disk" disks_set_up a1
wait_for 30 "vxstatus names the cause" says b vxstatus 'Node a .* cannot agree on TLS'
check "... and the crypto policy" says b vxstatus 'Give both a crypto policy'
check "the log has the reason" says a 'cat /var/log/vxha/vxiod.log' 'GnuTLS says: No common key share'
check "... and does not blame the key" not says a 'cat /var/log/vxha/vxiod.log' "Corosync's key"
# Remedy: data_link_explain: Give both a crypto policy
check "b gets a's policy" forbid b X25519 X448 SECP256R1
inject "... and goes into standby" on a crm_standby --node b --update on
wait_for 90 "... which ends its vxiod" not on b pgrep -x vxiod
check "it comes back" on a crm_standby --node b --delete
wait_for 120 "a group is made on the link" on b vxdg -s -o fss init "$GROUP" a1=a_a1
check "... which is encrypted" says b 'vxdctl check' '^ok +hosts.connect .*with TLS'
