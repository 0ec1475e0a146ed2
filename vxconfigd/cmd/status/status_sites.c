// SPDX-License-Identifier: GPL-2.0-or-later
/* The sites of the model, and whether each could carry its group alone. */
#include <stdio.h>
#include <stdlib.h>

#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/status/status_model.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "base/model/volume.h"

/* A site need not have a volume with allsites=off, and is not to blame for an invalid one. */
static void site_find_lacking_volume(const Vx__Config *config, size_t site, char *out_reason)
{
	struct availability *there = site_availability(config, site);

	for (size_t i = 0; i < config->n_vol && out_reason[0] == '\0'; i++) {
		const Vx__Vol *vol = config->vol[i];

		if (!vol->allsites || vol->upper_rid != 0 || there[i].mirrors > 0 ||
		    there[i].condition == VOLUME_INVALID) {
			continue;
		}
		if (there[i].weakest == vol) {
			snprintf(out_reason, VX_REASON_MAX,
				 "volume %s has no up-to-date mirror there", vol->name);
		} else {
			snprintf(out_reason, VX_REASON_MAX,
				 "volume %s depends on %s, which has no up-to-date mirror there",
				 vol->name, there[i].weakest->name);
		}
	}
	free(there);
}

static void add_site(struct json_object *model, const Vx__Config *config, size_t site)
{
	static const char *const states[] = { "active", "recovering", "detached", "offline" };
	struct json_object *item = fact_add_item(model, "sites");
	char reason[VX_REASON_MAX] = "";
	size_t copies = 0, all_copies = 0;

	for_each_disk (dm, config) {
		all_copies += dm->nconfig;
		copies += dm->nconfig &&
			  (site_of_disk(config, dm) == site || disk_is_at_third_place(config, dm));
	}
	site_find_lacking_volume(config, site, reason);
	if (reason[0] == '\0' && 2 * copies < all_copies) { /* D22 */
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
	for (size_t site = 0; config->dg->n_site > 1 && site < config->dg->n_site; site++) {
		add_site(model, config, site);
	}
}
