/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for the tags of volumes. Each function returns 0 or the error of its message. */
#ifndef VX_VXCONFIGD_PLAN_VOLUME_TAGS_H
#define VX_VXCONFIGD_PLAN_VOLUME_TAGS_H

#include "vxconfigd/plan/work/plan_work.h"

/* Refuses an invalid name or value of a tag, also of a disk's. value may be NULL. */
[[nodiscard]] int plan_check_tag(struct plan_work *work, const char *name, const char *value);
/* Gives a new volume the tags of the attribute tag=NAME[=VALUE][,...]. */
[[nodiscard]] int plan_volume_tags_initial(struct plan_work *work, Vx__Vol *vol);

#endif
