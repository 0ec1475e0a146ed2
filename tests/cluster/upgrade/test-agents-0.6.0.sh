#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=150 cpu=70 needs=released-0.6.0
#
# A Pacemaker configuration of release 0.6.0 is upgraded node by node. Pacemaker compares digests that it has made by the old
# metadata, and the new agents meet the old daemons and their files. Each start must be one that a standby or a move has asked for.
#
#	a, b, c with Pacemaker		data, shared, d1: db-vol and db-fs, with every parameter given
#					more, shared, d2: log-vol, with the defaults
#					local, private, d3: vxdg-local and local-fs
# shellcheck disable=SC2016 # the nodes expand these
RELEASE=0.6.0
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/released.sh
. "$TEST_DIR/released.sh"

CLONES='vxclust vxdg-data vxdg-more'
SHARED_SERVICE='db-vol log-vol db-fs'
PRIVATE_SERVICE='vxdg-local local-fs'
has_restarted_dc=''

settle() {
	wait_for 150 "Pacemaker is idle" on "${1:-a}" crm_resource --wait --timeout 10s
}

starts_print() {
	local node

	for node in $NODES; do
		on "$node" sed -n 's/.*Result of start operation for \([a-z-]*\) on \([a-z]\): .*/\1@\2/p' /var/log/syslog
	done | { grep -v '^fence@' || true; } | sort
}

