// SPDX-License-Identifier: GPL-2.0-or-later
/* The parts of the regions in a recovery map that may differ. */
#include "volio/drl/fine_map.h"

#include "base/bits.h"
#include "base/fnv.h"
#include "base/format/drl_size.h"

#define ALL_PARTS ((UINT64_C(1) << (1U << DRL_PART_SHIFT)) - 1)

void fine_map_free(struct fine_map *fine)
{
	free(fine->parts);
	*fine = (struct fine_map){ 0 };
}

uint64_t fine_map_hash(const uint64_t *parts, uint32_t regions)
{
	return fnv_add(FNV_BASIS, parts, bits_words(regions << DRL_PART_SHIFT) * sizeof(*parts))
		       ?: 1;
}

/* Returns a bit for each part of the region that needs recovery. */
static uint64_t region_parts(const struct fine_map *fine, uint32_t region)
{
	const uint32_t first = region << DRL_PART_SHIFT;

	return (fine->parts != NULL ? fine->parts[first / 64] >> first % 64 & ALL_PARTS : 0)
		       ?: ALL_PARTS;
}

bool fine_map_divides(const struct fine_map *fine, uint32_t region)
{
	return region_parts(fine, region) != ALL_PARTS;
}

void fine_map_forget(struct fine_map *fine, uint32_t first, uint32_t end)
{
	if (fine->parts != NULL) {
		bits_put_range(fine->parts, first << DRL_PART_SHIFT, end << DRL_PART_SHIFT, false);
	}
}

void fine_map_add_regions(struct fine_map *fine, const uint64_t *added, uint32_t regions)
{
	for (uint32_t i = 0; (i = bits_next(added, i, regions)) < regions; i++) {
		fine_map_forget(fine, i, i + 1);
		fine->hash = 0;
	}
}

void fine_map_expand(const struct fine_map *fine, const uint64_t *recover, uint32_t regions,
		     uint64_t *out_parts)
{
	for (uint32_t i = 0; (i = bits_next(recover, i, regions)) < regions; i++) {
		const uint32_t first = i << DRL_PART_SHIFT;

		out_parts[first / 64] |= region_parts(fine, i) << first % 64;
	}
}
