// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for instant snapshots: make, refresh, restore and dis. Each makes or removes a link, and
 * one plan suspends all origins that a command names (V139).
 */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/snapshot/plan_link.h"
#include "vxconfigd/plan/snapshot/plan_snapshot.h"
#include "vxconfigd/plan/volume/plan_zero.h"

/* ---- the two ends of a link ---- */

/* V93: requires that every node can access one up-to-date plex of the volume. */
static int part_need(struct plan_work *work, Vx__Vol *vol)
{
	for_each_plex_of (plex, work->after, vol) {
		if (plex_is_current(vol, plex) && plan_disk_missed(work, plex) == NULL) {
			plan_need_plex(work, plex);
			return 0;
		}
	}
	return plan_say(work, INSTANT_UNREACHABLE, vol->name, work->env->node);
}

static int volume_need(struct plan_work *work, Vx__Vol *vol)
{
	if (!volume_is_started(vol)) {
		return plan_say(work, VOLUME_NOT_STARTED, vol->name);
	}
	return plan_zero_check_done(work, vol)
		       ?: volume_is_cached(vol) ? 0
						: plan_each_part(work, vol, part_need);
}

/* V144: a copy lacks its source's unreadable sectors, so overwriting real data needs -f. */
static int part_check_readable(struct plan_work *work, Vx__Vol *vol)
{
	for_each_plex_of (plex, work->after, vol) {
		if (!plex_is_current(vol, plex) || plex->unreadable[0] == '\0') {
			continue;
		}
		if (!work->flags.force && !request_is(work->request, VERB_vxsnap_make)) {
			return plan_say(work, INSTANT_UNFIT, vol->name, "the source of a full copy",
					"it has unreadable sectors; write them first (vxprint -l "
					"lists them), or give -f to copy the rest");
		}
		plan_warn(work, "volume %s has lost the sectors %.200s, so its copy lacks them too",
			  vol->name, plex->unreadable);
	}
	return 0;
}

static int origin_check(struct plan_work *work, Vx__Vol *origin)
{
	const char *mismatch = origin->store != NULL ? "it is a cache or map volume"
			       : origin->len > COW_VOLUME_MAX_SECTORS ? "it is longer than 128 TiB"
								      : NULL;

	if (config_vol_rid(work->before, origin->rid) == NULL) {
		return plan_say(work, VOLUME_UNKNOWN, origin->name, plan_group_name(work));
	}
	if (mismatch != NULL) {
		return plan_say(work, INSTANT_UNFIT, origin->name,
				"the origin of an instant snapshot", mismatch);
	}
	return plan_check_unlinked(work, origin) ?: volume_need(work, origin);
}

static int switch_read(struct plan_work *work, const char *key, const char *text, bool *is_on)
{
	struct value value = { key, text, 0 };
	int error = text != NULL ? value_decode(&value, work->request->tool, work->reply) : 0;

	*is_on = text != NULL ? value.number != 0 : *is_on;
	return error;
}

/* ---- space-optimized snapshots ---- */

/* Formats a cache that no link uses, which also drops the ids from before a forced import. */
static int cache_enter(struct plan_work *work, Vx__Vol *cache)
{
	const char *name = cache->store->cache;
	bool is_used = false;

	if (cache->store->is_stopped || !volume_is_started(cache)) {
		return plan_say(work, CACHE_STOPPED, name, plan_group_name(work), name);
	}
	if (cache->len < COW_CACHE_MIN_SECTORS) {
		return plan_say(work, INSTANT_UNFIT, cache->name, "a cache volume",
				"it needs at least 192 KiB");
	}
	for (const Vx__Vol *user = NULL;
	     (user = link_next_user(work->after, cache, user)) != NULL;) {
		if (link_is_retained(work->after, user) &&
		    !link_is_valid(work->after, user->link)) {
			return plan_check_unlinked(
				work, config_vol_rid(work->after, user->link->source_rid));
		}
		is_used |= link_is_valid(work->after, user->link);
	}
	if (!is_used) {
		plan_store_format(work, cache);
	}
	return volume_need(work, cache);
}

