#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=150 cpu=60
#
# The page on Pacemaker's features is typed as it stands, and an application runs through all of it. A disabled group stays off
# through a standby and an import. Then the example private-service is loaded by pcs and by crmsh, and fails over after a
# cleanup of the fencing history.
#
#	a (master), b, c with Pacemaker		lun1 to lun3: the shared group data	lun4 to lun6: the private group local
# Rules: T45, T46.
# shellcheck disable=SC2016 # the nodes expand these
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"

EXAMPLE=$PAGE_TREE/crm-examples/private-service
ADDRESS=10.77.0.200

# A stop of the file system would kill it.
application_start() {
	at a 'cd /mnt; setsid sleep 3600 & echo $! >/run/application.pid'
}

application_runs() {
	at a 'crm_resource --wait; test "$(readlink "/proc/$(cat /run/application.pid)/cwd")" = /mnt'
}

has_mode() {	# has_mode NODE MODE
	at "$1" "vxdg list data | grep -x 'local-activation: *$2'"
}

serves_on() {	# serves_on NODE
	eventually "$1" "crm_resource --wait --timeout 10s; grep -x kept /mnt/file; ip address show | grep -F $ADDRESS/24"
}

load() {
	at a "cd $EXAMPLE; export DG=local VOLUME=home DIRECTORY=/mnt ADDRESS=$ADDRESS PREFIX_LENGTH=24; $1"
}

page_cluster_start
page_run docs/pacemaker.md

echo "# a disabled group"
check "the service is deleted, and all nodes may run everything" at a 'pcs resource disable web vxdg-data-clone --wait=120
	pcs resource delete web; pcs property set symmetric-cluster=true'
check "c joins" all_joined
check "... and has the group off" has_mode c off
check "the group is imported again" at b 'vxdg deport data; vxdg -s import data'
check "... and is off" has_mode b off
check "its resource is deleted" at a 'pcs resource delete vxdg-data'
for node in a b c; do
	wait_for 30 "... which $node learns when Pacemaker has saved that" not at $node 'grep -x data /run/vxha/managed.groups'
done
check "it is active after an import" at a 'vxdg deport data; vxdg -s import data'
check "... on all nodes" has_mode c shared-write

echo "# a private group with a file system and an address"
check "the group is made" at a 'vxdisk setup lun4 lun5 lun6; vxdg init local d1=lun4 d2=lun5 d3=lun6
	vxassist -g local make home 32m layout=mirror logtype=drl; mkfs.ext4 -q /dev/vx/dsk/local/home
	mount /dev/vx/dsk/local/home /mnt; echo kept >/mnt/file; umount /mnt; vxdg deport local'
check "the service may run only on c" at a 'cibadmin --create --scope constraints --xml-text "<rsc_location id=\"only-c\" rsc-pattern=\"local-service\">
	<rule id=\"not-c\" score=\"-INFINITY\"><expression id=\"other\" attribute=\"#uname\" operation=\"ne\" value=\"c\"/></rule></rsc_location>"'
check "pcs loads the example" load 'sh private-service.pcs.sh'
check "... and it runs" serves_on c
check "it is deleted" at a 'pcs resource disable local-service --wait=120; cibadmin --delete --xml-text "<group id=\"local-service\"/>"'
check "crmsh loads the example" load 'sh ../load-crm.sh private-service.crm'
check "... and it runs" serves_on c
lab autoboot off
check "c loses power" lab crash c
wait_for 90 "... and is fenced" fenced_more_than a c 0
check "the history is cleaned up" at a 'crm_resource --wait; pcs stonith history cleanup'
check "a still knows of the fencing" eventually a 'vxclustadm fenced --json c | grep stored'
check "... also by the node's id" at a 'vxclustadm fenced 3 | grep "no longer in"'
check "the service may run on a" at a 'cibadmin --modify --xml-text "<expression id=\"other\" value=\"a\"/>"'
check "... and runs there" serves_on a
