/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The changes that vxiod's copy-on-write asks for (V136, V137). Pure. */
#ifndef VX_VXCONFIGD_PLAN_PLAN_EVENT_H
#define VX_VXCONFIGD_PLAN_PLAN_EVENT_H

#include "vxconfigd/plan/work/plan_change.h"

/* Returns 0, or -VX_E_STALE if there is nothing to do any more. */
[[nodiscard]] int plan_instant_event(const Vx__Config *config, const struct plan_env *env,
				     const Vx__IodInstant *event, struct plan **out_plan);

#endif
