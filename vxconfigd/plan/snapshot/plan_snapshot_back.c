// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for the end of a snapshot: its plexes return to the origin, or it becomes an ordinary
 * volume.
 *
 * V85: the master merges the snapshot's FastResync map into the origin's log before it writes the
 * change. From then on the copy is an ordinary attach with FastResync (V40), in either direction.
 */
#include <string.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/group/separation.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/resume.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/plan/snapshot/plan_link.h"
#include "vxconfigd/plan/snapshot/plan_snapshot.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_zero.h"

/* origin_name, unless it is NULL, must be the name of the snapshot's origin. */
static int snapshot_find(struct plan_work *work, const char *name, const char *origin_name,
			 Vx__Vol **out_vol)
{
	int error = plan_find_whole(work, name, out_vol);

	if (error != 0) {
		return error;
	}

	const Vx__Vol *origin = snapshot_origin(work->after, *out_vol);

	if (origin == NULL || (origin_name != NULL && strcmp(origin->name, origin_name) != 0)) {
		return plan_say(work, SNAP_NOT_SNAPSHOT, name, origin_name != NULL ? " of " : "",
				origin_name ?: "", plan_group_name(work));
	}
	return 0;
}

static int volume_check_no_attach(struct plan_work *work, const Vx__Vol *vol)
{
	for_each_plex_of (plex, work->after, vol) {
		if (plex_is_attaching(plex)) {
			return plan_say(work, RESIZE_ATTACH, vol->name, plex->name);
		}
	}
	return 0;
}

static int back_check(struct plan_work *work, const Vx__Vol *vol, const Vx__Vol *origin)
{
	const Vx__Vol *child = snapshot_first(work->after, vol);
	const struct plex_counts own = volume_plexes(work->after, origin);
	size_t plexes = volume_plexes(work->after, vol).data + own.data + own.logs;

	if (vol->link != NULL || origin->link != NULL) {
		return plan_check_unlinked(work, vol->link != NULL ? vol : origin);
	}
	if (vol->layered || origin->layered) {
		return plan_say(work, SNAP_LAYERED, (vol->layered ? vol : origin)->name);
	}
	if (child != NULL) {
		return plan_say(work, SNAP_EXIST, vol->name, "snapshot", child->name,
				"vxassist snapback or snapclear ends that snapshot");
	}
	if (vol->len < origin->len) {
		return plan_say(work, SNAP_SHORT, vol->name, origin->name, plan_group_name(work),
				vol->name, (unsigned long long)origin->len);
	}
	if (plexes > VX_PLEXES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_PLEXES_MAX,
				"plexes of a volume");
	}

	int error = plan_attach_possible(work, origin);

	error = error == 0 ? plan_zero_check_done(work, origin) : error;
	error = error == 0 ? plan_zero_check_done(work, vol) : error;
	return error == 0 ? volume_check_no_attach(work, vol) : error;
}

/* The plexes of a snapshot from which its origin is restored. */
struct sources {
	Vx__Plex *plex[VX_PLEXES_MAX];
	size_t count;
};

/* V21: a recovery copies from the plex with the lowest such number. */
static uint64_t plex_age(const Vx__Plex *plex)
{
	return plex->attach ?: plex->rid;
}

/*
 * V86: all mirrors of a started snapshot are sources, and the nodes refuse while they may differ.
 * Those of a stopped one may differ unnoticed, so only the source of its recovery counts.
 */
static int sources_find(struct plan_work *work, const Vx__Vol *vol, struct sources *sources)
{
	bool takes_all =
		volume_is_started(vol) && volume_is_active(vol) && !LIFE_MUTANT(V86_MIRRORS);
	Vx__Plex *oldest = NULL;

	for_each_plex_of (plex, work->after, vol) {
		if (!plex_is_current(vol, plex)) {
			continue;
		}
		oldest = oldest == NULL || plex_age(plex) < plex_age(oldest) ? plex : oldest;
		if (takes_all && plan_disk_missed(work, plex) == NULL) {
			sources->plex[sources->count++] = plex;
		}
	}
	if (oldest == NULL) {
		return plan_say(work, VOLUME_NO_PLEX, vol->name);
	}
	if (sources->count == 0) {
		sources->plex[sources->count++] = oldest;
	}
	return 0;
}

/* V95: returns the step that is left when the copy has ended, or NULL. The caller frees it. */
static Vx__Returned *last_step_of(const struct plan_work *work, const Vx__Vol *vol)
{
	bool restores = request_is(work->request, VERB_vxsnap_restore);

	if (!restores && !work->request->refreshes) {
		return NULL;
	}

	Vx__Returned *step = PROTO_NEW(vx__returned, Vx__Returned);

	step->is_removed = work->attrs.destroy.number != 0;
	step->snapshot = proto_clone(vol);
	step->snapshot->snapshot_time_s = restores ? vol->snapshot_time_s : 0;
	return step;
}

static void plex_track_return(Vx__Plex *plex, uint64_t since)
{
	if (since != 0) {
		plex_begin_tracking(plex, since);
	} else {
		plex_end_tracking(plex, FULL_COPY_SNAPSHOT);
	}
}

/*
 * Moves the data plexes to the origin and removes the snapshot. The plexes that are up to date
 * begin an attach that copies the changes of generation since, or everything if that is 0.
 */
