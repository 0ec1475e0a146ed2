// SPDX-License-Identifier: GPL-2.0-or-later
/* What a transaction needs of the volumes that it suspends. */
#include "vxconfigd/protocol/quiesce.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "base/format/map_size.h"
#include "base/model/backup_tags.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/unreadable.h"

/* Would a write that lands late do no harm? It keeps all its space, and nothing of it that was detached comes back. */
static bool volume_bears_late_writes(const Vx__Config *before, const Vx__Config *after, uint64_t rid)
{
	const Vx__Vol *was = config_vol_rid(before, rid), *is = config_vol_rid(after, rid);
	bool bears = was != NULL && is != NULL && is->len == was->len && is->restored == was->restored &&
		     (is->maps == 0 || is->maps == was->maps); /* V117: a converted log moves */

	for (size_t i = 0; bears && i < before->n_plex; i++) {
		const Vx__Plex *old = before->plex[i];

		if (old->vol_rid == rid) {
			const Vx__Plex *plex = config_plex_rid(after, old->rid);

			bears = plex != NULL && plex->vol_rid == rid &&
				(plex->kstate == old->kstate || plex->kstate == VX__KSTATE__KS_DETACHED);
		}
	}
	return bears;
}

/* V137: a fill copies what the maps of its source show. A space-optimized snapshot needs no maps. */
static bool volume_begins_fill(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *source)
{
	for (const Vx__Vol *user = NULL; source->linked != 0 && (user = link_next_user(after, source, user)) != NULL;) {
		if (user->link->id >= before->next_rid && !volume_is_cached(user)) {
			return true;
		}
	}
	return false;
}

/* V143: the first writes of its origins wait while a cache is suspended. */
static bool cache_grows(const Vx__Config *after, const Vx__Vol *was, const Vx__Vol *is)
{
	return is != NULL && is->len > was->len && volume_is_cache(volume_whole(after, is)) && !LIFE_MUTANT(V143_SAVE);
}

/* V117: the master is about to read or rewrite its maps. Whatever is unsaved would count by whole regions. */
static bool volume_needs_saving(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *was, const Vx__Vol *is)
{
	if (is == NULL) {
		return was->snapshot_of != 0 && volume_has_maps(before, was);
	}
	return volume_has_maps(after, is) && (is->maps != was->maps || (is->len != was->len && !cache_grows(after, was, is)) ||
					      is->restored != was->restored ||
					      is->snapshot_since != was->snapshot_since || volume_begins_fill(before, after, is));
}

/* V191: that mirror may be the only one whose cache does not go with another host. */
static bool volume_gives_up_mirror(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *was)
{
	for (size_t i = 0; before->dg->fss && i < before->n_plex && !LIFE_MUTANT(V191_REMOVAL); i++) {
		if (plex_is_current(was, before->plex[i])) {
			const Vx__Plex *plex = config_plex_rid(after, before->plex[i]->rid);

			if (plex == NULL || plex->vol_rid != was->rid || (plex_is_detached(plex) && !plex_is_iofail(plex))) {
				return config_vol_rid(after, was->rid) != NULL;
			}
		}
	}
	return false;
}

/* V162: new logs take the place of its logs, and know nothing of differences between its mirrors. */
static bool volume_is_converted(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *was)
{
	const Vx__Vol *old = volume_whole(before, was), *whole = config_vol_rid(after, old->rid);

	return !was->layered && whole != NULL && whole->layered != old->layered;
}

/* V202: a region that stayed marked would be in the increment as a whole (V112). */
static bool backup_begins(const Vx__Config *after, const Vx__Vol *was, const Vx__Vol *is)
{
	for (size_t i = 0; is != NULL && is->linked > was->linked && i < after->n_vol; i++) {
		const Vx__Vol *vol = after->vol[i];

		if (vol->link != NULL && vol->link->source_rid == is->rid && vol->link->id == is->linked && volume_is_backup_snapshot(vol)) {
			return true;
		}
	}
	return false;
}

/* V139: a space-optimized snapshot has its own writes in its cache. */
static bool cache_holds_new_point(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *is)
{
	for (size_t i = 0; volume_whole(after, is)->store != NULL && i < after->n_vol; i++) {
		const Vx__Vol *vol = after->vol[i], *was = config_vol_rid(before, vol->rid);

		if (was != NULL && volume_is_cached(vol) && vol->link->store_rid == volume_whole(after, is)->rid &&
		    vol->linked > was->linked && vol->restored == was->restored) {
			return !LIFE_MUTANT(V139_CACHE);
		}
	}
	return false;
}

