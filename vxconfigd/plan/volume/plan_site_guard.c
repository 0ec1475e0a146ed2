// SPDX-License-Identifier: GPL-2.0-or-later
/* What sites mean for the plans of all other commands, and for the master's own. */
#include <stdio.h>

#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/plan/volume/plan_site.h"

/* ---- the return of a site (V153) ---- */

static bool disk_takes_copy(const struct plan_work *work, const Vx__Dm *dm)
{
	return plan_disk_by_id(work, dm->diskid) != NULL &&
	       failing_reason_of(dm) != VX__FAILING_REASON__FAILING_WRITES;
}

/* Returns a disk without which a started site-consistent volume gets no mirror at the site. */
static const Vx__Dm *site_missing_disk(const struct plan_work *work, size_t site)
{
	const Vx__Config *config = work->after;

	for_each_subdisk (sd, config) {
		const Vx__Dm *dm = subdisk_disk(config, sd);
		const Vx__Plex *plex = subdisk_plex(config, sd);
		const Vx__Vol *vol = subdisk_volume(config, sd);

		if (vol != NULL && vol->siteconsistent && volume_is_started(vol) &&
		    plex_role(plex) == PLEX_IS_MIRROR && site_of_disk(config, dm) == site &&
		    !disk_takes_copy(work, dm)) {
			return dm;
		}
	}
	return NULL;
}

/* Returns a site-consistent volume without a source, whose only good data the site may have. */
static const Vx__Vol *volume_without_source(const struct plan_work *work)
{
	const Vx__Config *config = work->after;

	for_each_plex (plex, config) {
		const Vx__Vol *vol = plex->holds_point ? plex_volume(config, plex) : NULL;

		if (vol != NULL && vol->siteconsistent && !plan_volume_has_source(work, vol)) {
			return vol;
		}
	}
	return NULL;
}

static bool site_stays_detached(const struct plan_work *work, size_t site, char *out_why)
{
	const char *name = work->after->dg->site[site]->name, *group = plan_group_name(work);
	const Vx__Vol *sourceless = volume_without_source(work);
	const bool is_forced =
		work->flags.force && request_is(work->request, VERB_vxdg_reattachsite);
	const Vx__Dm *missing =
		sourceless == NULL && !is_forced ? site_missing_disk(work, site) : NULL;

	if (site_state(work->after, site) == SITE_OFFLINE) {
		snprintf(out_why, VX_REASON_MAX, "it waits for vxdg -g %s reattachsite %s", group,
			 name);
	} else if (missing != NULL) {
		snprintf(out_why, VX_REASON_MAX,
			 "site %s waits for disk %s (vxdg -g %s -f reattachsite %s goes on without "
			 "it)",
			 name, missing->name, group, name);
	} else if (sourceless != NULL) {
		snprintf(out_why, VX_REASON_MAX,
			 "volume %s has no up-to-date mirror that can be read (vxdg -g %s -f "
			 "usesite %s goes back to the data of the site)",
			 sourceless->name, group, name);
	} else {
		return false;
	}
	return true;
}

bool plan_site_holds(const struct plan_work *work, const Vx__Plex *plex, char *out_why)
{
	size_t site = plex_detached_site(work->after, plex);

	return site != NO_SITE && site_stays_detached(work, site, out_why);
}

bool plan_site_is_offline(const struct plan_work *work, const Vx__Plex *plex)
{
	size_t site = plex_detached_site(work->after, plex);

	return site != NO_SITE && site_state(work->after, site) == SITE_OFFLINE;
}

int plan_site_return(struct plan_work *work, const Vx__Plex *plex)
{
	size_t site = plex_detached_site(work->after, plex);
	char why[VX_REASON_MAX];

	if (site == NO_SITE) {
		return 0;
	}
	if (site_stays_detached(work, site, why)) {
		return plan_say(work, SITE_DETACHED, plex_volume(work->after, plex)->name,
				work->after->dg->site[site]->name, why);
	}
	site_set_state(work->after, site, SITE_RECOVER);
	return 0;
}

/* ---- commands that take a mirror from a site (V150) ---- */

static int guard_volume(struct plan_work *work, const Vx__Vol *vol, struct volume_sites was,
			struct volume_sites is)
{
	for (size_t site = 0; site < work->after->dg->n_site; site++) {
		const char *name = work->after->dg->site[site]->name;
		size_t old = site_find(work->before, name);

		if (old != NO_SITE && (was.mirrors >> old & 1) != 0 &&
		    (is.mirrors >> site & 1) == 0) {
			return plan_say(work, SITE_NO_MIRROR, vol->name, name,
					"vxvol set allsites=off lifts that rule");
		}
	}
	return 0;
}

static int guard_plex(struct plan_work *work, const Vx__Plex *plex, size_t site)
{
	const Vx__Vol *vol = plex_volume(work->after, plex);
	const Vx__Vol *old_vol = plex_volume(work->before, plex);
	const Vx__Plex *old = config_plex_rid(work->before, plex->rid);
	const char *name = work->after->dg->site[site]->name;
	char why[VX_REASON_MAX] = "run vxrecover first";

	if (vol == NULL || old_vol == NULL || !vol->siteconsistent ||
	    plex_role(plex) != PLEX_IS_MIRROR || !volume_is_started(old_vol)) {
		return 0;
	}
	if (site_is_detached(work->after, site) && plex_is_enabled(plex) &&
	    (old == NULL || !plex_is_enabled(old))) {
		(void)site_stays_detached(work, site, why);
		return plan_say(work, SITE_DETACHED, vol->name, name, why);
	}
	if (!work->flags.force && site_state(work->after, site) == SITE_ACTIVE && old != NULL &&
	    plex_is_current(old_vol, old) && plex_is_detached(plex) && !plex_is_iofail(plex)) {
		return plan_say(work, SITE_LAST_MIRROR, vol->name, name, plan_group_name(work),
				name);
	}
	return 0;
}

/* vxplex mv takes the old plex away only when its copy ends. */
static int guard_replacement(struct plan_work *work, const Vx__Plex *plex, size_t site)
{
	const Vx__Plex *replaced = config_plex_rid(work->after, plex->replaces);
	const Vx__Vol *vol = replaced != NULL ? plex_volume(work->after, plex) : NULL;
	size_t left = vol != NULL && vol->allsites && plex->attach >= work->before->next_rid
			      ? site_of_plex(work->after, replaced)
			      : NO_SITE;

	return left == NO_SITE || left == site || work->flags.force
		       ? 0
		       : plan_say(work, SITE_NO_MIRROR, vol->name,
				  work->after->dg->site[left]->name,
				  "the new plex must lie there too");
}

int plan_sites_guard(struct plan_work *work)
{
	const Vx__Config *before = work->before, *after = work->after;
	int error = 0;

	if (after->dg->n_site == 0) {
		return 0;
	}
	struct site_map was = site_map(before), is = site_map(after);

	for (size_t i = 0; error == 0 && !work->flags.force && i < after->n_vol; i++) {
		if (after->vol[i]->allsites && !after->vol[i]->layered) {
			error = guard_volume(work, after->vol[i],
					     site_map_of(&was, before, after->vol[i]->rid),
					     is.volume[i]);
		}
	}
	for (size_t i = 0; error == 0 && i < after->n_plex; i++) {
		error = guard_replacement(work, after->plex[i], is.plex_site[i]);
		if (error == 0 && is.plex_site[i] != NO_SITE) {
			error = guard_plex(work, after->plex[i], is.plex_site[i]);
		}
	}
	site_map_free(&was);
	site_map_free(&is);
	return error;
}
