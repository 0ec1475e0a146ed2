/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The master's records of failing disks (V97) and unreadable sectors (V98). Pure. Each function
 * returns 0 and a plan, or -VX_E_STALE if there is nothing to do.
 */
#ifndef VX_VXCONFIGD_PLAN_PLAN_HEALTH_H
#define VX_VXCONFIGD_PLAN_PLAN_HEALTH_H

#include "base/format/sector_ranges.h"
#include "vxconfigd/plan/work/plan_change.h"

/* Returns true if the report changes the disk's record: a graver reason replaces a lesser one. */
bool disk_failing_reason_changes(const Vx__Dm *dm, uint64_t failing_reason, bool is_over);
[[nodiscard]] int plan_disk_failing_reason(const Vx__Config *config, uint64_t dm_rid,
					   uint64_t failing_reason, bool is_over,
					   struct plan **out_plan);
/* Lists the range, or takes it off the list. It may also return -VX_E_FULL. */
[[nodiscard]] int plan_unreadable(const Vx__Config *config, uint64_t vol_rid,
				  struct sector_range range, bool lists, struct plan **out_plan);

#endif
