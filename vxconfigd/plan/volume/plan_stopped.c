// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for the plexes and the length of a stopped volume. These changes concern the records
 * only. The next start of the volume does the copying that follows from them.
 */
#include "vxconfigd/plan/volume/plan_stopped.h"

#include "base/format/cow_size.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/group/separation.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/resume.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_zero.h"

int plan_check_has_plex(struct plan_work *work, const Vx__Vol *vol)
{
	return volume_is_plexless(work->after, vol) ? plan_say(work, VOLUME_PLEXLESS, vol->name,
							       plan_group_name(work), vol->name)
						    : 0;
}

/* Returns why other volumes depend on the content and the length of this one, or NULL. */
static const char *volume_dependency(const Vx__Vol *vol)
{
	if (!volume_is_flat(vol)) {
		return "it is a layered volume or a subvolume";
	}
	if (vol->store != NULL) {
		return "it is a cache or map volume";
	}
	if (vol->link != NULL || vol->linked != 0) {
		return "it is or has an instant snapshot that copies on write";
	}
	return NULL;
}

/* From now on no log or record says where the plexes and snapshots of the volume differ. */
static void volume_forget_changes(Vx__Config *config, Vx__Vol *vol)
{
	maps_end(vol);
	snapshot_end_tracking(config, vol);
	resume_forget(config, vol);
	for_each_plex_of (plex, config, vol) {
		plex_end_tracking(plex, FULL_COPY_OTHER_CHOSEN);
	}
}

/* ---- vxplex att (V157) ---- */

bool volume_only_associates(const Vx__Vol *vol)
{
	return volume_is_stopped(vol) && !volume_is_cached(vol) && !volume_reclaims(vol);
}

/* V93: the plex counts as a mixture from now on, so its source must be accessible. */
static int associate_check_source(struct plan_work *work, const Vx__Vol *vol, const Vx__Plex *plex)
{
	const Vx__Dm *missed = NULL;

	if (work->flags.force || plex_content(NULL, plex) != PLEX_HOLDS_OLDER) {
		return 0;
	}
	for_each_plex_of (source, work->after, vol) {
		if (!plex_is_current(vol, source)) {
			continue;
		}
		missed = plan_disk_missed(work, source);
		if (missed == NULL) {
			break;
		}
	}
	return missed == NULL ? 0
			      : plan_say(work, GUARD_SOURCE, plex->name, work->env->node,
					 missed->name, vol->name);
}

/* vxiod does not write the log of a volume with one plex, unless the log tracks changes. */
static void associate_renew_log(struct plan_work *work, const Vx__Vol *vol)
{
	if (vol->region_len != 0 && !volume_is_empty(vol) && vol->since == 0 &&
	    !volume_has_maps(work->after, vol) && volume_plexes(work->after, vol).current == 1) {
		plan_add_log(work->plan, vol->rid, false);
		work->plan->format_dirty = true;
	}
}

/* The plex gets the states of an attach that a stop has interrupted, which the start resumes. */
static int associate_as_target(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	int error = associate_check_source(work, vol, plex);

	if (error != 0) {
		return error;
	}
	plan_need_plex(work, plex);
	associate_renew_log(work, vol);
	plex_change(plex, LIFE_MUTANT(V157_FILL) ? PLEX_MARK_CLEAN : PLEX_MARK_STALE);
	plex->attach = work->after->next_rid++;
	return 0;
}

/* The state EMPTY still says that the plex has never held data. V93 refuses a mixture. */
static void associate_as_content(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex)
{
	plex_change(plex, plex_is_empty(plex) ? PLEX_MARK_EMPTY : PLEX_MARK_CLEAN);
	plex->attach = work->after->next_rid++; /* D25: it counts as filled now. */
	vol->len = vol->len ?: plex->len;
}

/* Another plex of the volume may be newer, so the administrator has to choose. */
static void associate_as_stale(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	plex_change(plex, PLEX_DETACH);
	plex->detached_by_command = true;
	plan_warn(work,
		  "volume %s has no up-to-date plex, so plex %s stays detached (vxmend -g %s fix "
		  "clean PLEX chooses the plex with the data)",
		  vol->name, plex->name, plan_group_name(work));
}

/* V153: a site comes back as a whole, which a change of the records alone cannot bring about. */
static int associate_check_site(struct plan_work *work, const Vx__Vol *vol, const Vx__Plex *plex)
{
	size_t site = plex_detached_site(work->after, plex);

	return site == NO_SITE
		       ? 0
		       : plan_say(work, SITE_DETACHED, vol->name, work->after->dg->site[site]->name,
				  "attach the plex when the site is back");
}

