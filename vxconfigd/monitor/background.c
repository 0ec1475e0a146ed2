// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of the master's background changes, and the rule for when each is requested. */
#include "vxconfigd/monitor/background.h"

#include "base/mutant.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group_move_state.h"
#include "vxconfigd/metadata/group/group_move.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/copies_keep.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/monitor/relayouts.h"
#include "vxconfigd/monitor/undeclared.h"
#include "vxconfigd/plan/snapshot/plan_snapshot.h"
#include "vxconfigd/plan/volume/plan_maps.h"
#include "vxconfigd/request/request_queue.h"

enum background_pace {
	PACE_SCAN, /* once after each scan */
	/* After a scan, and again at once while it succeeds. A write that fails causes a new view,
	 * which a scan follows at once, so a failure is not repeated for VX_BACKGROUND_AGAIN_MS. */
	PACE_CHAIN,
	/* Once a second. An attempt can suspend a volume, so one that has changed nothing is not
	 * repeated for VX_BACKGROUND_AGAIN_MS. */
	PACE_TICK,
};

struct background_change {
	enum internal_verb verb;
	enum background_pace pace;
	bool (*is_due)(const struct group *group);
	void (*request)(const struct group *group); /* NULL: one request names the whole group. */
};

/* T25. Two groups may record a move. It is due in exactly one of them, preferably the source. */
static bool move_is_due(const struct group *group)
{
	const Vx__GroupMove *move = group->config->dg->transit;

	if (move == NULL || LIFE_MUTANT(T25_FINISH)) {
		return false;
	}

	const Vx__Config *source = group_enabled_config(group->configd, move->source_dgid);

	return source == group->config || group_move_of(source, move) == NULL;
}

/* V95: the utility takes that change at once, unless it was interrupted. */
static bool snapshot_is_unfinished(const struct group *group)
{
	return snapshot_find_unfinished(group->config) != NULL && !LIFE_MUTANT(V95_FINISH);
}

/* V117 */
static bool logs_lack_maps(const struct group *group)
{
	return maps_are_wanted(group->config);
}

static const struct background_change changes[] = {
	{ INTERNAL_COPIES, PACE_SCAN, copies_keep_is_needed, NULL },
	{ INTERNAL_GROUP_MOVE, PACE_CHAIN, move_is_due, NULL },
	{ INTERNAL_FINISH, PACE_SCAN, snapshot_is_unfinished, NULL },
	{ INTERNAL_RELAYOUT, PACE_TICK, relayouts_are_due, relayouts_request },
	{ INTERNAL_MAPS, PACE_SCAN, logs_lack_maps, NULL },
	{ INTERNAL_MAKE_EXCLUSIVE, PACE_TICK, undeclared_are_due, undeclared_examine },
};

static void background_run(struct configd *configd, unsigned int paces);

static void chain_on_time(void *ctx)
{
	background_run(ctx, 1U << PACE_CHAIN);
}

static void chain_on_reply(void *ctx, const Vx__Reply *reply)
{
	struct configd *configd = ctx;
	struct background_chain *chain = &configd->monitor_context->chain;

	chain->has_progressed |= reply->exit_code == 0;
	if (--chain->requests > 0) {
		return;
	}
	if (chain->has_progressed) {
		loop_timer_set(configd->loop, &chain->timer, 0, chain_on_time, configd);
	} else {
		chain->again_ms = clock_ms() + VX_BACKGROUND_AGAIN_MS;
	}
	chain->has_progressed = false;
}

static void change_request(const struct background_change *change, struct group *group)
{
	const bool is_paused = change->pace == PACE_TICK &&
			       group->config->seq == group->background_seq &&
			       clock_ms() < group->background_again_ms;

	if (is_paused || !change->is_due(group)) {
		return;
	}
	if (change->pace == PACE_TICK) {
		group->background_seq = group->config->seq;
		group->background_again_ms = clock_ms() + VX_BACKGROUND_AGAIN_MS;
	}
	if (change->request != NULL) {
		change->request(group);
	} else if (change->pace == PACE_CHAIN) {
		group->configd->monitor_context->chain.requests++;
		internal_submit(group, change->verb, chain_on_reply, group->configd);
	} else {
		internal_for_group(group, change->verb);
	}
}

static void background_run(struct configd *configd, unsigned int paces)
{
	const struct background_chain *chain = &configd->monitor_context->chain;

	if (!cview_is_master(&configd->cluster)) {
		return;
	}
	if (chain->requests > 0 || clock_ms() < chain->again_ms) {
		paces &= ~(1U << PACE_CHAIN);
	}
	for (const struct background_change *change = changes;
	     change < changes + VX_COUNT_OF(changes); change++) {
		for (struct group *group = TAILQ_FIRST(&configd->groups);
		     group != NULL && (paces & 1U << change->pace) != 0;
		     group = TAILQ_NEXT(group, next)) {
			if (!group->gone && group->state == GROUP_ENABLED &&
			    group->config != NULL) {
				change_request(change, group);
			}
		}
	}
}

void background_after_scan(struct configd *configd)
{
	background_run(configd, 1U << PACE_SCAN | 1U << PACE_CHAIN | 1U << PACE_TICK);
}

void background_on_tick(struct configd *configd)
{
	background_run(configd, 1U << PACE_TICK);
	undeclared_watch_mounts(configd);
}
