/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Chooses, forks and records the history of a disk group (D38 to D40). */
#ifndef VX_VXCONFIGD_GROUP_GROUP_HISTORY_H
#define VX_VXCONFIGD_GROUP_GROUP_HISTORY_H

#include "vxconfigd/group/group.h"

/* Returns true if the import chooses a side. request may be NULL. */
bool group_history_is_chosen(const Vx__Request *request);

/*
 * D40: pins the history of a group that no node has loaded: the one that its disks allow, or the
 * one that the request chooses. Returns 0, or an error with a text in out_reason (VX_REASON_MAX).
 */
[[nodiscard]] int group_history_pin(struct configd *configd, const char *dgid,
				    const Vx__Request *request, char *out_reason);

/* D38: records a forced import in the configuration, whose last known version is base_seq. */
void group_history_fork(struct configd *configd, Vx__Config *config, uint64_t base_seq,
			bool is_chosen);

/* Returns a copy of the group's history for a message, or NULL if this node does not know it. */
Vx__History *group_history_copy(const struct configd *configd, const char *dgid);

/* Adds the labels of accessible disks that do not name the configuration's history yet. */
void group_history_label(struct group_labels *labels, const Vx__Config *config);

/* The master writes the labels of disks that have come back. */
void group_history_update_labels(struct configd *configd);

/* D56: returns true, and why, if a missing disk last had a fork that config lacks. */
bool group_history_is_old_side(const struct configd *configd, const Vx__Config *config,
			       char *out_reason);

/* D72: returns true, with a reason of VX_REASON_MAX, if a missing host is known to have newer data.
 */
bool group_history_is_outdated(const struct configd *configd, const Vx__Config *config,
			       char *out_reason);
/* Adds to the reason the command that chooses the accessible disks over the data of that node. */
void group_history_offer_choice(const struct configd *configd, const Vx__Config *config,
				const char *node, char *out_reason);

#endif
