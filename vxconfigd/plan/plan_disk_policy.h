/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The settings that steer allocation: flags and tags of disks, and mirror= of volumes (V80). */
#ifndef VX_VXCONFIGD_PLAN_DISK_POLICY_H
#define VX_VXCONFIGD_PLAN_DISK_POLICY_H

#include "vxconfigd/plan/plan_work.h"

/* Returns the tag of mirror=: NULL if that is not given, and "" if any two disks will do. */
const char *plan_attr_mirror(const struct plan_work *work);
/*
 * Records the tag for a volume and its subvolumes; NULL changes nothing. Without -f it refuses a
 * tag that the present mirrors do not obey.
 */
int plan_mirror_across(struct plan_work *work, Vx__Vol *vol, const char *tag);

#endif
