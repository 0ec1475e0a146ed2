# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# cluster.sh - the steps from started guests to a cluster with a volume, for 'vm cluster' and the tests
#
# The steps act on $NODES. They use cibadmin, because each call of pcs takes many seconds under emulation.

# on NODE COMMAND..., or on NODE 'SHELL TEXT', which runs with "set -e".
on() {
	LAB=$LAB VM_RUN_LIMIT=${VM_RUN_LIMIT:-900} "$VM_DIR/vm" run "$@"
}

on_all() {
	each_node on "$@" </dev/null
}

on_first() {
	on "${NODES%% *}" "$@"
}

# Prints the main package of $VM_DEBS. The others need programs that the guests lack.
list_packages() {
	local dir=${VM_DEBS:-$TREE/build/deb/$SUITE}

	find "$dir/" -maxdepth 1 -name 'vxha_*.deb' | grep . || {
		echo "vm: $dir has no package. Run 'make deb SUITE=$SUITE', or name a directory in VM_DEBS." >&2
		return 1
	}
}

# install_packages [DEB...]
install_packages() {
	local packages=("$@")

	[ $# -gt 0 ] || mapfile -t packages < <(list_packages)
	[ ${#packages[@]} -gt 0 ] && rm -rf "$STATE/share/debs" && mkdir "$STATE/share/debs" &&
		cp "${packages[@]}" "$STATE/share/debs/" &&
		on_all 'DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --reinstall /share/debs/*.deb; sync'
}

# enable_units UNIT...: without the SysV scripts and their reloads of systemd, which take a minute under emulation.
enable_units() {
	on_all "SYSTEMCTL_SKIP_SYSV=1 systemctl -q --no-reload enable $*; sync"
}

# login_iscsi [PORTAL...]: logs in to these portals or to both, now and at each boot.
# shellcheck disable=SC2120
login_iscsi() {
	[ $# -gt 0 ] || set -- 10.91.2.254 10.91.3.254
	on_all "echo InitiatorName=$TARGET_NAME-\$HOSTNAME >/etc/iscsi/initiatorname.iscsi
		for portal in $*; do iscsiadm -m node -o new -T $TARGET_NAME -p \$portal:3260,1; done
		iscsiadm -m node -o update -n node.startup -v automatic
		systemctl restart iscsid open-iscsi
		until [ \$(ls /sys/block | grep -c ^sd) = $(($# * LUNS)) ]; do sleep 1; done
		udevadm settle -t 600; sync"
}

# A test that needs other settings writes /etc/multipath.conf first.
start_multipath() {
	enable_units multipathd && on_all "[ -e /etc/multipath.conf ] ||
			printf 'defaults {\n\tfind_multipaths yes\n\tuser_friendly_names yes\n}\n' >/etc/multipath.conf
		systemctl start multipathd
		until [ \$(multipathd show paths raw format '%m %t' | grep -c '^[^[].* active') = $((2 * LUNS)) ]; do sleep 4; done
		udevadm settle -t 600; sync"
}

attach_luns() {
	login_iscsi && start_multipath
}

# configure_corosync [--qdevice]
configure_corosync() {
	local node quorum=''

	[ "$(wc -w <<<"$NODES")" != 2 ] || quorum='two_node: 1'
	[ "${1:-}" != --qdevice ] || quorum="device {
		model: net
		votes: 1
		net {
			host: $HOST_ADDRESS
			algorithm: ffsplit
			tls: off
		}
	}"
	{
		printf 'totem {\n\tversion: 2\n\tcluster_name: lab\n\ttransport: knet\n'
		[ "$VM_TOKEN" = default ] || printf '\ttoken: %s\n' "$VM_TOKEN"
		echo '}'
		printf 'quorum {\n\tprovider: corosync_votequorum\n\t%s\n}\n' "$quorum"
		printf 'logging {\n\tto_syslog: yes\n}\nnodelist {\n'
		for node in $NODES; do
			printf '\tnode {\n\t\tname: %s\n\t\tnodeid: %s\n\t\tring0_addr: 10.91.1.%s\n\t}\n' "$node" "${node#n}" "${node#n}"
		done
		echo '}'
	} >"$STATE/share/corosync.conf"
	on_all 'cp /share/corosync.conf /etc/corosync/; sync'
}

start_pacemaker() {
	on_all 'if grep -q "model: net" /etc/corosync/corosync.conf; then systemctl start corosync-qdevice; fi
		systemctl start pacemaker' &&
		retry 600 pacemaker_has_nodes &&
		on_first crm_attribute --name no-quorum-policy --update freeze
}

pacemaker_has_nodes() {
	[ "$(on_first cibadmin --query --scope status | grep -c '<node_state .* join="member"')" = "$(wc -w <<<"$NODES")" ]
}

# cib_add <XML: adds sections such as <resources> to the configuration in one step.
cib_add() {
	{ echo '<configuration>' && cat && echo '</configuration>'; } |
		on_first cibadmin --modify --allow-create --scope configuration --xml-pipe
}

# primitive_xml ID CLASS:[PROVIDER:]TYPE [NAME=VALUE...]. Its time-outs suit emulated nodes on a busy host.
primitive_xml() {
	local id=$1 class=${2%%:*} type=${2##*:} provider='' interval=60s pair

	[ "$class" != ocf ] || { provider=${2#*:} && provider="provider=\"${provider%:*}\""; }
	[ "$class" != stonith ] || interval=3600s
	shift 2
	echo "<primitive id=\"$id\" class=\"$class\" $provider type=\"$type\"><instance_attributes id=\"$id-params\">"
	for pair; do
		echo "<nvpair id=\"$id-${pair%%=*}\" name=\"${pair%%=*}\" value=\"${pair#*=}\"/>"
	done
	echo "</instance_attributes><operations>
		<op id=\"$id-start\" name=\"start\" interval=\"0s\" timeout=\"300s\"/>
		<op id=\"$id-stop\" name=\"stop\" interval=\"0s\" timeout=\"200s\"/>
		<op id=\"$id-probe\" name=\"monitor\" interval=\"0s\" timeout=\"120s\"/>
		<op id=\"$id-monitor\" name=\"monitor\" interval=\"$interval\" timeout=\"120s\"/>
		</operations></primitive>"
}

# add_clone AFTER ID AGENT [NAME=VALUE...]: ID-clone runs on each node after AFTER-clone, unless AFTER is "-".
add_clone() {
	local after=$1 id=$2
	shift

	{
		echo "<resources><clone id=\"$id-clone\">$(primitive_xml "$@")<meta_attributes id=\"$id-meta\">
			<nvpair id=\"$id-interleave\" name=\"interleave\" value=\"true\"/></meta_attributes></clone></resources>"
		[ "$after" = - ] || echo "<constraints><rsc_order id=\"$id-order\" first=\"$after-clone\" then=\"$id-clone\"/>
			<rsc_colocation id=\"$id-with\" rsc=\"$id-clone\" with-rsc=\"$after-clone\" score=\"INFINITY\"/></constraints>"
	} | cib_add
}

# load_example NAME 'PARAMETER=VALUE...' [ARGUMENT...]: runs the pcs script of crm-examples/NAME. The parameters are shell text.
load_example() {
	cp -r "$TREE/crm-examples/lib.sh" "$TREE/crm-examples/$1" "$STATE/share/" &&
		on_first "$2 sh /share/$1/$1.pcs.sh ${*:3}"
}

# add_fence_device ID AGENT [NAME=VALUE...]
add_fence_device() {
	echo "<resources>$(primitive_xml "$1" "stonith:$2" "${@:3}")</resources>" | cib_add
}

# When the ring is cut, n1 wins the race.
add_power_fencing() {
	add_fence_device power fence_vxlab "pcmk_host_list=$NODES" pcmk_host_check=static-list pcmk_delay_base=n1:15s
}

# runs_everywhere ID: the resource is started on all $NODES.
runs_everywhere() {
	[ "$(on_first crm_mon --output-as xml | grep -E "<resource id=\"$1\" .*role=\"Started\".* failed=\"false\"" |
		grep -vc ' pending=')" = "$(wc -w <<<"$NODES")" ]
}

# start_vxha [PATTERN]. udev makes seven links for a LUN, and the periodic scan of them all overloads an emulated node.
# shellcheck disable=SC2120
start_vxha() {
	[ -z "${IO_WHILE_FENCING:-}" ] || on_all "echo 'io_while_fencing = $IO_WHILE_FENCING' >>/etc/vxha/vxha.conf" || return
	on_all "grep -q ^disks /etc/vxha/vxha.conf || echo 'disks = /dev/disk/by-id/${1:-wwn-*}' >>/etc/vxha/vxha.conf; sync" &&
		add_clone - vxclust ocf:vxha:vxclust && RETRY_PAUSE=5 retry 600 runs_everywhere vxclust
}

# manage_group GROUP: Pacemaker activates the group for shared writing.
manage_group() {
	add_clone vxclust "vxdg-$1" ocf:vxha:vxdg "diskgroup=$1" activation=sw && retry 600 runs_everywhere "vxdg-$1"
}

# make_group GROUP LUN...: LUN N becomes the disk dN. Its volumes are shared, unless they get exclusive=on.
make_group() {
	local group=$1 number paths='' disks=''
	shift

	for number; do
		paths+=" $(lun "$number")" disks+=" d$number=$(lun "$number")"
	done
	on_first "vxdisk setup $paths; vxdg -s init $group $disks newvolumes=shared" && manage_group "$group"
}

# make_volume GROUP VOLUME SIZE [ATTRIBUTE...]: two mirrors and a log. It returns when the mirrors are in sync.
make_volume() {
	on_first vxassist -g "$1" make "$2" "$3" layout=mirror nmirror=2 logtype=drl "${@:4}" &&
		retry 600 volume_in_sync "$1" "$2"
}

# volume_in_sync GROUP VOLUME: the volume and two data plexes are ACTIVE.
volume_in_sync() {
	on_first vxprint -g "$1" -ht "$2" | awk '{ print } $5 == "ACTIVE" { n[$1]++ } END { exit n["v"] != 1 || n["pl"] != 2 }'
}
