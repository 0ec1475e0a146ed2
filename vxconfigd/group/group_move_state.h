/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The pending moves between the disk groups of this node (T25). */
#ifndef VX_VXCONFIGD_GROUP_GROUP_MOVE_STATE_H
#define VX_VXCONFIGD_GROUP_GROUP_MOVE_STATE_H

#include "vxconfigd/group/group.h"

/* Returns the configuration of the group with this id if that is enabled, and else NULL. */
const Vx__Config *group_enabled_config(struct configd *configd, const char *dgid);
/* Returns the group's pending move, also if only the other group has a record of it; or NULL. */
const Vx__GroupMove *group_pending_move(const struct group *group);
/* Returns a group of this node whose staged records have the disk, or NULL. */
const struct group *group_with_staged_disk(struct configd *configd, const char *diskid);

#endif
