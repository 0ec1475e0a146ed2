/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The owner, group and mode of a volume's devices: the attributes user=, group= and mode=. */
#ifndef VX_VXCONFIGD_PLAN_PERMISSIONS_H
#define VX_VXCONFIGD_PLAN_PERMISSIONS_H

#include "vxconfigd/plan/work/plan_work.h"

/*
 * Stores in the volume those of the three attributes that the request has. Names are stored as
 * typed, because each node resolves them by itself. Returns 0, or the error of the added message.
 */
[[nodiscard]] int plan_permissions(struct plan_work *work, Vx__Vol *vol);

/* Plans vxedit set. */
[[nodiscard]] int plan_permissions_set(struct plan_work *work);

#endif
