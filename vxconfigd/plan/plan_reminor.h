/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The planner of vxdg reminor. */
#ifndef VX_VXCONFIGD_PLAN_PLAN_REMINOR_H
#define VX_VXCONFIGD_PLAN_PLAN_REMINOR_H

#include "vxconfigd/plan/plan_work.h"

/* Numbers the volumes from the base in the first operand on. */
int plan_reminor(struct plan_work *work);

#endif
