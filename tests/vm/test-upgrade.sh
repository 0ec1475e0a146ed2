#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The package of release 0.6.0 is upgraded node by node under I/O, as docs/upgrading.md says. All volumes have that
# release's defaults. Afterwards the one with ext4 is exclusive, and the other two are still shared (V238).
#
#	n1 or n2 -- ext4 -- data/own ---+
#	n1, n2 ---- GFS2 -- data/shared +-- LUNs 1 and 2
#	n1, n2 ------------ data/raw ---+
#
# OLD_DEBS names a directory with the released package. Otherwise the test builds it from the repository.
# shellcheck disable=SC2016 # the guests expand these
# shellcheck source=tests/vm/testlib.sh
. "$(dirname "$0")/testlib.sh"

RELEASE_COMMIT=992606f0 DSK=/dev/vx/dsk/data

build_release() {
	local copy=$TREE/build/deb/.release-$RELEASE_COMMIT suite=${VM_SUITE:-bookworm}

	OLD_DEBS=$copy/build/deb/$suite
	[ -d "$copy" ] || { git clone -q --shared "$TREE" "$copy" && git -C "$copy" checkout -q "$RELEASE_COMMIT"; } || return
	[ -d "$OLD_DEBS" ] || make -C "$copy" deb "SUITE=$suite"
}

add_mount() {
	cib_add <<XML
<resources>$(primitive_xml own ocf:heartbeat:Filesystem device=$DSK/own directory=/srv fstype=ext4)</resources>
<constraints>
	<rsc_order id="own-order" first="vxdg-data-clone" then="own"/>
	<rsc_colocation id="own-with" rsc="own" with-rsc="vxdg-data-clone" score="INFINITY"/>
	<rsc_location id="own-prefers" rsc="own" node="n1" score="100"/>
</constraints>
XML
}

has_files() {	# has_files NAME COUNT
	[ "$(wc -l <"$STATE/share/files.$1")" -ge "$2" ]
}

files_advance() {
	retry 600 has_files "$1" $(($(wc -l <"$STATE/share/files.$1") + 3))
}

# load_start NODE ROUND: it writes the raw volume, and makes files in a new directory of the GFS2.
load_start() {
	on "$1" "mkdir /mnt/shared/$1.$2; : >/share/files.$1.$2
		setsid file-load create /mnt/shared/$1.$2 /share/files.$1.$2 >/share/load.$1 2>&1 & echo \$! >/run/load.pid" &&
		writer_start "$1" data raw && files_advance "$1.$2"
}

# It fails if a writer has ended before.
load_stop() {
	on "$1" 'pid=$(cat /run/load.pid); kill $pid; while [ -e /proc/$pid ]; do sleep 0.5; done' && writer_stop "$1" raw
}

# upgrade NODE OTHER OTHER_ROUND
upgrade() {
	echo "# $1 is upgraded"
	check "the package installs on $1" on "$1" 'DEBIAN_FRONTEND=noninteractive apt-get install -qq -y /share/new.deb'
	check "no write of $1 has failed" load_stop "$1"
	check "$1 goes into standby" on "$1" 'crm_standby -v on; crm_resource --wait --timeout 600s'
	wait_for 300 "$2 goes on alone" members_are "$2" "$2"
	check "... in the GFS2" files_advance "$2.$3"
	check "... on the raw volume" writer_advances "$2" raw
	check "... and in the ext4" on "$2" "mountpoint /srv; echo $2 >>/srv/moves; sync /srv/moves"
	check "$1 comes back" on "$1" 'crm_standby -D; crm_resource --wait --timeout 600s'
	RETRY_PAUSE=5 wait_for 900 "both nodes have the GFS2 again" runs_everywhere gfs2-fs
	check "$1 writes again" load_start "$1" new
}

is_exclusive() {
	on n1 vxprint -g data -F %exclusive "$1" | grep -x "$2"
}

[ -n "${OLD_DEBS:-}" ] || build_release || fatal "The package of release 0.6.0 could not be built."
vm_start 2 --luns 2 --size 512
check "the released package installs" install_packages "$OLD_DEBS"/vxha_*.deb
cp "$(list_packages)" "$STATE/share/new.deb"
check "each node has one path to each LUN" login_iscsi 10.91.2.254
check "Corosync is configured" configure_corosync
check "Pacemaker has all nodes" start_pacemaker
check "the power switch is the fence device" add_power_fencing
check "all nodes join" start_vxha
check "a shared group is made" on n1 "vxdisk setup $(lun 1) $(lun 2); vxdg -s init data d1=$(lun 1) d2=$(lun 2)"
check "Pacemaker activates it" manage_group data
check "three volumes are made" eval 'make_volume data own 32m && make_volume data shared 128m && make_volume data raw 16m'
check "two get file systems" on n1 "mkfs.ext4 -q $DSK/own; mkfs.gfs2 -O -K -p lock_dlm -t lab:shared -j 2 -J 8 $DSK/shared"
check "dlm_stonith finds Pacemaker's library" on_all 'cd /usr/lib/x86_64-linux-gnu
	[ -e libstonithd.so.26 ] || ln -s libstonithd.so.56 libstonithd.so.26'
check "Pacemaker gets the ext4" add_mount
check "... and the GFS2" load_example gfs2 "DG=data DEVICE=$DSK/shared DIRECTORY=/mnt/shared"
wait_for 600 "both nodes mount the GFS2" runs_everywhere gfs2-fs
wait_for 300 "n1 mounts the ext4" on n1 mountpoint /srv
check "its volume is not exclusive" is_exclusive own off
check "both nodes write" each_node load_start old

upgrade n1 n2 old
wait_for 300 "the ext4 returns to n1" on n1 mountpoint /srv
wait_for 120 "... which makes its volume exclusive, beside the old master" is_exclusive own on
check "... so the old node cannot mount it" not on n2 mount $DSK/own /srv
upgrade n2 n1 new

echo "# the protocol is raised"
mount_id=$(on n1 findmnt -no ID /srv)
check "vxdctl upgrade succeeds" on n1 vxdctl upgrade
wait_for 120 "vxdctl check lists the other two volumes" output_has 'shared.*raw|raw.*shared' \
	on n2 'vxdctl check --json | jq -c ".findings[]" | grep volumes.sharing'
check "... which are not exclusive" eval 'is_exclusive shared off && is_exclusive raw off'
check "the audit has the change of the first" output_has 'makeexclusive own' on n2 vxdctl audit
check "... which the other node cannot mount" not on n2 mount $DSK/own /srv
check "both nodes go on in the GFS2" eval 'files_advance n1.new && files_advance n2.new'
check "... and on the raw volume" each_node writer_advances raw
check "no write has failed" each_node load_stop
check_is "the ext4 was not mounted anew" "$mount_id" "$(on n1 findmnt -no ID /srv)"
check_is "... and has what both nodes wrote" "n2 n1" "$(on n1 'xargs </srv/moves')"
check "the raw volume has each acknowledged write" writes_intact n2 data raw
check "the GFS2 has each acknowledged file" on n2 'for name in n1.old n2.old n1.new n2.new; do
	file-load verify /mnt/shared/$name /share/files.$name; done'
check "no resource has failed" not output_has 'Failed' on n1 crm_mon -1 --exclude=all --include=failures
check_is "no node was fenced" 0 "$(fence_count)"
