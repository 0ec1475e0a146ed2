/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Planning for change maps (V117). A verb places its logs as if there were none. Afterwards they
 * are made longer where there is room, so no command fails for want of that room.
 */
#ifndef VX_VXCONFIGD_PLAN_MAPS_H
#define VX_VXCONFIGD_PLAN_MAPS_H

#include "vxconfigd/plan/work/plan_work.h"

/*
 * Gives change maps to the logs that the plan initializes. Call it after the verb's planner.
 * Returns 0, or the error of a message if a resize would put the maps of blank space at risk.
 */
[[nodiscard]] int plan_maps_finish(struct plan_work *work);

/* Returns true if a volume with a log in use lacks change maps. */
bool maps_are_wanted(const Vx__Config *config);
/* Converts the logs of some such volumes. Returns 0, or -VX_E_STALE if none can be converted. */
[[nodiscard]] int plan_maps_convert(const Vx__Config *config, const struct plan_env *env,
				    struct plan **out_plan);

/*
 * V176: lengthens the logs of a started volume with change maps, which the caller suspends. Returns
 * false, and changes nothing, unless they have room for its checksums afterwards.
 */
bool plan_checksums_make_room(struct plan_work *work, const Vx__Vol *vol);

#endif
