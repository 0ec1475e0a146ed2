/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for vxvol resync, maint and set len=. */
#ifndef VX_VXCONFIGD_PLAN_VOLUME_STATE_H
#define VX_VXCONFIGD_PLAN_VOLUME_STATE_H

#include "vxconfigd/plan/plan_work.h"

int plan_volume_resync(struct plan_work *work);
int plan_volume_maint(struct plan_work *work);
/* Sets len=, and the other attributes of vxvol set that the request has. */
int plan_volume_set_length(struct plan_work *work);

#endif
