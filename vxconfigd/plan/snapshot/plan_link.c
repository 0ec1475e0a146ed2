// SPDX-License-Identifier: GPL-2.0-or-later
/* Links as records: how they begin and end, and what no plan may do to them. */
#include "vxconfigd/plan/snapshot/plan_link.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/model/availability.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/plex_state.h"

/* ---- the beginning and the end ---- */

/* V139: a subvolume changes with its layered volume, so that neither resumes before the other. */
static void volume_set_linked(struct plan_work *work, const Vx__Vol *whole, uint64_t linked)
{
	for_each_part (part, work->after, whole) {
		part->linked = linked;
		plan_quiesce(work, part->rid);
	}
}

void plan_link_add(struct plan_work *work, Vx__Vol *vol, Vx__LinkKind kind, const Vx__Vol *source)
{
	proto_free(vol->link);
	vol->link = PROTO_NEW(vx__link, Vx__Link);
	vol->link->id = maps_trusted_id(work->after);
	vol->link->kind = kind;
	vol->link->source_rid = source->rid;
	vol->link->len = source->len;
	for_each_part (part, work->after, vol) {
		part->restored = vol->link->id; /* V86: it must be closed on all nodes. */
	}
	volume_set_linked(work, vol, vol->link->id);
	volume_set_linked(work, source, vol->link->id);
	if (volume_is_cached(source)) { /* V139: what was written to it is flushed there. */
		for_each_part (part, work->after,
			       config_vol_rid(work->after, source->link->store_rid)) {
			plan_quiesce(work, part->rid);
		}
	}
}

/* The new value of Vol.linked makes vxiod refuse the copies that are still in flight. */
void plan_link_remove(struct plan_work *work, Vx__Vol *vol)
{
	proto_free(vol->link);
	vol->link = NULL;
	volume_set_linked(work, vol, work->after->next_rid++);
}

/* ---- refusals ---- */

int plan_check_valid(struct plan_work *work, const Vx__Vol *vol)
{
	if (vol->link == NULL || link_is_valid(work->after, vol->link)) {
		return 0;
	}
	return plan_say(work, INSTANT_INVALID, vol->name, link_fault_text(vol->link),
			link_remedy_text(vol->link));
}

int plan_check_unlinked(struct plan_work *work, const Vx__Vol *vol)
{
	if (volume_is_cached(vol)) {
		return plan_say(work, INSTANT_CACHED, vol->name,
				"has no plexes, no length and no snapshots of its own; choose its "
				"origin, or take a full-sized snapshot");
	}
	if (vol->link == NULL) {
		return 0;
	}
	return plan_check_valid(work, vol)
		       ?: plan_say(work, INSTANT_FILLING, vol->name, plan_group_name(work),
				   vol->name);
}

static int refuse_needed(struct plan_work *work, const Vx__Vol *used, const Vx__Vol *user,
			 const char *otherwise)
{
	char advice[VX_REASON_MAX];

	snprintf(advice, sizeof(advice),
		 volume_is_cached(user)
			 ? "remove that snapshot first (vxassist -g %s remove volume %s)%s"
			 : "wait until that is filled (vxsnap -g %s syncwait %s)%s",
		 plan_group_name(work), user->name, otherwise);
	return plan_say(work, INSTANT_NEEDED, used->name, user->name, advice);
}

/* Scripts give -f to every removal and shrink, so it does not help here. */
static int link_check_used(struct plan_work *work, const Vx__Vol *user, uint64_t rid)
{
	const Vx__Vol *old = config_vol_rid(work->before, rid),
		      *vol = config_vol_rid(work->after, rid);
	bool is_store = rid == user->link->store_rid;

	if (old == NULL || LIFE_MUTANT(V138_GUARD)) {
		return 0;
	}
	bool is_replaced = vol != NULL && vol->restored != old->restored &&
			   !(volume_is_restoring(vol) && vol->link->id == vol->restored);

	return vol == NULL || is_replaced || vol->len < (is_store ? old->len : user->link->len)
		       ? refuse_needed(work, old, user, "")
		       : 0;
}

