// SPDX-License-Identifier: GPL-2.0-or-later
/* V150: the flags allsites and siteconsistent of volumes. */
#include "vxconfigd/plan/volume/plan_site.h"

const char *volume_missing_site(const Vx__Config *config, const struct site_map *map,
				const Vx__Vol *vol)
{
	for_each_part (part, config, vol) {
		const uint32_t mirrors = site_map_of(map, config, part->rid).mirrors;

		for (size_t site = 0; !part->layered && site < config->dg->n_site; site++) {
			if ((mirrors >> site & 1) == 0) {
				return config->dg->site[site]->name;
			}
		}
	}
	return NULL;
}

void volume_set_site_flags(Vx__Config *config, const Vx__Vol *vol, bool allsites,
			   bool siteconsistent)
{
	for_each_part (part, config, vol) {
		if (siteconsistent && !part->siteconsistent &&
		    part->read_policy == VX__READ_POLICY__READ_SELECT) {
			part->read_policy = VX__READ_POLICY__READ_SITEREAD;
		}
		part->allsites = allsites;
		part->siteconsistent = siteconsistent;
	}
}

/* A volume that became site-consistent now would lack a detached site's point in time. */
static const char *first_detached_site(const Vx__Config *config)
{
	for (size_t site = 0; site < config->dg->n_site; site++) {
		if (site_is_detached(config, site)) {
			return config->dg->site[site]->name;
		}
	}
	return NULL;
}

static int sites_check_attached(struct plan_work *work)
{
	const char *site = first_detached_site(work->after);

	return site != NULL ? plan_say(work, SITE_STATE, site, "detached",
				       "set siteconsistent=on when it is back")
			    : 0;
}

int plan_site_bind(struct plan_work *work, Vx__Vol *vol, bool allsites, bool siteconsistent)
{
	struct site_map map = site_map(work->after);
	const char *missing = allsites ? volume_missing_site(work->after, &map, vol) : NULL;

	site_map_free(&map);
	if (missing != NULL) {
		return plan_say(work, SITE_NO_MIRROR, vol->name, missing,
				"vxassist mirror with site:SITE adds one to a volume that exists");
	}
	volume_set_site_flags(work->after, vol, allsites, siteconsistent);
	return 0;
}

void plan_site_check_kept(struct plan_work *work, Vx__Vol *vol)
{
	if (!vol->allsites) {
		return;
	}

	struct site_map map = site_map(work->after);
	const char *site = volume_missing_site(work->after, &map, vol)
				   ?: vol->siteconsistent ? first_detached_site(work->after)
							  : NULL;

	site_map_free(&map);
	if (site != NULL) {
		plan_warn(work,
			  "volume %s loses allsites=on, because it has no mirror in use at site %s",
			  vol->name, site);
		volume_set_site_flags(work->after, vol, false, false);
	}
}

int plan_site_set_volume(struct plan_work *work, Vx__Vol *vol)
{
	const struct value *all = &work->attrs.allsites, *consistent = &work->attrs.siteconsistent;
	const bool allsites = value_or(all, vol->allsites || consistent->number != 0);
	const bool siteconsistent = value_or(consistent, vol->siteconsistent && allsites);

	if (all->text == NULL && consistent->text == NULL) {
		return 0;
	}
	if (siteconsistent && !allsites) {
		return plan_attr_bad(work, consistent, "that needs allsites=on");
	}
	if (allsites && !vol->allsites && work->after->dg->n_site < 2) {
		return plan_attr_bad(work, all->text != NULL ? all : consistent,
				     "the disk group needs two sites (vxdg addsite)");
	}
	int error = siteconsistent && !vol->siteconsistent ? sites_check_attached(work) : 0;

	return error ?: plan_site_bind(work, vol, allsites, siteconsistent);
}

int plan_site_set_group(struct plan_work *work)
{
	Vx__Config *config = work->after;
	const bool is_on = work->attrs.siteconsistent.number != 0;
	int error = is_on ? sites_check_attached(work) : 0;

	if (error != 0) {
		return error;
	}
	struct site_map map = site_map(config);

	config->dg->siteconsistent = is_on;
	for (size_t i = 0; i < config->n_vol && (!is_on || config->dg->n_site > 1); i++) {
		const Vx__Vol *vol = config->vol[i];

		if (vol->upper_rid != 0 || vol->snapshot_of != 0 ||
		    (vol->store != NULL && !(vol->store->is_implicit && vol->allsites))) {
			continue;
		}
		const char *missing = is_on ? volume_missing_site(config, &map, vol) : NULL;

		if (missing != NULL) {
			plan_warn(work,
				  "volume %s is not site-consistent, because it has no mirror at "
				  "site %s",
				  vol->name, missing);
		} else {
			volume_set_site_flags(config, vol, vol->allsites || is_on, is_on);
		}
	}
	site_map_free(&map);
	return 0;
}