int plan_stopped_associate(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex)
{
	const bool is_new = plex->vol_rid == 0;
	const bool has_source = volume_plexes(work->after, vol).current > 0;
	const bool is_first = volume_is_plexless(work->after, vol);

	if (plex->len == 0) {
		return plan_say(work, PLEX_INCOMPLETE, plex->name);
	}
	if (plex->len < vol->len) {
		return plan_say(work, PLEX_SHORT, plex->name, vol->name);
	}
	if (!has_source && !is_new) {
		return plan_say(work, ATTACH_NO_SOURCE, vol->name, plex->name,
				plan_group_name(work));
	}
	if (!has_source && vol->zeroing != 0) { /* V91: the start would zero the plex. */
		return plan_say(work, VOLUME_ZEROING, vol->name);
	}
	plex->vol_rid = vol->rid;
	plex_stays(plex);

	int error = associate_check_site(work, vol, plex);

	if (error != 0 || has_source) {
		return error ?: associate_as_target(work, vol, plex);
	}
	if (is_first || LIFE_MUTANT(V157_SOURCE)) {
		associate_as_content(work, vol, plex);
	} else {
		associate_as_stale(work, vol, plex);
	}
	return 0;
}

/* ---- vxplex -f dis (V158) ---- */

static int dissociate_check(struct plan_work *work, const Vx__Vol *vol, const Vx__Plex *plex)
{
	const bool is_stopped = volume_is_stopped(vol);
	const char *obstacle = vol->zeroing != 0 ? "it is being zeroed" : volume_dependency(vol);

	if (is_stopped && work->flags.force && obstacle == NULL) {
		return 0;
	}

	int error = plan_say(work, PLEX_LAST, plex->name, vol->name);

	if (!is_stopped) {
		return error;
	}
	return obstacle != NULL ? plan_say(work, LAST_STAYS, vol->name, obstacle)
				: plan_say(work, LAST_NEEDS_FORCE, vol->name, plan_group_name(work),
					   plex->name);
}

/* The unfinished attaches have lost their source. Their plexes stay mixtures (V92). */
static void volume_end_attaches(Vx__Config *config, const Vx__Vol *vol)
{
	for_each_plex_of (plex, config, vol) {
		if (!plex->is_log && plex_is_unfinished(plex)) {
			plex_change(plex, PLEX_DETACH);
			plex->detached_by_command = plex->mixture = true;
			plex_stays(plex);
		}
	}
}

/* Any plex may become the content next, so the volume forgets what it knew of the old one. */
static void volume_make_empty(struct plan_work *work, Vx__Vol *vol)
{
	if (vol->snapshot_of != 0 || vol->apart != NULL) {
		plan_warn(work, "volume %s has no plex left, and is no snapshot any more",
			  vol->name);
	}
	snapshot_dissociate(vol);
	relayout_end(vol);
	separation_forget(vol);
	proto_free(vol->scrub);
	vol->scrub = NULL;
	vol->state = VX__VOL_STATE__VOL_EMPTY;
}

int plan_stopped_dissociate_last(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex)
{
	int error = dissociate_check(work, vol, plex);

	if (error != 0) {
		return error;
	}
	volume_forget_changes(work->after, vol);
	plex_dissociate(work->after, plex, NULL);
	volume_end_attaches(work->after, vol);
	if (volume_plexes(work->after, vol).data == 0) {
		volume_make_empty(work, vol);
	}
	return 0;
}

/* ---- vxvol set len= (V159) ---- */

static int length_check(struct plan_work *work, const Vx__Vol *vol, uint64_t len)
{
	if (volume_dependency(vol) != NULL || vol->zeroing != 0) {
		return plan_say(work, VOLUME_NOT_STARTED, vol->name);
	}
	for_each_plex_of (plex, work->after, vol) {
		if (plex->moves_for != 0) {
			return plan_say(work, RESIZE_ATTACH, vol->name, plex->name);
		}
		if (!plex->is_log && plex->len < len) {
			return plan_say(work, LENGTH_BEYOND_PLEX, vol->name,
					(unsigned long long)plex->len, plex->name);
		}
	}
	return 0;
}

int plan_stopped_set_length(struct plan_work *work, Vx__Vol *vol, const char *text)
{
	uint64_t len = 0;
	int error = plan_layout_size(work, text, &len);

	if (error != 0 || len == vol->len) {
		return error;
	}
	error = len > PLEXLESS_SECTORS_MAX ? plan_say(work, SIZE_RANGE, text)
					   : length_check(work, vol, len);
	error = error ?: plan_zero_choose(work, vol, len);
	if (error != 0) {
		return error;
	}
	/* V33: the mirrors differ in the new space. */
	if (len > vol->len && !volume_is_empty(vol) &&
	    volume_plexes(work->after, vol).current > 1) {
		vol->state = VX__VOL_STATE__VOL_NEEDSYNC;
	}
	vol->len = len;
	volume_forget_changes(work->after, vol);
	/* V32: vxiod reads no log of a stopped volume, so it marks every region in the new one. */
	plan_resize_log(work, vol);
	work->plan->format_dirty |= vol->region_len != 0;
	return 0;
}
