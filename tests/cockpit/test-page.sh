#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=80 cpu=40
#
# The Cockpit page as an administrator uses it: its sums, its filter, its keys, and what it says about a copy, a failed disk and a
# lost node.
#
#	master (Cockpit) --+    d1 d2: db and vol, both mirrored, and the cache of vol's snapshot
#	two slaves --------+--  d3: web1 to web12
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/cockpitlib.sh
. "$TEST_DIR/cockpitlib.sh"

counted() {	# counted JSON: the reads and writes of each volume that has had any
	output_has "^\\[$1\\]\$" eval "on a vxstat -g data --json | jq -c '[.objects[] | select(.reads + .writes > 0) | .name, .reads, .writes]'"
}

finds() {	# finds FILTER VOLUME...
	cockpit_ask type '#filter' "$1" && output_has "^${*:2}\$" eval "cockpit_ask text '.about button' | sed 's|^data/||' | xargs"
}

is_on_screen() {	# is_on_screen SELECTOR
	output_has '^true$' cockpit_ask eval \
		"(box => box.top >= 0 && box.bottom <= window.innerHeight)(document.querySelector('$1').getBoundingClientRect())"
}

enter_leads_to() {	# enter_leads_to BUTTON SECTION FIRST-CONTENT
	cockpit_ask enter "$1" && is_on_screen "$2 :focus" && is_on_screen "$2 $3"
}

reason=$(cockpit_missing) && skip "it needs more packages: tests/deps $reason"
# The start of the browser takes both CPUs of a small machine, which a token of 1 s may not survive.
lab_start 3 --pacemaker --disks 3 --size 128 --no-autoboot --token "${LAB_TOKEN:-default}"
story_need group
master=$(master_node) victim=$(slave_nodes | tail -n 1)
check "Cockpit shows the page" cockpit_start "$master"
# shellcheck disable=SC2016 # for the node's shell
check "the volumes are made" on a sh -ec 'vxassist -g data make db 32m layout=mirror,nolog init=active d1 d2
	vxassist -g data make vol 8m layout=mirror logtype=drl d1 d2
	vxassist -g data make cachevol 8m d1; vxmake -g data cache pool cachevolname=cachevol; vxcache -g data start pool
	vxsnap -g data make source=vol/newvol=monday/cache=pool
	for i in $(seq 12); do vxassist -g data make "web$i" 1m d3; done'
wait_for 30 "the page counts them" cockpit_shows '#volumes .footer' 'of 16'
wait_for 30 "the cluster is healthy" cockpit_health Healthy

echo "# the sums"
check "the counters are set to zero" on a vxstat -g data -r
check "a write fills the cache" on a dd if=/dev/zero of=/dev/vx/rdsk/data/vol bs=64k count=1 oflag=direct conv=notrunc
check "the snapshot is read from the cache and the origin" on a dd if=/dev/vx/rdsk/data/monday of=/dev/null bs=4k count=100 iflag=direct
wait_for 10 "each request counts once, for its own volume" counted '"monday",100,0,"vol",0,1'

echo "# the filter"
check "the name of a plex" finds db-01 db
check "the start of a whole name" finds data/we "$(seq -f 'web%g' 10 | xargs)"
check "a whole name finds no longer one" finds data/web1 web1
check "the whole name of a disk" finds data/d2 db vol
check "the name of a snapshot's cache" finds pool cachevol monday
check "the tag of a plex" finds log vol
check "a plex is detached" on a vxplex -g data det db-02
wait_for 30 "its state finds the volume" finds detached db
check "it is attached slowly" on a vxplex -g data -b -o slow=1000,iosize=256k att db db-02
wait_for 30 "that state finds it too" finds attaching db

echo "# the events"
check "the copy speeds up" on a vxtask set slow=0 db
wait_for 60 "its end is listed" cockpit_event plex.attached db-02
check "an administrator changes something" on a vxedit -g data set comment=tables db
wait_for 30 "that is listed" cockpit_event config.changed comment=tables
check "all events are shown" cockpit_ask click '#events .more'
check "none is about the records that vxconfigd keeps" cockpit_lacks '#events li' vxconfigd

echo "# the keyboard"
check "the window is low" cockpit_ask size 1360 500
check "Enter on a disk leads to its volumes" enter_leads_to '[data-disk="data/d3"] button' '#volumes' li
check "Next leads to the start of the next page" enter_leads_to '#volumes .footer button:last-child' '#volumes' li
check "... which has the other volumes" cockpit_volume data/web12 web12
check "so does Previous" enter_leads_to '#volumes .footer button' '#volumes' li
check "Enter on a volume leads to its plots" enter_leads_to '[data-volume="data/web10"] button' '#io' figure

echo "# a disk fails"
inject "d3 is pulled" lab_everywhere disk-fail d3
wait_for 60 "the only plex of a volume is unusable" cockpit_volume data/web1 'failed.* web1-01 unusable'
check "... and nothing of it is green" output_has '^0$' cockpit_ask eval 'document.querySelectorAll(".volumes .ok, .volumes .active").length'
check "that word finds it" finds 'unusable web12' web12
check "d3 is back" lab_everywhere disk-heal d3
wait_for 60 "the plex is usable again" cockpit_lacks '.volumes li' unusable
wait_for 60 "the cluster is healthy" cockpit_health Healthy

echo "# a node crashes"
check "the power switch is out of order" on "$master" pcs stonith disable fence --wait=30
inject "node $victim loses power" lab crash "$victim"
wait_for 60 "the page says why I/O is frozen" cockpit_shows '#nodes .badge' "^I/O is frozen: the cluster waits for node $victim to be fenced\$"
check "... and so does the problem" cockpit_shows '.problems .strong' "^I/O is frozen: the cluster waits for node $victim to be fenced\.\$"
check "nothing has failed in the page" cockpit_clean
