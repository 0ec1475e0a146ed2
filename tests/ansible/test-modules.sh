#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=20 cpu=15
#
# The modules of the Ansible collection, each run alone against mock commands. The parser of vxha.conf and blkid are real.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../lab/testlib.sh"
/usr/bin/python3 -c 'import ansible' 2>/dev/null || skip "ansible-core is not installed"
WORK=$(mktemp -d)
TREE=$(cd "$TEST_DIR/../.." && pwd)
CHECK='"_ansible_check_mode": true'
PATH=$PATH:/usr/sbin:/sbin

test_cleanup() {
	rm -rf "$WORK"
}

# mock PROGRAM ['PATTERN) COMMANDS']...: it records its words, and runs the commands of the first pattern that matches them.
mock() {
	printf '#!/bin/sh\necho "%s $*" >>%s/typed\ncase "$*" in\n' "$1" "$WORK" >"$WORK/bin/$1"
	printf '%s ;;\n' "${@:2}" '*)' >>"$WORK/bin/$1"
	echo 'esac' >>"$WORK/bin/$1"
	chmod +x "$WORK/bin/$1"
}

module() {	# module NAME JSON-MEMBERS: prints its result, and fails if it does
	: >"$WORK/typed"
	echo "{\"ANSIBLE_MODULE_ARGS\": {\"_ansible_remote_tmp\": \"$WORK/tmp\", \"_ansible_keep_remote_files\": false${2:+, $2}}}" |
		PATH=$WORK/bin:$PATH PYTHONPATH=$WORK /usr/bin/python3 -m "ansible_collections.vxha.cluster.plugins.modules.$1" |
		jq -c 'del(.invocation)' | tee "$WORK/result"
	jq -e '.failed != true' "$WORK/result" >/dev/null
}

gives() {	# gives JQ-CONDITION NAME JSON-MEMBERS
	module "$2" "$3" && jq -e "$1" "$WORK/result"
}

refuses() {	# refuses REGEX NAME JSON-MEMBERS
	! module "$2" "$3" && output_has "$1" jq -r .msg "$WORK/result"
}

typed() {
	output_has "$1" cat "$WORK/typed"
}

mkdir -p "$WORK/bin" "$WORK/ansible_collections/vxha"
cp -r "$TREE/packaging/ansible" "$WORK/ansible_collections/vxha/cluster"

echo "# conf"
conf() {
	echo "\"path\": \"$WORK/vxha.conf\", \"settings\": {$1}"
}
ln -s "$TREE/build/bin/vxconfigd" "$WORK/bin"
echo 'Debug: yes' >"$WORK/vxha.conf"
check "a mistyped key is refused" refuses "Line 2: unknown key 'relocation_delay'" conf "$(conf '"relocation_delay": 1800')"
check "... and so is a value out of range" refuses 'io_threads = 99: may be 0-8' conf "$(conf '"io_threads": 99')"
check_is "... and the file stays" 'Debug: yes' "$(cat "$WORK/vxha.conf")"
good=$(conf '"debug": false, "data_encryption": false, "disks": ["/dev/sdb", "/srv/my disk"]')
check "check mode gives the settings" gives '.changed and .settings.debug == "no" and .settings.realtime == "yes"' conf "$good, $CHECK"
check "good keys are written after that" gives .changed conf "$good"
check_is "... in the forms of the file" $'debug = no\ndata_encryption = off\ndisks = /dev/sdb "/srv/my disk"' "$(cat "$WORK/vxha.conf")"
check "... and only once" gives '.changed == false' conf "$good"
echo 'relocation_delay = 1800' >>"$WORK/vxha.conf"
check "a bad line from earlier is reported" refuses 'Line 4: unknown key' conf "$good"
check "... and null removes it" gives .changed conf "$(conf '"relocation_delay": null')"
touch "$WORK/my lun2"
nothing="\"disks\": [\"$WORK/lun*\", \"$WORK/bin\"]"
check "disks that match no device get a warning" gives '.warnings[0] | test("No device")' conf "$(conf "$nothing"), $CHECK"
check "... or are refused if the node needs one" refuses 'No device .* matches' conf "$(conf "$nothing"), \"needs_disks\": true"
check "... and the file stays" not grep lun "$WORK/vxha.conf"
check "one match is enough" gives '.changed and .warnings == null' conf \
	"$(conf "\"disks\": [\"$WORK/lun*\", \"$WORK/my lun{1..3}\"]"), \"needs_disks\": true"
