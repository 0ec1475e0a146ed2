/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The master's own plans for hosts that leave and return (LOCAL-DISKS.md T30 to T34). Pure. */
#ifndef VX_VXCONFIGD_PLAN_PLAN_HANDOVER_H
#define VX_VXCONFIGD_PLAN_PLAN_HANDOVER_H

#include "vxconfigd/plan/work/plan_change.h"

/*
 * Each returns 0, or -VX_E_STALE if there is nothing to do. With is_forced the volumes that a plan
 * stops become NEEDSYNC, because a node has refused to call them CLEAN (V35).
 */
[[nodiscard]] int plan_hand_over(const Vx__Config *config, const struct plan_env *env,
				 const char *host, bool is_forced, struct plan **out_plan);
[[nodiscard]] int plan_before_close(const Vx__Config *config, const struct plan_env *env,
				    bool is_forced, struct plan **out_plan);
[[nodiscard]] int plan_keep_unchanged(const Vx__Config *config, uint64_t plex_rid,
				      struct plan **out_plan);
[[nodiscard]] int plan_close(const Vx__Config *config, struct plan **out_plan);
[[nodiscard]] int plan_start_waiting(const Vx__Config *config, const struct plan_env *env,
				     struct plan **out_plan);

#endif
