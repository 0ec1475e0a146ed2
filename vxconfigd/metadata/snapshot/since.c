// SPDX-License-Identifier: GPL-2.0-or-later
/* FastResync in the records. */
#include "vxconfigd/metadata/snapshot/since.h"

#include <stdlib.h>

#include "base/format/drl_size.h"
#include "base/limits.h"
#include "base/model/new_space.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"
#include "base/model/record_list.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

/*
 * V91: a volume that is being zeroed has no generation, and keeps this in since_epoch. A release
 * that knows no zeroing resets the field when it opens the group, and so shows that it was there.
 */
#define ZEROING_MARK 1

/* A log plex that vxiod uses as long as the volume is in use, with room for changes. */
static bool log_keeps(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex->is_log && plex->vol_rid == vol->rid &&
	       plex->state == VX__PLEX_STATE__PLEX_LOG &&
	       plex->kstate == vol->kstate &&
	       drl_changes_unit(drl_region_count(vol->len, vol->region_len)) != 0;
}

/* It was a mirror in use. V91: no map records the zeroes that a detached plex misses. */
static bool plex_was_complete(const Vx__Config *before, const Vx__Vol *vol, const Vx__Plex *plex)
{
	const Vx__Vol *old_vol = config_vol_rid(before, vol->rid);
	const Vx__Plex *old = config_plex_rid(before, plex->rid);

	return old_vol != NULL && old != NULL && old_vol->kstate == VX__KSTATE__KS_ENABLED &&
	       old_vol->zeroing == 0 && old->kstate == VX__KSTATE__KS_ENABLED &&
	       plex_is_current(old_vol, old) &&
	       (!volume_awaits_pass(before, old_vol) || volume_has_maps(before, old_vol));
}

/* Does one go on to keep what it has? */
static bool log_stays(const Vx__Config *before, const Vx__Vol *vol, const Vx__Plex *log)
{
	const Vx__Vol *old_vol = config_vol_rid(before, vol->rid);
	const Vx__Plex *old = config_plex_rid(before, log->rid);

	if (old_vol == NULL && vol->snapshot_of != 0) { /* V85: its log records from its first write */
		return log_keeps(vol, log);
	}
	return old_vol != NULL && old != NULL && log_keeps(old_vol, old) && log_keeps(vol, log);
}

/* The plex was detached: what is written from now on is what it lacks. */
static void since_begin(Vx__Config *config, Vx__Vol *vol, Vx__Plex *plex)
{
	if (volume_has_maps(config, vol)) { /* V116: it also lacks the zeroes that blank space is to get. */
		uint64_t lacks_from = vol->blank != 0 ? vol->blank_from : UINT64_MAX;

		if (volume_awaits_pass(config, vol) && vol->new_space->first < lacks_from && !LIFE_MUTANT(V241_PLEX)) {
			lacks_from = vol->new_space->first;
		}
		plex_begin_tracking(plex, lacks_from > 0 ? maps_next_generation(config, vol) : 0);
		plex->since_len = lacks_from != UINT64_MAX ? lacks_from : 0;
		return;
	}
	if (vol->since == 0) {
		vol->since = config->next_rid++;
		vol->since_epoch = config->epoch;
	}
	plex_begin_tracking(plex, vol->since);
}

void since_begin_equal(Vx__Config *config, Vx__Vol *vol, Vx__Plex *plex)
{
	if (vol->zeroing == 0 && volume_has_maps(config, vol)) {
		since_begin(config, vol, plex);
	}
}

/* What the volumes of a configuration have, in the order of its list. */
struct since_volume {
	bool keeps;  /* a log that goes on */
	bool lacked; /* a plex that lacks only this generation, or a snapshot that needs it */
};

static void since_end(Vx__Config *config, const struct since_volume *volume, enum full_copy_cause cause)
{
	struct record_list volumes = record_list(config, RECORD_VOL);

	for (size_t i = 0; i < config->n_vol; i++) {
		if (!volume[i].lacked || volume_has_maps(config, config->vol[i])) {
			config->vol[i]->since = 0;
			config->vol[i]->since_epoch = config->vol[i]->zeroing != 0 ? ZEROING_MARK : 0;
		}
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];
		size_t index = record_list_find(volumes, plex->vol_rid);

		if (plex->since != 0 &&
		    (index == config->n_vol ||
		     (plex->since != config->vol[index]->since && !volume_has_maps(config, config->vol[index])))) {
			plex_end_tracking(plex, cause);
		}
		plex->since_len = plex->since != 0 ? plex->since_len : 0;
	}
	snapshot_forget_untracked(config);
}

/* V85: a snapshot and its origin keep their generations as long as both keep a log. */
static void since_keep_snapshots(const Vx__Config *config, struct since_volume *volume)
{
	struct record_list volumes = record_list(config, RECORD_VOL);

	for (size_t i = 0; i < config->n_vol; i++) {
		if (volume[i].keeps && snapshot_is_tracked(config, config->vol[i])) {
			size_t origin = record_list_find(volumes, config->vol[i]->snapshot_of);

			volume[i].lacked = volume[i].lacked || volume[origin].keeps;
			volume[origin].lacked = volume[origin].keeps;
		}
	}
}

void since_follow(const Vx__Config *before, Vx__Config *after)
{
	struct record_list volumes = record_list(after, RECORD_VOL);
	struct since_volume *volume = record_alloc(after->n_vol, sizeof(*volume));

	for (size_t i = 0; i < after->n_plex; i++) {
		const Vx__Plex *plex = after->plex[i];
		size_t index = record_list_find(volumes, plex->vol_rid);

		if (index < after->n_vol && plex->is_log && !volume[index].keeps) {
			volume[index].keeps = volume_has_maps(after, after->vol[index]) || log_stays(before, after->vol[index], plex);
		}
	}
	for (size_t i = 0; i < after->n_plex; i++) {
		Vx__Plex *plex = after->plex[i];
		size_t index = record_list_find(volumes, plex->vol_rid);

		if (index == after->n_vol || !volume[index].keeps || plex->is_log) {
			continue;
		}
		if (plex_is_current(after->vol[index], plex)) {
			plex_begin_tracking(plex, 0);
		} else if (!plex_is_attaching(plex) && /* V86: a restore decides what that lacks */
			   plex_was_complete(before, after->vol[index], plex)) {
			since_begin(after, after->vol[index], plex);
		}
		volume[index].lacked = volume[index].lacked ||
				       (plex->since != 0 && plex->since == after->vol[index]->since);
	}
	since_keep_snapshots(after, volume);
	since_end(after, volume, FULL_COPY_LOG_LOST);
	free(volume);
}

void since_carry(Vx__Config *config, uint64_t epoch, bool end_all)
{
	struct since_volume *volume = record_alloc(config->n_vol, sizeof(*volume));

	for (size_t i = 0; i < config->n_vol; i++) {
		Vx__Vol *vol = config->vol[i];

		if (vol->since != 0 || vol->since_epoch != ZEROING_MARK) {
			vol->zeroing = 0; /* V91: an older release may have put data on the volume. */
		}
		volume[i].lacked = vol->since != 0 && vol->since_epoch == config->epoch && !end_all;
		vol->since_epoch = volume[i].lacked ? epoch : 0;
	}
	config->epoch = epoch;
	/* Each member computes an ordinary view by itself, and in protocol 28 none records a cause. */
	since_end(config, volume, end_all ? FULL_COPY_IMPORT : FULL_COPY_NOT_RECORDED);
	free(volume);
}