rm "$WORK/bin/vxconfigd"
mock vxconfigd '*) exit 2'
check "a release that cannot check the file is refused" refuses 'needs vxha 0.6.0 or later' conf "$(conf '"debug": true')"
check "... and the file stays" grep -x 'debug = no' "$WORK/vxha.conf"
mock vxconfigd '*) echo data_port = 10810'

echo "# volume"
volume='"group": "data", "name": "db"'
volume_is() {	# volume_is STATE
	mock vxstatus "*) echo '{\"volumes\": [{$volume, \"state\": \"$1\", \"size_bytes\": 33554432}]}'"
}
mock vxdg "*list) echo '{\"groups\": [{\"name\": \"data\"}]}'"
mock vxdisk "*) echo '{\"disks\": [{\"group\": \"deported\"}]}'"
mock vxinfo "*) echo '{\"volumes\": [{\"device\": \"$WORK/volume\"}]}'"
volume_is started
mock vxassist '*list*) echo db'
check "a volume that is declared as raw is not formatted later" gives '.commands == ["vxassist -g data removetag db ansible-mkfs"]' \
	volume "$volume"
mock vxassist '--dry-run*2147483648*) echo "cannot allocate space" >&2; exit 20'
mock vxresize
shrink="$volume, \"size\": \"20m\", \"shrink\": true"
check "a volume that cannot be read is not shrunk" refuses 'cannot read what it holds' volume "$shrink"
truncate -s 32M "$WORK/volume"
check "one without known content is" gives '.commands == ["vxassist -g data -f shrinkto db 40960"]' volume "$shrink"
mkswap -q "$WORK/volume"
check "one with other content is not" refuses 'holds swap' volume "$shrink"
mkfs.ext4 -qF "$WORK/volume"
check "an undeclared ext4 shrinks with its volume" gives '.commands == ["vxresize -g data -s db 40960"]' volume "$shrink"
check "a size within the last sector changes nothing" gives '.changed == false' volume "$volume, \"size\": \"32.0001m\""
huge='"group": "data", "name": "new", "size": "1t"'
check "check mode reports what a dry run refuses" refuses 'cannot allocate' volume "$huge, $CHECK"
check "... unless the group gets disks first" gives '.changed and .warnings' volume "$huge, \"group_pending\": true, $CHECK"
check "... and then types nothing" not typed vxassist
check "check mode reports an unknown group" refuses 'no disk group other' volume \
	"\"group\": \"other\", \"name\": \"db\", \"size\": \"1g\", \"group_pending\": false, $CHECK"
