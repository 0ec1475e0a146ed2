// SPDX-License-Identifier: GPL-2.0-or-later
/* Are plexes without a log known to be equal? */
#include "vxconfigd/metadata/volume/equal.h"

#include "vxconfigd/metadata/record/record.h"

bool equal_holds(const Vx__Config *config, const struct touched *since)
{
	for (size_t i = 0; i < since->count; i++) {
		const Vx__Vol *vol = config_vol_rid(config, since->vol_rid[i]);

		if (vol != NULL && volume_plexes(config, vol).logs_enabled == 0) {
			return false;
		}
	}
	return !since->all;
}

bool equal_counts(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		if (!is_seen(ctx, config->dm[i]->diskid)) {
			return false;
		}
	}
	return true;
}
