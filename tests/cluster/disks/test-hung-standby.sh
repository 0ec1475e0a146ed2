#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=45 cpu=22
#
# A node goes into standby while one of its writes hangs. Its service moves, and no node is fenced. The node stays a member
# until the disk has answered, because the write may still land on the detached plex.
# Rules: V54, R32, R35.
#
#	vol1: d1 d2, exclusive, with the file system of a service that begins on c
#	c, a slave, reaches d2 by a path that can hang
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

DIRECTORY=/run/service

service_configure() {
	on a crm configure load update - <<-CRM
		primitive service-vol ocf:vxha:vxvol params diskgroup=$GROUP volume=$VOLUME \
			op start timeout=120s op stop timeout=120s op monitor interval=20s timeout=30s
		primitive service-fs ocf:heartbeat:Filesystem params device=/dev/vx/dsk/$GROUP/$VOLUME directory=$DIRECTORY fstype=ext4 \
			op start timeout=120s op stop timeout=120s op monitor interval=20s timeout=40s
		group service service-vol service-fs meta resource-stickiness=1000
		order service-after-vxdg Mandatory: vxdg-$GROUP-clone service
		colocation service-with-vxdg inf: service vxdg-$GROUP-clone
		location service-on-c service 20: c
		location service-on-b service 10: b
	CRM
}

service_writes() {	# service_writes NODE FILE
	on "$1" timeout 60 sh -ec "mountpoint $DIRECTORY; seq 100000 >$DIRECTORY/$2; sync $DIRECTORY/$2"
}

service_reads() {	# service_reads NODE FILE...
	local file
	for file in "${@:2}"; do
		on "$1" sh -c "seq 100000 | cmp - $DIRECTORY/$file" || return 1
	done
}

vxclust_runs_on() {	# vxclust_runs_on "NODE...": as Pacemaker sees it when it has nothing left to do
	controller_is_idle a &&
		[ "$(on a crm_resource --resource vxclust-clone --locate --quiet | tee /dev/stderr | sort | xargs)" = "$1" ]
}

stop_is_pending() {
	on c test -e /run/vxha/stop-pending
}

check_plex_is_protected() {
	check "c is still a member" is_member c
	check "... and refuses the attach of the plex" fails_with "refused by node c" a vxplex -g "$GROUP" att "$VOLUME" "$VOLUME-02"
	check "... and the reuse of its space" fails_with "node c.*has not answered" a vxplex -g "$GROUP" -o rm dis "$VOLUME-02"
	check "the plex is still detached" plex_is_detached "$VOLUME-02"
	check_is "no node was fenced" "$fences" "$(fenced_sum)"
}

lab_start 3 --pacemaker --disks 3 --size 256
check "node c has a path to d2 that can hang" on c "$TREE/build/tests/hangdisk" /dev/vxdisk/d2
setting mirror_timeout_s 3 # the test need not wait the shipped ten seconds for the detach
story_need group
check "the volume is made" on a vxassist -g "$GROUP" make "$VOLUME" 32m layout=mirror logtype=drl init=active exclusive=on d1 d2
wait_for 30 "c has its block device" on c test -b "/dev/vx/dsk/$GROUP/$VOLUME"
wait_for 30 "it gets a file system" on c mkfs.ext4 -qF -E nodiscard "/dev/vx/dsk/$GROUP/$VOLUME"
check "Pacemaker manages the group" load_example crm shared-group DG="$GROUP"
wait_for 60 "... on all nodes" resources_started a
check "... and a service" service_configure
wait_for 60 "the service runs on c" service_writes c before
fences=$(fenced_sum)

echo "# a standby while a write hangs"
inject "the path hangs at the next write" lab kill c hangdisk USR1
check "the service writes all the same" service_writes c during
wait_for 30 "the plex is detached" plex_is_detached "$VOLUME-02"
inject_now "c goes into standby" set_standby a c on
wait_for 60 "the service runs on b" service_writes b moved
check "... with the data of c" service_reads b before during
wait_for 60 "Pacemaker has stopped everything on c" vxclust_runs_on "a b"
check "the stop goes on in the background" stop_is_pending
check_plex_is_protected

echo "# the standby is taken back"
check "c comes back" set_standby a c off
wait_for 60 "Pacemaker has started it" vxclust_runs_on "a b c"
wait_for 30 "c has the device again" device_there c
check "the stop has ended" not stop_is_pending
check "maystop says no" fails_with V-80-2-2026 c vxclustadm maystop
check "... and names the volume" fails_with "$GROUP/$VOLUME" c vxclustadm maystop
check "stopnode waits, and names it too" fails_with "$GROUP/$VOLUME" c vxclustadm stopnode --timeout 1
check "the other nodes may stop" on b vxclustadm maystop
check_plex_is_protected

echo "# a standby that holds up nothing; then the disk answers"
inject_now "c goes into standby" set_standby a c on
wait_for 60 "its stop gives way all the same" vxclust_runs_on "a b"
check_plex_is_protected
check "the service writes" service_writes b later
check "the path answers again, and the write lands" lab cont c hangdisk
wait_for 60 "c leaves" not is_member c
wait_for 60 "... and finishes its stop" not stop_is_pending
check "... which ends its vxiod" not on c pidof vxiod
wait_for 90 "the master reattaches the plex" plex_state_is "$VOLUME-02" ENABLED ACTIVE
check "c comes back" set_standby a c off
wait_for 90 "all nodes serve the volume" all_nodes_serve
check "no data is missing" service_reads b before during moved later
check "the service is stopped" set_target_role a service Stopped
wait_for 60 "... and has unmounted the volume" not on b mountpoint "$DIRECTORY"
barrier
check "both plexes are equal on the disks" plexes_equal
check "no start or stop has failed" not output_has '_(start|stop)_0| (start|stop) on ' failed_operations a
check_is "no node was fenced" "$fences" "$(fenced_sum)"

echo "# a private group, which cannot be deported while a write hangs"
check "Pacemaker lets the group go" on a pcs resource disable "vxdg-$GROUP-clone" --wait=60
check "c imports it as a private group" on c sh -ec "vxdg deport $GROUP; vxdg import $GROUP; vxvol -g $GROUP startall || true"
wait_for 30 "... and has the device" device_there c
check "c may stop" on c vxclustadm maystop
inject "the path hangs at the next write" lab kill c hangdisk USR1
check "a write ends all the same" on c dd if=/dev/zero of="/dev/vx/rdsk/$GROUP/$VOLUME" bs=4k count=1 conv=notrunc,nocreat
check "maystop says no, and names the volume" fails_with "$GROUP/$VOLUME" c vxclustadm maystop
check "the path answers again" lab cont c hangdisk
wait_for 30 "c may stop again" on c vxclustadm maystop