static void back_move_plexes(struct plan_work *work, Vx__Vol *vol, const Vx__Vol *origin,
			     uint64_t since)
{
	for_each_plex_of (plex, work->after, vol) {
		if (plex->is_log) {
			continue;
		}
		plex_forget_return(plex);
		if (plex_is_current(vol, plex)) {
			plex_attach(work->after, plex, PLEX_ATTACH);
			plex_track_return(plex, since);
			plex->since_len = vol->common_len;
			plex->returned = last_step_of(work, vol);
		} else {
			plex_change(plex, PLEX_DETACH_AS_IS);
			plex_end_tracking(plex, FULL_COPY_SNAPSHOT);
		}
		plex_stays(plex);
		plex->vol_rid = origin->rid;
		plex->snapshot = true;
		proto_string_set(&plex->snapshot_name, vol->name);
	}
	plan_quiesce(work, vol->rid);
	config_vol_remove(work->after, vol->rid);
}

/*
 * V86: the origin's own plexes give up their data. Without the snapshot's map, the origin's log
 * misses that change, so no other snapshot and no detached plex may rely on the log any longer.
 */
static void restore_demote_plexes(struct plan_work *work, Vx__Vol *origin, uint64_t since)
{
	for_each_plex_of (plex, work->after, origin) {
		if (plex_is_current(origin, plex)) {
			plex_attach(work->after, plex, PLEX_ATTACH);
			plex_track_return(plex, since);
		} else if (since == 0) {
			plex_end_tracking(plex, FULL_COPY_SNAPSHOT);
		}
	}
	resume_forget(work->after, origin);
	if (since == 0) {
		snapshot_end_tracking(work->after, origin);
		maps_end(origin);
	}
	origin->restored = work->after->next_rid++;
}

/* These plexes become the only ones that have the origin's data, so every node must access them. */
static void restore_promote(struct plan_work *work, Vx__Vol *origin, const struct sources *sources)
{
	for (size_t i = 0; i < sources->count; i++) {
		plex_change(sources->plex[i], PLEX_ACTIVATE);
		plan_need_plex(work, sources->plex[i]);
	}
	volume_lost_plex(work->after, origin);
}

static int back_one(struct plan_work *work, Vx__Vol *vol, bool restore)
{
	Vx__Vol *origin = snapshot_origin(work->after, vol);
	struct sources sources = { .count = 0 };
	/* V118: only an origin with change maps can record which space a returning plex lacks. */
	bool is_covered = vol->common_len == 0 || vol->common_len >= origin->len ||
			  (!restore && volume_has_maps(work->after, origin));
	bool fast =
		snapshot_is_tracked(work->after, vol) && !work->flags.no_fast_resync && is_covered;
	uint64_t since = fast ? vol->origin_since : 0;
	int error = back_check(work, vol, origin);

	/* V95: a refresh needs an up-to-date plex, from which it makes the new snapshot. */
	if (error == 0 && work->request->refreshes &&
	    volume_plexes(work->after, vol).current == 0) {
		error = plan_say(work, VOLUME_NO_PLEX, vol->name);
	}
	if (error == 0 && restore) {
		error = sources_find(work, vol, &sources);
		error = error == 0 ? volume_check_no_attach(work, origin) : error;
	}
	if (error == 0 && fast && !plan_add_merge(work->plan, origin->rid, vol->rid)) {
		error = plan_say(work, TOO_LARGE, plan_group_name(work));
	}
	if (error != 0) {
		return error;
	}
	if (!fast && origin->region_len != 0) {
		plan_add_log(work->plan, origin->rid, false); /* This renews an idle log. */
	}
	if (restore) {
		restore_demote_plexes(work, origin, since);
	}
	back_move_plexes(work, vol, origin, since);
	if (restore) {
		restore_promote(work, origin, &sources);
	}
	plan_quiesce(work, origin->rid);
	return plan_pace(work, origin);
}

int plan_snapshot_back(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; error == 0 && i < work->request->n_operand; i++) {
		Vx__Vol *vol = NULL;

		error = snapshot_find(work, work->request->operand[i], work->attrs.source.text,
				      &vol);
		if (error == 0) {
			error = back_one(work, vol, work->flags.from_replica);
		}
	}
	return error;
}

int plan_snapshot_restore(struct plan_work *work)
{
	const char *source = work->attrs.source.text;
	Vx__Vol *vol = NULL, *origin = NULL;

	if (source == NULL) {
		return plan_say(work, USAGE,
				"usage: vxsnap -g GROUP restore VOLUME source=SNAPSHOT");
	}

	int error = plan_find_whole(work, work->request->operand[0], &origin)
			    ?: snapshot_find(work, source, origin->name, &vol);

	if (error != 0) {
		return error;
	}
	return restore_is_instant(origin, vol) || work->attrs.syncing.text != NULL
		       ? plan_instant_restore(work, origin, vol)
		       : back_one(work, vol, true);
}

int plan_snapshot_clear(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; error == 0 && i < work->request->n_operand; i++) {
		Vx__Vol *vol = config_vol(work->after, work->request->operand[i]);

		if (vol == NULL && strcmp(work->request->verb, "dis") == 0) {
			/* Scripts for VxVM take this status to mean that there is nothing to do. */
			return plan_say(work, INSTANT_UNKNOWN, work->request->operand[i],
					plan_group_name(work));
		}
		if (vol != NULL && vol->link != NULL) {
			error = plan_instant_dissociate(work, vol);
			continue;
		}
		if (vol != NULL && vol->apart != NULL) { /* D53 */
			separation_forget(vol);
			continue;
		}
		error = snapshot_find(work, work->request->operand[i], NULL, &vol);
		if (error != 0) {
			break;
		}
		snapshot_dissociate(vol);
		if (volume_plexes(work->after, vol).data == 1 &&
		    snapshot_first(work->after, vol) == NULL) {
			plan_snapshot_remove_logs(work, vol);
		}
	}
	return error;
}
