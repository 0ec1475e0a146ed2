/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The planners of vxdg split, join and move (T25). Pure. */
#ifndef VX_VXCONFIGD_PLAN_GROUP_PLAN_GROUP_MOVE_H
#define VX_VXCONFIGD_PLAN_GROUP_PLAN_GROUP_MOVE_H

#include "vxconfigd/plan/work/plan_change.h"

/* The two groups of a move; NULL where one has no configuration here. */
struct group_move_groups {
	const Vx__Config *source, *target;
	uint64_t epoch; /* of the view */
};

/* ---- plan_group_move_step.c ---- */

/*
 * Plans one step. The result depends on nothing but the arguments, so every member computes it.
 * Returns 0, or the error of the message that it adds to reply.
 */
[[nodiscard]] int plan_group_move_step(const struct group_move_groups *groups,
				       const Vx__GroupMoveStep *step, struct plan **out_plan,
				       Vx__Reply *reply);
/* Plans the steps from the source's present phase until the target has the disks, on copies. */
[[nodiscard]] int plan_group_move_rehearse(const struct group_move_groups *groups,
					   const Vx__GroupMoveStep *step, Vx__Reply *reply);

/* ---- plan_group_move_begin.c ---- */

/*
 * Checks vxdg split, join or move, and makes step its first one. The caller has filled in
 * step->missing. Returns 0, or the error of the message that it adds to reply.
 */
[[nodiscard]] int plan_group_move_begin(const struct group_move_groups *groups,
					const Vx__Request *request, const struct plan_env *env,
					Vx__GroupMoveStep *step, Vx__Reply *reply);
/* vxdg listmove: adds a group with the records that would move to reply. */
[[nodiscard]] int query_group_move_list(const Vx__Config *source, const Vx__Request *request,
					Vx__Reply *reply);

#endif
