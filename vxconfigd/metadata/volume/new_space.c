// SPDX-License-Identifier: GPL-2.0-or-later
/* New space in the records. */
#include "vxconfigd/metadata/volume/new_space.h"

#include <sys/param.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"

void new_space_end(Vx__Vol *vol)
{
	proto_free(vol->new_space);
	vol->new_space = NULL;
}

bool new_space_advance(const Vx__Config *config, Vx__Vol *vol, uint64_t number, uint64_t sector)
{
	if (!volume_awaits_pass(config, vol) || vol->new_space->number != number ||
	    sector <= vol->new_space->first) {
		return false;
	}
	vol->new_space->first = sector;
	return true;
}

/* V244: returns true if the change may put data into the range that the pass would zero. */
static bool volume_gets_data(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(before, vol->rid);

	if (old == NULL || LIFE_MUTANT(V244_PLEX)) {
		return false;
	}
	for_each_plex_of (plex, after, vol) {
		const Vx__Plex *was = config_plex_rid(before, plex->rid);

		if (!plex->is_log && plex_is_current(vol, plex) &&
		    (was == NULL || was->vol_rid != vol->rid)) {
			return true;
		}
	}
	return old->restored != vol->restored || vol->zeroing != 0 || vol->layered ||
	       volume_is_empty(vol);
}

void new_space_follow(const Vx__Config *before, Vx__Config *after)
{
	for_each_volume (vol, after) {
		Vx__NewSpace *space = vol->new_space;

		if (space == NULL) {
			continue;
		}
		space->end = MIN(space->end, vol->len);
		if (space->first >= space->end || volume_gets_data(before, after, vol)) {
			space->number = space->first = space->end = 0;
		}
		if (vol->blank == 0 || volume_whole(after, vol)->store != NULL) {
			space->blank_end = 0;
		}
		if (!volume_awaits_pass(after, vol) && !volume_zeroes_on_demand(after, vol)) {
			new_space_end(vol);
		}
	}
}

void new_space_carry(Vx__Config *config, uint64_t epoch, bool is_trusted)
{
	for_each_volume (vol, config) {
		if (is_trusted && volume_new_space(config, vol) != NULL) {
			vol->new_space->epoch = epoch;
		} else {
			new_space_end(vol);
		}
	}
}
