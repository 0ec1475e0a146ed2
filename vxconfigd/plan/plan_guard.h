/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V93: the check of every plan, typed or automatic. It compares the plexes before and after the
 * change, and knows nothing of the verb but its purpose. Pure.
 */
#ifndef VX_VXCONFIGD_PLAN_PLAN_GUARD_H
#define VX_VXCONFIGD_PLAN_PLAN_GUARD_H

#include "vxconfigd/plan/plan_work.h"

/* What a verb exists for. A verb without a purpose may do none of this. */
enum plan_purpose {
	PURPOSE_FEWER_MIRRORS = 1 << 0,
	PURPOSE_NO_COPY = 1 << 1,  /* Its planner decides whether the last copy may be set aside. */
	PURPOSE_ANY_DATA = 1 << 2, /* It declares plexes good, whatever they hold. */
	PURPOSE_FAILING_DISKS = 1 << 3, /* It may leave a volume only on disks that are failing. */
	PURPOSE_FORCED = PURPOSE_FEWER_MIRRORS | PURPOSE_NO_COPY | PURPOSE_ANY_DATA |
			 PURPOSE_FAILING_DISKS | 1 << 4,
};

/*
 * Returns 0, or the error of a message in work->reply. It may add disks that every node must
 * access, and warnings. The detach of the plexes in setback (D25) does not count as the verb's
 * doing.
 */
int plan_guard(struct plan_work *work, const struct setback *setback, unsigned int purpose);

/*
 * The same for a change that vxconfigd has planned by itself. Its planners have asked the nodes
 * which disks they reach, so this judges by the records alone.
 */
int plan_guard_automatic(const Vx__Config *before, const struct setback *setback,
			 const struct plan *plan, unsigned int purpose, Vx__Reply *reply);

#endif
