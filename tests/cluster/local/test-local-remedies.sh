#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=145 cpu=50
#
# The remedies of vxdctl check and vxstatus that need running nodes end their findings. Two nodes have local disks.
LOCAL=1
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES='a b' CONF=/etc/vxha/vxha.conf

advises() {	# advises NODE TEXT
	on "$1" sh -c 'vxdctl --json check || true' | jq -c '.findings[] | select(.status != "ok")' | tee /dev/stderr |
		jq -se --arg text "$2" 'any(.remedy // "" | startswith($text))'
}

is_ok() {	# is_ok NODE ID...
	on "$1" sh -c 'vxdctl --json check || true' |
		jq -c '.findings[] | select(.status != "ok" and (.id | IN($ARGS.positional[])))' --args "${@:2}" | not grep .
}

status_advises() {	# status_advises NODE TEXT
	on "$1" sh -c 'vxstatus -q -t 2 || true' | tee /dev/stderr | grep -qF -e "-> $2"
}

stop_timeout() {
	on a cibadmin --modify --xml-text "<op id=\"vxclust-stop-interval-0s\" timeout=\"$1\"/>"
}

is_well() {
	settled 2 a b && on a crm_resource --wait --timeout 10s && on_all vxstatus -q
}

lab_start 2 --pacemaker --local-disks 1 --encrypt
story_need cluster
check "the disks are set up and exported" disks_set_up a1 b1

echo "# the layout"
check "a group and a volume lie on host a" on a sh -ec "vxdg -s -o fss init $GROUP a1; vxassist -g $GROUP make v 4m"
check "the check asks for another host's disk" advises b 'Add a disk of another node'
# Remedy: hosts.copies: Add a disk
wait_for 30 "it is added" on a vxdg -g "$GROUP" adddisk b1=b_b1
wait_for 30 "... which ends the finding" is_ok b hosts.copies
check "the check asks for a mirror" advises b "Wait for their resync, or run vxassist -g $GROUP mirror VOLUME '!host:a'"
# Remedy: hosts.mirrors: Wait for their resync
check "it is made" on a vxassist -g "$GROUP" mirror v '!host:a'
check "... which ends the finding" is_ok b hosts.mirrors
check "host b loses its log" on a vxassist -g "$GROUP" remove log v '!b1'
check "the check asks for one" advises a "Run vxassist -g $GROUP addlog VOLUME host:b"
# Remedy: hosts.mirrors: Run vxassist
check "it is made" on a vxassist -g "$GROUP" addlog v host:b
check "... which ends the finding" is_ok a hosts.mirrors

echo "# the cluster's settings"
check "the stop of vxclust gets little time" stop_timeout 200s
check "the check asks for more" advises a 'Raise it to the time of your longest resync'
# Remedy: hosts.stop: Raise it
check "it gets an hour" stop_timeout 3600s
check "... which ends the finding" is_ok a hosts.stop
check "b loses Corosync's key" on b rm /etc/corosync/authkey
check "the check misses it" advises b 'Copy that file from another node'
# Remedy: hosts.key: Copy
check "it is copied" eval 'on a cat /etc/corosync/authkey | on b install -m 400 /dev/stdin /etc/corosync/authkey'
check "... which ends the finding" is_ok b hosts.key
check "the fence device stops" on a pcs stonith disable fence --wait=60
check "its agent breaks" on_all mount --bind /bin/false /usr/sbin/fence_vxlab
check "... so it cannot start" on a pcs stonith enable fence
wait_for 30 "the check names the cleanup" advises a 'crm_mon -1 says why. Mend it, then run crm_resource --cleanup --resource fence'
# Remedy: fencing.devices: crm_mon -1 says why
wait_for 30 "Pacemaker has given up" on a crm_resource --wait --timeout 10s
check "the agent is mended" on_all umount /usr/sbin/fence_vxlab
check "Pacemaker says why" output_has 'fence.*(start|Stopped)' on a crm_mon -1
# A start right after a failure can still fail, because the fencer has not registered the device again.
wait_for 90 "the cleanup ends the finding" eval 'on a sh -c "crm_resource --cleanup --resource fence &&
	crm_resource --wait --timeout 20s" && on a crm_mon -1 | grep "fence.*Started" && is_ok a fencing.devices'

echo "# cables and disks"
inject "the data cable of b is pulled" lab cut-data b
wait_for 30 "the check wants the other link repaired" advises a 'Repair the other link'
# Remedy: hosts.link: Repair the other link
check "it is plugged in" lab heal b
wait_for 60 "... which ends the finding" is_ok a hosts.link
inject "both disks fail" eval 'lab disk-fail a a1 && lab disk-fail b b1'
wait_for 90 "the check wants them back" eval 'on a vxedit -g "$GROUP" set comment=x v; advises a "Bring its disks back"'
# Remedy: disks.groups: Bring its disks back
check "its commands show them" output_has 'b1' on a sh -c "vxdg list $GROUP; vxdisk path --nodes"
check "they come back" eval 'lab disk-heal a a1 && lab disk-heal b b1'
wait_for 60 "... which ends the finding" is_ok a disks.groups
wait_for 120 "all is well" is_well

