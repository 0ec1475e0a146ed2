// SPDX-License-Identifier: GPL-2.0-or-later
/* The commands for sites: vxdg addsite, rmsite, detachsite, reattachsite and usesite. */
#include "vxconfigd/plan/volume/plan_site.h"

#include <stdio.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/plan/disk/plan_disk.h"
#include "vxconfigd/plan/disk/plan_reattach.h"

/* ---- the list of sites ---- */

static int site_of_operand(struct plan_work *work, size_t *out_site)
{
	const char *name = work->request->operand[0], *group = plan_group_name(work);

	*out_site = site_find(work->after, name);
	return *out_site == NO_SITE ? plan_say(work, SITE_UNKNOWN, name, group, group) : 0;
}

static bool site_has_disk(const Vx__Config *config, size_t site)
{
	for_each_disk (dm, config) {
		if (site_of_disk(config, dm) == site) {
			return true;
		}
	}
	return false;
}

static int volumes_follow_new_site(struct plan_work *work)
{
	Vx__Config *config = work->after;
	struct site_map map = site_map(config);
	int error = 0;

	for_each_volume (vol, config) {
		const char *missing = vol->allsites && vol->upper_rid == 0
					      ? volume_missing_site(config, &map, vol)
					      : NULL;

		if (missing != NULL && !work->flags.force) {
			error = plan_say(work, SITE_NO_MIRROR, vol->name, missing,
					 "add one first (vxassist mirror); -f sets allsites=off");
			break;
		}
		if (missing != NULL) {
			volume_set_site_flags(config, vol, false, false);
		}
	}
	site_map_free(&map);
	return error;
}

int plan_site_add(struct plan_work *work)
{
	const char *name = work->request->operand[0], *group = plan_group_name(work);

	if (!record_name_valid(name)) {
		return plan_say(work, NAME_INVALID, name);
	}
	if (site_find(work->after, name) != NO_SITE) {
		return plan_say(work, SITE_EXISTS, name, group);
	}
	if (!group_site_add(work->after->dg, name, site_state_word(SITE_ACTIVE))) {
		return plan_say(work, LIMIT, group, SITES_MAX, "sites");
	}
	if (!site_has_disk(work->after, site_find(work->after, name))) {
		plan_warn(work, "no disk has the tag site=%s yet (vxdisk settag)", name);
	}
	plan_disk_place_copies(work);
	return volumes_follow_new_site(work);
}

int plan_site_remove(struct plan_work *work)
{
	Vx__Config *config = work->after;
	size_t site = NO_SITE;
	int error = site_of_operand(work, &site);

	if (error != 0) {
		return error;
	}
	if (site_is_detached(config, site) && !work->flags.force) {
		return plan_say(work, SITE_STATE, work->request->operand[0], "detached",
				"-f gives up its point in time");
	}
	group_site_remove(config->dg, work->request->operand[0]);
	for (size_t i = 0; config->dg->n_site < 2 && i < config->n_vol; i++) {
		config->vol[i]->allsites = config->vol[i]->siteconsistent = false;
	}
	plan_disk_place_copies(work);
	return 0;
}

/* ---- detachsite, reattachsite ---- */

/* sites_follow() detaches the mirrors of site-consistent volumes. */
static void site_detach_others(struct plan_work *work, const struct site_map *map, size_t site)
{
	Vx__Config *config = work->after;

	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];
		const Vx__Vol *vol = site_mirror_volume(config, map, i, site);

		if (vol == NULL || vol->siteconsistent || !plex_is_enabled(plex)) {
			continue;
		}
		if ((site_map_of(map, config, vol->rid).current & ~(1u << site)) == 0) {
			plan_warn(work,
				  "plex %s stays attached, because volume %s has no up-to-date "
				  "mirror at another site",
				  plex->name, vol->name);
			continue;
		}
		losses_detach(config, plex);
		plex_change(plex, PLEX_DETACH);
		plex->detached_by_command = true;
	}
}

int plan_site_detach(struct plan_work *work)
{
	const char *name = work->request->operand[0];
	size_t site = NO_SITE;
	int error = site_of_operand(work, &site);

	if (error != 0) {
		return error;
	}
	struct site_map map = site_map(work->after);
	const Vx__Vol *user = site_sole_user(work->after, &map, site);

	if (site_state(work->after, site) == SITE_OFFLINE) {
		error = plan_say(work, SITE_STATE, name, "detached already",
				 "vxdg reattachsite brings it back");
	} else if (user != NULL) {
		error = plan_say(work, SITE_NEEDED, name, user->name);
	} else {
		site_set_state(work->after, site, SITE_OFFLINE);
		site_detach_others(work, &map, site);
	}
	site_map_free(&map);
	return error;
}

static void site_attach_mirrors(struct plan_work *work, size_t site)
{
	Vx__Config *config = work->after;
	struct site_map map = site_map(config);
	size_t attached = 0, left = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];
		Vx__Vol *vol = site_mirror_volume(config, &map, i, site);

		if (vol == NULL || !plex_is_detached(plex) || plex_is_offline(plex)) {
			continue;
		}
		plex->detached_by_command &= !plex_is_iofail(plex);
		if (attached < REATTACH_PLEXES_MAX && volume_is_started(vol) &&
		    plan_disk_missed(work, plex) == NULL &&
		    plan_plex_attach_one(work, vol, plex, false) == 0) {
			attached++;
		} else {
			left++;
		}
	}
	if (left > 0) {
		plan_warn(
			work,
			"%zu of the site's plexes stay detached; vxrecover -g %s -s attaches them",
			left, plan_group_name(work));
	}
	site_map_free(&map);
}

