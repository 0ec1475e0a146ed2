// SPDX-License-Identifier: GPL-2.0-or-later
/* What the records say about instant snapshots, their links and their stores. */
#include "vxconfigd/metadata/snapshot/instant.h"

#include <string.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

Vx__Vol *config_cache(const Vx__Config *config, const char *name)
{
	for_each_volume (vol, config) {
		if (volume_is_cache(vol) && strcmp(vol->store->cache, name) == 0) {
			return (Vx__Vol *)vol;
		}
	}
	return NULL;
}

uint64_t cache_limit(const Vx__Vol *vol, uint64_t room)
{
	return vol->store->autogrow ? MAX(vol->len, MIN(vol->store->max_len, vol->len + room))
				    : vol->len;
}

bool volume_is_restoring(const Vx__Vol *vol)
{
	return vol != NULL && vol->link != NULL && vol->link->kind == VX__LINK_KIND__LINK_RESTORE;
}

bool snapshot_is_instant(const Vx__Vol *vol)
{
	return vol->is_instant || volume_is_cached(vol);
}

bool restore_is_instant(const Vx__Vol *origin, const Vx__Vol *snapshot)
{
	return snapshot_is_instant(snapshot) || origin->linked != 0 || snapshot->linked != 0;
}

bool link_is_retained(const Vx__Config *config, const Vx__Vol *vol)
{
	if (vol->link == NULL) {
		return false;
	}
	const Vx__Vol *origin = config_vol_rid(config, vol->link->source_rid);

	return link_is_valid(config, vol->link) ||
	       (volume_is_restoring(origin) && origin->link->source_rid == vol->rid &&
		link_is_valid(config, origin->link));
}

Vx__Vol *link_next_user(const Vx__Config *config, const Vx__Vol *used, const Vx__Vol *after)
{
	for_each_volume (vol, config) {
		const Vx__Link *link = vol->link;

		if (link != NULL && (after == NULL || vol->rid > after->rid) &&
		    (link->source_rid == used->rid || link->store_rid == used->rid)) {
			return (Vx__Vol *)vol;
		}
	}
	return NULL;
}

bool link_is_made_from(const Vx__Config *before, const Vx__Config *after, uint64_t source_rid)
{
	for_each_volume (vol, after) {
		const Vx__Link *link = vol->link;

		if (link != NULL && link->id >= before->next_rid &&
		    link->source_rid == source_rid) {
			return true;
		}
	}
	return false;
}

const char *link_fault_text(const Vx__Link *link)
{
	static const char *const text[] = {
		[VX__LINK_FAULT__LINK_VALID] =
			"its disk group was imported by force, or by an older release",
		[VX__LINK_FAULT__LINK_OVERFLOWED] = "its cache was full",
		[VX__LINK_FAULT__LINK_FAILED] = "old data of its origin could not be copied",
		[VX__LINK_FAULT__LINK_LOST] =
			"a volume whose data it showed is gone or has other data",
	};

	return text[link->fault];
}

const char *link_remedy_text(const Vx__Link *link)
{
	return link->kind == VX__LINK_KIND__LINK_RESTORE
		       ? "restore it again, or keep what its plexes hold with vxsnap -f dis"
		       : "refresh or remove it";
}

/* A restore reads through the link of its source, and is lost with it. */
static void link_lose(Vx__Config *config, const Vx__Vol *vol)
{
	Vx__Vol *origin = config_vol_rid(config, vol->link->source_rid);

	vol->link->fault = VX__LINK_FAULT__LINK_LOST;
	if (volume_is_restoring(origin) && origin->link->source_rid == vol->rid) {
		origin->link->fault = VX__LINK_FAULT__LINK_LOST;
	}
}

static void users_lose(Vx__Config *config, const Vx__Vol *used)
{
	for (const Vx__Vol *user = NULL; (user = link_next_user(config, used, user)) != NULL;) {
		link_lose(config, user);
	}
}

void instant_lose(Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *whole = volume_whole(config, vol);

	if (whole != NULL && (whole->linked != 0 || whole->store != NULL)) {
		users_lose(config, whole);
	}
	if (whole != NULL && whole->link != NULL) {
		link_lose(config, whole);
	}
}

