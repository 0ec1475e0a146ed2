#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=79 cpu=37 needs=next-protocol
#
# A rolling upgrade, at three nodes with Pacemaker: all begin with the plain build, and get one that also speaks the next
# protocol (make PROTOCOL_MAX=N stage), one node after the other, while the others write
#	- the cluster runs the older protocol until "vxdctl upgrade", which is refused as long as a node cannot
#	- then a node with the older program cannot join: it says why, and so do the others; they go on
# Rules: R21, R22.
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
export LAB_BUILD=build
lowest=$(sed -n 's/^#define VX_PROTOCOL_MIN //p' "$TEST_DIR/../../base/limits.h")
older=$(sed -n 's/^#define VX_PROTOCOL_MAX //p' "$TEST_DIR/../../base/limits.h")
newest=$((older + 1))

protocol_is() {	# protocol_is VERSION NODE...
	local version=$1 n
	shift
	for n in "$@"; do
		on "$n" vxdctl protocolversion | tee /dev/stderr | grep -qx "Cluster running at protocol $version" || return 1
	done
}

# Out, switched off, on with the other program, in.
replace() {
	local node=$1 others witness before
	others=$(others_of "$node")
	witness=${others%%[!a-z]*}
	before=$(fenced_count "$witness" "$node")
	writers_stop "$node"
	check "node $node goes to standby" on "$node" pcs node standby "$node"
	# shellcheck disable=SC2086
	wait_for 100 "it has left" runs_with 2 $others
	lab autoboot off # its fencing would switch it on with the old program
	check "node $node is switched off" lab crash "$node"
	wait_for 60 "... and fenced" fenced_more_than "$witness" "$node" "$before"
	check "... gets the newer program" lab product "$node" "build-p$newest"
	check "... and is switched on" lab boot "$node"
	lab autoboot on
	wait_for 60 "Pacemaker is there again" output_has "Standby|standby" on "$node" crm_mon -1
	check "node $node comes back" on "$node" pcs node unstandby "$node"
	# shellcheck disable=SC2086
	wait_for 150 "all are members" runs_with 3 $NODES
	wait_for 60 "with the group and the device" story_ready
	check "it speaks $lowest to $newest" output_has "^minprotoversion: $lowest, maxprotoversion: $newest\$" on "$node" vxdctl protocolrange
	# shellcheck disable=SC2086
	check "the cluster runs $older" protocol_is "$older" $NODES
	check "a change is made on the newer program" change "$node" "newer program on $node"
}

story_ready() {
	group_enabled && device_there
}

refused_upgrade() {	# refused_upgrade NODE OLD-NODE
	check "no upgrade as long as $2 cannot" output_has \
		"^vxha vxdctl ERROR V-80-1-1071 The protocol was not raised: the cluster runs protocol $older, no higher one is spoken by node $2$" \
		on "$1" sh -c '! vxdctl upgrade 2>&1'
}

[ -d "$TEST_DIR/../../build-p$newest/root/usr" ] || skip "make PROTOCOL_MAX=$newest stage"
lab_start 3 --pacemaker --disks 4 --size 512
story_need volume
# shellcheck disable=SC2086
check "the cluster runs $older" protocol_is "$older" $NODES
check "nothing is to be raised" output_has "^Cluster running at protocol $older\$" on b vxdctl upgrade
writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked
replace c
refused_upgrade c '(a, b|b, a)'
wait_for 15 "the writers of the others make progress" writers_grow a b
replace b
refused_upgrade b a
check "the check names the older node" output_has "older vxclustd runs on a" on b sh -c 'vxdctl check || true'
wait_for 15 "the writers of the last one make progress" writers_grow a
# Remedy: versions.protocol: Upgrade and restart those nodes
# Remedy: versions.protocol: Run vxdctl upgrade
replace a
check "the check advises the last step" output_has "Run vxdctl upgrade" on b sh -c 'vxdctl check || true'
check "vxdctl -n upgrade says what it would do" output_has "^change  protocol $older->$newest\$" on a vxdctl -n upgrade
check "... and does nothing" protocol_is "$older" a b c
check "vxdctl upgrade, typed on a slave" output_has "^Cluster running at protocol $newest\$" on "$(slave_nodes | head -n 1)" vxdctl upgrade
# shellcheck disable=SC2086
wait_for 10 "all nodes say so" protocol_is "$newest" $NODES
check "... and the check is content" output_has '^ok +versions.protocol' on b sh -c 'vxdctl check || true'
for line in 'vxconfigd_vrsn: *1' 'dg_minimum: *1' 'dg_maximum: *1' 'kernel: *1' "protocol_minimum: *$lowest" \
	"protocol_maximum: *$newest" "protocol_current: *$newest"; do
	check "vxdctl support: $line" output_has "^ *$line\$" on a vxdctl support
done
check "a change is made" change c "protocol $newest"

writers_start
wait_for 30 "all six writers have acknowledged writes" writers_acked
writers_stop c
check "node c goes to standby" on c pcs node standby c
wait_for 100 "it has left" runs_with 2 a b
check "the older program comes to c" on c sh -c "mount --bind $TREE/build/root/usr/sbin/vxclustd /usr/sbin/vxclustd"
check "node c comes back" on c pcs node unstandby c
wait_for 100 "it is refused, says vxclustadm" output_has \
	"^reason: protocol version out of range: the cluster runs $newest, this node speaks $lowest to $older\$" on c vxclustadm nodestate
wait_for 30 "... and Pacemaker" output_has 'vxclust.*start.*on c .*protocol version out of range' on a crm_mon -1 --exclude=all --include=failures
check "... and the log of c" on c grep -q 'protocol version out of range' /var/log/vxha/vxclustd.log
check "... and the log of the master" on b grep -q 'is refused: protocol version out of range' /var/log/vxha/vxclustd.log
check "the others are members" runs_with 2 a b
wait_for 15 "... whose writers make progress" writers_grow a b
writers_stop a b
check "a change is made" change a "without c"
check "the configuration is the same" same_config a b
for n in a b; do
	check "every acknowledged write is there, seen from $n" stamps_good "$n"
	check "no daemon of $n met an impossible state" on "$n" sh -c '! ls /var/lib/vxha/*.blackbox'
done
