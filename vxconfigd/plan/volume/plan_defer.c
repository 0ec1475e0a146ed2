// SPDX-License-Identifier: GPL-2.0-or-later
/* New space in a failure domain that is missing. */
#include "vxconfigd/plan/volume/plan_defer.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/size.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/volume/failure_domain.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/plan/allocation/plan_storage.h"

void plan_defer_warn(struct plan_work *work, const Vx__Plex *plex)
{
	const Vx__Config *config = work->after;
	const Vx__Vol *vol = plex_volume(config, plex);
	const char *name = volume_whole(config, vol)->name;
	const size_t site = vol->allsites ? site_of_plex(config, plex) : NO_SITE;
	const Vx__Dm *away = plex_away_disk(config, plex);

	if (away != NULL) {
		plan_warn(work, "volume %s gets its %s on host %s only when that host is back",
			  name, plex->is_log ? "log" : "mirror", away->host);
	} else if (site != NO_SITE) {
		plan_warn(work, "volume %s gets its mirror at site %s only when that site is back",
			  name, config->dg->site[site]->name);
	}
}

static void needs_drop_missing(struct plan_work *work)
{
	struct plan *plan = work->plan;

	for (size_t i = plan->need_disk_count; i > 0; i--) {
		if (plan_disk_is_in_missing_domain(
			    work, config_dm_disk(work->after, plan->need_disk[i - 1]))) {
			free(plan->need_disk[i - 1]);
			plan->need_disk[i - 1] = plan->need_disk[--plan->need_disk_count];
			plan->need_disk[plan->need_disk_count] = NULL;
		}
	}
}

/* A host that is joining may show its disks already, but its plexes are no source yet. */
static bool volume_has_present_source(const struct plan_work *work, const Vx__Vol *vol)
{
	for_each_plex_of (plex, work->after, vol) {
		if (plex_is_current(vol, plex) && plan_disk_missed(work, plex) == NULL &&
		    plex_away_disk(work->after, plex) == NULL) {
			return true;
		}
	}
	return false;
}

static int refuse_sourceless(struct plan_work *work, const Vx__Vol *vol, const Vx__Dm *away)
{
	const Vx__Vol *whole = volume_whole(work->after, vol);
	char reason[VX_REASON_MAX];

	snprintf(reason, sizeof(reason),
		 "host %s is away, and volume %s needs an up-to-date mirror on other disks",
		 away->host, whole->name);
	return plan_say(work, NO_SPACE, plan_group_name(work), size_format_exact(whole->len).text,
			reason);
}

static int plex_defer(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	Vx__Config *config = work->after;
	const Vx__Dm *away = plex_away_disk(config, plex);

	if (away == NULL && !(vol->allsites && vol->rid >= work->before->next_rid)) {
		return 0;
	}
	const Vx__Dm *missed = away ?: plan_disk_missed(work, plex);
	const bool has_source = volume_has_present_source(work, vol);

	if (away != NULL && !has_source) {
		return refuse_sourceless(work, vol, away);
	}
	if (missed != NULL && plan_disk_is_in_missing_domain(work, missed) && has_source) {
		losses_detach(config, plex);
		plex->mixture = !plex->is_log;
		plex->attach = 0; /* No copy has begun, so the utility waits for none. */
		needs_drop_missing(work);
	}
	if (plex_is_detached(plex) || plex_detached_site(config, plex) != NO_SITE) {
		plan_defer_warn(work, plex);
	}
	return 0;
}

int plan_defer_missing(struct plan_work *work)
{
	if (!work->spans_sites && !work->uses_away_host) {
		return 0;
	}
	for_each_plex (plex, work->after) {
		const bool is_new = plex->rid >= work->before->next_rid;
		const Vx__Vol *vol = is_new ? plex_volume(work->after, plex) : NULL;
		const int error = vol != NULL ? plex_defer(work, vol, plex) : 0;

		if (error != 0) {
			return error;
		}
	}
	return 0;
}
