/* SPDX-License-Identifier: GPL-2.0-or-later */
/* T35: what follows for this node from the data links that have failed. Main thread only. */
#ifndef VX_VXCONFIGD_GROUP_PARTITION_H
#define VX_VXCONFIGD_GROUP_PARTITION_H

#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/placement/partition_choice.h"

/* The members are in the order of the table's rows. Valid until the loop runs again. */
struct partition_view {
	struct partition_facts facts;
	struct partition partition; /* that the master has chosen */
	size_t self;
};

/* This node's own row is what its vxiod has said last. */
void partition_view_get(struct configd *configd, struct partition_view *out_view);
/* Returns true if the master has chosen a partition without that node. */
bool partition_excludes(struct configd *configd, uint32_t nodeid);

/* Returns true if a part of the plex lies on a host that this node cannot reach. */
bool partition_hides_plex(const struct group *group, const Vx__Plex *plex);
/* Returns true if this node cannot reach the host of that disk of the
 * group. */
bool partition_hides_disk(const struct group *group, const char *diskid);
/* Returns true if this node cannot reach a host of the group, and is on no chosen partition. */
bool partition_is_in_doubt(const struct group *group);
/* For plan_leave_out(), with a group as ctx: returns true if the chosen partition can use the disk.
 */
bool partition_keeps(void *ctx, const char *diskid);
/* Fills in unreachable_host and cut_off. */
void partition_describe(const struct group *group, Vx__GroupInfo *info);

#endif
