/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The settings that steer allocation: flags and tags of disks, and mirror= of volumes (V80). */
#ifndef VX_VXCONFIGD_PLAN_DISK_POLICY_H
#define VX_VXCONFIGD_PLAN_DISK_POLICY_H

#include "vxconfigd/plan/plan_work.h"

/* vxedit set, for disks and for volumes. */
int plan_edit_set(struct plan_work *work);
/* vxdisk settag and rmtag. The operands are disks, and the attributes are the tags. */
int plan_disk_tags(struct plan_work *work);

/* Returns 0, or refuses the named feature below cluster protocol 24. */
int plan_space_protocol(struct plan_work *work, const char *feature);
/* Reads mirror=. *out_tag is NULL if it is not given, and "" if any two disks will do. */
int plan_attr_mirror(struct plan_work *work, const char **out_tag);
/*
 * Records the tag for a volume and its subvolumes; NULL changes nothing. Without -f it refuses a
 * tag that the present mirrors do not obey.
 */
int plan_mirror_across(struct plan_work *work, Vx__Vol *vol, const char *tag);

#endif
