// SPDX-License-Identifier: GPL-2.0-or-later
/* What the states of its plexes mean for a volume. */
#include "vxconfigd/metadata/volume/plex_state.h"

#include "base/format/cow_size.h"
#include "base/model/plex.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/metadata/record/record.h"

bool plex_is_complete(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex->vol_rid == vol->rid && plex_content(vol, plex) == PLEX_HOLDS_CURRENT;
}

size_t volume_plexes(const Vx__Config *config, const Vx__Vol *vol, bool logs)
{
	size_t count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		count += config->plex[i]->vol_rid == vol->rid &&
					 (logs || config->plex[i]->moves_for ==
							  0) && /* V82: that is no mirror */
					 (bool)config->plex[i]->is_log == logs
				 ? 1
				 : 0;
	}
	return count;
}

bool volume_is_plexless(const Vx__Config *config, const Vx__Vol *vol)
{
	return vol->state == VX__VOL_STATE__VOL_EMPTY && !volume_is_cached(vol) &&
	       volume_plexes(config, vol, false) == 0;
}

size_t volume_others(const Vx__Config *config, const Vx__Vol *vol, const Vx__Plex *plex)
{
	size_t count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		if (config->plex[i] != plex && plex_is_complete(vol, config->plex[i])) {
			count++;
		}
	}
	return count;
}

uint32_t volume_detached_plexes(const Vx__Config *config, const Vx__Vol *vol)
{
	uint32_t count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const Vx__Vol *owner = plex->kstate == VX__KSTATE__KS_DETACHED && !plex->is_log
					       ? config_vol_rid(config, plex->vol_rid)
					       : NULL;

		count += owner != NULL && (owner->rid == vol->rid || owner->upper_rid == vol->rid);
	}
	return count;
}

bool volume_is_startable(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *part;

	for (uint32_t i = 0; (part = config_subvolume(config, vol, i)) != NULL; i++) {
		if (!volume_is_startable(config, part)) {
			return false;
		}
	}
	return volume_is_cached(vol) || volume_others(config, vol, NULL) > 0;
}

void volume_lost_plex(const Vx__Config *config, Vx__Vol *vol)
{
	if (vol->state == VX__VOL_STATE__VOL_SYNC && vol->zeroing == 0 &&
	    volume_others(config, vol, NULL) == 1) {
		vol->state = VX__VOL_STATE__VOL_ACTIVE;
	}
}

const Vx__Dm *plex_failing_disk(const Vx__Config *config, const Vx__Plex *plex)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		for (size_t k = 0; failing_reason_of(dm) >= VX__FAILING_REASON__FAILING_ERRORS && k < config->n_sd;
		     k++) {
			if (config->sd[k]->plex_rid == plex->rid &&
			    config->sd[k]->dm_rid == dm->rid) {
				return dm;
			}
		}
	}
	return NULL;
}

bool plex_is_unfinished(const Vx__Plex *plex)
{
	return plex->attach != 0 && plex->kstate == VX__KSTATE__KS_DISABLED &&
	       (plex->state == VX__PLEX_STATE__PLEX_TEMPRMSD ||
		plex->state == VX__PLEX_STATE__PLEX_STALE);
}
