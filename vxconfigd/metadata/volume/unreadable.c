// SPDX-License-Identifier: GPL-2.0-or-later
/* The unreadable sectors of plexes. A list stays with its plex, also in a snapshot. */
#include "vxconfigd/metadata/volume/unreadable.h"

#include <string.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/full_copy.h"

static struct sector_ranges plex_ranges(const Vx__Plex *plex)
{
	struct sector_ranges ranges;

	(void)sector_ranges_parse(plex->unreadable, &ranges); /* config_check() has parsed it. */
	return ranges;
}

/* Returns true if that changes the record. */
static bool plex_set_ranges(Vx__Plex *plex, const struct sector_ranges *ranges)
{
	char text[SECTOR_RANGES_TEXT_SIZE];

	sector_ranges_format(ranges, text);
	if (strcmp(text, plex->unreadable) == 0) {
		return false;
	}
	proto_string_set(&plex->unreadable, text);
	return true;
}

int unreadable_change(Vx__Config *config, uint64_t vol_rid, struct sector_range range, bool lists)
{
	bool has_changed = false;

	for_each_plex (plex, config) {
		if (plex->vol_rid != vol_rid || plex->is_log || !plex_is_enabled(plex)) {
			continue;
		}

		struct sector_ranges ranges = plex_ranges(plex);

		/* Some room is kept for writes, which may split a range. */
		if (lists ? !sector_ranges_add(&ranges, range) ||
				    ranges.count > VX_UNREADABLE_MAX / 2
			  : !sector_ranges_remove(&ranges, range)) {
			return -VX_E_FULL;
		}
		has_changed |= plex_set_ranges(plex, &ranges);
	}
	return has_changed ? 0 : -VX_E_STALE;
}

static const Vx__Plex *volume_source(const Vx__Config *config, const Vx__Vol *vol)
{
	for (size_t i = 0; vol != NULL && i < config->n_plex; i++) {
		if (plex_is_current(vol, config->plex[i])) {
			return config->plex[i];
		}
	}
	return NULL;
}

/* FastResync would skip sectors that only this plex has lost, so it then gets a full copy. */
static void plex_inherit(Vx__Plex *plex, const Vx__Plex *source)
{
	struct sector_ranges own = plex_ranges(plex), inherited = plex_ranges(source);

	if (!sector_ranges_include(&inherited, &own)) {
		plex_end_tracking(plex, FULL_COPY_UNREADABLE);
	}
	plex_set_ranges(plex, &inherited);
}

void unreadable_follow(Vx__Config *config)
{
	bool has_any = false;

	for_each_plex (plex, config) {
		has_any |= plex->unreadable[0] != '\0';
	}
	for (size_t i = 0; has_any && i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];
		const Vx__Vol *vol = plex_volume(config, plex);
		const Vx__Plex *source =
			plex_is_attaching(plex) ? volume_source(config, vol) : NULL;

		if (source != NULL && !LIFE_MUTANT(V98_INHERIT)) {
			plex_inherit(plex, source);
		}
		if (plex->unreadable[0] != '\0') {
			struct sector_ranges ranges = plex_ranges(plex);
			bool is_zeroed = vol != NULL && vol->zeroing != 0;

			sector_ranges_remove(
				&ranges,
				(struct sector_range){ is_zeroed ? 0 : plex->len, UINT64_MAX });
			plex_set_ranges(plex, &ranges);
		}
	}
}

bool unreadable_is_added(const Vx__Config *before, const Vx__Config *after, uint64_t vol_rid,
			 uint64_t *out_sector)
{
	const Vx__Plex *source = volume_source(before, config_vol_rid(before, vol_rid));
	const Vx__Plex *now = source != NULL ? config_plex_rid(after, source->rid) : NULL;

	if (now == NULL || strcmp(now->unreadable, source->unreadable) == 0 ||
	    plex_is_attaching(now)) {
		return false;
	}

	struct sector_ranges old = plex_ranges(source), added = plex_ranges(now);

	for (size_t i = 0; i < old.count; i++) {
		sector_ranges_remove(&added, old.range[i]);
	}
	*out_sector = added.count > 0 ? added.range[0].first : 0;
	return added.count > 0;
}