echo "# a standby"
check "b gets another vxiod, and a line that turns fencing off" on b sh -ec "sleep 1; echo 'fencing = unsafe-none' >>$CONF
	{ cat /usr/sbin/vxiod; echo; } >/tmp/vxiod; chmod 755 /tmp/vxiod; mount --bind /tmp/vxiod /usr/sbin/vxiod"
check "the check wants the line removed" advises b "Remove that line from $CONF, then put this node in standby"
check "... and a standby for the file" advises b 'Put this node in standby and bring it back. For a new'
check "... and for the program" advises b 'Put this node in standby and bring it back, one node at a time'
check "the line is removed" on b sed -i '$d' $CONF
inject "b goes into standby" on a pcs node standby b
wait_for 90 "a advises the end of the standby" status_advises a 'On b: pcs cluster start, or crm cluster start; after a standby: pcs node unstandby b'
wait_for 60 "... and so does b" status_advises b 'pcs cluster start, or crm cluster start; after a standby: pcs node unstandby'
check "the check on a misses a member" advises a 'vxclustadm nidmap names them'
# Remedy: cluster.member: vxclustadm nidmap names them
check "that command names it" output_has '^b .*[Oo]ut' on a vxclustadm nidmap
check "the check there names the resource" fails_with 'The resource ocf:vxha:vxclust starts them' b vxdctl check
# Remedy: cluster.daemons: The resource
check "Pacemaker says why it has not started them" output_has 'b: standby' on b sh -c 'crm_mon -1; vxclustadm nodestate || true'
# Remedy: node.out: On
# Remedy: daemon.none: pcs cluster start
# Remedy: fencing.enabled: Remove that line
# Remedy: versions.daemons: Put this node in standby
# Remedy: conf.file: Put this node in standby
check "the standby ends" on b pcs node unstandby b
wait_for 120 "all is well" is_well
check "the findings have ended" is_ok b conf.file versions.daemons fencing.enabled cluster.member cluster.daemons
check "a new disk needs no standby" on b sh -ec "truncate -s 40m /tmp/extra; echo 'disks = /tmp/extra' >>$CONF
	vxdisk scandisks; vxdisk list | grep '^extra'"

echo "# daemons"
check "Pacemaker leaves the resources alone" on a pcs property set maintenance-mode=true
inject "vxconfigd of b ends" on b vxdctl stop
wait_for 20 "the check says how to start it" advises b 'vxclustadm daemons and crm_mon -1 say why'
# Remedy: cluster.daemons: vxclustadm daemons
check "it is started" on b sh -c 'vxclustadm daemons; vxconfigd'
wait_for 30 "... which ends the finding" is_ok b cluster.daemons
wait_for 60 "both are members" settled 2 a b
inject "b leaves by hand" on b vxclustadm stopnode
check "vxstatus advises the ways back" status_advises b 'pcs cluster start; pcs node unstandby; pcs resource cleanup'
check "the check names the commands that say why" advises b 'vxclustadm -v nodestate and crm_mon -1 say more'
# Remedy: cluster.member: vxclustadm -v nodestate and crm_mon -1
check "... and they do" output_has '^reason: ' on b sh -c 'vxclustadm -v nodestate; crm_mon -1'
inject_now "vxiod of b ends too" lab kill b vxiod
wait_for 20 "vxstatus advises the cleanup" status_advises b 'pcs resource cleanup, or systemctl restart vxha'
# Remedy: cluster.out: pcs cluster start
# Remedy: daemon.stopped: pcs resource cleanup
check "it is typed" on b sh -ec 'pcs property set maintenance-mode=false; pcs node unstandby; pcs resource cleanup'
wait_for 180 "all is well" is_well

check "Pacemaker leaves the resources alone" on a pcs property set maintenance-mode=true
inject "vxiod hangs on b" lab pause b vxiod
check "vxstatus advises the fencing, until vxclustd kills it" status_advises b 'From another node: pcs stonith fence b'
inject_now "Pacemaker's configuration hangs there too" lab pause b pacemaker-based
check "the check advises the fencing" advises b 'Read its log. If it hangs, fence this node'
# Remedy: check_service: Read its log
# Remedy: daemon.hung: From another node
check "b is fenced" on a pcs stonith fence b
check "Pacemaker takes over again" on a pcs property set maintenance-mode=false
wait_for 180 "all is well" is_well
