// SPDX-License-Identifier: GPL-2.0-or-later
/* The states of a volume, and the count of its plexes. */
#include "base/model/volume.h"

bool volume_is_started(const Vx__Vol *vol)
{
	return vol != NULL && vol->kstate == VX__KSTATE__KS_ENABLED;
}

bool volume_info_is_started(const Vx__VolInfo *info)
{
	return info->kstate == VX__KSTATE__KS_ENABLED;
}

bool volume_is_stopped(const Vx__Vol *vol)
{
	return vol->kstate == VX__KSTATE__KS_DISABLED;
}

bool volume_is_empty(const Vx__Vol *vol)
{
	return vol->state == VX__VOL_STATE__VOL_EMPTY;
}

bool volume_is_clean(const Vx__Vol *vol)
{
	return vol->state == VX__VOL_STATE__VOL_CLEAN;
}

bool volume_is_active(const Vx__Vol *vol)
{
	return vol->state == VX__VOL_STATE__VOL_ACTIVE;
}

bool volume_is_syncing(const Vx__Vol *vol)
{
	return vol->state == VX__VOL_STATE__VOL_SYNC;
}

bool volume_needs_sync(const Vx__Vol *vol)
{
	return vol->state == VX__VOL_STATE__VOL_NEEDSYNC;
}

void plex_counts_add(struct plex_counts *counts, const Vx__Vol *vol, const Vx__Plex *plex)
{
	if (plex->is_log) {
		counts->logs++;
		counts->logs_attached += !plex_is_detached(plex);
		counts->logs_moving += plex->moves_for != 0;
		counts->logs_valid += plex_is_valid_log(plex);
		counts->logs_enabled += plex_is_valid_log(plex) && plex_is_enabled(plex);
		return;
	}
	counts->data += plex->moves_for == 0;
	counts->moving += plex->moves_for != 0;
	counts->current += plex_is_current(vol, plex);
	counts->attaching += plex_is_attaching(plex);
	counts->detached += plex_is_detached(plex);
	if (plex_role(plex) == PLEX_IS_MIRROR) {
		counts->mirrors++;
		counts->mirrors_current += plex_is_current(vol, plex);
		counts->mirrors_attaching += plex_is_attaching(plex);
	}
}

struct plex_counts volume_plexes(const Vx__Config *config, const Vx__Vol *vol)
{
	struct plex_counts counts = { 0 };

	for_each_plex_of (plex, config, vol) {
		plex_counts_add(&counts, vol, plex);
	}
	return counts;
}

unsigned int volume_mirror_count(const Vx__Config *config, const Vx__Vol *vol)
{
	return volume_plexes(config, volume_first_part(config, vol)).mirrors;
}

size_t volume_others(const Vx__Config *config, const Vx__Vol *vol, const Vx__Plex *plex)
{
	size_t count = 0;

	for_each_plex_of (other, config, vol) {
		count += other != plex && plex_is_current(vol, other);
	}
	return count;
}
