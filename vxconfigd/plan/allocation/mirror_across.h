/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The attribute mirror=: the tag whose values the mirrors of a volume do not share (V80). */
#ifndef VX_VXCONFIGD_MIRROR_ACROSS_H
#define VX_VXCONFIGD_MIRROR_ACROSS_H

#include "vxconfigd/plan/work/plan_work.h"

/* Returns the tag of mirror=: NULL if that is not given, and "" if any two disks will do. */
const char *plan_attr_mirror(const struct plan_work *work);
/*
 * Records the tag for a volume and its subvolumes; NULL changes nothing. Without -f it refuses a
 * tag that the present mirrors do not obey.
 */
[[nodiscard]] int plan_mirror_across(struct plan_work *work, Vx__Vol *vol, const char *tag);

#endif
