/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Begins the move of one subdisk (V82). metadata/volume/moves.h ends it. */
#ifndef VX_VXCONFIGD_PLAN_MOVE_H
#define VX_VXCONFIGD_PLAN_MOVE_H

#include "vxconfigd/plan/allocation/allocate.h"
#include "vxconfigd/plan/work/plan_work.h"

/* Returns 0 if the subdisk, a record of work->after, can be moved now. Else it adds a message. */
[[nodiscard]] int plan_move_check(struct plan_work *work, const Vx__Sd *sd);

/* Returns true if the extent is inside its disk, and no subdisk overlaps it. */
bool plan_move_is_free(const Vx__Config *config, const struct allocate_extent *extent);

/*
 * Moves sd to the extents, which are in order and together as long as sd. out_new is NULL or gets
 * the count new subdisks. Returns 0, or the error of its message.
 *
 * A plex in state IOFAIL has nothing worth copying. There the new subdisks replace sd at once,
 * which frees that record, and the plex stays detached.
 */
[[nodiscard]] int plan_move_subdisk(struct plan_work *work, const Vx__Sd *sd,
				    const struct allocate_extent *to, size_t count,
				    Vx__Sd **out_new);

#endif
