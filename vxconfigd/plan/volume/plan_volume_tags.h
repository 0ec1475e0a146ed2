/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for the tags of volumes. Each function returns 0 or the error of its message. */
#ifndef VX_VXCONFIGD_PLAN_VOLUME_TAGS_H
#define VX_VXCONFIGD_PLAN_VOLUME_TAGS_H

#include "vxconfigd/plan/work/plan_work.h"

/* Gives a new volume the tags of the attribute tag=NAME[=VALUE][,...]. */
int plan_volume_tags_initial(struct plan_work *work, Vx__Vol *vol);

#endif
