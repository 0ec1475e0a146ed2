#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=150 cpu=45
#
# vxdctl check on two nodes with real Corosync, Pacemaker and a quorum device: before vxha runs, on a
# fit cluster, with mistakes in each part, while daemons hang, and after the cluster was stopped.
# vxstatus knows what Pacemaker leaves alone, and a node that only votes; crm_mon has the cause of a failure.
# Rules: R26, R50, R51, R52.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES="a b"
export NODES
MAINTENANCE='^WARNING: The cluster is in maintenance mode.* resource\.$'
OPERATIONS='op monitor interval=20s timeout=30s op start timeout=120s op stop timeout=120s'

# finds NODE EXIT-CODE "STATUS:ID..." [WORDS...]: exactly these findings are not ok, and the report has the words.
finds() {
	local node=$1 code=$2 wanted=$3 status=0 report words
	shift 3

	report=$(on "$node" timeout 120 vxdctl --json check) || status=$?
	jq -c '.findings[] | select(.status != "ok")' <<<"$report"
	[ "$status" = "$code" ] || { echo "exit code $status"; return 1; }
	[ "$(jq -r '[.findings[] | select(.status != "ok") | "\(.status):\(.id)"] | join(" ")' <<<"$report")" = "$wanted" ] ||
		return 1
	for words in "$@"; do
		grep -qF -e "$words" <<<"$report" || { echo "missing: $words"; return 1; }
	done
}

status_says() {	# status_says NODE EXIT-CODE REGEX
	local status=0 said

	said=$(on "$1" vxstatus -q) || status=$?
	tee /dev/stderr <<<"$said" | grep -Eq -e "$3" && [ "$status" = "$2" ]
}

is_fit() {
	finds "$1" 0 ""
}

property() {
	on a crm_attribute --name "$1" --update "$2"
}

fence_hosts() {
	on a crm_resource --resource fence --set-parameter pcmk_host_list --parameter-value "$1"
}

stop_timeout() {
	on a cibadmin --modify --xml-text "<op id=\"vxclust-stop-interval-0s\" timeout=\"$1\"/>"
}

# pastes PROGRAM: types the lines of the report that begin with it.
pastes() {
	on a bash -ec "vxdctl -q check | grep -E '^ +(printf .*)?$1 ' | tee /dev/stderr | sh -e"
}

forget_constraints() {
	on a cibadmin --delete-all --force --xpath '//rsc_order|//rsc_colocation'
}

