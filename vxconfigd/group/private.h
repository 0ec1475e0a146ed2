/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When this host takes its private disk groups into use, and when it gives them up (T21, T22). */
#ifndef VX_VXCONFIGD_GROUP_PRIVATE_H
#define VX_VXCONFIGD_GROUP_PRIVATE_H

#include "vxconfigd/group/group.h"

/* Each function takes the configd of the private groups. */

/* Follows a start or an end of vxiod. A vxiod that is new gets the groups that the host owns. */
void private_follow_vxiod(struct configd *configd);
/* A request needs the view now. It does nothing if vxiod does not run. */
void private_start(struct configd *configd);
/* Returns true if the labels say that another owner has taken the group over (T22). */
bool private_is_taken_over(const struct configd *configd, const char *dgid);

#endif
