/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When this host takes its private disk groups into use, and when it gives them up (T21, T22). */
#ifndef VX_VXCONFIGD_GROUP_PRIVATE_H
#define VX_VXCONFIGD_GROUP_PRIVATE_H

#include "vxconfigd/group/group.h"
#include "vxconfigd/group/group_lease.h"

/* Each function takes the configd of the private groups. */

/* Reacts to a start or an end of vxiod. A new vxiod gets the groups that this host owns. */
void private_follow_vxiod(struct configd *configd);
/* Starts the view of the private groups for a request that needs it, unless vxiod is down. */
void private_start(struct configd *configd);
/* Returns true if the group is in the list of those that the view takes over. */
bool private_is_expected(struct configd *configd, const char *dgid);
/* Takes the next step to resume a group (T22). Returns true if its copies must be read again. */
bool private_must_wait(struct configd *configd, const char *dgid, const struct copies_found *found,
		       bool is_forced);
/* Returns true if another owner has the group now (T22). */
bool private_is_taken_over(struct configd *configd, const char *dgid);
/* Logs why a group is not resumed. This one takes the configd of the shared groups too. */
void private_log_refusal(const struct configd *configd, const char *dgid, const char *name,
			 const struct owner_decision *decision);

#endif
