// SPDX-License-Identifier: GPL-2.0-or-later
/* What the states of its plexes mean for a volume. */
#include "vxconfigd/metadata/volume/plex_state.h"

#include "base/format/cow_size.h"
#include "vxconfigd/api/failing_reason.h"

bool volume_is_plexless(const Vx__Config *config, const Vx__Vol *vol)
{
	return volume_is_empty(vol) && !volume_is_cached(vol) &&
	       volume_plexes(config, vol).data == 0;
}

uint32_t volume_detached_plexes(const Vx__Config *config, const Vx__Vol *vol)
{
	uint32_t count = 0;

	for_each_part (part, config, vol) {
		count += volume_plexes(config, part).detached;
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
	return vol->undecided_len == 0 &&
	       (volume_is_cached(vol) || volume_plexes(config, vol).current > 0);
}

void volume_lost_plex(const Vx__Config *config, Vx__Vol *vol)
{
	if (volume_is_syncing(vol) && vol->zeroing == 0 &&
	    volume_plexes(config, vol).current == 1) {
		vol->state = VX__VOL_STATE__VOL_ACTIVE;
	}
}

const Vx__Dm *plex_failing_disk(const Vx__Config *config, const Vx__Plex *plex)
{
	for_each_disk (dm, config) {
		if (failing_reason_of(dm) >= VX__FAILING_REASON__FAILING_ERRORS &&
		    plex_uses_disk(config, plex, dm)) {
			return dm;
		}
	}
	return NULL;
}