static int cached_link(struct plan_work *work, Vx__Vol *vol, Vx__Vol *origin, Vx__Vol *cache)
{
	if (vol->link != NULL) {
		vol->link->fault = VX__LINK_FAULT__LINK_LOST; /* This frees its old slots. */
	}
	int error = cache_enter(work, cache);

	if (error != 0) {
		return error;
	}
	plan_link_add(work, vol, VX__LINK_KIND__LINK_CACHED, origin);
	vol->link->store_rid = cache->rid;
	vol->len = origin->len;
	vol->snapshot_of = origin->rid;
	vol->snapshot_time_s = work->env->now_s;
	if (volume_has_maps(work->after, origin)) {
		vol->link->common = PROTO_NEW(vx__link_base, Vx__LinkBase);
		vol->link->common->source_maps = origin->maps;
		vol->link->common->source_since = maps_next_generation(work->after, origin);
	}
	return 0;
}

static int cache_of_tuple(struct plan_work *work, const struct tuple *tuple, const Vx__Vol *origin,
			  Vx__Vol **out_cache)
{
	struct store_want want = { .owner = origin,
				   .is_cache = true,
				   .disks = tuple->alloc ?: work->attrs.alloc.text };
	struct value mirrors = { "ncachemirror", tuple->ncachemirror ?: "1", 0 };
	bool autogrow = true;

	if (tuple->cache != NULL) {
		return plan_find_cache(work, tuple->cache, out_cache);
	}
	int error = plan_layout_size(work, tuple->cachesize, &want.len)
			    ?: value_decode(&mirrors, work->request->tool, work->reply);

	error = error ?: switch_read(work, "autogrow", tuple->autogrow, &autogrow);
	want.mirrors = tuple->ncachemirror != NULL ? (unsigned int)mirrors.number : 0;
	error = error ?: plan_cache_add_implicit(work, tuple->newvol, want, out_cache);
	if (error == 0) {
		(*out_cache)->store->autogrow = autogrow;
	}
	return error;
}

static int cached_make(struct plan_work *work, const struct tuple *tuple, Vx__Vol *origin)
{
	Vx__Vol *cache = NULL;
	int error =
		plan_new_name(work, tuple->newvol) ?: cache_of_tuple(work, tuple, origin, &cache);

	if (error == 0 && work->after->n_vol >= VX_VOLUMES_MAX) {
		error = plan_say(work, LIMIT, plan_group_name(work), VX_VOLUMES_MAX, "volumes");
	}
	if (error != 0) {
		return error;
	}
	Vx__Vol *vol = plan_volume_record(work, tuple->newvol);

	vol->state = VX__VOL_STATE__VOL_ACTIVE;
	vol->kstate = VX__KSTATE__KS_ENABLED;
	return plan_snapshot_settings(work, vol, origin) ?: cached_link(work, vol, origin, cache);
}

/* ---- fills (V137) ---- */

/* A command without -o slow or -o iosize leaves that setting as it is. */
static void fill_control(const struct plan_work *work, Vx__Link *link, bool pauses)
{
	link->is_paused = pauses;
	link->slow_ms = work->pace.slow ? work->pace.slow_ms : link->slow_ms;
	link->io_len = work->pace.io_len ?: link->io_len;
}

