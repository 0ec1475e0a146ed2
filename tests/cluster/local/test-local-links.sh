#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=110 cpu=35
#
# The data links of three nodes without a SAN, while all of them write: encryption (V199), a pulled cable (V197, V198),
# the causes that the status names, and a new link and key of Corosync (R37). None of that may detach a mirror.
# shellcheck disable=SC2016,SC2046,SC2086 # the nodes expand these; lists of nodes are split on purpose
LOCAL=1
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
MARK=these-bytes-are-secret

link_is() { # link_is NODE NAME JQ
	on "$1" sh -c 'vxstatus --json || true' | jq -e --arg name "$2" ".data_links[] | select(.name == \$name) | $3"
}

all_use() { # all_use NUMBER
	link_is a "b/$1" '.state == "used"' && link_is b "a/$1" '.state == "used"' && link_is c "b/$1" '.state == "used"'
}

says() { # says NODE COMMAND REGEX
	output_has "$3" on "$1" sh -c "$2 || true"
}

# Prints how many bytes node b has received on its data link while a wrote the marks, and how many marks were among them.
capture_marks() {
	on b python3 -c '
import os, socket, sys
tap = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3))
tap.setsockopt(socket.SOL_SOCKET, 33, 32 << 20)  # SO_RCVBUFFORCE
tap.bind(("eth2", 0))
tap.settimeout(0.2)
open(sys.argv[2] + ".ready", "w").close()
size = marks = 0
while not os.path.exists(sys.argv[2] + ".done") or size < 1 << 20:
    try:
        packet = tap.recv(1 << 17)
    except TimeoutError:
        continue
    size += len(packet)
    marks += packet.count(sys.argv[1].encode())
print(marks)' $MARK "$WORK/tap" &
	until [ -e "$WORK/tap.ready" ]; do sleep 0.1; done
	yes $MARK | head -c 2M >"$WORK/marks"
	on a dd if="$WORK/marks" of="/dev/vx/rdsk/$GROUP/marks" bs=64k oflag=direct conv=notrunc,nocreat status=none
	touch "$WORK/tap.done"
	wait $!
}

# A node that is still busy with the last reload would read the new files too early. Each node votes on a transaction only after that.
reload_with() { # reload_with SCRIPT-FOR-EACH-NODE
	on a vxedit -g "$GROUP" set comment="reload-$SECONDS-$RANDOM" marks || return
	on_all sh -ec "$1" && on a corosync-cfgtool -R
}

ports_of_c() {
	on c ss -Htn state established 'dport = 10810' | awk '{ print $3 }' | sort
}

none_is_left_of() { # none_is_left_of FILE
	[ -s "$1" ] && [ -z "$(ports_of_c | comm -12 - "$1")" ] && [ -n "$(ports_of_c)" ]
}

lab_start 3 --pacemaker --local-disks 1 --encrypt
story_need cluster
check "a forgotten export is named" output_has 'export it there first .vxdisk export b1.' \
	on a sh -c "vxdisk setup a1 && vxdisk export a1 && ! vxdg -s -o fss init $GROUP a1 b1=b_b1 2>&1"
check "the other disks are exported" disks_set_up b1 c1
check "the group is made" on a vxdg -s -o fss init "$GROUP" $(disk_pairs a a1 b1 c1) newvolumes=shared
check "two volumes are made" on a sh -ec "vxassist -g $GROUP make $VOLUME 200m host:a host:b; vxassist -g $GROUP make marks 4m host:a host:b"
wait_for 30 "all nodes have the devices" device_there
wait_for 60 "the volumes are redundant" on a vxstatus -q
check "the status says that the data are encrypted" link_is a b/1 '.state == "used" and .encrypted and (.has_token | not)'
check "... and so does the check" says a "vxdctl check" '^ok +hosts.connect .*with TLS'
check_is "a capture of the link has none of the written bytes" 0 "$(capture_marks)"
check "... which have arrived on b" on b cmp -n 2M "$WORK/marks" "/dev/vx/rdsk/$GROUP/marks"
writers_start
wait_for 30 "all nodes write" writers_acked

