// SPDX-License-Identifier: GPL-2.0-or-later
/* The master takes the steps of each relayout. */
#include "vxconfigd/monitor/relayouts.h"

#include <stdlib.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/plan/plan.h"

#define STEP_AGAIN_MS (VX_LOOKOUT_MS / 2)

struct step {
	struct configd *configd;
	char *dgid;
	uint64_t vol_rid;
};

/* V160: a first refusal may be transient, so only a repeated one fails the waiting command. */
static void step_refused(struct group *group, const Vx__Vol *vol, const Vx__Reply *reply)
{
	if (group->relayout_refused_seq != group->config->seq) {
		group->relayout_refused_seq = group->config->seq;
		group->relayout_refused_ms = clock_ms();
	} else if (clock_ms() - group->relayout_refused_ms >= STEP_AGAIN_MS) {
		internal_submit_record(group, INTERNAL_RELAYOUT, vol->rid, vol->name, NULL, 0,
				       plan_refusal(reply), NULL, NULL);
	}
}

static void step_on_reply(void *ctx, const Vx__Reply *reply)
{
	struct step *step = ctx;
	struct group *group = group_find(step->configd, step->dgid);
	const Vx__Vol *vol = group != NULL && group->config != NULL
				     ? config_vol_rid(group->config, step->vol_rid)
				     : NULL;

	if (reply->exit_code != 0 && vol != NULL && !LIFE_MUTANT(V160_REFUSED)) {
		step_refused(group, vol, reply);
	}
	free(step->dgid);
	free(step);
}

static void step_request(const struct group *group, const Vx__Vol *vol)
{
	struct step *step = record_alloc(1, sizeof(*step));

	*step = (struct step){ group->configd, proto_string(group->dgid), vol->rid };
	internal_submit_record(group, INTERNAL_RELAYOUT, vol->rid, vol->name, NULL, 0, NULL,
			       step_on_reply, step);
}

/* An attempt can suspend the volume, so one that has changed nothing is not repeated at once. */
static void group_continue(struct group *group)
{
	if (group->config->seq == group->relayout_seq && clock_ms() < group->relayout_again_ms) {
		return;
	}
	for (size_t i = 0; group->config != NULL && i < group->config->n_vol; i++) {
		const Vx__Vol *vol = group->config->vol[i];

		if (relayout_is_due(group->config, vol)) {
			group->relayout_seq = group->config->seq;
			group->relayout_again_ms = clock_ms() + STEP_AGAIN_MS;
			step_request(group, vol);
		}
	}
}

void relayouts_continue(struct configd *configd)
{
	if (!cview_is_master(&configd->cluster) || !configd->cluster.settled) {
		return;
	}
	for (struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (!group->gone && group->state == GROUP_ENABLED && group->config != NULL) {
			group_continue(group);
		}
	}
}
