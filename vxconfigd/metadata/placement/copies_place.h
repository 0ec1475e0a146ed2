/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which disks of a group hold a copy of its configuration (D23). */
#ifndef VX_VXCONFIGD_COPIES_PLACE_H
#define VX_VXCONFIGD_COPIES_PLACE_H

#include <stdbool.h>

#include "vxha.pb-c.h"

/*
 * Disks that are not seen hold no copy any more, as long as most of the copies are seen: fewer cannot change the set
 * (D18, D22). Others take their place, up to the number that the group is to have. Pure. True if anything changed.
 */
bool copies_place(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx);
/* Are most of the copies on disks that are seen? Else nothing can be changed (D18). Pure. */
bool copies_place_sees_most(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx);
/* Whatever is left of them: what is not seen holds no copy any more. */
void copies_place_drop(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx);
/*
 * copies_place() for the master's own change, if it can access most copies. T26: it adds no copy during a move between
 * groups, because the disk may belong to the other group already.
 */
bool copies_place_by_itself(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

#endif