/* Returns where the plexes of a snapshot and its origin are known to agree, or NULL. */
static Vx__LinkBase *fill_base(const struct plan_work *work, const Vx__Vol *snapshot,
			       const Vx__Vol *origin, bool restores)
{
	const Vx__Config *config = work->after;

	if (work->flags.no_fast_resync || !volume_has_maps(config, snapshot) ||
	    !volume_has_maps(config, origin)) {
		return NULL;
	}
	/* An unfinished snapshot has only what it had in common before its last refresh. */
	if (snapshot->link != NULL) {
		return !restores && snapshot->link->common != NULL
			       ? proto_clone(snapshot->link->common)
			       : NULL;
	}
	if (!snapshot_is_tracked(config, snapshot)) {
		return NULL;
	}
	Vx__LinkBase *base = PROTO_NEW(vx__link_base, Vx__LinkBase);

	base->source_maps = (restores ? snapshot : origin)->maps;
	base->source_since = restores ? snapshot->snapshot_since : snapshot->origin_since;
	base->own_maps = (restores ? origin : snapshot)->maps;
	base->own_since = restores ? snapshot->origin_since : snapshot->snapshot_since;
	base->len = MIN(snapshot->common_len ?: UINT64_MAX, MIN(snapshot->len, origin->len));
	return base;
}

static int full_link(struct plan_work *work, Vx__Vol *vol, Vx__Vol *origin, bool is_syncing)
{
	if (vol->len != origin->len) {
		return plan_say(work, INSTANT_LENGTH, vol->name, origin->name,
				plan_group_name(work),
				vol->len < origin->len ? "growto" : "-f shrinkto", vol->name,
				(unsigned long long)origin->len);
	}
	int error = volume_need(work, vol) ?: plan_each_part(work, origin, part_check_readable);

	if (error != 0) {
		return error;
	}
	Vx__LinkBase *base = fill_base(work, vol, origin, false);

	plan_link_add(work, vol, VX__LINK_KIND__LINK_FULL, origin);
	vol->link->common = base;
	fill_control(work, vol->link, !is_syncing);
	vol->is_instant = true;
	vol->snapshot_of = origin->rid;
	vol->snapshot_time_s = work->env->now_s;
	vol->common_len = vol->origin_since = vol->snapshot_since = 0;
	if (volume_has_maps(work->after, origin) && volume_has_maps(work->after, vol)) {
		vol->origin_since = maps_next_generation(work->after, origin);
		vol->snapshot_since = maps_next_generation(work->after, vol);
	}
	return plan_link_add_map(work, vol);
}

static const char *snapvol_mismatch(const struct plan_work *work, const Vx__Vol *vol,
				    const Vx__Vol *origin)
{
	if (vol == origin) {
		return "it is the source";
	}
	if (vol->store != NULL) {
		return "it is a cache or map volume";
	}
	if (vol->linked >= work->before->next_rid) {
		return "the command names it twice";
	}
	return vol->sector_bytes != 0 && origin->sector_bytes != 0 &&
			       vol->sector_bytes != origin->sector_bytes
		       ? "its sector size is not that of the source"
		       : NULL;
}

static int full_make(struct plan_work *work, const struct tuple *tuple, Vx__Vol *origin)
{
	bool is_syncing = value_or(&work->attrs.syncing, true);
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, tuple->snapvol, &vol)
			    ?: switch_read(work, "syncing", tuple->syncing, &is_syncing);

	if (error == 0 && snapvol_mismatch(work, vol, origin) != NULL) {
		error = plan_say(work, INSTANT_UNFIT, vol->name, "a full-sized snapshot",
				 snapvol_mismatch(work, vol, origin));
	}
	return error ?: full_link(work, vol, origin, is_syncing);
}

/* ---- the verbs ---- */

static const char *tuple_mismatch(const struct tuple *tuple)
{
	int ways = (tuple->snapvol != NULL) + (tuple->cache != NULL) + (tuple->cachesize != NULL) +
		   (tuple->plex != NULL || tuple->nmirror != NULL);

	if (ways > 1) {
		return "snapvol=, cache=, cachesize= and plex= or nmirror= exclude each other";
	}
	if (tuple->source == NULL || (tuple->snapvol != NULL) == (tuple->newvol != NULL)) {
		return "it needs source=, and either newvol= or snapvol=";
	}
	if (tuple->cachesize == NULL &&
	    (tuple->autogrow != NULL || tuple->ncachemirror != NULL || tuple->alloc != NULL)) {
		return "autogrow=, ncachemirror= and alloc= need cachesize=";
	}
	return tuple->syncing != NULL && tuple->snapvol == NULL ? "syncing= needs snapvol=" : NULL;
}

