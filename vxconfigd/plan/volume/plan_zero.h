/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for the zeroes of a whole volume (V91), and for those of new space (V241). */
#ifndef VX_VXCONFIGD_PLAN_ZERO_H
#define VX_VXCONFIGD_PLAN_ZERO_H

#include "vxconfigd/plan/work/plan_work.h"

/* Makes vxiod zero a volume that this plan starts. Returns 0 or the error of a message. */
[[nodiscard]] int plan_zero_begin(struct plan_work *work, Vx__Vol *vol);

/* V244: refuses a volume with undecided space. */
[[nodiscard]] int plan_zero_check_decided(struct plan_work *work, const Vx__Vol *vol);
/* Refuses a change that would take a plex or data from or to a volume that is being zeroed. */
[[nodiscard]] int plan_zero_check_done(struct plan_work *work, const Vx__Vol *vol);

/*
 * Ends the zeroing of the volume if its number is among those that vxiod reported, and that of a
 * layered volume with its last subvolume. Returns true if it did.
 */
bool plan_zero_finish(Vx__Config *config, Vx__Vol *vol, const uint64_t *reported, size_t count);

/* V247: decides what the space holds that the volume gains with that length, or refuses. */
[[nodiscard]] int plan_zero_choose(struct plan_work *work, const Vx__Vol *vol, uint64_t len);
/* V245: gives logs to the volumes that gain much space on disks which have to write their zeroes.
 */
void plan_zero_add_logs(struct plan_work *work);
/* Records what is to be zeroed of the space that the plan gives volumes. Their maps are final. */
[[nodiscard]] int plan_zero_new_space(struct plan_work *work);
/* V243: refuses a change that takes the maps from a volume with blank space. */
[[nodiscard]] int plan_zero_check_maps(struct plan_work *work);

#endif
