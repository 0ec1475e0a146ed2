# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# node-corosync.sh - the part of node.sh that configures Corosync and the quorum device, and starts the cluster

COROSYNC_CONF=/etc/corosync/corosync.conf

configured_cluster() { [ ! -e $COROSYNC_CONF ] || awk '$1 == "cluster_name:" { print $2 }' $COROSYNC_CONF; }

# Debian's package comes with a cluster of one node that is called debian.
refuse_other_cluster() {
	local name
	name=$(configured_cluster)
	case $name in
	'' | debian | "$CLUSTER") ;;
	*) die "this machine belongs to the cluster $name ($COROSYNC_CONF). These scripts only set up a new cluster." ;;
	esac
}

# With wait_for_all a cold start waits for all nodes, so the first node does not fence those that still boot.
corosync_settings() {
	local index
	cat <<EOF
totem {
	version: 2
	cluster_name: $CLUSTER
	transport: knet
	crypto_cipher: aes256
	crypto_hash: sha256
	token: ${TOKEN_S}000
	token_coefficient: 0
	consensus: ${CONSENSUS_S}000
}

logging {
	to_syslog: yes
}

quorum {
	provider: corosync_votequorum
	wait_for_all: 1
EOF
	! uses_qdevice || cat <<EOF

	device {
		model: net
		votes: 1
		timeout: ${QDEVICE_S}000
		sync_timeout: ${QDEVICE_SYNC_S}000

		net {
			host: $QNETD
			algorithm: ffsplit
			tls: required
		}
	}
EOF
	printf '}\n\nnodelist {\n'
	for index in "${!NODE_NAMES[@]}"; do
		printf '\tnode {\n\t\tname: %s\n\t\tnodeid: %s\n\t\tring0_addr: %s\n' \
			"${NODE_NAMES[index]}" $((index + 1)) "${NODE_ADDRESSES[index]}"
		! is_local || printf '\t\tring1_addr: %s\n' "${NODE_DATA_ADDRESSES[index]}"
		printf '\t}\n'
	done
	echo '}'
}

# The first node makes the key, unless it was installed anew and another node has the key.
fetch_authkey() {
	local index key=/etc/corosync/authkey
	for index in "${!NODE_NAMES[@]}"; do
		[ "$index" != "$NODE_INDEX" ] || continue
		if (umask 277 && on "${NODE_ADDRESSES[index]}" \
			"grep -q 'cluster_name: $CLUSTER\$' $COROSYNC_CONF && cat $key" >$key.new 2>/dev/null); then
			mv $key.new $key
			return
		fi
	done
	rm -f $key.new
	[ "$NODE_INDEX" = 0 ] ||
		die "no node gives Corosync's key. Run node.sh on ${NODE_NAMES[0]} first, and let root log in there by ssh."
	corosync-keygen
}

# The quorum server signs a certificate for this node.
fetch_certificate() {
	local database=/etc/corosync/qdevice/net/nssdb server=/etc/corosync/qnetd/nssdb
	[ ! -e $database/qdevice-net-node.p12 ] || return 0
	rm -rf $database
	mkdir -p $database
	on "$QNETD" cat $server/qnetd-cacert.crt >$database/ca.crt ||
		die "cannot read the certificate of the quorum server $QNETD. Run san.sh there, and let root log in by ssh."
	corosync-qdevice-net-certutil -i -c $database/ca.crt >/dev/null
	corosync-qdevice-net-certutil -r -n "$CLUSTER" >/dev/null
	on "$QNETD" "cat >$server/request && corosync-qnetd-certutil -s -c $server/request -n $CLUSTER >/dev/null &&
		cat $server/cluster-$CLUSTER.crt" <$database/qdevice-net-node.crq >$database/node.crt
	corosync-qdevice-net-certutil -M -c $database/node.crt >/dev/null
}

# corosync.conf is written once. Afterwards it is the administrator's, who may change it with pcs or crm.
configure_corosync() {
	! uses_qdevice || fetch_certificate
	[ "$(configured_cluster)" != "$CLUSTER" ] || return 0
	systemctl stop pacemaker corosync
	fetch_authkey
	write_file $COROSYNC_CONF <<<"$(corosync_settings)"
}

start_cluster() {
	local units=(corosync.service pacemaker.service)
	if uses_qdevice; then units+=(corosync-qdevice.service); else disable_unit corosync-qdevice.service; fi
	enable_units "${units[@]}"
	systemctl --quiet is-active corosync || systemctl daemon-reload
	systemctl start corosync
	# sbd delays Pacemaker's start; cluster.sh waits for it.
	systemctl start --no-block "${units[@]}"
	if [ "$TOOL" = pcs ] && [ "$PCSD" = yes ]; then
		enable_units pcsd.service
		systemctl start --no-block pcsd
	elif is_enabled pcsd.service; then
		disable_unit pcsd.service
		disable_unit pcsd-ruby.service
		systemctl stop pcsd pcsd-ruby
	fi
}
