/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V180: a fine map says which parts of the regions in a recovery map may differ. Pure, apart from
 * its memory. Without one, every such region is copied as a whole.
 */
#ifndef VX_VOLIO_DRL_FINE_MAP_H
#define VX_VOLIO_DRL_FINE_MAP_H

#include <stdint.h>

/* All zeroes: there is none. */
struct fine_map {
	uint64_t *parts; /* a bit for each part; a region without any counts as a whole */
	uint64_t hash;	 /* by which a recovery map on disk may name it; 0: none may */
};

void fine_map_free(struct fine_map *fine);
/* Returns the hash of that bitmap of parts, which is never 0. */
uint64_t fine_map_hash(const uint64_t *parts, uint32_t regions);

/* Returns true if only some parts of the region need recovery. */
bool fine_map_divides(const struct fine_map *fine, uint32_t region);
/* From now on the regions [first, end) count as a whole. */
void fine_map_forget(struct fine_map *fine, uint32_t first, uint32_t end);
/* These regions were added to the recovery map in memory, so the map on disk must not be named. */
void fine_map_add_regions(struct fine_map *fine, const uint64_t *added, uint32_t regions);
/* Sets in out_parts all that needs recovery in the regions of that recovery map. */
void fine_map_expand(const struct fine_map *fine, const uint64_t *recover, uint32_t regions,
		     uint64_t *out_parts);

#endif
