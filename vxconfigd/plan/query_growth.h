/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxassist maxgrow: how far a volume could grow. Pure. */
#ifndef VX_VXCONFIGD_QUERY_GROWTH_H
#define VX_VXCONFIGD_QUERY_GROWTH_H

#include "vxconfigd/plan/work/plan_work.h"

/*
 * The operands are VOLUME [[!]DISK...]. Sets max_size and max_growth of the reply, and changes no
 * record. Returns 0, or the error with which the smallest growth would be refused.
 */
[[nodiscard]] int query_max_growth(struct plan_work *work);

#endif
