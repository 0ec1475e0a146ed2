// SPDX-License-Identifier: GPL-2.0-or-later
/* The master finishes the pending moves between disk groups. */
#include "vxconfigd/monitor/group_moves.h"

#include "base/mutant.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group_move_state.h"
#include "vxconfigd/metadata/group/group_move.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/internal.h"

static void group_moves_on_time(void *ctx)
{
	group_moves_continue(ctx);
}

static void group_moves_on_reply(void *ctx, const Vx__Reply *reply)
{
	struct configd *configd = ctx;
	struct monitor_context *monitor = configd->monitor_context;

	monitor->moves_progressed |= reply->exit_code == 0;
	if (--monitor->move_requests > 0) {
		return;
	}
	if (monitor->moves_progressed) {
		loop_timer_set(configd->loop, &monitor->move_timer, 0, group_moves_on_time,
			       configd);
	} else { /* A write that fails causes a new view, which a scan follows at once. */
		monitor->move_again_ms = clock_ms() + VX_LOOKOUT_MS / 2;
	}
}

/* Two groups may record a move. Returns true for exactly one of them, preferably the source. */
static bool group_leads_move(const struct group *group)
{
	const Vx__Config *config =
		group->gone ? NULL : group_enabled_config(group->configd, group->dgid);
	const Vx__GroupMove *move = config != NULL ? config->dg->transit : NULL;

	if (move == NULL) {
		return false;
	}

	const Vx__Config *source = group_enabled_config(group->configd, move->source_dgid);

	return source == config || group_move_of(source, move) == NULL;
}

void group_moves_continue(struct configd *configd)
{
	struct monitor_context *monitor = configd->monitor_context;

	if (monitor->move_requests > 0 || !cview_is_master(&configd->cluster) ||
	    clock_ms() < monitor->move_again_ms || LIFE_MUTANT(T25_FINISH)) {
		return;
	}
	monitor->moves_progressed = false;
	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (group_leads_move(group)) {
			monitor->move_requests++;
			internal_submit(group, INTERNAL_GROUP_MOVE, group_moves_on_reply, configd);
		}
	}
}