int plan_instant_make(struct plan_work *work, const struct tuple *tuple)
{
	Vx__Vol *origin = NULL;

	if (tuple_mismatch(tuple) != NULL) {
		return plan_say(work, SNAP_TUPLE, tuple->typed, tuple_mismatch(tuple));
	}
	int error = plan_find_whole(work, tuple->source, &origin) ?: origin_check(work, origin);

	if (error != 0) {
		return error;
	}
	return tuple->snapvol != NULL ? full_make(work, tuple, origin)
				      : cached_make(work, tuple, origin);
}

static int refresh_one(struct plan_work *work, const char *name, const char *source)
{
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, name, &vol);
	Vx__Vol *origin = error == 0 ? snapshot_origin(work->after, vol) : NULL;

	if (error != 0) {
		return error;
	}
	if (origin == NULL || (source != NULL && strcmp(origin->name, source) != 0)) {
		return plan_say(work, SNAP_NOT_SNAPSHOT, name, source != NULL ? " of " : "",
				source ?: "", plan_group_name(work));
	}
	if (vol->restored >= work->before->next_rid) {
		return plan_say(work, TWICE, name);
	}
	error = origin_check(work, origin);
	if (error != 0 || !volume_is_cached(vol)) {
		return error ?: full_link(work, vol, origin, value_or(&work->attrs.syncing, true));
	}
	Vx__Vol *cache = config_vol_rid(work->after, vol->link->store_rid);

	if (cache == NULL || !volume_is_cache(cache)) {
		return plan_say(work, INSTANT_CACHED, name, "has lost its cache; remove it");
	}
	return cached_link(work, vol, origin, cache);
}

static const char *operand_source(const Vx__Request *request, size_t index)
{
	const char *word = index < request->n_operand ? request->operand[index] : "";

	return strncmp(word, "source=", strlen("source=")) == 0 ? word + strlen("source=") : NULL;
}

/* source= follows its snapshot. That of a single snapshot may also come first. */
int plan_snapshot_refresh(struct plan_work *work)
{
	const Vx__Request *request = work->request;
	int error = 0;

	if (request->n_operand == 2 && operand_source(request, 0) != NULL) {
		return refresh_one(work, request->operand[1], operand_source(request, 0));
	}
	for (size_t i = 0; error == 0 && i < request->n_operand; i++) {
		const char *source = operand_source(request, i + 1);

		error = strchr(request->operand[i], '=') == NULL
				? refresh_one(work, request->operand[i], source)
				: plan_say(work, USAGE,
					   "usage: vxsnap -g GROUP refresh SNAPSHOT "
					   "[source=VOLUME] ... [syncing=yes|no]");
		i += source != NULL;
	}
	return error;
}

/* V141: until the restore ends, the origin is no safer than the volumes that it depends on. */
static void restore_warn_of_mirrors(struct plan_work *work, const Vx__Vol *origin)
{
	const Vx__Config *config = work->after;
	const size_t index = record_index(config, RECORD_VOL, origin->rid);
	struct availability *list = availability_of_volumes(config, NULL);

	if (list[index].weakest != origin) {
		plan_warn(work,
			  "until the restore ends, volume %s depends on volume %s, which has only "
			  "%u mirror%s",
			  origin->name, list[index].weakest->name, list[index].mirrors,
			  list[index].mirrors == 1 ? "" : "s");
	}
	free(list);
	for (size_t site = 0; origin->allsites && site < config->dg->n_site; site++) {
		list = site_availability(config, site);
		if (list[index].mirrors == 0 && list[index].weakest != origin) {
			plan_warn(work,
				  "until the restore ends, site %s cannot carry volume %s alone",
				  config->dg->site[site]->name, origin->name);
		}
		free(list);
	}
}

