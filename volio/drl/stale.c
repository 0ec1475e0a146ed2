// SPDX-License-Identifier: GPL-2.0-or-later
/* What the plexes that are being attached do not have yet. */
#include "volio/drl/stale.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"

static struct stale_plex *stale_find(struct stale *stale, uint64_t attach)
{
	for (uint32_t i = 0; i < stale->count; i++) {
		if (stale->plex[i].attach == attach) {
			return &stale->plex[i];
		}
	}
	return NULL;
}

/* V82: the target of a move lacks only the regions in which it has subdisks. */
static void stale_mark_subdisks(uint64_t *map, const struct volconf *conf, const struct layout *layout)
{
	for (uint32_t c = 0; c < layout->columns; c++) {
		for (uint32_t i = 0; i < layout->column[c].count; i++) {
			const struct layout_sd *sd = &layout->column[c].sd[i];
			uint64_t start, end = layout_span(layout, sd, &start);

			for (uint64_t region = start / conf->region_bytes;
			     sd->disk != LAYOUT_HOLE && region < conf->regions && region * conf->region_bytes < end;
			     region++) {
				bits_put(map, (uint32_t)region, true);
			}
		}
	}
}

/* The map of an attach before, if it goes on over the same regions; else a full one. */
static struct stale_plex stale_take(struct stale *before, const struct volconf *conf,
				    const struct volconf_plex *plex)
{
	struct stale_plex *old =
		before->regions == conf->regions ? stale_find(before, plex->attach) : NULL;
	struct stale_plex taken = { .attach = plex->attach };
	bool in_log = volconf_has_maps(conf) ? plex->since != 0 : conf->since != 0 && plex->since == conf->since;

	if (old != NULL) {
		taken = *old;
		taken.in_log = old->in_log && in_log;
		old->map = NULL;
		return taken;
	}
	taken.map = bits_new(conf->regions);
	bits_put_all(taken.map, conf->regions, !plex->sparse);
	if (plex->sparse) {
		stale_mark_subdisks(taken.map, conf, &plex->layout);
	}
	taken.in_log = in_log;
	taken.filled = MIN(volconf_region(conf, plex->filled), conf->regions);
	bits_put_range(taken.map, 0, taken.filled, false);
	return taken;
}

void stale_follow(struct stale *stale, const struct volconf *conf)
{
	struct stale after = { .regions = conf->regions };

	for (uint32_t i = conf->plexes; i < conf->written; i++) {
		after.plex[after.count++] = stale_take(stale, conf, &conf->plex[i]);
	}
	stale_free(stale);
	*stale = after;
}

void stale_free(struct stale *stale)
{
	for (uint32_t i = 0; i < stale->count; i++) {
		free(stale->plex[i].map);
	}
	stale->count = 0;
}

void stale_clear(struct stale *stale, const uint64_t *attach, size_t count, uint32_t first,
		 uint32_t last)
{
	for (size_t i = 0; i < count; i++) {
		const struct stale_plex *plex = stale_find(stale, attach[i]);

		for (uint32_t region = first;
		     plex != NULL && region <= last && region < stale->regions; region++) {
			bits_put(plex->map, region, false);
		}
	}
}

void stale_set(struct stale *stale, uint64_t attach, const uint8_t *map, size_t size)
{
	struct stale_plex *plex = stale_find(stale, attach);

	if (plex == NULL || size != (stale->regions + 7) / 8) {
		return;
	}
	plex->in_log = false;
	for (uint32_t i = 0; i < stale->regions; i++) {
		bits_put(plex->map, i, (map[i / 8] >> (i % 8) & 1) != 0);
	}
}

bool stale_is_in_log(const struct stale *stale)
{
	bool in_log = false;

	for (uint32_t i = 0; i < stale->count; i++) {
		in_log = in_log || stale->plex[i].in_log;
	}
	return in_log;
}

void stale_take_log(struct stale *stale, const uint64_t *map)
{
	for (uint32_t i = 0; i < stale->count; i++) {
		struct stale_plex *plex = &stale->plex[i];

		if (plex->in_log) {
			memcpy(plex->map, map, bits_words(stale->regions) * sizeof(*map));
			bits_put_range(plex->map, 0, plex->filled, false);
			plex->in_log = false;
		}
	}
}

void stale_take_maps(struct stale *stale, const struct volconf *conf, const uint64_t *generation)
{
	for (uint32_t i = conf->plexes; i < conf->written; i++) {
		const struct volconf_plex *plex = &conf->plex[i];
		struct stale_plex *lacks = stale_find(stale, plex->attach);

		for (uint32_t region = lacks->filled; lacks->in_log && region < stale->regions; region++) {
			bits_put(lacks->map, region, plex_lacks(plex, generation[region], (region + 1) * conf->region_bytes));
		}
		lacks->in_log = false;
	}
}

bool plex_lacks(const struct volconf_plex *plex, uint64_t generation, uint64_t end)
{
	return generation >= plex->since || (end > plex->lacks_from && !MUTANT(V115_LENGTH));
}

void stale_or(const struct stale *stale, uint64_t *map)
{
	for (uint32_t i = 0; i < stale->count; i++) {
		bits_or(map, stale->plex[i].map, stale->regions);
	}
}

uint32_t stale_count(struct stale *stale, uint64_t attach)
{
	return bits_count(stale_find(stale, attach)->map, stale->regions);
}

bool stale_any(const struct stale *stale)
{
	for (uint32_t i = 0; i < stale->count; i++) {
		if (bits_next(stale->plex[i].map, 0, stale->regions) < stale->regions) {
			return true;
		}
	}
	return false;
}

uint32_t stale_targets(const struct stale *stale, const struct volconf *conf, uint32_t first,
		       uint32_t last)
{
	uint32_t targets = 0;

	for (uint32_t i = 0; i < stale->count; i++) {
		if (bits_next(stale->plex[i].map, first, last + 1) > last) {
			continue;
		}
		for (uint32_t plex = conf->plexes; plex < conf->written; plex++) {
			targets |= conf->plex[plex].attach == stale->plex[i].attach ? 1u << plex : 0;
		}
	}
	return targets;
}
