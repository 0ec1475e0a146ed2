# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# cluster-crm.sh - the part of cluster.sh that uses crmsh. Each load reaches the cluster in one step.

fencing_property() { ! is_local || echo "stonith-watchdog-timeout=${MSGWAIT_S}s"; }

fence_device() {
	local parameter quoted=()
	! is_local || return 0
	for parameter in "${FENCE_PARAMETERS[@]}"; do quoted+=("${parameter%%=*}=\"${parameter#*=}\""); done
	echo "primitive fence stonith:$FENCE_AGENT params ${quoted[*]} meta ${FENCE_META[*]}" \
		"op monitor interval=120s timeout=$((30 * SLOW))s op start interval=0s timeout=$((30 * SLOW))s"
}

configure_membership() {
	crm configure load update - <<-EOF
		property stonith-enabled=true stonith-timeout=${FENCE_TIMEOUT_S}s no-quorum-policy=freeze load-threshold=0% $(fencing_property)
		$(fence_device)
		primitive vxclust ocf:vxha:vxclust params join_timeout=$((180 * SLOW)) meta failure-timeout=120s \
			op start interval=0s timeout=$((200 * SLOW))s \
			op stop interval=0s timeout=$((200 * SLOW))s \
			op monitor interval=$((10 * SLOW))s timeout=$((30 * SLOW))s \
			op monitor interval=$((60 * SLOW))s timeout=$((60 * SLOW))s OCF_CHECK_LEVEL=10
		clone vxclust-clone vxclust meta interleave=true
	EOF
}

configure_group() {
	crm configure load update - <<-EOF
		primitive vxdg-data ocf:vxha:vxdg params diskgroup=data activation=sw meta failure-timeout=60s \
			op start interval=0s timeout=$((120 * SLOW))s \
			op stop interval=0s timeout=$((120 * SLOW))s \
			op monitor interval=$((20 * SLOW))s timeout=$((30 * SLOW))s \
			op monitor interval=$((120 * SLOW))s timeout=$((60 * SLOW))s OCF_CHECK_LEVEL=10
		clone vxdg-data-clone vxdg-data meta interleave=true
		order vxdg-data-after-vxclust Mandatory: vxclust-clone vxdg-data-clone
		colocation vxdg-data-with-vxclust inf: vxdg-data-clone vxclust-clone
	EOF
}

# crmsh reaches the other nodes by ssh as root, which works already.
connect_tool() { :; }
