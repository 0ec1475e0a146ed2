/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V93: the check of every plan, a user's or the master's own. It compares the plexes before and
 * after the change, and knows nothing of the verb but its purpose. Pure.
 */
#ifndef VX_VXCONFIGD_PLAN_PLAN_GUARD_H
#define VX_VXCONFIGD_PLAN_PLAN_GUARD_H

#include "vxconfigd/plan/work/plan_work.h"

/*
 * Returns 0, or the error of a message in work->reply. It may add disks that every node must
 * access, and warnings. The detach of the plexes in setback (D25) does not count as the verb's
 * doing.
 */
[[nodiscard]] int plan_guard(struct plan_work *work, const struct setback *setback,
			     unsigned int purpose);

/*
 * The same for a change that vxconfigd has planned by itself. Its planners have asked the nodes
 * which disks they reach, so this judges by the records alone.
 */
[[nodiscard]] int plan_guard_automatic(const Vx__Config *before, const struct setback *setback,
				       const struct plan *plan, unsigned int purpose,
				       Vx__Reply *reply);

#endif