/* Returns true if the plan copies the volume's plexes to something that is to stand alone. */
static bool volume_is_copied(const struct plan_work *work, const Vx__Vol *vol)
{
	const bool is_cached = volume_is_cached(vol);

	for_each_plex (plex, work->after) {
		const bool may_count =
			(plex->leaves || is_cached) && (vol->layered || plex->vol_rid == vol->rid);
		const Vx__Vol *part = may_count ? plex_volume(work->after, plex) : NULL;

		if (part != NULL && volume_whole(work->after, part) == vol) {
			return true;
		}
	}
	return snapshot_is_taken(work->before, work->after, vol->rid);
}

static int link_check(struct plan_work *work, const Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(work->before, vol->rid);
	const Vx__Vol *store = config_vol_rid(work->after, vol->link->store_rid);
	bool is_new = vol->link->id >= work->before->next_rid;

	if ((!is_new && old != NULL && old->len != vol->len) || volume_is_copied(work, vol)) {
		return plan_check_unlinked(work, vol);
	}
	if (is_new && volume_is_cached(vol) &&
	    store->sector_bytes > MAX(vol->sector_bytes, VX_SECTOR)) {
		return plan_say(work, INSTANT_UNFIT, store->name, "the cache of this snapshot",
				"its sectors are larger than those of the origin");
	}
	if (!link_is_retained(work->after, vol)) {
		return 0;
	}
	return link_check_used(work, vol, vol->link->source_rid)
		       ?: link_check_used(work, vol, vol->link->store_rid);
}

/* ---- after each planner ---- */

static bool volume_starts(const struct plan_work *work, uint64_t rid)
{
	const Vx__Vol *old = config_vol_rid(work->before, rid);
	const Vx__Vol *now = config_vol_rid(work->after, rid);

	return old != NULL && now != NULL && now->kstate > old->kstate;
}

/* Returns a disk that a start of the volume needs and that this node cannot access, or NULL. */
static const Vx__Dm *volume_disk_missed(const struct plan_work *work, const Vx__Vol *whole)
{
	for_each_plex (plex, work->after) {
		const Vx__Vol *vol = plex_volume(work->after, plex);

		if (vol != NULL && volume_whole(work->after, vol) == whole &&
		    (plex_is_current(vol, plex) || plex_is_valid_log(plex) ||
		     plex_is_unfinished(plex)) &&
		    plan_disk_missed(work, plex) != NULL) {
			return plan_disk_missed(work, plex);
		}
	}
	return NULL;
}

/*
 * The first write to an origin that starts without its cache loses the snapshots. But a dead cache
 * must not keep the origin from starting (V136).
 */
static int link_start_needed(struct plan_work *work, const Vx__Vol *vol, uint64_t rid)
{
	Vx__Vol *needed = config_vol_rid(work->after, rid);
	bool user_starts = volume_starts(work, vol->rid);

	if ((!user_starts && !volume_starts(work, vol->link->source_rid)) || needed == NULL ||
	    volume_is_started(needed) || !volume_is_startable(work->after, needed)) {
		return 0;
	}
	handover_start(work->after, needed, plan_disk_is_seen, work);

	const Vx__Dm *missed = user_starts ? NULL : volume_disk_missed(work, needed);

	if (missed == NULL) {
		return plan_start_one(work, needed);
	}
	plan_warn(work,
		  "volume %s stays stopped, because disk %s is missing; volume %s depends on it",
		  needed->name, missed->name, vol->name);
	return 0;
}

/* A write to the source fills a full-sized snapshot, and a restore reads its source. */
static int link_start(struct plan_work *work, const Vx__Vol *vol)
{
	const Vx__Link *link = vol->link;
	int error = link_start_needed(work, vol, link->store_rid);

	if (error != 0 || volume_is_cached(vol)) {
		return error;
	}
	return link_start_needed(work, vol, volume_is_restoring(vol) ? link->source_rid : vol->rid);
}

