// SPDX-License-Identifier: GPL-2.0-or-later
/* The configuration that vxiod runs. */
#include "tests/lifesim/loads.h"

#include <stdlib.h>

#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"

/* Every kind of record begins with its id. */
static int compare_rids(const void *left, const void *right)
{
	uint64_t a = (*(const Vx__Vol *const *)left)->rid,
		 b = (*(const Vx__Vol *const *)right)->rid;

	return (a > b) - (a < b);
}

static void records_sort(void *list, size_t count)
{
	if (count > 0) {
		qsort(list, count, sizeof(void *), compare_rids);
	}
}

static bool volume_stays(const Vx__IodChange *change, uint64_t rid)
{
	bool stays = rid != 0;

	for (size_t i = 0; i < change->n_gone_rid; i++) {
		stays &= change->gone_rid[i] != rid;
	}
	for (size_t i = 0; i < change->config->n_vol; i++) {
		stays &= change->config->vol[i]->rid != rid;
	}
	return stays;
}

static bool disk_stays(const Vx__IodChange *change, uint64_t rid)
{
	bool stays = true;

	for (size_t i = 0; i < change->config->n_dm; i++) {
		stays &= change->config->dm[i]->rid != rid;
	}
	return stays;
}

const Vx__Config *loads_apply_change(const Vx__Config *base, const Vx__IodChange *change)
{
	Vx__Config *config = proto_clone(change->config);

	for (size_t i = 0; i < base->n_dm; i++) {
		if (disk_stays(change, base->dm[i]->rid)) {
			PROTO_ADD(config->dm, config->n_dm, base->dm[i]);
		}
	}
	for (size_t i = 0; i < base->n_vol; i++) {
		if (volume_stays(change, base->vol[i]->rid)) {
			PROTO_ADD(config->vol, config->n_vol, base->vol[i]);
		}
	}
	for (size_t i = 0; i < base->n_plex; i++) {
		if (volume_stays(change, base->plex[i]->vol_rid)) {
			PROTO_ADD(config->plex, config->n_plex, base->plex[i]);
		}
	}
	for (size_t i = 0; i < base->n_sd; i++) {
		const Vx__Plex *plex = config_plex_rid(base, base->sd[i]->plex_rid);

		if (plex != NULL && volume_stays(change, plex->vol_rid)) {
			PROTO_ADD(config->sd, config->n_sd, base->sd[i]);
		}
	}
	records_sort(config->dm, config->n_dm);
	records_sort(config->vol, config->n_vol);
	records_sort(config->plex, config->n_plex);
	records_sort(config->sd, config->n_sd);
	return config;
}
