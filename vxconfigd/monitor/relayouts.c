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
	} else if (clock_ms() - group->relayout_refused_ms >= VX_BACKGROUND_AGAIN_MS) {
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

bool relayouts_are_due(const struct group *group)
{
	for_each_volume (vol, group->config) {
		if (relayout_is_due(group->config, vol)) {
			return group->configd->cluster.settled;
		}
	}
	return false;
}

void relayouts_request(const struct group *group)
{
	for (size_t i = 0; group->config != NULL && i < group->config->n_vol; i++) {
		if (relayout_is_due(group->config, group->config->vol[i])) {
			step_request(group, group->config->vol[i]);
		}
	}
}
