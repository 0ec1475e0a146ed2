/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What identifies a new disk group. For the planners only. */
#ifndef VX_VXCONFIGD_PLAN_GROUP_PLAN_GROUP_H
#define VX_VXCONFIGD_PLAN_GROUP_PLAN_GROUP_H

#include "vxconfigd/plan/work/plan_change.h"

/* out_dgid has DISK_ID_SIZE bytes, and gets as much of the host's name as a label holds. */
void plan_group_id(const struct plan_env *env, char *out_dgid);
unsigned int plan_group_minor_base(const struct plan_env *env);

#endif
