/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A volume keeps its logical sector size for life (D29). For the planners only. */
#ifndef VX_VXCONFIGD_PLAN_SECTOR_H
#define VX_VXCONFIGD_PLAN_SECTOR_H

#include "vxconfigd/plan/work/plan_work.h"

/*
 * Returns false if the disk's sectors are too large for the volume (NULL: a new one), and then
 * notes that for plan_sector_explain().
 */
bool plan_sector_fits(struct plan_work *work, const Vx__Vol *vol, const Vx__Dm *dm);

/* Call this when a planner finds no space. It names a disk that was skipped for its sectors. */
void plan_sector_explain(struct plan_work *work);

/*
 * Records the sector size of each volume whose subdisks the plan changes. Returns 0, or the error
 * of the message that refuses a disk with larger sectors.
 */
[[nodiscard]] int plan_sector_finish(struct plan_work *work);

#endif
