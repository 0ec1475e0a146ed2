// SPDX-License-Identifier: GPL-2.0-or-later
/* The master finishes the pending moves between disk groups. */
#include "vxconfigd/monitor/transits.h"

#include "base/mutant.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group_transit.h"
#include "vxconfigd/metadata/transit.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/internal.h"

static void transits_on_time(void *ctx)
{
	transits_continue(ctx);
}

static void transits_on_reply(void *ctx, const Vx__Reply *reply)
{
	struct configd *configd = ctx;
	struct monitor_context *monitor = configd->monitor_context;

	monitor->transit_has_moved |= reply->exit_code == 0;
	if (--monitor->transit_requests > 0) {
		return;
	}
	if (monitor->transit_has_moved) {
		loop_timer_set(configd->loop, &monitor->transit_timer, 0, transits_on_time,
			       configd);
	} else { /* A write that fails causes a new view, which a scan follows at once. */
		monitor->transit_again_ms = clock_ms() + VX_LOOKOUT_MS / 2;
	}
}

/* Returns true for one of the groups that record a move. */
static bool group_leads_move(const struct group *group)
{
	const Vx__Config *config =
		group->gone ? NULL : group_enabled_config(group->configd, group->dgid);
	const Vx__Transit *transit = config != NULL ? config->dg->transit : NULL;

	if (transit == NULL) {
		return false;
	}

	const Vx__Config *source = group_enabled_config(group->configd, transit->source_dgid);

	return source == config || transit_of(source, transit) == NULL;
}

void transits_continue(struct configd *configd)
{
	struct monitor_context *monitor = configd->monitor_context;

	if (monitor->transit_requests > 0 || !cview_is_master(&configd->cluster) ||
	    clock_ms() < monitor->transit_again_ms || LIFE_MUTANT(T25_FINISH)) {
		return;
	}
	monitor->transit_has_moved = false;
	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (group_leads_move(group)) {
			monitor->transit_requests++;
			internal_submit(group, INTERNAL_TRANSIT, transits_on_reply, configd);
		}
	}
}
