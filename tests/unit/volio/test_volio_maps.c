// SPDX-License-Identifier: GPL-2.0-or-later
/* The bytes of the change maps, and where they lie, with the sizes that are shipped. */
#include <stdlib.h>
#include <string.h>

#include "base/bits.h"
#include "base/format/drl_size.h"
#include "tests/unit/lib/suite.h"
#include "volio/maps/map_format.h"
#include "volio/maps/unsaved.h"

#define TIB (UINT64_C(1) << 31) /* sectors */

static const struct map_block_id id = { 1, 2, 3, MAP_GRAIN_SECTORS, 4, 5 };

/* These are on disks, and must never change. */
START_TEST(blocks_have_their_places)
{
	uint64_t next = map_directory_offset(MAP_AREAS);
	uint32_t index = 0;

	ck_assert_uint_eq(map_directory_offset(0),
			  drl_log_len(TIB, drl_region_len(TIB)) * VX_SECTOR);
	for (uint32_t first = 0; first < 1000; first = map_segment_of(first).end, index++) {
		for (uint32_t area = 0; area < MAP_AREAS; area++) {
			for (uint32_t i = first; i < map_segment_of(first).end;
			     i++, next += VX_BLOCK) {
				ck_assert_uint_eq(map_segment_of(i).index, index);
				ck_assert_uint_eq(map_block_offset(area, i), next);
			}
		}
	}
	ck_assert_uint_eq(map_log_len(2048, 512, 512), 800);
	ck_assert_uint_eq(map_log_len(4 * TIB, drl_region_len(4 * TIB), 512), 1453592);
	ck_assert_uint_eq(map_log_len(4 * TIB, 512, 512), 0); /* too many regions */
}
END_TEST

START_TEST(damage_and_other_blocks_are_noticed)
{
	struct map_block block;
	struct map_block_id other = id;
	uint8_t bytes[VX_BLOCK];

	map_block_fill(&block, 7);
	map_block_encode(bytes, &id, &block);
	for (size_t i = 0; i < sizeof(bytes); i++) {
		bytes[i] ^= 0x10;
		ck_assert(!map_block_decode(bytes, &id, &block));
		bytes[i] ^= 0x10;
	}
	other.maps++;
	ck_assert(!map_block_decode(bytes, &other, &block));
	ck_assert(!map_directory_is_valid(bytes, &id));
	ck_assert(map_block_decode(bytes, &id, &block));
	ck_assert_uint_eq(block.table[block.row[MAP_BLOCK_GRAINS - 1] - 1].generation, 7);
}
END_TEST

/* V113: the table is exact for 30 generations. With more it only overstates. */
START_TEST(a_full_table_hides_no_change)
{
	static uint64_t generation[MAP_BLOCK_GRAINS];
	static bool is_written[MAP_BLOCK_GRAINS];
	struct map_block block = { 0 };
	uint8_t bytes[VX_BLOCK];
	unsigned int seed = 1;

	for (uint64_t now = 1; now <= 300; now++) {
		uint8_t change[MAP_BLOCK_GRAINS] = { 0 };

		for (int k = 0; k < 8; k++) {
			uint32_t i = (uint32_t)rand_r(&seed) % MAP_BLOCK_GRAINS;

			is_written[i] = k % 2 == 0;
			change[i] = is_written[i] ? MAP_WRITTEN : MAP_DISCARDED;
			generation[i] = now;
		}
		map_block_apply(&block, 0, change, MAP_BLOCK_GRAINS, now);
		map_block_encode(bytes, &id, &block);
		ck_assert(map_block_decode(bytes, &id, &block));
		for (uint32_t i = 0; i < MAP_BLOCK_GRAINS; i++) {
			struct map_history history = { 0 };

			if (block.row[i] != 0) {
				map_history_add(&history, &block.table[block.row[i] - 1]);
			}
			if (history.generation < generation[i] ||
			    (now <= 30 && history.generation != generation[i]) ||
			    history.discard > MAP_ENTRY_DISCARDED + generation[i] ||
			    map_history_is_written(&history, false) != is_written[i]) {
				ck_abort_msg("grain %u in generation %d", i, (int)now);
			}
		}
	}
}
END_TEST

#define REGION_GRAINS 1024

static struct drl drl;
static struct unsaved unsaved;
static uint8_t change[MAP_SEGMENT_GRAINS];
static struct map_batch batch;

/* The region is marked for the change, and the mark is cleared. */
static void grains_change(uint32_t first, uint32_t end, enum map_change how)
{
	struct drl_effects effects;

	(void)drl_begin(&drl, first / REGION_GRAINS, first / REGION_GRAINS);
	drl_step(&drl, DRL_POLL, &effects);
	drl_step(&drl, DRL_LOG_DONE, &effects);
	unsaved_note(&unsaved, first, end, how);
	drl_end(&drl, first / REGION_GRAINS, first / REGION_GRAINS);
	drl_step(&drl, DRL_CLEAR_ALL, &effects);
	drl_step(&drl, DRL_FLUSH_DONE, &effects);
	drl_step(&drl, DRL_LOG_DONE, &effects);
}

static bool take(void)
{
	memset(change, 0, sizeof(change));
	batch = (struct map_batch){ .change = change };
	return unsaved_take(&unsaved, &drl, &batch);
}

/* V111, V114. At 4 TiB two regions share a coarse bit, which the simulator never has. */
START_TEST(a_batch_has_what_was_changed)
{
	uint32_t grain = 5001 * REGION_GRAINS + 7;

	ck_assert_int_eq(drl_init(&drl, DRL_REGIONS_STANDARD, 0, 1), 0);
	drl_since(&drl, 1);
	ck_assert_int_eq(unsaved_init(&unsaved, REGION_GRAINS, &drl), 0);
	grains_change(grain, grain + 2, MAP_DISCARDED);
	grains_change(grain + 1, grain + 3, MAP_TOUCHED);
	ck_assert(take());
	ck_assert_uint_eq(batch.first, 5000 * REGION_GRAINS);
	ck_assert_uint_eq(change[grain + 1 - batch.first], MAP_DISCARDED);
	ck_assert_uint_eq(change[grain + 2 - batch.first], MAP_TOUCHED);

	grains_change(batch.first, batch.first + 1, MAP_WRITTEN); /* while it is being saved */
	unsaved_forget(&unsaved, &drl, &batch);
	unsaved_begin_generation(&unsaved, &drl);
	ck_assert(take());
	ck_assert_uint_eq(change[0], MAP_WRITTEN);
	ck_assert_uint_eq(change[grain - batch.first], MAP_DISCARDED_OLD);
	unsaved_forget(&unsaved, &drl, &batch);
	ck_assert(!take() && !changes_any(&drl.changes));
	unsaved_free(&unsaved);

	changes_add(&drl.changes, 3); /* V112: the slot's last node has left this bit. */
	ck_assert_int_eq(unsaved_init(&unsaved, REGION_GRAINS, &drl), 0);
	ck_assert(take() && batch.first == 2 * REGION_GRAINS && batch.end == 4 * REGION_GRAINS);
	ck_assert(change[0] == MAP_WRITTEN && change[2 * REGION_GRAINS - 1] == MAP_WRITTEN);
	unsaved_free(&unsaved);
	drl_free(&drl);
}
END_TEST
