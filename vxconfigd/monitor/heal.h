/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Automatic repair: heartbeats, reattach and hot relocation (V77, V78). Main thread only. */
#ifndef VX_VXCONFIGD_MONITOR_HEAL_H
#define VX_VXCONFIGD_MONITOR_HEAL_H

#include "vxconfigd/group/group.h"
#include "vxconfigd/plan/plan.h"

void heal_start(struct configd *configd);
/* T32: starts what has waited for the members of a new view, before a copy-on-write gives up. */
void heal_start_waiting(struct configd *configd);

/*
 * Plans a change that this node has submitted for the group. Returns 0, or -VX_E_STALE if there is
 * nothing to do, as for a request that a former master has left behind.
 */
[[nodiscard]] int heal_plan(struct group *group, enum internal_verb verb, const Vx__Config *config,
			    const struct plan_env *env, struct plan **out_plan);

#endif
