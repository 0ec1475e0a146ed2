/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How edited records become the change of a transaction. Every plan ends here. Pure. */
#ifndef VX_VXCONFIGD_PLAN_WORK_PLAN_END_H
#define VX_VXCONFIGD_PLAN_WORK_PLAN_END_H

#include "vxconfigd/plan/work/plan_work.h"

enum plan_ending {
	PLAN_FOLLOWED,
	/* The records stay as they are. Members of several releases compute them alike (T25). */
	PLAN_VERBATIM,
};

/*
 * Applies what the edits imply for other records, suspends the volumes that lose a plex, and
 * stores the difference in work->plan. check may be NULL. It sees the final records, may still
 * change them, and refuses the plan by returning an error.
 */
[[nodiscard]] int plan_end(struct plan_work *work, enum plan_ending ending,
			   int (*check)(struct plan_work *work));

/* Returns the work of a plan that vxconfigd makes by itself. Its messages go nowhere. */
struct plan_work plan_automatic_begin(const Vx__Config *config, const struct plan_env *env);
/* Ends and frees that work. Returns 0 and the plan if it is wanted, and else -VX_E_STALE. */
[[nodiscard]] int plan_automatic_end(struct plan_work *work, bool is_wanted,
				     struct plan **out_plan);

/* Returns the plan for records that the caller has copied and edited. The caller frees both. */
struct plan *plan_of_change(const Vx__Config *before, Vx__Config *after);

#endif
