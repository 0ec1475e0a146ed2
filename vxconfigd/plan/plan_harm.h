/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V250: the guard against a command that destroys data it was not asked to. It finds the targets of
 * a plan by comparing the records, and judges them by the verb's row in api/verbs.def. Pure.
 */
#ifndef VX_VXCONFIGD_PLAN_PLAN_HARM_H
#define VX_VXCONFIGD_PLAN_PLAN_HARM_H

#include "vxconfigd/plan/work/plan_work.h"

/* Returns what a change does to the data of a volume. after is NULL if the volume is gone. */
enum harm_kind volume_harm(const Vx__Vol *before, const Vx__Vol *after);

/* Returns 0, perhaps with plan.unsearched_rid set, or the error of a message in work->reply. */
[[nodiscard]] int plan_harm_guard(struct plan_work *work, const struct verb *verb);

/* Returns true if the reply ends with a refusal of the guard that -f would waive. */
bool plan_harm_asks_for_force(const Vx__Reply *reply);

#endif
