// SPDX-License-Identifier: GPL-2.0-or-later
/* Change maps in the records. */
#include "vxconfigd/metadata/snapshot/maps.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/full_copy.h"

bool volume_tracks(const Vx__Config *config, const Vx__Vol *vol, uint64_t since)
{
	return since != 0 && (volume_has_maps(config, vol) ||
			      (vol->since == since && vol->since_epoch == config->epoch));
}

uint64_t maps_trusted_id(Vx__Config *config)
{
	if (config->dg->maps_first == 0 || config->dg->maps_epoch != config->epoch) {
		config->dg->maps_epoch = config->epoch;
		config->dg->maps_first = config->next_rid;
	}
	return config->next_rid++;
}

void maps_begin(Vx__Config *config, Vx__Vol *vol)
{
	/* Change maps make every recorded generation valid, so the ended ones are cleared first. */
	snapshot_forget_untracked(config);
	for_each_plex_of (plex, config, vol) {
		if (plex->since != 0 && !volume_tracks(config, vol, plex->since)) {
			plex_end_tracking(plex, FULL_COPY_LOG_LOST);
		}
	}
	maps_end(vol);
	vol->maps = vol->generation = maps_trusted_id(config);
	vol->unwritten_from = vol->len;
	vol->since = 0;
}

void maps_end(Vx__Vol *vol)
{
	vol->maps = vol->generation = vol->unwritten_from = vol->blank = vol->blank_from = 0;
	vol->blank_since = vol->written_in = 0;
}

void maps_add_blank(Vx__Config *config, Vx__Vol *vol, uint64_t from)
{
	vol->unwritten_from = MIN(vol->unwritten_from, from);
	vol->blank_from = vol->blank != 0 ? MIN(vol->blank_from, from) : from;
	vol->blank = config->next_rid++;
}

uint64_t maps_next_generation(Vx__Config *config, Vx__Vol *vol)
{
	return vol->generation = config->next_rid++;
}

void maps_distrust_unwritten(Vx__Config *config, Vx__Vol *vol)
{
	if (!volume_has_maps(config, vol) || LIFE_MUTANT(V175_HELD)) {
		return;
	}
	vol->unwritten_from = vol->blank != 0 ? vol->blank_from : vol->len;
	if (!LIFE_MUTANT(V175_DISCARD)) {
		vol->written_in = vol->generation;
		(void)maps_next_generation(config, vol);
	}
}

/* ---- after a change ---- */

/* What the plexes of one volume mean for its change maps. */
struct maps_state {
	bool has_log;	/* A log has the maps, and stays in use. */
	bool is_broken; /* A log in use is too short, or the maps describe other data. */
};

static bool log_is_in_use(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex != NULL && plex->vol_rid == vol->rid && plex_is_valid_log(plex) &&
	       plex_is_enabled(plex) == volume_is_started(vol) && !plex_is_detached(plex);
}

static void plex_judge(const Vx__Config *before, const Vx__Vol *vol, const Vx__Plex *plex,
		       struct maps_state *state)
{
	const Vx__Vol *old = config_vol_rid(before, vol->rid);
	bool are_new = old == NULL || old->maps != vol->maps;

	if (!plex->is_log) {
		state->is_broken |= !are_new && plex_was_chosen(before, vol, plex);
	} else if (log_is_in_use(vol, plex)) {
		uint64_t len = map_log_len(vol->len, vol->region_len, vol->grain_len);

		state->is_broken |= len == 0 || plex->len < len;
		state->has_log |= are_new || log_is_in_use(old, config_plex_rid(before, plex->rid));
	}
}

static void length_limit(uint64_t *limit, uint64_t len)
{
	*limit = *limit != 0 ? MIN(*limit, len) : len;
}

/* V115: the maps do not cover space that a plex or snapshot has not had all the time. */
static void lengths_follow(Vx__Config *config, const Vx__Vol *vol, uint64_t len)
{
	for_each_plex_of (plex, config, vol) {
		if (plex->since != 0) {
			length_limit(&plex->since_len, len);
		}
	}
	for_each_volume (snapshot, config) {
		if (snapshot->origin_since != 0 &&
		    (snapshot == vol || snapshot->snapshot_of == vol->rid)) {
			length_limit(&snapshot->common_len, len);
		}
	}
}

void maps_follow(const Vx__Config *before, Vx__Config *after)
{
	struct maps_state *state = record_alloc(after->n_vol + 1, sizeof(*state));

	for_each_plex (plex, after) {
		size_t index = record_index(after, RECORD_VOL, plex->vol_rid);

		if (index < after->n_vol && volume_has_maps(after, after->vol[index])) {
			plex_judge(before, after->vol[index], plex, &state[index]);
		}
	}
	for (size_t i = 0; i < after->n_vol; i++) {
		Vx__Vol *vol = after->vol[i];
		const Vx__Vol *old =
			volume_has_maps(after, vol) ? config_vol_rid(before, vol->rid) : NULL;

		if (volume_has_maps(after, vol) &&
		    ((!state[i].has_log && !MUTANT(V110_LOG)) || state[i].is_broken)) {
			maps_end(vol);
		} else if (old != NULL && old->len != vol->len) {
			lengths_follow(after, vol, MIN(old->len, vol->len));
			vol->shrinks = old->shrinks + (vol->len < old->len); /* D53 */
		}
	}
	free(state);
}

/* A release without change maps has not advanced their epoch, so the maps that it missed end. */
void maps_carry(Vx__Config *config, uint64_t epoch, bool is_trusted)
{
	if (config->dg->maps_first != 0 && config->dg->maps_epoch == config->epoch) {
		config->dg->maps_epoch = epoch;
		config->dg->maps_first = is_trusted ? config->dg->maps_first : config->next_rid;
	}
}
