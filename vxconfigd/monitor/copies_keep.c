// SPDX-License-Identifier: GPL-2.0-or-later
/* The configuration copies follow the disks: vxconfigd's own changes for that (D23). */
#include "vxconfigd/monitor/copies_keep.h"

#include "base/proto.h"
#include "vxconfigd/metadata/placement/copies_place.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/monitor/internal.h"

bool copies_keep_is_needed(const struct group *group)
{
	Vx__Config *config;
	bool changed;

	if (group->config == NULL || group->gone || group->state == GROUP_DISABLED) {
		return false;
	}
	if (!copies_place_sees_most(group->config, disk_is_writable, group->configd->disks)) {
		return true; /* who plans it asks for a new view (D23) */
	}

	Vx__Config disks = *group->config;

	disks.n_vol = disks.n_plex = disks.n_sd = disks.n_outcome = 0;
	config = proto_clone(&disks);
	changed = copies_place_by_itself(config, disk_is_writable, group->configd->disks);
	proto_free(config);
	return changed || copy_repair_is_due(group);
}

void copies_keep(struct configd *configd)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (copies_keep_is_needed(group)) {
			internal_for_group(group, INTERNAL_COPIES);
		}
	}
}

static void keep_on_scanned(void *ctx)
{
	copies_keep(ctx);
}

void copies_keep_soon(struct configd *configd)
{
	disk_scan(configd->disks, keep_on_scanned, configd);
}
