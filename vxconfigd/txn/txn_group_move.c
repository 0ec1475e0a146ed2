// SPDX-License-Identifier: GPL-2.0-or-later
/* A step of a move. PROPOSE names only the step, so the size of the move does not matter. */
#include "vxconfigd/txn/txn_group_move.h"

#include <stdio.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/group/group_move_state.h"
#include "vxconfigd/metadata/group/group_move.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/plan/group/plan_group_move.h"

uint64_t txn_group_move_hash(const struct group *group, const struct plan *plan)
{
	char reason[VX_REASON_MAX];

	if (plan->delta == NULL) {
		return plan->config != NULL ? config_hash(plan->config) : 0;
	}

	Vx__Config *after = proto_clone(group->config);
	uint64_t hash = config_replay(after, plan->delta, reason) == 0 ? config_hash(after) : 0;

	proto_free(after);
	return hash;
}

static void proposal_fill(Vx__Propose *propose, const struct plan *plan)
{
	proto_free(propose->delta);
	proto_free(propose->config);
	propose->delta = plan->delta != NULL ? proto_clone(plan->delta) : NULL;
	propose->config = plan->config != NULL ? proto_clone(plan->config) : NULL;
	if (propose->config != NULL) {
		propose->config->seq = 1;
		config_outcome_add(propose->config, propose->txid.data, true, propose->author);
	}
}

int txn_group_move_expand(struct group *group, char *out_reason)
{
	struct configd *configd = group->configd;
	Vx__Propose *propose = group->pending.propose;
	const Vx__GroupMove *move = propose->step->move;
	struct plan *plan = NULL;

	if (move == NULL || group_find(configd, group_move_step_group(propose->step)) != group) {
		return vx_fail(out_reason, -VX_E_PROTO, "the proposal is for another disk group");
	}

	const struct group_move_groups groups = { group_enabled_config(configd, move->source_dgid),
						  group_enabled_config(configd, move->target_dgid),
						  cview_epoch(&configd->cluster) };
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	bool agrees = plan_group_move_step(&groups, propose->step, &plan, reply) == 0 &&
		      txn_group_move_hash(group, plan) == propose->hash;

	if (agrees) {
		proposal_fill(propose, plan);
	} else {
		snprintf(out_reason, VX_REASON_MAX,
			 "has another configuration of %s or %s: try again", move->source,
			 move->target);
	}
	plan_free(plan);
	proto_free(reply);
	return agrees ? 0 : -VX_E_STALE;
}

bool txn_group_move_labels(const struct group *group, struct group_labels *labels)
{
	const Vx__GroupMoveStep *step = group->pending.propose->step;
	const Vx__Config *target = group_enabled_config(group->configd, step->move->target_dgid);
	const struct plan *plan = group->work.plan[0];

	labels->from_dgid = group_move_step_takes_from(step);
	for (size_t i = 0; plan != NULL && i < plan->label_disk_count; i++) {
		if (!group_move_holds_disk(target, plan->label_disk[i])) {
			return false;
		}
		group_labels_own(labels, target,
				 config_dm_disk(target->staged, plan->label_disk[i]));
	}
	return plan != NULL;
}
