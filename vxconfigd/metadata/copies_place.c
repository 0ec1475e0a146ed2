// SPDX-License-Identifier: GPL-2.0-or-later
/* Which disks of a group hold a copy of its configuration. */
#include "vxconfigd/metadata/copies_place.h"

#include <stddef.h>

#define COPIES_DEFAULT 5 /* as the original */

void copies_place_drop(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		config->dm[i]->nconfig = config->dm[i]->nconfig && is_seen(ctx, config->dm[i]->diskid);
	}
}

/* How many disks hold one; of them seen. */
static size_t copies_place_count(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx,
				 size_t *out_seen)
{
	size_t all = 0;

	*out_seen = 0;
	for (size_t i = 0; i < config->n_dm; i++) {
		all += config->dm[i]->nconfig;
		*out_seen += config->dm[i]->nconfig && is_seen(ctx, config->dm[i]->diskid);
	}
	return all;
}

bool copies_place_sees_most(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	size_t seen, all = copies_place_count(config, is_seen, ctx, &seen);

	return 2 * seen > all;
}

bool copies_place(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	size_t wanted = config->dg->copies != 0 ? config->dg->copies : COPIES_DEFAULT;
	size_t seen, all = copies_place_count(config, is_seen, ctx, &seen);
	bool changed = false;

	if (seen < all && 2 * seen > all) {
		copies_place_drop(config, is_seen, ctx);
		all = seen;
		changed = true;
	}
	for (size_t i = 0; i < config->n_dm && all < wanted; i++) {
		if (!config->dm[i]->nconfig && is_seen(ctx, config->dm[i]->diskid)) {
			config->dm[i]->nconfig = true;
			all++;
			changed = true;
		}
	}
	return changed;
}
