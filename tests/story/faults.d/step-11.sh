# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Faults of step 11: a disk is pulled for good, and a spare takes over

broken never-degraded vxconfigd \
	vxconfigd/group/redundancy_log.c 'if (after->vol[i]->upper_rid == 0) {' 'if (after->vol[i]->upper_rid != 0) {'
fault never-degraded 11 'the volume is reported as degraded' \
	use a,b,c never-degraded

broken never-relocated vxconfigd \
	vxconfigd/monitor/heal_policy.c 'disk->reach == REACH_NONE &&' 'disk->reach == REACH_SOME &&'
fault never-relocated 11 'the volume is fully redundant again, on the spare' \
	use a,b,c never-relocated

fault hung-vxiod-11 11 'all writers make progress' \
	hung_vxiod

fault writes-dropped-11 11 'no acknowledged write is missing' \
	use last writes-dropped

# The spare gets the mirror, but nothing is copied to it. Reads prefer the other mirror, so only the comparison notices.
spare_stays_empty() {
	story_need volume
	on a dd if=/dev/urandom of="$DEVICE" bs=1M seek=190 count=1 oflag=direct conv=notrunc,fsync
	on a vxvol -g "$GROUP" rdpol prefer "$VOLUME" "$VOLUME-02"
	use a,b,c copied-nothing
}
fault copied-nothing-11 11 'both plexes are equal, byte by byte, on the disks' \
	spare_stays_empty
