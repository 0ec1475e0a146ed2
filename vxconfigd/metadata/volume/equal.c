// SPDX-License-Identifier: GPL-2.0-or-later
/* Are plexes without a log known to be equal? */
#include "vxconfigd/metadata/volume/equal.h"

#include "vxconfigd/metadata/record/record.h"

/* Its log says what is to be recovered. */
static bool volume_has_log(const Vx__Config *config, uint64_t rid)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];

		if (plex->is_log && plex->vol_rid == rid && plex->state == VX__PLEX_STATE__PLEX_LOG &&
		    plex->kstate == VX__KSTATE__KS_ENABLED) {
			return true;
		}
	}
	return false;
}

bool equal_holds(const Vx__Config *config, const struct touched *since)
{
	for (size_t i = 0; i < since->count; i++) {
		if (config_vol_rid(config, since->vol_rid[i]) != NULL &&
		    !volume_has_log(config, since->vol_rid[i])) {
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
