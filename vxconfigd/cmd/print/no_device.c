// SPDX-License-Identifier: GPL-2.0-or-later
/* Which records of a listing lie on a disk that no member can access. */
#include "vxconfigd/cmd/print/no_device.h"

#include <string.h>

#include "base/format/cow_size.h"
#include "base/model/volume.h"

static bool disk_is_missing(const struct listing *list, const Vx__Dm *dm)
{
	for (size_t i = 0; dm != NULL && i < list->missing_disk_count; i++) {
		if (strcmp(list->missing_disk[i], dm->diskid) == 0) {
			return true;
		}
	}
	return false;
}

static bool plex_is_missing(const struct listing *list, const Vx__Plex *plex)
{
	const struct listing_item *subdisks;
	size_t count = listing_subdisks_of(list, plex, &subdisks);

	for (size_t i = 0; i < count; i++) {
		if (disk_is_missing(list, subdisk_disk(list->config, subdisks[i].sd))) {
			return true;
		}
	}
	return false;
}

static bool plexes_are_missing(const struct listing *list, const Vx__Vol *vol)
{
	const struct listing_item *plexes;
	size_t count = listing_plexes_of(list, vol, &plexes);
	bool missing = false;

	for (size_t i = 0; i < count; i++) {
		const Vx__Plex *plex = plexes[i].plex;

		if (!plex_is_up_to_date(plex) && !plex_is_empty(plex)) {
			continue;
		}
		if (!plex_is_missing(list, plex)) {
			return false;
		}
		missing = true;
	}
	return missing;
}

static bool volume_is_missing(const struct listing *list, const Vx__Vol *vol)
{
	if (!vol->layered) {
		return plexes_are_missing(list, vol);
	}
	for_each_part (part, list->config, vol) {
		if (plexes_are_missing(list, part)) {
			return true;
		}
	}
	return false;
}

bool no_device(const struct listing *list, const struct listing_item *item)
{
	if (list->missing_disk_count == 0) {
		return false;
	}
	switch (item->class) {
	case LISTING_DM:
		return disk_is_missing(list, item->dm);
	case LISTING_SD:
		return disk_is_missing(list, subdisk_disk(list->config, item->sd));
	case LISTING_PLEX:
		return plex_is_missing(list, item->plex);
	case LISTING_VOL:
		return volume_is_missing(list, item->vol);
	case LISTING_DG:
	case LISTING_CLASS_COUNT:
		break;
	}
	return false;
}

const char *no_device_state(const struct listing *list, const struct listing_item *item,
			    const char *state)
{
	bool detached = item->class == LISTING_PLEX && plex_is_iofail(item->plex);

	if (item->class == LISTING_DM && item->dm->removed) {
		return "REMOVED";
	}
	if (item->class == LISTING_VOL && item->vol->link != NULL &&
	    !link_is_valid(list->config, item->vol->link)) {
		return "INVALID";
	}
	return !detached && no_device(list, item) ? "NODEVICE" : state;
}
