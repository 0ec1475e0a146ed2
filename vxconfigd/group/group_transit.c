// SPDX-License-Identifier: GPL-2.0-or-later
/* The pending moves between the disk groups of this node. */
#include "vxconfigd/group/group_transit.h"

#include <string.h>

#include "vxconfigd/metadata/transit.h"

static const Vx__Config *config_if_enabled(const struct group *group)
{
	return group != NULL && !group->gone && group->state == GROUP_ENABLED ? group->config
									      : NULL;
}

const Vx__Config *group_enabled_config(struct configd *configd, const char *dgid)
{
	return config_if_enabled(group_find(configd, dgid));
}

const Vx__Transit *group_transit(const struct group *group)
{
	const Vx__Config *own = config_if_enabled(group);

	if (own != NULL && own->dg->transit != NULL) {
		return own->dg->transit;
	}
	for (const struct group *other = TAILQ_FIRST(&group->configd->groups); other != NULL;
	     other = TAILQ_NEXT(other, next)) {
		const Vx__Transit *transit =
			config_if_enabled(other) != NULL ? other->config->dg->transit : NULL;

		if (transit != NULL && (strcmp(transit->source_dgid, group->dgid) == 0 ||
					strcmp(transit->target_dgid, group->dgid) == 0)) {
			return transit;
		}
	}
	return NULL;
}

const struct group *group_with_parcel_disk(struct configd *configd, const char *diskid)
{
	const struct group *group = group_next_on_node(configd, NULL);

	while (group != NULL && (group->gone || !transit_holds_disk(group->config, diskid))) {
		group = group_next_on_node(configd, group);
	}
	return group;
}
