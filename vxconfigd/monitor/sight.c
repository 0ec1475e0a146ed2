// SPDX-License-Identifier: GPL-2.0-or-later
/* Which member sees the disks of the groups. */
#include "vxconfigd/monitor/sight.h"

#include "base/mutant.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/partition.h"
#include "vxconfigd/monitor/context.h"

/* T12: only a master with the disks of the newest configuration can enable the group. */
static bool knows_newest(const struct group *group, const Vx__GroupState *state)
{
	const struct cview *cluster = &group->configd->cluster;

	for (size_t i = 0; i < cluster->peer_count; i++) {
		const Vx__GroupState *other = exchange_find(cluster->peer[i].state, group->dgid);

		if (other != NULL && other->epoch > state->epoch) {
			return LIFE_MUTANT(T14_NEWEST);
		}
	}
	return true;
}

/*
 * Grows with the disks of the group that the member sees. Among equals, a member that has the configuration of a
 * disabled group in memory comes first: the copies may hold only a change that was never committed (T8).
 */
static uint32_t sight_of(const struct peer *peer, const struct group *group)
{
	const Vx__GroupState *state = peer->state != NULL ? exchange_find(peer->state, group->dgid) : NULL;

	if (state == NULL) {
		return 0;
	}
	return 4 * state->seen + (group->state == GROUP_DISABLED ? 2 * state->have + knows_newest(group, state) : 0);
}

static bool sight_is_better(const struct configd *configd, const struct peer *one, const struct peer *other)
{
	const struct group *group;
	bool heir = clock_ms() < configd->cluster.heir_until_ms, gains = false;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		uint32_t now = sight_of(one, group), then = sight_of(other, group);

		if (group->gone) {
			continue;
		}
		if (then < now) {
			return false;
		}
		gains = gains || (then > now && (heir || group->state == GROUP_DISABLED));
	}
	return gains;
}

/* own if nobody sees more. */
static const struct peer *sight_best(struct configd *configd, const struct peer *own, uint32_t except)
{
	const struct peer *best = own;

	for (size_t i = 0; i < configd->cluster.peer_count; i++) {
		const struct peer *peer = &configd->cluster.peer[i];

		if (peer->nodeid != except && peer->ready && !partition_excludes(configd, peer->nodeid) &&
		    sight_is_better(configd, best, peer)) {
			best = peer;
		}
	}
	return best;
}

bool sight_prefer(struct configd *configd)
{
	struct cview *cluster = &configd->cluster;
	const struct peer *own = cview_peer(cluster, cluster->self), *best;

	if (!cview_is_master(cluster) || !cview_is_settled(cluster) || own == NULL) {
		return false;
	}
	best = sight_best(configd, own, configd->monitor_context->asked_master); /* who was asked for last may be leaving */
	if (best == own) {
		best = sight_best(configd, own, 0);
	}
	configd->monitor_context->asked_master = best->nodeid;
	if (best != own) {
		clust_ask_master(configd->clust, cview_name(cluster, best->nodeid));
	}
	return best != own;
}
