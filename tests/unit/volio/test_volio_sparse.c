// SPDX-License-Identifier: GPL-2.0-or-later
/* V82: the temporary plex of a move has holes, and lacks only the regions that it has. */
#include <check.h>
#include <stdlib.h>

#include "tests/unit/lib/suite.h"
#include "volio/drl/stale.h"

#define STRIPE UINT64_C(4096)
#define REGION (6 * STRIPE)
#define REGIONS 10
#define STEP 512

/* A subdisk of one column. The cases begin and end inside stripe units and regions. */
static const struct {
	uint32_t columns, column;
	uint64_t start, length;
} cases[] = {
	{ 1, 0, 0, REGION },
	{ 1, 0, REGION - STEP, REGION },
	{ 1, 0, 9 * REGION, REGION },
	{ 3, 0, 0, 20 * STRIPE },
	{ 3, 2, (3 * STRIPE) + STEP, 3 * STRIPE },
};

START_LOOP_TEST(exactly_the_regions_with_a_subdisk_are_copied, 0, VX_COUNT_OF(cases))
{
	struct layout_column column[3] = { 0 };
	struct volconf_plex plex = {
		.attach = 7,
		.sparse = true,
		.layout = { column, cases[_i].columns, STRIPE, REGIONS * REGION },
	};
	const struct volconf conf = {
		.plex = &plex, .written = 1, .regions = REGIONS, .region_bytes = REGION
	};
	struct layout_column *own = &column[cases[_i].column];
	struct stale stale = { 0 };
	uint64_t mapped = 0;

	own->sd = malloc(sizeof(*own->sd));
	ck_assert_ptr_nonnull(own->sd);
	own->sd[own->count++] = (struct layout_sd){ cases[_i].start, cases[_i].length, 0, 0, 0 };
	ck_assert_int_eq(layout_add_holes(&plex.layout), 0);
	ck_assert(layout_check(&plex.layout, plex.layout.length));
	stale_follow(&stale, &conf);
	for (uint32_t region = 0; region < REGIONS; region++) {
		uint64_t had = mapped;

		for (uint64_t at = region * REGION; at < (region + 1) * REGION; at += STEP) {
			struct layout_extent extent = layout_map(&plex.layout, at, STEP);

			if (extent.disk != LAYOUT_HOLE) {
				ck_assert_uint_eq(extent.offset, mapped);
				mapped += extent.length;
			}
		}
		ck_assert_uint_eq(stale_targets(&stale, &conf, region, region), mapped > had);
	}
	ck_assert_uint_eq(mapped, cases[_i].length);
	stale_free(&stale);
	for (size_t i = 0; i < VX_COUNT_OF(column); i++) {
		free(column[i].sd);
	}
}
END_TEST
