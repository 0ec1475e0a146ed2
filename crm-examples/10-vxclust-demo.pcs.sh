#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# 10-vxclust-demo.pcs.sh - a cluster of three nodes with shared volumes, made with pcs
#
#   sh 10-vxclust-demo.pcs.sh              fencing and the cluster: every node becomes a member
#   sh 10-vxclust-demo.pcs.sh GROUP...     then, when the disk groups exist (vxdg -s init GROUP ...):
#                                          each is activated shared-write on every node
#
# Run it on one node. NODES="a b c" names the nodes; CIB=FILE changes the configuration in that file instead of
# the cluster's. What it makes is shown by `pcs resource config`, and is explained in README.md.
#
# All changes are made in a file and reach the cluster in one step. So Pacemaker takes over what runs already, a
# disk group in use for example. A resource that is made --disabled, and enabled when its constraints are there,
# would be stopped in between.
set -eu
NODES=${NODES:-a b c}

fencing() {
	# Without quorum nothing is started or stopped, so volumes stay where they are until it is back.
	# A busy Pacemaker would run one action at a time, which slows a failover and the start after a power loss.
	$pcs property set stonith-enabled=true no-quorum-policy=freeze load-threshold=0%

	$pcs stonith config fence >/dev/null 2>&1 && return
	# The power switch of the test lab. On real machines put yours here, one of:
	#   $pcs stonith create fence_a fence_ipmilan ip=BMC-OF-A username=USER password=PASSWORD \
	#       lanplus=1 pcmk_host_list=a op monitor interval=60s          (and the same for b and c)
	#   $pcs stonith create fence fence_sbd devices=/dev/disk/by-id/DISK power_timeout=60
	#   $pcs property set stonith-watchdog-timeout=40s                  (a watchdog alone)
	# The last two need sbd on each node; docs/fencing.md has all the steps.
	$pcs stonith create fence fence_vxlab pcmk_host_list="$NODES" pcmk_host_check=static-list \
		op monitor interval=30s
}

# vxiod, vxconfigd and vxclustd on every node. interleave: a failure on one node does not touch
# what runs on the others. failure-timeout: a node whose disks come later than itself is tried again.
cluster() {
	$pcs resource create vxclust ocf:vxha:vxclust \
		op start timeout=200s stop timeout=200s \
		monitor interval=10s timeout=30s monitor interval=60s timeout=60s OCF_CHECK_LEVEL=10 \
		meta failure-timeout=120s
	$pcs resource clone vxclust meta interleave=true
}

group() {
	$pcs resource create "vxdg-$1" ocf:vxha:vxdg diskgroup="$1" activation=sw \
		op start timeout=120s stop timeout=120s \
		monitor interval=20s timeout=30s monitor interval=120s timeout=60s OCF_CHECK_LEVEL=10 \
		meta failure-timeout=60s
	$pcs resource clone "vxdg-$1" meta interleave=true
	$pcs constraint order start vxclust-clone 'then' "vxdg-$1-clone"
	$pcs constraint colocation add "vxdg-$1-clone" with vxclust-clone
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
file=${CIB:-$work/new.xml}
pcs="pcs -f $file"
if [ -z "${CIB:-}" ]; then
	pcs cluster cib "$file"
	cp "$file" "$work/old.xml"
fi
if [ $# = 0 ]; then
	fencing
	cluster
fi
for name in "$@"; do
	group "$name"
done
[ -n "${CIB:-}" ] || pcs cluster cib-push "$file" diff-against="$work/old.xml"