check "a host that is no node gets no greeting" on c sh -ec 'ip address add 10.77.2.99/24 dev eth2; python3 -c "
import socket
assert socket.create_connection((\"10.77.2.1\", 10810), 5, (\"10.77.2.99\", 0)).recv(1) == b\"\""; ip address del 10.77.2.99/24 dev eth2'
check "700 silent connections keep no NBD client out" on a bash -ec 'for i in $(seq 700); do exec {fd}<>/dev/tcp/10.77.2.1/10810; done
	nbdinfo --size "nbd+unix:///'"$GROUP"'/marks?socket=/run/vxha/nbd.sock"'

inject "the data cable of b is pulled" lab cut-data b
wait_for 20 "the data move to link 0" all_use 0
wait_for 20 "all nodes go on writing" writers_grow $NODES
check "the status warns" says a "vxstatus -q" 'Node b does not answer on link 1 .10.77.2.2 port 10810.'
check "the send buffers on the token's link are small" output_has 'tb(32768|65536|131072),' \
	on a ss -Htm state established 'dst 10.77.0.2 and dport = 10810'
# Remedy: data_link_explain: Check the cables
check "the cable is plugged in" lab heal b
wait_for 30 "the data go back" all_use 1

check "a firewall closes the port on link 0" on a ip rule add pref 100 to 10.77.0.2 ipproto tcp dport 10810 prohibit
check "the check finds that at once" says a "vxdctl check" 'reaches node b on link 0, but TCP port 10810 at 10.77.0.2 is closed'
check "the port is opened" on a ip rule del pref 100
# A token bucket drops what is larger than itself. With unequal MTUs on a veth pair, Corosync would hang in its discovery of the MTU.
inject_now "the switch drops large packets for b" on rack tc qdisc add dev xb root tbf rate 1gbit burst 1400 limit 1m
wait_for 40 "the status names that" says a "vxstatus -q" 'Link 1 to node b .10.77.2.2 port 10810. loses large packets'
wait_for 20 "all nodes go on writing" writers_grow $NODES
check "the switch is repaired" on rack tc qdisc del dev xb root
wait_for 40 "the data go back" all_use 1

check "link 1 is removed from Corosync" reload_with "sed -i 's/ring1_addr/#&/' /etc/corosync/corosync.conf"
wait_for 20 "the data follow" all_use 0
wait_for 20 "... and nothing listens there" not output_has 10.77.2 on a ss -Hltn 'sport = 10810'
check "it is added again" reload_with "sed -i 's/#ring1_addr/ring1_addr/' /etc/corosync/corosync.conf"
wait_for 30 "the data follow" all_use 1

check "link 0 gets the priority 0, which Corosync takes for the default" reload_with \
	"sed -i '/^totem/a interface {\nlinknumber: 0\nknet_link_priority: 0\n}' /etc/corosync/corosync.conf"
check "Corosync rejects a file without a cipher" not reload_with \
	"cp /etc/corosync/corosync.conf /tmp; sed -i '/crypto_cipher/d; /^totem/a token: 1' /etc/corosync/corosync.conf; sed -i '/token: [0-9][0-9]/d' /etc/corosync/corosync.conf"
check "a new view makes new connections" on a sh -ec 'sleep 3; vxclustadm setmaster b; vxclustadm setmaster a; vxdctl check >/dev/null || true'
check "the token is still on link 0, and the data are encrypted" link_is a b/1 '.state == "used" and .encrypted and (.has_token | not)'
check "the file is corrected" reload_with "cp /tmp/corosync.conf /etc/corosync"

ports_of_c >"$WORK/ports"
head -c 256 /dev/urandom >"$WORK/authkey"
check "all nodes get a new key" reload_with "install -m 400 $WORK/authkey /etc/corosync/authkey"
wait_for 20 "the connections of the old key end" none_is_left_of "$WORK/ports"
check "each node holds the new key" on_all cmp "$WORK/authkey" /run/vxha/data.key
wait_for 20 "all nodes go on writing" writers_grow $NODES
wait_for 30 "the status has no complaint" on_all vxstatus -q

check "no mirror was detached" not daemon_logged a vxconfigd 'is detached'
check "no acknowledged write is missing, and the mirrors are equal" data_is_intact_after_writers
check_is "no node was fenced" 0 "$(fenced_sum)"