# started [NODE RESOURCES]...: nothing else was started since the last call, and no action has failed.
started() {
	local wanted='' resource

	settle
	while [ $# -gt 0 ]; do
		for resource in $2; do
			wanted+="$resource@$1"$'\n'
		done
		shift 2
	done
	wanted=$(sort <<<"$wanted" | xargs)
	starts_print >"$WORK/starts.now"
	check_is "... which starts ${wanted:-nothing}" "$wanted" "$(comm -13 "$WORK/starts" "$WORK/starts.now" | xargs)"
	mv "$WORK/starts.now" "$WORK/starts"
	check "... and no action has failed" not output_has 'Failed Resource' failed_operations a
}

send() {	# send RESOURCE NODE: a score above the stickiness
	on a cibadmin --modify --allow-create --scope constraints --xml-text "<rsc_location id='$1-node' rsc='$1' node='$2' score='1000'/>"
}

# Pacemaker's own monitors run every two seconds too, but a success leaves no trace to wait for.
monitors_pass() {	# monitors_pass NODE RESOURCES
	local resource

	for resource in $2; do
		on "$1" crm_resource --resource "$resource" --force-check || return 1
	done
}

install() {	# install NODE RESOURCES: those that run there
	check "the new files are installed on $1" install_new "$1"
	check "... and the new agents find their resources running on the old daemons" monitors_pass "$1" "$2"
	started
	check "Pacemaker probes the resources of $1 again" on "$1" crm_resource --refresh --node "$1"
	started
}

# The first DC is stopped instead. Its successor has all nodes write their histories anew.
restart() {	# restart NODE
	local other

	other=$(others_of "$1" | xargs | cut -d ' ' -f 1)
	if [ -z "$has_restarted_dc" ] && [ "$(on a crmadmin --dc_lookup --quiet 2>&1)" = "$1" ]; then
		has_restarted_dc=yes
		inject "Pacemaker stops on $1, which is the DC" lab kill "$1" pacemakerd TERM
		wait_for 150 "... in order" not on "$1" pgrep -x pacemakerd
		settle "$other"
		check "Pacemaker starts there" on "$1" sh -c 'setsid pacemakerd </dev/null >/dev/null 2>&1 &'
	else
		check "node $1 goes to standby" set_standby a "$1" on
		wait_for 150 "... and its daemons end" not on "$1" pgrep -x 'vxiod|vxconfigd|vxclustd'
		settle
		check "node $1 comes back" set_standby a "$1" off
	fi
	wait_for 150 "... and runs the new daemons" runs_build "$NEW_BUILD" "$1"
}

has_data() {	# has_data NODE DIRECTORY
	on "$1" sh -ec "grep -x kept $2/file; touch $2/file"
}

released_need
lab_start 3 --pacemaker --disks 3
story_conf
check "the nodes have the mount points" on_all mkdir -p /var/db /var/home
check "vxclust is configured with all its parameters" on a crm -F configure <<'END'
primitive vxclust ocf:vxha:vxclust params config=/etc/vxha/vxha.conf join_timeout=170 allow_fencing_disabled=false \
	op start timeout=200s op stop timeout=200s op monitor interval=2s timeout=60s
clone vxclust-clone vxclust meta interleave=true
property stonith-enabled=true no-quorum-policy=freeze load-threshold=0%
commit
END
wait_for 150 "all nodes are members" all_members
check "... and run the released program" runs_build "$OLD_BUILD" a
check "the groups get their volumes" on a sh -ec 'vxdisk setup d1 d2 d3; vxdg -s init data d1; vxdg -s init more d2; vxdg init local d3
	vxassist -g data make db 8m exclusive=on; vxassist -g more make log 8m exclusive=on; vxassist -g local make home 8m
	for volume in data/db local/home; do
		mkfs.ext4 -q /dev/vx/dsk/$volume; mount /dev/vx/dsk/$volume /mnt; echo kept >/mnt/file; umount /mnt
	done'
wait_for 60 "the private group is deported" on a vxdg deport local
OPS='op start timeout=120s op stop timeout=120s op monitor interval=2s timeout=60s'
check "the services are configured" on a crm -F configure <<END
primitive vxdg-data ocf:vxha:vxdg params diskgroup=data dgid=$(on a vxdg list | awk '$1 == "data" { print $NF }') activation=sw \
	volumes=db io_test=db deport_on_stop=no start_volumes=yes private=false $OPS
primitive vxdg-more ocf:vxha:vxdg params diskgroup=more $OPS
primitive db-vol ocf:vxha:vxvol params diskgroup=data volume=db require_exclusive=true $OPS
primitive log-vol ocf:vxha:vxvol params diskgroup=more volume=log $OPS
primitive db-fs ocf:heartbeat:Filesystem params device=/dev/vx/dsk/data/db directory=/var/db fstype=ext4 op monitor interval=60s
primitive vxdg-local ocf:vxha:vxdg params diskgroup=local private=1 $OPS
primitive local-fs ocf:heartbeat:Filesystem params device=/dev/vx/dsk/local/home directory=/var/home fstype=ext4 op monitor interval=60s
group groups vxdg-data vxdg-more
clone groups-clone groups meta interleave=true
group db db-vol log-vol db-fs meta resource-stickiness=100
group home vxdg-local local-fs meta resource-stickiness=100
order groups-after-vxclust Mandatory: vxclust-clone groups-clone
colocation groups-with-vxclust inf: groups-clone vxclust-clone
order db-after-groups Mandatory: groups-clone db
colocation db-with-groups inf: db groups-clone
location db-first db 20: a
location db-second db 10: c
location home-node home 1000: a
commit
END
wait_for 150 "both run on a" eval 'has_data a /var/db && has_data a /var/home'
settle
starts_print >"$WORK/starts"
check "the logs show their starts" grep -x db-fs@a "$WORK/starts"

echo "# node c, which has no service"
install c "$CLONES"
restart c
started c "$CLONES"

echo "# node a, which has both"
install a "$CLONES db-vol log-vol vxdg-local"
install b "$CLONES"
check "the private group moves to b" send home b
started b "$PRIVATE_SERVICE"
check "... whose old vxconfigd has imported it for the new agent" runs_build "$OLD_BUILD" b vxconfigd
check "... with its data" has_data b /var/home
restart a
started a "$CLONES" c "$SHARED_SERVICE"

echo "# node b"
check "the private group moves to c" send home c
started c "$PRIVATE_SERVICE"
restart b
started b "$CLONES"
check "a DC was among the nodes that were stopped" test -n "$has_restarted_dc"
protocol_raise a
started

echo "# the parameters that are reloadable"
for edit in 'vxclust join_timeout 3min' 'vxclust allow_fencing_disabled No' 'vxdg-data private 0' 'vxdg-local private True' \
	'db-vol require_exclusive 0' 'log-vol require_exclusive on'; do
	read -r resource parameter value <<<"$edit"
	check "$resource gets $parameter=$value" on a crm_resource --resource "$resource" --set-parameter "$parameter" --parameter-value "$value"
	started
done
check "both services have their data on c" eval 'has_data c /var/db && has_data c /var/home'
check_is "no node was fenced" 0 "$(fenced_sum)"