/* The origin's own data is given up, so the restore begins only if all that it needs is there. */
int plan_instant_restore(struct plan_work *work, Vx__Vol *origin, Vx__Vol *snapshot)
{
	int error = plan_check_valid(work, snapshot);

	/* A restore replaces an unfinished one only if it covers at least the same range. */
	if (error == 0 && origin->link != NULL &&
	    (!volume_is_restoring(origin) || origin->link->len > snapshot->len)) {
		error = plan_check_unlinked(work, origin);
	}
	if (error == 0 && volume_is_restoring(snapshot)) {
		error = plan_check_unlinked(work, snapshot);
	}
	if (error == 0 && origin->len < snapshot->len) {
		error = plan_say(work, GUARD_LENGTH, origin->name, snapshot->name,
				 plan_group_name(work), origin->name,
				 (unsigned long long)snapshot->len);
	}
	error = error ?: volume_need(work, origin) ?: volume_need(work, snapshot);
	if (error == 0 && snapshot->link != NULL) {
		error = volume_need(work, config_vol_rid(work->after, snapshot->link->store_rid));
	}
	error = error ?: plan_each_part(work, snapshot, part_check_readable);
	if (error != 0) {
		return error;
	}
	Vx__LinkBase *base = fill_base(work, snapshot, origin, true);

	plan_link_add(work, origin, VX__LINK_KIND__LINK_RESTORE, snapshot);
	origin->link->common = base;
	fill_control(work, origin->link, !value_or(&work->attrs.syncing, true));
	error = plan_link_add_map(work, origin);
	if (error == 0) {
		restore_warn_of_mirrors(work, origin);
	}
	return error;
}

/* V252: -f salvages a snapshot whose origin is lost, and spoils no other. */
static bool snapshot_can_be_filled(const struct plan_work *work, const Vx__Vol *vol)
{
	if (volume_is_restoring(vol) || !link_is_valid(work->after, vol->link)) {
		return false;
	}
	for_each_part (part, work->after, config_vol_rid(work->after, vol->link->source_rid)) {
		if (!plan_volume_has_source(work, part)) {
			return false;
		}
	}
	return true;
}

int plan_instant_dissociate(struct plan_work *work, Vx__Vol *vol)
{
	if (volume_is_cached(vol)) { /* V252: scripts for VxVM type this before the removal. */
		plan_warn(work,
			  "space-optimized snapshot %s needs its origin, so it stays a snapshot "
			  "until it is removed",
			  vol->name);
		return 0;
	}
	if (!work->flags.force || snapshot_can_be_filled(work, vol)) {
		return plan_check_unlinked(work, vol);
	}
	plan_warn(work, "volume %s was not filled, so it holds a mixture of old and new data",
		  vol->name);
	snapshot_end_tracking(work->after, vol);
	plan_link_remove(work, vol);
	vol->restored = work->after->next_rid++;
	plan_quiesce(work, vol->rid);
	if (!volume_is_restoring(config_vol_rid(work->before, vol->rid))) {
		snapshot_dissociate(vol);
	}
	return 0;
}

int plan_snapshot_sync(struct plan_work *work)
{
	bool pauses = text_list_has("syncpause syncstop", work->request->verb);
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; error == 0 && i < work->request->n_operand; i++) {
		Vx__Vol *vol = NULL;

		error = plan_find_whole(work, work->request->operand[i], &vol);
		if (error == 0 && volume_is_cached(vol)) {
			error = plan_say(work, INSTANT_CACHED, vol->name, "is never filled");
		}
		error = error ?: plan_check_valid(work, vol);
		if (error == 0 && vol->link != NULL) {
			fill_control(work, vol->link, pauses);
		}
	}
	return error;
}
