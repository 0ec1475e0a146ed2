#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=94 cpu=24
#
# vxdctl check on two nodes with real Corosync, Pacemaker and a quorum device: before vxha runs, on a
# fit cluster, with mistakes in each part, while daemons hang, and after the cluster was stopped.
# Rules: R26.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"

NODES="a b"
export NODES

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

echo "# mistakes"
check "Pacemaker leaves the resources alone" property maintenance-mode true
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
wait_for 60 "vxstatus is content" status_says b 0 ^OK
check "vxha.conf of b is saved" on b cp -p /etc/vxha/vxha.conf /tmp/good.conf
check "... and gets a wrong key" on b sh -c 'echo "relocation_delay = 5" >>/etc/vxha/vxha.conf'
check "vxstatus names its line" status_says b 1 '^WARNING: No daemon starts with this file: /etc/vxha/vxha.conf:[0-9]+: '
check "the line turns fencing off instead" on b sed -i '$s/.*/fencing = unsafe-none/' /etc/vxha/vxha.conf
check "vxstatus warns of that" status_says b 1 '^WARNING: With `fencing = unsafe-none`'
check "the line is removed" on b cp -p /tmp/good.conf /etc/vxha/vxha.conf
check "vxstatus is content" status_says b 0 ^OK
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
