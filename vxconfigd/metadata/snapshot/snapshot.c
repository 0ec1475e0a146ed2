// SPDX-License-Identifier: GPL-2.0-or-later
/* What the records say about snapshots and snapshot mirrors. */
#include "vxconfigd/metadata/snapshot/snapshot.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/volume/full_copy.h"

Vx__Vol *snapshot_origin(const Vx__Config *config, const Vx__Vol *vol)
{
	return vol->snapshot_of != 0 ? config_vol_rid(config, vol->snapshot_of) : NULL;
}

Vx__Vol *snapshot_first(const Vx__Config *config, const Vx__Vol *origin)
{
	for_each_volume (vol, config) {
		if (vol->snapshot_of == origin->rid) {
			return (Vx__Vol *)vol;
		}
	}
	return NULL;
}

bool snapshot_is_tracked(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *origin = snapshot_origin(config, vol);

	return origin != NULL && volume_tracks(config, origin, vol->origin_since) &&
	       volume_tracks(config, vol, vol->snapshot_since);
}

bool snapshot_is_taken(const Vx__Config *before, const Vx__Config *after, uint64_t origin_rid)
{
	/* New volumes have the highest record ids, so they are at the end of the list. */
	for (size_t i = after->n_vol; i > 0 && after->vol[i - 1]->rid >= before->next_rid; i--) {
		if (after->vol[i - 1]->snapshot_of == origin_rid &&
		    after->vol[i - 1]->link == NULL) {
			return true;
		}
	}
	return false;
}

bool plex_is_snapshot_mirror(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex->vol_rid == vol->rid && plex->snapshot && !plex->is_log;
}

bool snapshot_mirrors_are_restored(const Vx__Config *before, const Vx__Config *after,
				   const Vx__Vol *vol)
{
	const Vx__Vol *old = snapshot_origin(before, vol), *origin = snapshot_origin(after, vol);

	return old != NULL && origin != NULL && origin->restored != old->restored &&
	       config_vol_rid(after, vol->rid) == NULL && volume_plexes(after, origin).current > 1;
}

bool plex_has_returned(const Vx__Plex *plex, uint64_t origin_rid, const char *snapshot_name)
{
	return plex->returned != NULL && plex->vol_rid == origin_rid &&
	       strcmp(plex->snapshot_name, snapshot_name) == 0;
}

void plex_forget_return(Vx__Plex *plex)
{
	proto_free(plex->returned);
	plex->returned = NULL;
}

/* Returns the volume, or its layered volume, of which the subdisk holds lasting data, or NULL. */
static const Vx__Vol *subdisk_data_owner(const Vx__Config *config, const Vx__Sd *sd)
{
	const Vx__Plex *plex = subdisk_plex(config, sd);
	const Vx__Plex *real = plex != NULL && plex->moves_for != 0
				       ? config_plex_rid(config, plex->moves_for)
				       : plex;
	const Vx__Vol *vol = real != NULL && !real->is_log && !real->snapshot && !real->leaves
				     ? config_vol_rid(config, real->vol_rid)
				     : NULL;

	return vol != NULL ? volume_whole(config, vol) : NULL;
}

void volume_data_disks(const Vx__Config *config, const Vx__Vol *vol, bool *out_used)
{
	memset(out_used, 0, config->n_dm * sizeof(*out_used));
	for_each_subdisk (sd, config) {
		if (subdisk_data_owner(config, sd) == vol) {
			out_used[record_index(config, RECORD_DM, sd->dm_rid)] = true;
		}
	}
}

bool snapshot_relatives(const Vx__Config *config, const Vx__Vol *vol, const Vx__Vol **out_relative)
{
	vol = vol != NULL ? volume_whole(config, vol) : NULL;
	bool has_any =
		vol != NULL && (vol->snapshot_of != 0 || snapshot_first(config, vol) != NULL);

	for (size_t i = 0; i < config->n_dm; i++) {
		out_relative[i] = NULL;
	}
	for (size_t i = 0; has_any && i < config->n_sd; i++) {
		const Vx__Vol *owner = subdisk_data_owner(config, config->sd[i]);

		if (owner != NULL &&
		    (owner->snapshot_of == vol->rid || owner->rid == vol->snapshot_of)) {
			out_relative[record_index(config, RECORD_DM, config->sd[i]->dm_rid)] =
				owner;
		}
	}
	return has_any;
}

void snapshot_dissociate(Vx__Vol *vol)
{
	vol->snapshot_of = vol->snapshot_time_s = vol->origin_since = vol->snapshot_since = 0;
	vol->is_instant = false;
}

void snapshot_end_tracking(Vx__Config *config, const Vx__Vol *vol)
{
	for_each_volume (snapshot, config) {
		if (snapshot == vol || snapshot->snapshot_of == vol->rid) {
			snapshot->origin_since = snapshot->snapshot_since = 0;
		}
	}
}

bool plex_was_chosen(const Vx__Config *before, const Vx__Vol *vol, const Vx__Plex *plex)
{
	const Vx__Vol *old_vol = config_vol_rid(before, vol->rid);

	if (old_vol == NULL || volume_is_started(old_vol) || !plex_is_current(vol, plex)) {
		return false;
	}

	const Vx__Plex *old = config_plex_rid(before, plex->rid);

	if (old != NULL && old->handover != NULL && !old->handover->is_unchanged &&
	    plex->handover != NULL && plex->handover->is_unchanged) {
		return false; /* T34: it has the same data. */
	}
	if (old != NULL && old->undecided && old->attach == plex->attach) {
		return false; /* V100: a comparison has found all plexes equal. */
	}
	return old == NULL || !plex_is_current(old_vol, old) || old->attach != plex->attach;
}

void snapshot_follow(const Vx__Config *before, Vx__Config *after)
{
	bool any = false;

	for_each_volume (vol, after) {
		if (vol->snapshot_of != 0 && snapshot_origin(after, vol) == NULL) {
			snapshot_dissociate(vol);
		}
		any = any || vol->origin_since != 0;
	}
	for (size_t i = 0; any && i < after->n_plex; i++) {
		const Vx__Vol *vol = plex_volume(after, after->plex[i]);

		if (vol != NULL && plex_was_chosen(before, vol, after->plex[i])) {
			snapshot_end_tracking(after, vol);
		}
	}
}

void snapshot_forget_untracked(Vx__Config *config)
{
	for_each_volume (vol, config) {
		if (!snapshot_is_tracked(config, vol)) {
			vol->origin_since = vol->snapshot_since = vol->common_len = 0;
		}
	}
}

void snapshot_import(Vx__Config *config, uint64_t epoch, bool trusted)
{
	bool *kept = record_alloc(config->n_vol + 1, sizeof(*kept));

	for (size_t i = 0; i < config->n_vol; i++) {
		Vx__Vol *vol = config->vol[i];

		if (trusted && snapshot_is_tracked(config, vol)) {
			kept[i] = kept[record_index(config, RECORD_VOL, vol->snapshot_of)] = true;
		} else {
			vol->origin_since = vol->snapshot_since = 0;
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		kept[i] &= !volume_has_maps(config, config->vol[i]);
		if (kept[i]) {
			config->vol[i]->since_epoch = epoch;
		}
	}
	for_each_plex (plex, config) {
		const Vx__Vol *vol = plex->since != 0 ? plex_volume(config, plex) : NULL;

		if (vol != NULL && !(trusted && volume_has_maps(config, vol))) { /* T19 */
			plex_end_tracking(plex, FULL_COPY_IMPORT);
		}
	}
	free(kept);
}
