// SPDX-License-Identifier: GPL-2.0-or-later
/* The pending moves between the disk groups of this node. */
#include "vxconfigd/group/group_move_state.h"

#include <string.h>

#include "vxconfigd/metadata/group/group_move.h"

static const Vx__Config *config_if_enabled(const struct group *group)
{
	return group != NULL && !group->gone && group->state == GROUP_ENABLED ? group->config
									      : NULL;
}

const Vx__Config *group_enabled_config(struct configd *configd, const char *dgid)
{
	return config_if_enabled(group_find(configd, dgid));
}

const Vx__GroupMove *group_pending_move(const struct group *group)
{
	const Vx__Config *own = config_if_enabled(group);

	if (own != NULL && own->dg->transit != NULL) {
		return own->dg->transit;
	}
	for (const struct group *other = TAILQ_FIRST(&group->configd->groups); other != NULL;
	     other = TAILQ_NEXT(other, next)) {
		const Vx__GroupMove *move =
			config_if_enabled(other) != NULL ? other->config->dg->transit : NULL;

		if (move != NULL && (strcmp(move->source_dgid, group->dgid) == 0 ||
				     strcmp(move->target_dgid, group->dgid) == 0)) {
			return move;
		}
	}
	return NULL;
}

const struct group *group_with_staged_disk(struct configd *configd, const char *diskid)
{
	const struct group *group = group_next_on_node(configd, NULL);

	while (group != NULL && (group->gone || !group_move_holds_disk(group->config, diskid))) {
		group = group_next_on_node(configd, group);
	}
	return group;
}
