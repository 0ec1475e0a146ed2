// SPDX-License-Identifier: GPL-2.0-or-later
/* What the first resync does with blank space (V116). */
#include "tests/unit/lib/suite.h"
#include "volio/resync/copy_plan.h"

#define GRAIN_BYTES (UINT64_C(256) << 10)

/* Below protocol 28 no pass covers that part (V241). */
START_TEST(the_new_part_of_the_former_last_grain_gets_zeroes)
{
	const struct volconf conf = {
		.length = GRAIN_BYTES,
		.region_bytes = GRAIN_BYTES,
		.regions = 1,
		.block = VX_BLOCK,
		.written = 2,
		.maps = { .id = 1,
			  .grain_bytes = GRAIN_BYTES,
			  .blank = 6,
			  .blank_since = 5,
			  .blank_from = GRAIN_BYTES / 4 },
	};
	struct map_history history = { .generation = 4, .used = 4, .write = 4 };
	uint64_t recover = 1, unsaved = 0;
	const struct grain_scan scan = { .end = 1, .unsaved = &unsaved, .history = &history };
	const struct fine_map fine = { 0 };
	const struct copy_need need = { .conf = &conf,
					.recover = &recover,
					.fine = &fine,
					.grain_scan = &scan,
					.end = GRAIN_BYTES,
					.copy_bytes = GRAIN_BYTES };
	struct copy_plan plan;

	copy_plan_make(&need, &plan);
	ck_assert_uint_eq(plan.extents, 2);
	ck_assert(!plan.extent[0].is_hole && plan.extent[0].end == GRAIN_BYTES / 4);
	ck_assert(plan.extent[1].is_hole && plan.extent[1].end == GRAIN_BYTES &&
		  plan.extent[1].targets == 3);
}
END_TEST
