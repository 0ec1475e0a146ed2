// SPDX-License-Identifier: GPL-2.0-or-later
/* New space in the records. */
#include "vxconfigd/metadata/volume/new_space.h"

#include <sys/param.h>

#include "base/model/backup_tags.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/volume/plex_state.h"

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

bool new_space_needs_log(const Vx__Config *config, const Vx__Plex *plex)
{
	const Vx__Vol *vol = plex_is_valid_log(plex) ? plex_volume(config, plex) : NULL;

	return vol != NULL && volume_zeroes_on_demand(config, vol) &&
	       volume_plexes(config, vol).logs_valid == 1;
}

void new_space_doubt(const Vx__Config *config, Vx__Vol *vol, uint64_t first)
{
	if (first < vol->len && volume_whole(config, vol)->store == NULL) {
		vol->undecided_len = MAX(vol->undecided_len, vol->len - first);
	}
}

enum volume_lack volume_lacks(const Vx__Config *config, const Vx__Vol *vol)
{
	enum volume_lack lacks =
		(volume_awaits_image(vol) ? LACKS_IMAGE : 0) | (vol->zeroing != 0 ? LACKS_ALL : 0);

	for_each_part (part, config, vol) {
		lacks |= (volume_awaits_pass(config, part) ? LACKS_PASS : 0) |
			 (part->blank != 0 ? LACKS_FIRST_SYNC : 0) |
			 (part->undecided_len != 0 ? LACKS_DECISION : 0);
	}
	return lacks;
}

void new_space_stop_undecided(Vx__Config *config)
{
	for_each_volume (vol, config) {
		if (vol->undecided_len != 0) {
			losses_stop(config, vol);
		}
	}
}

/* V244: only its maps tell blank space from data. */
static void undecided_follow(const Vx__Config *before, const Vx__Vol *old, Vx__Config *after)
{
	Vx__Vol *vol = config_vol_rid(after, old->rid);

	if (vol == NULL) {
		return;
	}

	uint64_t first = vol->undecided_len != 0 ? old->len - vol->undecided_len : vol->len;

	if (volume_zeroes_on_demand(before, old) && vol->maps != old->maps &&
	    !LIFE_MUTANT(V244_UNDECIDED)) {
		first = MIN(first, old->blank_from);
	}
	vol->undecided_len = 0;
	if (vol->restored == old->restored && vol->zeroing == 0 &&
	    !volume_is_plexless(after, vol)) {
		new_space_doubt(after, vol, first);
	}
}

void new_space_follow(const Vx__Config *before, Vx__Config *after)
{
	for_each_volume (old, before) {
		if (old->blank != 0 || old->undecided_len != 0) {
			undecided_follow(before, old, after);
		}
	}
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
		if (volume_new_space(after, vol) == NULL ||
		    (space->number | space->blank_end) == 0) {
			new_space_end(vol);
		}
	}
}

void new_space_distrust(Vx__Config *config)
{
	for_each_volume (vol, config) {
		if (volume_zeroes_on_demand(config, vol)) {
			new_space_doubt(config, vol, vol->blank_from);
		}
		if (volume_awaits_pass(config, vol)) {
			new_space_doubt(config, vol, vol->new_space->first);
		}
	}
}

void new_space_carry(Vx__Config *config, uint64_t epoch, bool is_trusted)
{
	if (!is_trusted && !LIFE_MUTANT(V244_IMPORT)) {
		new_space_distrust(config);
		new_space_stop_undecided(config);
	}
	for_each_volume (vol, config) {
		if (is_trusted && volume_new_space(config, vol) != NULL) {
			vol->new_space->epoch = epoch;
		} else {
			new_space_end(vol);
		}
	}
}
