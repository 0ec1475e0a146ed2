/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The planners that change the device behind a disk media record, its size, or its label. */
#ifndef VX_VXCONFIGD_PLAN_REPLACE_H
#define VX_VXCONFIGD_PLAN_REPLACE_H

#include "vxconfigd/plan/work/plan_work.h"

/* vxdg -k rmdisk */
[[nodiscard]] int plan_replace_remove(struct plan_work *work);
/* vxdg -k adddisk */
[[nodiscard]] int plan_replace_add(struct plan_work *work);
/* Returns a plan that changes no record, and writes a checkpoint to every config copy (D23). */
struct plan *plan_replace_checkpoint(const Vx__Config *config);

/*
 * Runs after config_follow(), which begins a FastResync generation for each plex that a plan
 * detaches. It ends those of the plexes on the disks in work->suspect.
 */
void plan_replace_finish(struct plan_work *work);

#endif
