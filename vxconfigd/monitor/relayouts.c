// SPDX-License-Identifier: GPL-2.0-or-later
/* The master takes the steps of each relayout. */
#include "vxconfigd/monitor/relayouts.h"

#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/relayout.h"
#include "vxconfigd/monitor/internal.h"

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
			group->relayout_again_ms = clock_ms() + (VX_LOOKOUT_MS / 2);
			internal_for_record(group, INTERNAL_RELAYOUT, vol->rid, vol->name, NULL, 0);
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
