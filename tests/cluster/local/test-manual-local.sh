#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=25 cpu=8
#
# The manual's page about clusters without a SAN is typed as it stands, on the cluster of its example.
# Rules: V192.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"

lab_start 3 --pacemaker --local-disks 1
for node in $PAGE_NODES; do
	check "node $node has the disk sdb" at "$node" "mkdir /etc/luns; ln -s /dev/vxdisk/${node}1 /etc/luns/sdb
		printf 'disks = /etc/luns/*\ncompat = 2\n' >/etc/vxha/vxha.conf"
done
check "the example is loaded" at a "sh $PAGE_TREE/crm-examples/local-disks/local-disks.pcs.sh"
check "all nodes are members" all_joined
page_run docs/local-disks.md
check_is "vxdctl check finds the hosts in order" "ok" \
	"$(at a 'vxdctl --json check' | jq -r '[.findings[] | select(.id | startswith("hosts.")).status] | unique | join(" ")')"
