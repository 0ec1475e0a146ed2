// SPDX-License-Identifier: GPL-2.0-or-later
/* How the records of a disk group belong together. */
#include "base/model/records.h"

size_t record_index(const Vx__Config *config, enum record_kind kind, uint64_t rid)
{
	return record_list_find(record_list(config, kind), rid);
}

void *record_find(const Vx__Config *config, enum record_kind kind, uint64_t rid)
{
	const struct record_list list = record_list(config, kind);
	const size_t index = record_list_find(list, rid);

	return index < *list.count ? (*list.item)[index] : NULL;
}

Vx__Vol *plex_volume(const Vx__Config *config, const Vx__Plex *plex)
{
	return record_find(config, RECORD_VOL, plex->vol_rid);
}

Vx__Plex *subdisk_plex(const Vx__Config *config, const Vx__Sd *sd)
{
	return record_find(config, RECORD_PLEX, sd->plex_rid);
}

Vx__Vol *subdisk_volume(const Vx__Config *config, const Vx__Sd *sd)
{
	const Vx__Plex *plex = subdisk_plex(config, sd);

	return plex != NULL ? plex_volume(config, plex) : NULL;
}

Vx__Dm *subdisk_disk(const Vx__Config *config, const Vx__Sd *sd)
{
	return record_find(config, RECORD_DM, sd->dm_rid);
}

Vx__Vol *config_subvolume(const Vx__Config *config, const Vx__Vol *vol, uint32_t column)
{
	for (size_t i = 0; vol->layered && i < config->n_vol; i++) {
		if (config->vol[i]->upper_rid == vol->rid && config->vol[i]->column == column) {
			return config->vol[i];
		}
	}
	return NULL;
}

Vx__Vol *volume_whole(const Vx__Config *config, const Vx__Vol *vol)
{
	return record_find(config, RECORD_VOL, vol->upper_rid ?: vol->rid);
}

const Vx__Vol *volume_first_part(const Vx__Config *config, const Vx__Vol *vol)
{
	return config_subvolume(config, vol, 0) ?: vol;
}

bool plex_uses_disk(const Vx__Config *config, const Vx__Plex *plex, const Vx__Dm *dm)
{
	for_each_subdisk_of (sd, config, plex) {
		if (sd->dm_rid == dm->rid) {
			return true;
		}
	}
	return false;
}
