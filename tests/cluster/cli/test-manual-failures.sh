#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=295 cpu=83
#
# Each failure of docs/failures.md and its two pages is brought about, shows their symptoms, and is repaired by their commands.
# The data that was written first is still there at the end.
# Nodes b and c both rejoin before a fencing fails, so that node a is the senior member and coordinates.
#
#	a (master), b, c with Pacemaker		data: d1 d2 with the mirrors and logs of vol1, and d3
# Rules: R6, V55, V174, D25, D32.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"
DEVICE=/dev/vx/rdsk/data/vol1

# writes NODE: the page's application. It keeps to the first block.
writes() {
	at "$1" "dd if=/dev/urandom of=$DEVICE bs=4k count=1 conv=nocreat,notrunc,fsync"
}

# keeps_writing NODE: until the node is switched off, so that it has a dirty region then.
keeps_writing() {
	writes "$1" && at "$1" "setsid -f sh -c 'while dd if=/dev/urandom of=$DEVICE bs=4k count=1 conv=nocreat,notrunc,fsync
		do sleep 0.5; done' </dev/null >/dev/null 2>&1"
}

# The sum of all but the first MiB, as node $1 reads it.
checksum() {
	lab run "$1" bash -o pipefail -c "dd if=$DEVICE bs=1M skip=1 status=none | md5sum"
}

# snapshot|restore LUN...: the start of the disk, which has its label.
snapshot() {
	at a "for lun in $*; do dd if=/etc/luns/\$lun of=/var/tmp/\$lun bs=1M count=1 iflag=direct; done"
}

restore() {
	at a "for lun in $*; do dd if=/var/tmp/\$lun of=/etc/luns/\$lun bs=1M oflag=direct; done"
}

# master_reattaches yes|no: the symptom of a stale disk can be seen reliably only without the automatic reattach.
master_reattaches() {
	at a "sed -i /^auto_reattach/d /etc/vxha/vxha.conf; echo 'auto_reattach = $1' >>/etc/vxha/vxha.conf; vxconfigd -k" &&
		eventually a 'vxdctl -c mode | grep "enabled: cluster active - MASTER"'
}

page_cluster_start
check "the group and the volume of the page" at a 'vxdisk setup lun1 lun2 lun3
	vxdg -s init data d1=lun1 d2=lun2 d3=lun3
	vxassist -g data make vol1 100m layout=mirror logtype=drl d1 d2'
check "the group is a resource" at a "sh $PAGE_TREE/crm-examples/10-vxclust-demo.pcs.sh data"
check "... and is started" all_joined
check "the volume has data" at b "dd if=/dev/urandom of=$DEVICE bs=1M count=100 iflag=fullblock conv=nocreat,notrunc,fsync"
before=$(checksum a)

page_run docs/failures.md
page_run docs/disk-failures.md
page_run docs/node-failures.md

for node in $PAGE_NODES; do
	check_is "node $node reads the data that was written first" "$before" "$(checksum "$node")"
done
check "the mirrors are in sync" at a 'vxvol -g data verify vol1'