parameter() {	# parameter RESOURCE NAME [VALUE]
	if [ $# = 3 ]; then on a crm_resource -r "$1" -p "$2" -v "$3"; else on a crm_resource -r "$1" -d "$2"; fi
}

# What a check must leave as it is.
state() {
	on a sh -c 'cibadmin --query --scope configuration; vxdctl audit; vxprint -ht' | cksum
	epoch_of a
}

# The time-outs that the check reports are those of the lab's own timing.
unset LAB_TOKEN
lab_start 2 --pacemaker --disks 3 --qdevice

echo "# before vxha runs"
check "vxha.conf is removed" on a rm /etc/vxha/vxha.conf
check "without vxha.conf no disk matches, and the daemons cannot be asked" \
	finds a 66 "skipped:cluster.daemons error:disks.devices skipped:disks.paths warning:resources.config"
check "vxha.conf gets a typing mistake" on a sh -c 'echo "disk = /dev/vxdisk/*" >/etc/vxha/vxha.conf'
check "its line is named" \
	finds a 66 "error:conf.file skipped:cluster.daemons skipped:disks.paths warning:resources.config" vxha.conf:1
# Remedy: conf.file: Correct
# Remedy: disks.devices: Attach
story_conf
check "with a good file nothing is wrong, but the check is incomplete" \
	finds a 67 "skipped:cluster.daemons skipped:disks.paths warning:resources.config" "matches 3 devices"
check "another user is told to be root" output_has "as root" \
	eval 'on a setpriv --reuid 65534 --regid 65534 --clear-groups vxdctl check; [ $? = 67 ]'

echo "# a fit cluster"
# Remedy: resources.config: Create it
# Remedy: user: Run vxdctl check as root
story_need volume
wait_for 60 "node a is fit" is_fit a
wait_for 60 "node b has the vote of the quorum device too" is_fit b
before=$(state)
check "node b is fit, with the stall of this Corosync" finds b 0 "" "Corosync 11 s" "set up (3) is accessible"
check "the text says so too" output_has '^Node a is fit: 0 errors' on a vxdctl check
check_is "the checks changed nothing" "$before" "$(state)"

echo "# what Pacemaker does"
inject "vxiod of b dies" lab kill b vxiod
wait_for 60 "crm_mon names it as the cause" output_has "vxclust .* on b returned .*vxiod" on a crm_mon -1
wait_for 90 "b is a member again" settled 2 a b
wait_for 60 "... and the failure is still shown" output_has "vxclust .* on b returned .*vxiod" \
	on a sh -c 'crm_resource --wait --timeout 10s && crm_mon -1'
check "a rule keeps vxclust off the nodes that have an attribute" on a sh -c \
	'pcs node attribute b kind=arbiter && crm -F configure location arbiter vxclust-clone rule -inf: kind eq arbiter'
wait_for 90 "b leaves" settled 1 a
wait_for 60 "vxstatus on a does not miss it" status_says a 0 ^OK
wait_for 60 "b knows that it only votes" status_says b 0 '^OK: this node only votes'
check "both are fit" eval 'is_fit a && is_fit b'
check "b goes into standby, and loses the attribute" on a sh -c 'pcs node standby b && pcs node attribute b kind='
check "now it is missed" status_says a 1 '^WARNING: Node b is not in the cluster'
check "the standby ends" on a pcs node unstandby b
wait_for 90 "b joins" settled 2 a b
wait_for 60 "vxstatus is content" status_says a 0 ^OK
check "vxclust becomes unmanaged" on a pcs resource unmanage vxclust-clone
check "vxstatus names it" status_says b 1 'Resource vxclust is unmanaged'
# Remedy: resource.unmanaged: Afterwards: crm_resource
check "its remedy is typed" on a sh -c "vxstatus -q | sed -n 's/.*Afterwards: //p' | sh -e"
check "the resource defaults say maintenance" on a crm_attribute --type rsc_defaults --name maintenance --update true
check "vxstatus names it" status_says b 1 'Resource vxclust is in maintenance mode'
# Remedy: resource.unmanaged: Afterwards: crm_attribute
check "its remedy is typed" on a sh -c "vxstatus -q | sed -n 's/.*Afterwards: //p' | sh -e"
check "b is in maintenance mode" on a pcs node maintenance b
check "vxstatus names only that" status_says a 1 '^WARNING: Node b is in maintenance mode.*there\.$'
# Remedy: node.maintenance: Afterwards
check "it ends" on a pcs node unmaintenance b
check "the cluster is in maintenance mode" property maintenance-mode true
check "vxstatus names only that" status_says b 1 "$MAINTENANCE"
# Remedy: cluster.maintenance: Afterwards
check "it ends" on a pcs property set maintenance-mode=false
wait_for 60 "vxstatus is content" status_says a 0 ^OK

echo "# constraints and parameters"
check "Pacemaker leaves the resources alone" property maintenance-mode true
check "a service is configured without constraints, with its file system before its volume" on a crm -F configure <<EOF
primitive dg ocf:vxha:vxdg params diskgroup=data $OPERATIONS
clone dg-clone dg meta interleave=true
primitive vol ocf:vxha:vxvol params diskgroup=data volume=vol1 require_exclusive=No $OPERATIONS
primitive fs ocf:heartbeat:Filesystem params device=/dev/vx/dsk/data/vol1 directory=/mnt fstype=ext4
group db fs vol
commit
EOF
THREE="warning:resources.constraints warning:resources.constraints warning:resources.constraints"
check "the check misses them" finds a 0 "$THREE" "dg needs vxclust" "vol needs dg" "fs needs vol"
# Remedy: resources.constraints: Type the lines
check "the lines for pcs are pasted" pastes pcs
check "... and end the findings" is_fit a
check "the mistakes are made again" eval 'forget_constraints && on a pcs resource group add db fs --before vol'
check "the lines for crmsh are pasted" pastes crm
check "... and end the findings" is_fit a
check "three parameters get wrong values" eval 'parameter dg private Yes && parameter dg io_test "vol1 vol9" &&
	parameter vxclust join_timeout soon'
check "each is found" finds a 66 "$(printf 'error:resources.parameters %.0s' 1 2 3)error:resources.parameters" \
	"Disk group data is shared" "no such volume" "'soon'" "is a clone"
# Remedy: advise_change: Correct the parameter
check "they are corrected" eval 'parameter dg private && parameter dg io_test vol1 && parameter vxclust join_timeout'
check "the volume must be exclusive, and the file system names another" eval 'parameter vol require_exclusive &&
	parameter fs device /dev/vx/dsk/data/vol9'
check "both are found" finds a 66 "error:resources.parameters warning:resources.parameters" "is not exclusive" "data/vol9"
# Remedy: resources.parameters: Run vxvol
# Remedy: resources.parameters: Make the volume
check "they are mended" eval 'on a vxvol -g data set exclusive=on vol1 && parameter fs device /dev/vx/dsk/data/vol1 && is_fit a'
check "the service is removed" eval 'on a vxvol -g data set exclusive=off vol1 && forget_constraints &&
	on a cibadmin --delete-all --force --xpath "//group[@id=\"db\"]|//clone[@id=\"dg-clone\"]"'

echo "# mistakes"
check "the fence device forgets b" fence_hosts a
check "quorum is ignored" property no-quorum-policy ignore
check "the stop of vxclust gets 10 s" stop_timeout 10s
check "each is found" finds a 66 "error:quorum.policy error:fencing.devices error:resources.timeouts" \
	"No fence device covers b." "The stop time-out of vxclust is 10 s"
# Remedy: quorum.policy: Set
# Remedy: fencing.devices: Create
# Remedy: resources.timeouts: Raise it to %d
check "they are mended" eval 'fence_hosts "a b" && property no-quorum-policy freeze && stop_timeout 200s'
wait_for 60 "node a is fit without them" is_fit a
check "fencing is disabled" property stonith-enabled false
wait_for 60 "vxstatus learns of that" status_says b 1 '^WARNING: Fencing is disabled in Pacemaker'
check "the check finds the same" finds a 66 "error:fencing.enabled" "pcs property set stonith-enabled=true"
# Remedy: fencing.enabled: Run pcs
check "it is enabled again" on a pcs property set stonith-enabled=true
wait_for 60 "vxstatus names only the maintenance" status_says b 1 "$MAINTENANCE"
check "vxha.conf of b is saved" on b cp -p /etc/vxha/vxha.conf /tmp/good.conf
check "... and gets a wrong key" on b sh -c 'echo "relocation_delay = 5" >>/etc/vxha/vxha.conf'
check "vxstatus names its line" status_says b 1 '^WARNING: No daemon starts with this file: /etc/vxha/vxha.conf:[0-9]+: '
check "the line turns fencing off instead" on b sed -i '$s/.*/fencing = unsafe-none/' /etc/vxha/vxha.conf
check "vxstatus warns of that" status_says b 1 '^WARNING: With `fencing = unsafe-none`'
check "the line is removed" on b cp -p /tmp/good.conf /etc/vxha/vxha.conf
check "vxstatus names only the maintenance" status_says b 1 "$MAINTENANCE"
check "fence_scsi is added, for disks that have no reservations" on a cibadmin --create --scope resources --xml-text \
	'<primitive id="scsi" class="stonith" type="fence_scsi"><instance_attributes id="scsi-parameters">
	<nvpair id="scsi-devices" name="devices" value="/dev/vxdisk/d1"/></instance_attributes></primitive>'
check "each disk is found uncovered, and the keys can shift" finds a 66 \
	"error:fencing.disks error:fencing.disks error:fencing.disks warning:fencing.keys" "Device d2 of group data" "key_value=hash"
check "fence_scsi is removed" on a cibadmin --delete --xml-text '<primitive id="scsi"/>'
check "b loses a disk, and the cluster its quorum server" eval 'lab disk-fail b d3 && lab cut qnetd'
wait_for 60 "a finds both" finds a 66 "error:disks.paths warning:quorum.device" \
	"Disk d3 of group data is not accessible on b."
# Remedy: quorum.device: Check corosync-qdevice
# Remedy: disks.paths: Check the cables
check "the tool of the quorum device shows its state" output_has '^State:' on a corosync-qdevice-tool -s
check "both come back" eval 'lab disk-heal b d3 && lab heal qnetd'
check "b scans its disks, and recovers its plexes" on b sh -c 'vxdctl enable && vxrecover'
wait_for 60 "node a is fit again" is_fit a
wait_for 60 "node b has the vote of the quorum device again too" is_fit b
check "another vxiod is installed on b, and /dev/fuse is removed" on b sh -c \
	'{ cat /usr/sbin/vxiod; echo; } >/tmp/vxiod && mount --bind /tmp/vxiod /usr/sbin/vxiod && rm /dev/fuse'
check "b finds both" finds b 66 "error:kernel.fuse warning:versions.daemons" "is running: vxiod."

echo "# daemons hang"
check "vxconfigd of b hangs" lab pause b vxconfigd
check "a misses its report" finds a 67 "skipped:disks.paths" "came from b."
# Remedy: disks.paths: Run vxdctl check there
# Remedy: disks.paths: See the finding cluster.daemons
check "the check is run on b" not eval 'on b vxdctl check >"$WORK/on-b"'
check "... and refers to another finding" grep 'See the finding cluster.daemons' "$WORK/on-b"
check "... which names the daemon's log" grep 'Read /var/log/vxha/vxconfigd.log' "$WORK/on-b"
# Remedy: cluster.daemons: Read /var/log
check "it is replaced" on b sh -c 'tail /var/log/vxha/vxconfigd.log && vxconfigd -k'
wait_for 60 "a gets its report again" is_fit a
check "b loses power" eval 'lab autoboot off && lab crash b'
wait_for 60 "a goes on alone" settled 1 a
for daemon in pacemakerd pacemaker-controld pacemaker-based corosync vxclustd vxconfigd vxiod; do
	check "$daemon of a hangs" lab pause a "$daemon"
done
check "the check ends, and names them all" finds a 66 "error:cluster.corosync error:cluster.pacemaker $(
	printf 'error:cluster.daemons %.0s' 1 2 3)skipped:disks.paths" "vxiod does not answer"

echo "# the cluster is stopped"
for daemon in corosync pacemaker-based vxclustd vxconfigd vxiod; do
	check "$daemon of a ends" lab kill a "$daemon"
done
# A killed daemon holds its lock until its last thread has ended.
wait_for 45 "the files of Corosync and Pacemaker are checked instead" \
	finds a 67 "skipped:cluster.corosync skipped:cluster.pacemaker skipped:cluster.daemons skipped:disks.paths" \
	"Corosync 11 s" "Every node can be fenced, by fence."
