/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the records say about the hosts of exported disks (LOCAL-DISKS.md). Pure. */
#ifndef VX_VXCONFIGD_METADATA_PLACEMENT_HOSTS_H
#define VX_VXCONFIGD_METADATA_PLACEMENT_HOSTS_H

#include "vxha.pb-c.h"

/* A group that gets an exported disk from another group has fss from then on. */
void hosts_follow(Vx__Config *config);
/* D62: records which exported disks are away with their hosts in this view, and which are back. */
void hosts_record_absences(Vx__Config *config, const Vx__View *view);
/* D62: returns true if the disk's host was away when the group was closed with this next record id.
 */
bool host_was_absent_at(const Vx__Dm *dm, uint64_t next_rid);
/* Drops that record and the handover (T30) of a disk that gets another label, or another group. */
void host_forget_disk(Vx__Dm *dm);
/* Returns true if each disk of the group is exported by a node. */
bool hosts_have_all_disks(const Vx__Config *config);
/* Returns true if a disk of the group is exported by a node that the view lists as a leaver. */
bool hosts_have_leaver(const Vx__Config *config, const Vx__View *view);
/*
 * T29: detaches what lies on the disks of such nodes, as if those had failed for all (V58). It
 * relies only on plexes whose disks are seen.
 */
void hosts_distrust_leavers(Vx__Config *config, const Vx__View *view,
			    bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

#endif
