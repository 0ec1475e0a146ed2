/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A transaction that is a step of a move between disk groups (T25). */
#ifndef VX_VXCONFIGD_TXN_TXN_GROUP_MOVE_H
#define VX_VXCONFIGD_TXN_TXN_GROUP_MOVE_H

#include "vxconfigd/group/group.h"
#include "vxconfigd/plan/work/plan_change.h"

/* Returns the hash of the records that the plan of a step leads to, or 0 if it ends the group. */
uint64_t txn_group_move_hash(const struct group *group, const struct plan *plan);
/*
 * Computes the delta or the new configuration of the pending step, and adds it to the proposal.
 * Returns 0, or an error and why (VX_REASON_MAX bytes) if the result is not the master's.
 */
[[nodiscard]] int txn_group_move_expand(struct group *group, char *out_reason);
/* Adds the labels that the pending DISSOLVE or ABANDON writes. Returns false if it cannot. */
bool txn_group_move_labels(const struct group *group, struct group_labels *labels);

#endif
