#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=15 cpu=8
#
# Each way to make a volume, in a group of each default, from a source of each kind. The new volume is exclusive unless its
# source, or else its group, is declared shared.
# Rules: V235.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/cluster/disks/changelib.sh
. "$TEST_DIR/../cluster/disks/changelib.sh"

# whose setting the volume "new" gets | the way | its commands, which know the volume "source"
WAYS=(
	'group|vxassist|vxassist -g data make new 1m init=zero'
	'group|a layered volume|vxassist -g data make new 1m init=zero layout=stripe-mirror ncol=2'
	'group|vxmake|vxmake -g data sd part d4,20m,1m; vxmake -g data plex copy sd=part; vxmake -g data vol new plex=copy'
	'group|a description|printf "sd part disk=d4 offset=20m len=1m\nplex copy sd=part\nvol new plex=copy\n" >/tmp/new; vxmake -g data -d /tmp/new'
	'source|a printed description|vxprint -g data -hm source | sed "s/\bsource/new/" >/tmp/new; vxedit -g data -rf rm source; vxmake -g data -d /tmp/new'
	'source|a break-off snapshot|vxsnap -g data addmir source; vxsnap -g data make source=source/newvol=new'
	'source|a snapshot of vxassist|vxassist -g data snapstart source; vxassist -g data snapshot source new'
	'source|a space-optimized snapshot|vxsnap -g data make source=source/newvol=new/cachesize=8m'
	'source|a restore|dir=$(mktemp -d); vxbackup -g data make $dir source; vxbackup restore $dir source=new'
)

# made_is on|off SOURCE COMMANDS: SOURCE is the source's setting.
made_is() {
	on a sh -ec "vxassist -g data make source 1m init=zero exclusive=$2 d1; $3" &&
		output_has "^$1\$" on b vxprint -g data -F %exclusive new
}

lab_start 2 --disks 4 --size 48
check "both nodes join" start_all
check "the disks are set up" on a vxdisk setup d1 d2 d3 d4 privlen=1m
for group in on off; do
	words=()
	[ $group = on ] || words=(newvolumes=shared)
	for source in on off; do
		for row in "${WAYS[@]}"; do
			IFS='|' read -r giver way commands <<<"$row"
			check "a group is made" on a vxdg -s init data d1 d2 d3 d4 "${words[@]}"
			check "... and with exclusive=$group there and $source for the source, $way gives ${!giver}" made_is "${!giver}" $source "$commands"
			wait_for 20 "... and it is destroyed" on a vxdg destroy data
		done
	done
done

check "a group is made" on a vxdg -s init data d1 d2 d3 d4
check "a description of release 0.6.0 declares nothing" made_is on off 'vxprint -g data -hm source | sed "s/\bsource/new/; /declared_shared/d" >/tmp/new
	grep -q exclusive=off /tmp/new; vxedit -g data -rf rm source; vxmake -g data -d /tmp/new'
check "one that was written by hand can" on a sh -ec 'printf "sd part disk=d4 offset=20m len=1m\nplex copy sd=part\nvol hand plex=copy exclusive=off\n" >/tmp/new
	vxmake -g data -d /tmp/new; vxprint -g data -l hand | grep declared_shared=on'