check "a volume of a destroyed group is absent" gives '.changed == false' volume '"group": "other", "name": "db", "state": "absent"'
check "... but not one of a deported group" refuses 'not imported' volume '"group": "deported", "name": "db", "state": "absent"'
check "needs_block is accepted, and changes nothing" gives '.changed == false' volume "$volume, \"needs_block\": true, $CHECK"
mock vxvol
sharing_gives() {	# sharing_gives RECORD-MEMBERS WANTED [VALUE-THAT-IS-SET]
	mock vxprint "*) echo '{\"groups\": [{\"records\": [{$1}]}]}'"
	gives ".commands == [${3:+\"vxvol -g data set exclusive=$3 db\"}]" volume "$volume, \"exclusive\": $2"
}
exclusive='"exclusive": true, "declared_shared": false' shared='"exclusive": false, "declared_shared": true'
undeclared='"exclusive": false, "declared_shared": false'
check "an exclusive volume is declared shared" sharing_gives "$exclusive" false off
check "... and so is an undeclared one of an older release" sharing_gives "$undeclared" false off
check "... but only once" sharing_gives "$shared" false
check "... and not by a release that cannot record it" sharing_gives '"exclusive": false' false
check "a shared volume is made exclusive" sharing_gives "$shared" true on
check "... and so is an undeclared one" sharing_gives "$undeclared" true on
check "... but only once" sharing_gives "$exclusive" true
check "without the option a volume stays as it is" sharing_gives "$undeclared" null
new='"group": "data", "name": "new", "size": "8m"'
check "a new volume is declared shared" gives '.commands[0] | test("make new .*exclusive=off")' volume "$new, \"exclusive\": false"
check "... or gets the default of its group" gives '.commands[0] | test("exclusive") | not' volume "$new"
resource_has() {	# resource_has AGENT NAME=VALUE...
	local pair pairs=''

	for pair in "${@:2}"; do
		pairs+="<nvpair name=\"${pair%=*}\" value=\"${pair#*=}\"/>"
	done
	mock cibadmin "*) echo '<resources><primitive id=\"user\" type=\"$1\"><instance_attributes>$pairs</instance_attributes></primitive></resources>'"
}
absent="$volume, \"state\": \"absent\""
resource_has vxvol diskgroup=data volume=db
check "a volume with a resource is not removed" refuses 'resources use it: user' volume "$absent"
check "... which the playbook can ask beforehand" refuses 'resources use it: user' volume_unused "$volume"
resource_has Filesystem device=/dev/vx/blk/data/db
check "... nor one that a resource mounts" refuses 'resources use it' volume "$absent"
resource_has vxdg diskgroup=data 'volumes=web db'
check "... nor one that its group must start" refuses 'resources use it' volume "$absent"
resource_has vxvol diskgroup=other volume=db device=/dev/vx/dsk/data/db2
check "the resources of other volumes are no obstacle" gives '.commands == ["vxassist -g data remove volume db"]' volume "$absent"
mock cibadmin '*) exit 102'
check "... nor is a node without Pacemaker" gives '.changed == false' volume_unused "$volume"
volume_is stopped
check "a stopped volume is reported" refuses 'is stopped' volume "$volume"
mock vxdg '*) echo "no permission" >&2; exit 4'
check "check mode takes no error for a change" refuses 'no permission' volume "$volume, $CHECK"

echo "# diskgroup and export"
disk() {	# disk DEVICE TYPE GROUP HOST
	jq -nc --arg device "$1" --arg type "$2" --arg group "$3" --arg host "$4" '{$device, $type, $group, group_id: $group,
		status: "online", disk_id: "id-\($device)"} + if $host == "" then {} else {exported_by: $host} end'
}
disks=("$(disk sdb cdsdisk data '')" "$(disk sdc none '' '')" "$(disk sdd cdsdisk other '')" "$(disk sde cdsdisk '' a)"
	"$(disk b_sde cdsdisk '' b)")
arms=("*alldgs*) echo '$(jq -sc '{disks: .}' <<<"${disks[*]}")'")
for entry in "${disks[@]}"; do
	arms+=("*list?$(jq -r .device <<<"$entry")) echo '{\"disks\": [$entry]}'")
