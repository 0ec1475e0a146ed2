// SPDX-License-Identifier: GPL-2.0-or-later
/* The sites of the model: could each carry its group alone? */
#include <stdio.h>

#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/status/status_model.h"
#include "vxconfigd/metadata/instant.h"
#include "vxconfigd/metadata/record.h"
#include "vxconfigd/metadata/sites.h"

/* A volume with allsites=off may lie where it likes. */
static const Vx__Vol *site_lacking_volume(const Vx__Config *config,
					  const struct site_survey *survey, size_t site)
{
	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *vol = config->vol[i];

		if (vol->allsites && !vol->layered &&
		    (survey->volume[i].current >> site & 1) == 0) {
			return volume_whole(config, vol);
		}
	}
	return NULL;
}

static void add_site(struct json_object *model, const Vx__Config *config,
		     const struct site_survey *survey, size_t site)
{
	static const char *const states[] = { "active", "recovering", "detached", "offline" };
	struct json_object *item = fact_add_item(model, "sites");
	const Vx__Vol *lacking = site_lacking_volume(config, survey, site);
	char reason[VX_REASON_MAX] = "";
	size_t copies = 0, all_copies = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		all_copies += dm->nconfig;
		copies += dm->nconfig &&
			  (site_of_disk(config, dm) == site || disk_is_at_third_place(config, dm));
	}
	if (lacking != NULL) {
		snprintf(reason, sizeof(reason), "volume %s has no up-to-date mirror there",
			 lacking->name);
	} else if (2 * copies < all_copies) { /* D22 */
		snprintf(reason, sizeof(reason), "it has only %zu of %zu configuration copies",
			 copies, all_copies);
	}
	json_add_text(item, "group", config->dg->name);
	json_add_text(item, "name", config->dg->site[site]->name);
	json_add_text(item, "state", states[site_state(config, site)]);
	json_add_text(item, "alone",
		      reason[0] != '\0'		? "no"
		      : 2 * copies > all_copies ? "starts"
						: "runs");
	json_add_text(item, "reason", reason);
}

void status_add_sites(struct json_object *model, const Vx__Config *config)
{
	if (config->dg->n_site < 2) {
		return;
	}
	struct site_survey survey = site_survey(config);

	for (size_t site = 0; site < config->dg->n_site; site++) {
		add_site(model, config, &survey, site);
	}
	site_survey_free(&survey);
}
