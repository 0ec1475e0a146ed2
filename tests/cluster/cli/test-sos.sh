#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=12 cpu=7
#
# sos report collects vxha's state and logs, and neither the data of a volume nor a key.
#
#	a: data/vol1 with a text in it
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES=a
command -v sos >/dev/null || skip "needs sos (make deps)"

in_bundle() {	# in_bundle COMMAND
	on a sh -ec "cd /var/tmp/sosreport-*/; $1"
}

commands_succeed() {
	grep '^vx' "$TREE/packaging/sos-extras" | grep -vx 'vxdctl check' | on a sh -ex >/dev/null
}

setting fencing unsafe-none
lab_start 1 --disks 3 --size 64
check "the node starts" eval 'daemons_start a && on a vxclustadm startnode'
check "a volume, a hook and Corosync's key have a secret" on a sh -ec 'vxdisk setup d1 d2 d3; vxdg -s init data d1=d1 d2=d2 d3=d3
	vxassist -g data make vol1 4m layout=mirror logtype=drl; mkdir -p /etc/vxha/hooks.d
	yes TOP-SECRET | head -c 1M | tee /etc/corosync/authkey /etc/vxha/hooks.d/mail | dd of=/dev/vx/rdsk/data/vol1 conv=notrunc,fsync'
check "the list is in its place" on a install -D -m 644 "$TREE/build/root/etc/sos/extras.d/vxha" /etc/sos/extras.d/vxha
check "each of its commands works" commands_succeed
check "sos makes a report" on a sos report --batch --build --only-plugins sos_extras --tmp-dir /var/tmp
check "it has the records" in_bundle 'grep "^v  *vol1" sos_commands/sos_extras/vxha/vxprint_-ht'
check "... and the logs" in_bundle 'grep vol1 var/log/vxha/vxconfigd.log'
check "... and no secret" in_bundle '! grep -rl TOP-SECRET .'