void quiesce_needs(const Vx__Config *before, const Vx__Config *after, Vx__IodSuspend *suspend)
{
	/*
	 * T30: the host's plexes must have every write before its disks get their close generation. And
	 * what the host leaves unsaved would count as changed for as long as it is away.
	 */
	const bool hands_over = handover_has_begun(before, after);

	for (size_t i = 0; i < suspend->n_vol_rid; i++) {
		const Vx__Vol *was = config_vol_rid(before, suspend->vol_rid[i]);
		const Vx__Vol *is = config_vol_rid(after, suspend->vol_rid[i]);
		uint64_t sector;

		if (!volume_bears_late_writes(before, after, suspend->vol_rid[i])) {
			PROTO_ADD(suspend->settled_rid, suspend->n_settled_rid, suspend->vol_rid[i]);
		}
		if (was != NULL && is == NULL && was->snapshot_of != 0) { /* V86 */
			PROTO_ADD(suspend->closed_rid, suspend->n_closed_rid, was->rid);
		}
		if (was != NULL && (snapshot_mirrors_are_restored(before, after, was) || volume_is_converted(before, after, was))) {
			PROTO_ADD(suspend->split_rid, suspend->n_split_rid, was->rid);
		}
		if (was != NULL && (volume_needs_saving(before, after, was, is) || volume_gives_up_mirror(before, after, was) ||
				    hands_over || backup_begins(after, was, is))) {
			PROTO_ADD(suspend->saved_rid, suspend->n_saved_rid, was->rid);
		} else if (was != NULL && cache_grows(after, was, is) && !LIFE_MUTANT(V143_CLEAR)) {
			PROTO_ADD(suspend->cleared_rid, suspend->n_cleared_rid, was->rid);
		}
		if (was == NULL || is == NULL) {
			continue;
		}
		if (is->state == VX__VOL_STATE__VOL_CLEAN && was->state != VX__VOL_STATE__VOL_CLEAN) {
			PROTO_ADD(suspend->clean_rid, suspend->n_clean_rid, is->rid);
		}
		if (snapshot_is_taken(before, after, is->rid)) {
			PROTO_ADD(suspend->split_rid, suspend->n_split_rid, is->rid);
		}
		if (is->linked > was->linked || cache_holds_new_point(before, after, is)) {
			PROTO_ADD(suspend->point_rid, suspend->n_point_rid, is->rid);
		}
		if (was->link != NULL && is->link == NULL && is->snapshot_since > was->snapshot_since) {
			PROTO_ADD(suspend->unwritten_rid, suspend->n_unwritten_rid, is->rid);
		}
		if ((is->store != NULL && was->store == NULL) || (is->exclusive && !was->exclusive) || is->restored != was->restored ||
		    strcmp(is->name, was->name) != 0) { /* V88 */
			PROTO_ADD(suspend->closed_rid, suspend->n_closed_rid, is->rid);
		}
		if (unreadable_is_added(before, after, is->rid, &sector)) {
			PROTO_ADD(suspend->unreadable_rid, suspend->n_unreadable_rid, is->rid);
			PROTO_ADD(suspend->unreadable_sector, suspend->n_unreadable_sector, sector);
		}
		if (volume_plexes(after, is).logs_enabled > 0 && volume_plexes(before, was).logs_enabled == 0) {
			PROTO_ADD(suspend->logged_rid, suspend->n_logged_rid, is->rid);
		}
	}
}

void quiesce_needs_for_deport(Vx__IodSuspend *suspend)
{
	for (size_t i = 0; i < suspend->n_vol_rid; i++) {
		PROTO_ADD(suspend->saved_rid, suspend->n_saved_rid, suspend->vol_rid[i]);
		PROTO_ADD(suspend->settled_rid, suspend->n_settled_rid, suspend->vol_rid[i]);
	}
}

void quiesce_needs_free(Vx__IodSuspend *suspend)
{
	free(suspend->clean_rid);
	free(suspend->cleared_rid);
	free(suspend->closed_rid);
	free(suspend->logged_rid);
	free(suspend->point_rid);
	free(suspend->saved_rid);
	free(suspend->unwritten_rid);
	free(suspend->settled_rid);
	free(suspend->split_rid);
	free(suspend->unreadable_rid);
	free(suspend->unreadable_sector);
}