int plan_site_reattach(struct plan_work *work)
{
	Vx__Config *config = work->after;
	size_t site = NO_SITE;
	int error = site_of_operand(work, &site);

	if (error != 0) {
		return error;
	}
	if (site_is_detached(config, site)) {
		site_set_state(config, site, SITE_DETACHED);
		for (size_t i = 0;
		     error == 0 && site_is_detached(config, site) && i < config->n_plex; i++) {
			if (plex_detached_site(config, config->plex[i]) == site) {
				error = plan_site_return(work, config->plex[i]);
			}
		}
	}
	if (error == 0) {
		site_set_state(config, site, SITE_RECOVER);
		site_attach_mirrors(work, site);
	}
	return error;
}

/* ---- usesite (V154) ---- */

/*
 * V142: a mirror that was detached during a restore holds no point in time, but the snapshots of
 * its volume can still be read through it. So usesite takes it if no other mirror is accessible.
 */
static bool plex_was_under_restore(const struct plan_work *work, const Vx__Vol *vol,
				   const Vx__Plex *plex)
{
	return !plex->holds_point && vol->restored != 0 && vol->zeroing == 0 &&
	       volume_whole(work->after, vol)->snapshot_of == 0 &&
	       plex_was_current_at(vol, plex, vol->restored) &&
	       !plan_volume_has_source(work, vol) && !plex_is_current(vol, plex) &&
	       !LIFE_MUTANT(V142_RESTORE);
}

/* Gives the volume a lost restore link without a source, even if the real link has ended. */
static void volume_lose_restore(struct plan_work *work, Vx__Vol *vol)
{
	Vx__Config *config = work->after;

	if (vol->link != NULL && vol->link->source_rid == 0) {
		return;
	}
	const uint64_t linked = config->next_rid++;

	for_each_part (part, config, vol) {
		part->linked = linked;
	}
	proto_free(vol->link);
	vol->link = PROTO_NEW(vx__link, Vx__Link);
	vol->link->id = vol->restored;
	vol->link->kind = VX__LINK_KIND__LINK_RESTORE;
	vol->link->len = vol->len;
	vol->link->fault = VX__LINK_FAULT__LINK_LOST;
	plan_warn(work,
		  "volume %s was being restored at that moment, and is invalid until you restore "
		  "it again (vxsnap -g %s restore %s source=SNAPSHOT)",
		  vol->name, plan_group_name(work), vol->name);
}

static int volume_go_back(struct plan_work *work, const struct site_map *map, const Vx__Vol *vol,
			  size_t site)
{
	Vx__Config *config = work->after;
	const char *whole = volume_whole(config, vol)->name;

	if (!volume_is_stopped(vol)) {
		return plan_say(work, VOLUME_STOP_FIRST, whole, plan_group_name(work), whole);
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];

		if (site_mirror_volume(config, map, i, site) != vol || plex->len < vol->len) {
			continue;
		}
		const bool was_under_restore = plex_was_under_restore(work, vol, plex);

		if (!plex->holds_point && !plex_is_current(vol, plex) && !was_under_restore) {
			continue;
		}
		const Vx__Dm *missed = plan_disk_missed(work, plex);
		char why[VX_REASON_MAX];

		if (missed != NULL) {
			snprintf(why, sizeof(why), "node %s cannot access its disk %s",
				 work->env->node, missed->name);
			return plan_say(work, SITE_STATE, work->request->operand[0], "incomplete",
					why);
		}
		plan_plex_choose(work, vol, plex);
		plan_need_plex(work, plex);
		if (was_under_restore) {
			volume_lose_restore(work, volume_whole(config, vol));
		}
		return 0;
	}
	plan_warn(
		work,
		"volume %s stays as it is, because the site does not have its data of that moment",
		vol->name);
	return 0;
}

/* V142: a restore or a full-sized snapshot that began after the detach never reached the site. */
static void volume_forget_later_fill(struct plan_work *work, Vx__Vol *vol)
{
	const struct site_return back =
		volume_site_return(work->before, work->after, vol->rid, vol->restored);

	if (volume_is_restoring(vol) && back.goes_back && back.is_whole &&
	    (back.predates || vol->link->fault != VX__LINK_FAULT__LINK_LOST)) {
		plan_warn(work, "the restore of volume %s is undone", vol->name);
		proto_free(vol->link);
		vol->link = NULL;
	}
	if (vol->is_instant && vol->link == NULL && back.predates) {
		plan_warn(work,
			  "volume %s is no snapshot any more, because the site has only its "
			  "earlier data",
			  vol->name);
		snapshot_dissociate(vol);
	}
}

int plan_site_use(struct plan_work *work)
{
	Vx__Config *config = work->after;
	const char *name = work->request->operand[0];
	size_t site = NO_SITE;
	int error = site_of_operand(work, &site);

	if (error != 0) {
		return error;
	}
	if (!site_is_detached(config, site)) {
		return plan_say(work, SITE_STATE, name, "not detached",
				"it has no earlier point in time");
	}
	if (!work->flags.force) {
		return plan_say(work, SITE_GOES_BACK, name);
	}
	struct site_map map = site_map(config);

	for_each_volume (vol, config) {
		if (error == 0 && vol->siteconsistent && !vol->layered) {
			error = volume_go_back(work, &map, vol, site);
		}
	}
	for (size_t other = 0; other < config->dg->n_site; other++) {
		site_set_state(config, other, other == site ? SITE_RECOVER : SITE_OFFLINE);
	}
	for_each_volume (vol, config) {
		if (error == 0 && vol->restored != 0) {
			volume_forget_later_fill(work, vol);
		}
	}
	site_map_free(&map);
	return error;
}
