// SPDX-License-Identifier: GPL-2.0-or-later
/* Logs how a new configuration changes the redundancy of the volumes. */
#include "vxconfigd/group/redundancy_log.h"

#include <stdlib.h>

#include "base/limits.h"
#include "base/log.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/revision.h"
#include "vxconfigd/metadata/volume/redundancy.h"

static void log_relocated(const Vx__Config *before, const Vx__Config *after, const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, after, plex) {
		if (sd->rid >= before->next_rid && sd->orig_disk[0] != '\0') {
			log_notice("dg=%s plex=%s: subdisk %s on disk %s replaces one of disk %s",
				   after->dg->name, plex->name, sd->name,
				   subdisk_disk(after, sd)->name, sd->orig_disk);
		}
	}
}

static void log_attaches(const Vx__Config *before, const Vx__Config *after)
{
	for_each_plex (old, before) {
		const Vx__Plex *plex =
			plex_is_detached(old) ? config_plex_rid(after, old->rid) : NULL;

		if (plex == NULL || !plex_is_enabled(plex)) {
			continue;
		}
		log_relocated(before, after, plex);
		if (plex_is_attaching(plex)) {
			log_notice("dg=%s plex=%s is being attached: %s%s%s", after->dg->name,
				   plex->name,
				   plex->since != 0 ? "only the changed regions are copied"
						    : "it is copied in full",
				   plex->full_copy != NULL ? ", because " : "",
				   plex->full_copy != NULL ? plex->full_copy->reason : "");
		}
	}
}

static void log_volume(const Vx__Config *config, const Vx__Vol *vol, const struct redundancy *old,
		       const struct redundancy *now)
{
	char text[VX_REASON_MAX];

	if ((old->state < REDUNDANCY_REBUILDING && now->state < REDUNDANCY_REBUILDING) ||
	    (old->state == now->state &&
	     old->plexes.mirrors_current == now->plexes.mirrors_current &&
	     old->plexes.logs_attached == now->plexes.logs_attached)) {
		return;
	}
	redundancy_describe(now, text);
	if (now->state == REDUNDANCY_DEGRADED) {
		log_warning("dg=%s vol=%s redundancy=degraded: %s", config->dg->name, vol->name,
			    text);
	} else {
		log_notice("dg=%s vol=%s redundancy=%s: %s", config->dg->name, vol->name,
			   redundancy_word(now->state), text);
	}
}

void redundancy_log(const Vx__Config *before, const Vx__Config *after)
{
	static const struct redundancy unknown = { .state = REDUNDANCY_FULL };

	if (before != NULL && revision_shares_list(before, after, RECORD_PLEX)) {
		return;
	}

	struct redundancy *old = before != NULL ? redundancy_of_volumes(before) : NULL;
	struct redundancy *now = redundancy_of_volumes(after);

	if (before != NULL) {
		log_attaches(before, after);
	}
	for (size_t i = 0; i < after->n_vol; i++) {
		const struct redundancy *was = &unknown;

		if (before != NULL) {
			size_t index = record_index(before, RECORD_VOL, after->vol[i]->rid);

			was = index < before->n_vol ? &old[index] : was;
		}
		if (after->vol[i]->upper_rid == 0) {
			log_volume(after, after->vol[i], was, &now[i]);
		}
	}
	free(old);
	free(now);
}
