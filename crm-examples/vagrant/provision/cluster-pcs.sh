# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# cluster-pcs.sh - the part of cluster.sh that uses pcs

# in_one_change FUNCTION: the function edits a copy of the configuration, which then reaches the cluster in one step.
in_one_change() (
	work=$(mktemp -d)
	trap 'rm -rf "$work"' EXIT
	cibadmin --query >"$work/old.xml"
	cp "$work/old.xml" "$work/new.xml"
	"$1" "$work/new.xml"
	pcs cluster cib-push "$work/new.xml" diff-against="$work/old.xml"
)

edit_membership() {
	pcs -f "$1" property set stonith-enabled=true stonith-timeout="${FENCE_TIMEOUT_S}s" no-quorum-policy=freeze load-threshold=0%
	if is_local; then
		pcs -f "$1" property set stonith-watchdog-timeout="${MSGWAIT_S}s"
	else
		pcs -f "$1" stonith create fence "$FENCE_AGENT" "${FENCE_PARAMETERS[@]}" \
			op monitor interval=120s timeout=$((30 * SLOW))s start timeout=$((30 * SLOW))s meta "${FENCE_META[@]}"
	fi
	pcs -f "$1" resource create vxclust ocf:vxha:vxclust join_timeout=$((180 * SLOW)) \
		op start timeout=$((200 * SLOW))s stop timeout=$((200 * SLOW))s \
		monitor interval=$((10 * SLOW))s timeout=$((30 * SLOW))s \
		monitor interval=$((60 * SLOW))s timeout=$((60 * SLOW))s OCF_CHECK_LEVEL=10 \
		meta failure-timeout=120s
	pcs -f "$1" resource clone vxclust meta interleave=true
}

edit_group() {
	pcs -f "$1" resource create vxdg-data ocf:vxha:vxdg diskgroup=data activation=sw \
		op start timeout=$((120 * SLOW))s stop timeout=$((120 * SLOW))s \
		monitor interval=$((20 * SLOW))s timeout=$((30 * SLOW))s \
		monitor interval=$((120 * SLOW))s timeout=$((60 * SLOW))s OCF_CHECK_LEVEL=10 \
		meta failure-timeout=60s
	pcs -f "$1" resource clone vxdg-data meta interleave=true
	pcs -f "$1" constraint order start vxclust-clone 'then' vxdg-data-clone
	pcs -f "$1" constraint colocation add vxdg-data-clone with vxclust-clone
}

configure_membership() { in_one_change edit_membership; }

configure_group() { in_one_change edit_group; }

# Commands such as "pcs cluster stop --all" need tokens for pcsd. The password of hacluster serves once, to get them.
connect_tool() {
	local index password hosts=()
	[ "$PCSD" = yes ] || return 0
	! grep -qsF "\"${NODE_NAMES[0]}\"" /var/lib/pcsd/known-hosts || return 0
	password=$(head -c 18 /dev/urandom | base64)
	for index in "${!NODE_NAMES[@]}"; do
		on "${NODE_ADDRESSES[index]}" 'chpasswd && systemctl start pcsd' <<<"hacluster:$password"
		hosts+=("${NODE_NAMES[index]}" "addr=${NODE_ADDRESSES[index]}")
	done
	pcs --request-timeout=$((60 * SLOW)) host auth "${hosts[@]}" -u hacluster <<<"$password" | sed 's/^Password: //'
}