/* Snapshots stay valid while a link restores their origin, but not if its data is replaced. */
static void volume_follow(const Vx__Vol *old, Vx__Config *after)
{
	const Vx__Vol *vol = config_vol_rid(after, old->rid);
	bool has_new_link = vol != NULL && vol->link != NULL && vol->link->id == vol->restored;

	if (vol == NULL ||
	    (vol->restored != old->restored && has_new_link && !volume_is_restoring(vol))) {
		users_lose(after, old);
	} else if ((vol->restored != old->restored && !has_new_link) ||
		   (vol->zeroing != 0 && old->zeroing == 0)) {
		instant_lose(after, vol);
	}
}

/* ---- usesite (V142) ---- */

static bool plex_returns_with_site(const Vx__Config *before, const Vx__Config *after,
				   const Vx__Vol *vol, const Vx__Plex *plex)
{
	const Vx__Plex *old =
		plex_was_chosen(before, vol, plex) ? config_plex_rid(before, plex->rid) : NULL;
	const Vx__Vol *whole = volume_whole(after, vol);
	/* usesite has marked the restore as lost. The plex still has the data of the snapshots. */
	const bool has_lost_restore =
		volume_is_restoring(whole) && whole->link->source_rid == 0 && old != NULL &&
		plex_content(config_vol_rid(before, vol->rid), old) == PLEX_HOLDS_OLDER;

	return old != NULL && (old->holds_point || plex_is_up_to_date(old) || has_lost_restore) &&
	       plex_detached_site(before, old) != NO_SITE &&
	       plex_detached_site(after, plex) == NO_SITE;
}

struct site_return volume_site_return(const Vx__Config *before, const Vx__Config *after,
				      uint64_t rid, uint64_t id)
{
	struct site_return result = { .is_whole = true };

	for_each_plex (plex, after) {
		const Vx__Vol *part = plex_volume(after, plex);

		if (part == NULL || part->layered || (part->upper_rid ?: part->rid) != rid ||
		    plex_content(part, plex) != PLEX_HOLDS_CURRENT) {
			continue;
		}
		if (!plex_returns_with_site(before, after, part, plex)) {
			result.is_whole = false;
			continue;
		}
		const Vx__Plex *old = config_plex_rid(before, plex->rid);

		result.goes_back |= !plex_is_up_to_date(old);
		result.predates |=
			!plex_was_current_at(config_vol_rid(before, part->rid), old, id) &&
			!LIFE_MUTANT(V142_POINT);
	}
	return result;
}

/* A store that is newer than its source has only saved more regions than the link needs. */
static bool link_survives_return(const Vx__Config *before, const Vx__Config *after,
				 const Vx__Vol *vol)
{
	const Vx__Link *link = vol->link;
	const struct site_return source =
		volume_site_return(before, after, link->source_rid, link->id);
	const struct site_return store =
		volume_site_return(before, after, link->store_rid, link->id);

	if (source.predates || store.predates ||
	    volume_site_return(before, after, vol->rid, link->id).goes_back) {
		return false;
	}
	return !store.goes_back || (store.is_whole && source.is_whole && volume_is_cached(vol)) ||
	       LIFE_MUTANT(V142_STORE);
}

void instant_follow(const Vx__Config *before, Vx__Config *after)
{
	bool has_any = false, uses_site = false;

	for_each_volume (old, before) {
		if (old->upper_rid == 0 && (old->linked != 0 || old->store != NULL)) {
			has_any = true;
			volume_follow(old, after);
		}
	}
	for (size_t i = 0; has_any && i < after->n_plex; i++) {
		Vx__Plex *plex = after->plex[i];
		const Vx__Plex *old = config_plex_rid(before, plex->rid);
		const Vx__Vol *vol = plex_volume(after, plex);
		const Vx__Vol *left = old != NULL && plex->vol_rid == 0 && !plex->is_log
					      ? plex_volume(before, old)
					      : NULL;

		if (vol != NULL && plex_returns_with_site(before, after, vol, plex)) {
			uses_site = true;
		} else if (vol != NULL && plex_was_chosen(before, vol, plex)) {
			instant_lose(after, vol);
		}
		plex->mixture |= left != NULL && volume_whole(before, left)->link != NULL; /* V92 */
	}
	for_each_volume (vol, after) {
		if (uses_site && vol->link != NULL && !link_survives_return(before, after, vol)) {
			link_lose(after, vol);
		}
	}
}