done
mock vxdisk "${arms[@]}" '*list*) exit 11'
mock vxdg "*list) echo '{\"groups\": [{\"name\": \"data\", \"state\": \"enabled,shared\", \"fss\": false}]}'"
mock vxprint "*) echo '{\"groups\": [{\"records\": [{\"name\": \"d1\", \"device\": \"sdb\", \"disk_id\": \"id-sdb\", \"nodevice\": false},
	{\"name\": \"dead\", \"nodevice\": true}, {\"name\": \"away\", \"nodevice\": true, \"exported_by\": \"c\"}]}]}'"
mock vxclustadm "*) echo '{\"members\": [{\"name\": \"a\"}, {\"name\": \"b\"}]}'"
mock vxdctl
group() {
	echo "\"name\": \"$1\", \"disks\": {$2}"
}
check "another device for a present disk is reported" refuses 'is the device sdb, and not sdc' diskgroup "$(group data '"d1": "sdc"')"
check "a failed disk is reported" refuses 'dead of group data has failed' diskgroup "$(group data '"dead": "sdx"')"
check "... but not one whose host is away" gives '.changed == false' diskgroup "$(group data '"d1": "sdb", "away": "c_sde"')"
check "check mode reports an unknown device" refuses 'sdx is not known' diskgroup "$(group data '"d2": "sdx"'), $CHECK"
check "a disk of another group is refused" refuses 'belongs to the disk group other' diskgroup "$(group data '"d2": "sdc", "d3": "sdd"')"
check "... before another disk is set up" not typed 'vxdisk setup'
check "exported disks make a group with fss" gives '.fss and .commands == ["vxdg -s -o fss init new d1=sde d2=b_sde"]' \
	diskgroup "$(group new '"d1": "a_sde", "d2": {"host": "b", "device": "sde", "id": "id-b_sde"}'), $CHECK"
check "... of which check mode makes a dry run" typed '^vxdg --dry-run -s -o fss init'
check "a present group gets fss" gives '.commands == ["vxdg -g data set fss=on", "vxdg -g data adddisk d2=b_sde"]' \
	diskgroup "$(group data '"d2": "b_sde"')"
check "only what is new is set up and exported" gives '.commands == ["vxdisk setup sdc", "vxdisk export sdc"] and .ids.sde == "id-sde"' \
	export '"devices": ["sdc", "sde"]'
check "a shared disk of a group is not exported" refuses 'is in the disk group data' export '"devices": ["sdb"]'

echo "# resource and member"
pacemaker_has() {	# pacemaker_has FILE STANDBY-OF-B RESOURCES [FAILURES]
	echo "<result><nodes><node name='a' online='true' standby='false'/><node name='b' online='true' standby='$2'/></nodes>
		<resources>$3</resources><failures>${4:-}</failures></result>" >"$WORK/$1"
}
on_a="<resource id='vxclust' resource_agent='ocf:vxha:vxclust' role='Started'><node name='a'/></resource>"
failed_on_b="<failure op_key='vxclust_start_0' node='b' exitreason='no disk is seen'/>"
clone='"id": "vxclust-clone", "kind": "clone", "members": [{"id": "vxclust", "agent": "ocf:vxha:vxclust"'
mock cibadmin "--query*) echo '<resources><primitive id=\"vxclust\" type=\"vxclust\"><operations>
	<op name=\"stop\" timeout=\"10min\"/></operations></primitive></resources>'" "--replace*) cat >$WORK/replaced"
mock crm_mon "*) cat $WORK/status"
mock crm_resource "--cleanup*) cp $WORK/later $WORK/status"
pacemaker_has status false "$on_a" "$failed_on_b"
cp "$WORK/status" "$WORK/later"
check "a present resource that does not start fails each run" refuses 'failed to start on b: no disk is seen' resource "$clone}]"
check "... and check mode" refuses 'failed to start on b' resource "$clone}], $CHECK"
check "... which makes no attempt" not typed cleanup
mock crm_node '*) echo b'
mock vxclustadm "*) echo '{\"state\": \"out of cluster\"}'"
check "a node whose start has failed is not waited for" refuses 'no disk is seen' member '"timeout_s": 2'
pacemaker_has later false "$on_a${on_a/\'a\'/\'b\'}"
check "a start is tried again after its cause is gone" gives '.commands[0] | test("--cleanup .* --node b")' resource "$clone}]"
check "a longer time-out of the stop stays" gives '.changed == false' resource "$clone, \"stop_timeout_s\": 300}]"
check "a shorter one is raised" gives .changed resource "$clone, \"stop_timeout_s\": 3600}]"
check "... in the configuration" grep 'name="stop" timeout="3600s"' "$WORK/replaced"
pacemaker_has status false "<resource id='vxclust' role='Stopped' target_role='Stopped'/>"
check "a disabled resource is reported" refuses 'vxclust is disabled' resource "$clone}]"
pacemaker_has status true "$on_a"
check "a clone need not run on a node in standby" gives '.changed == false' resource "$clone}]"
check "... and that node is not waited for" gives '.standby and .member == false' member '"timeout_s": 2'
mock cibadmin "--query*) echo '<resources><primitive id=\"old-fs\" type=\"Filesystem\"><instance_attributes>
	<nvpair name=\"device\" value=\"/dev/vx/blk/data/old\"/><nvpair name=\"directory\" value=\"/srv/old\"/>
	</instance_attributes></primitive></resources>'"
mock crm_resource '*) echo "<resource-agent/>"'
mounts() {	# mounts VOLUME DIRECTORY
	echo "\"id\": \"fs\", \"members\": [{\"id\": \"fs\", \"agent\": \"ocf:heartbeat:Filesystem\",
		\"params\": {\"device\": \"/dev/vx/dsk/data/$1\", \"directory\": \"$2\"}}], $CHECK"
}
check "a mount point that another resource has is refused" refuses 'old-fs already mounts' resource "$(mounts new /srv/old/)"
check "... and so is its volume" refuses 'old-fs already mounts' resource "$(mounts old /srv/new)"
check "a nested mount point gets a warning" gives '.warnings[0] | test("are nested")' resource "$(mounts new /srv/old/logs)"
check "... and a neighbour does not" gives '.warnings == null' resource "$(mounts new /srv/older)"

echo "# corosync_info and firewall"
mock ip "*) echo '[{\"ifname\": \"eth0\", \"addr_info\": [{\"local\": \"192.0.2.1\"}]},
	{\"ifname\": \"eth1\", \"addr_info\": [{\"local\": \"198.51.100.1\"}]}]'"
links() {	# links ADDRESS DATA-ADDRESS: those of n1
	echo "\"host\": \"n1\", \"path\": \"$WORK/corosync.conf\", \"cib_path\": \"$WORK/cib.xml\", \"nodes\": [
		{\"host\": \"n1\", \"name\": \"n1\", \"address\": \"$1\", \"data_address\": \"$2\"},
		{\"host\": \"n2\", \"name\": \"n2\", \"address\": \"192.0.2.2\", \"data_address\": \"\"}]"
}
check "a name of the loopback network is refused" refuses 'is the loopback address' corosync_info "$(links localhost '')"
check "... and so is the address of another node" refuses 'also the address of n1' corosync_info "$(links 192.0.2.2 '')"
check "... and one that the node lacks" refuses 'no interface' corosync_info "$(links 192.0.2.1 198.51.100.9)"
check "the node's own addresses are accepted" gives '.sum == ""' corosync_info "$(links 192.0.2.1 198.51.100.1)"
printf 'nodelist {\n node {\n name: n1\n ring0_addr: 192.0.2.1\n }\n}\n' >"$WORK/corosync.conf"
check "a link that the cluster lacks is reported" refuses 'has only 192.0.2.1' corosync_info "$(links 192.0.2.1 198.51.100.1)"
check "... but not the default address" gives '.sum != ""' corosync_info "$(links n1 '')"

both='"addresses": ["192.0.2.1", "198.51.100.1"]'
zones=('--get-zone-of-interface=eth1) echo storage' '--get-zone-of*) exit 2' '--get-default-zone) echo public')
mock firewall-cmd "${zones[@]}" '--permanent?--get-services) echo ssh vxha' '*--query-*) exit 1'
check "both zones are opened, now and permanently" gives '.commands | length == 8' firewall "$both"
check "... for Corosync and Pacemaker" typed 'cmd --zone=public --add-service=high-availability'
check "... and for vxha" typed 'cmd --permanent --zone=storage --add-service=vxha'
check "... by its port while firewalld has not loaded the service" typed 'cmd --zone=storage --add-port=10810/tcp'
mock vxconfigd '*) echo "data_port = 7000"'
check "another data_port is opened instead" gives '.commands | join(" ") | test("7000/tcp") and (test("=vxha") | not)' firewall "$both"
mock firewall-cmd "${zones[@]}"
check "open ports are left alone" gives '.changed == false' firewall "$both"
mock firewall-cmd '--state) exit 252' '*) exit 1'
check "... and so is a firewalld that does not run" gives '.changed == false' firewall "$both"