/* Clears Vol.linked on the volumes that no link uses, and removes the stores among them. */
static void volumes_release(struct plan_work *work)
{
	Vx__Config *config = work->after;
	bool *is_used = record_alloc(config->n_vol + 1, sizeof(*is_used));
	uint64_t *idle = NULL;
	size_t idle_count = 0;

	for_each_volume (vol, config) {
		if (vol->link != NULL) {
			is_used[record_index(config, RECORD_VOL, vol->rid)] = true;
			is_used[record_index(config, RECORD_VOL, vol->link->source_rid)] = true;
			is_used[record_index(config, RECORD_VOL, vol->link->store_rid)] = true;
		}
	}
	for_each_volume (vol, config) {
		if (is_used[record_index(config, RECORD_VOL, vol->upper_rid ?: vol->rid)]) {
			continue;
		}
		vol->linked = 0;
		if (vol->store != NULL && (!volume_is_cache(vol) || vol->store->is_implicit)) {
			PROTO_ADD(idle, idle_count, vol->rid);
		}
	}
	for (size_t i = 0; i < idle_count; i++) {
		plan_quiesce(work, idle[i]);
		config_vol_remove(config, idle[i]);
	}
	free(idle);
	free(is_used);
}

int plan_links_finish(struct plan_work *work)
{
	bool has_any = false;

	for_each_volume (vol, work->after) {
		has_any |= vol->linked != 0 || vol->store != NULL;
		int error = vol->link != NULL ? link_check(work, vol) : 0;

		if (error == 0 && vol->link != NULL && link_is_retained(work->after, vol)) {
			error = link_start(work, vol);
		}
		if (error != 0) {
			return error;
		}
	}
	if (has_any) {
		volumes_release(work);
	}
	return 0;
}

/* ---- the guard ---- */

/*
 * V141: I/O to the origin needs every volume that its restore or its snapshot depends on, except a
 * cached snapshot itself. Returns one of them that the plan stops under the origin.
 */
static const Vx__Vol *link_stopped_need(const struct plan_work *work, const Vx__Vol *vol)
{
	const uint64_t origin = volume_is_restoring(vol) ? vol->rid : vol->link->source_rid;
	const struct dependencies dependencies = volume_dependencies(work->before, vol);

	for (size_t i = volume_is_cached(vol) ? 1 : 0; i < dependencies.count; i++) {
		const Vx__Vol *need = work->before->vol[dependencies.index[i]];

		if (volume_is_started(config_vol_rid(work->before, need->rid)) &&
		    !volume_is_started(config_vol_rid(work->after, need->rid)) &&
		    volume_is_started(config_vol_rid(work->after, origin))) {
			return need;
		}
	}
	return NULL;
}

/* Returns the volume after the plan, if its link was retained and the plan does not replace it. */
static const Vx__Vol *volume_keeps_link(const struct plan_work *work, const Vx__Config *before,
					const Vx__Vol *old)
{
	const Vx__Vol *vol =
		link_is_retained(before, old) ? config_vol_rid(work->after, old->rid) : NULL;

	return vol != NULL && vol->link != NULL && vol->link->id == old->link->id ? vol : NULL;
}

int plan_links_guard(struct plan_work *work, const Vx__Config *before, bool is_forced)
{
	const size_t count = LIFE_MUTANT(V138_GUARD) ? 0 : before->n_vol;

	for (size_t i = 0; i < count; i++) {
		const Vx__Vol *vol = volume_keeps_link(work, before, before->vol[i]);
		const Vx__Vol *stopped = vol != NULL ? link_stopped_need(work, vol) : NULL;

		if (stopped != NULL) {
			return stopped->rid == vol->rid
				       ? plan_check_unlinked(work, vol)
				       : refuse_needed(work, stopped, vol,
						       "; if you only want to stop it, stop its "
						       "origin too");
		}
	}
	for (size_t i = 0; i < count; i++) {
		const Vx__Vol *vol = volume_keeps_link(work, before, before->vol[i]);

		if (vol == NULL || vol->link->fault != VX__LINK_FAULT__LINK_LOST ||
		    vol->link->source_rid == 0) {
			continue;
		}
		if (!is_forced) {
			return plan_say(work, INSTANT_LOSES, vol->name);
		}
		plan_warn(work, "volume %s is invalid now: data that it showed is gone", vol->name);
	}
	return 0;
}
