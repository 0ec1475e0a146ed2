// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of a store in memory: the bits of a map volume (V137), and the slots of a cache (V135).
 */
#include "base/bits.h"
#include "tests/unit/lib/suite.h"
#include "volio/cow/cow_table.h"

#define ORIGIN 7
#define MANY_SLOTS 5000

static struct cow_table *table;

static void cache_open(void)
{
	table = cow_table_create(0);
}

static void map_open(void)
{
	table = cow_table_create(200);
}

static void table_close(void)
{
	cow_table_free(table);
}

static void put(uint32_t slot, uint32_t region, uint64_t generation)
{
	cow_table_put(
		table, slot,
		(struct cow_entry){ .owner = ORIGIN, .generation = generation, .region = region });
}

TEST_CASE("map volume", .setup = map_open, .teardown = table_close);

START_TEST(a_region_is_counted_once)
{
	cow_table_fill(table, 60, 70);
	cow_table_fill(table, 65, 130);
	cow_table_fill(table, 10, 10);
	ck_assert_uint_eq(table->used, 70);
	for (uint32_t region = 0; region < table->regions; region++) {
		ck_assert(bits_get(table->bits, region) == (region >= 60 && region < 130));
	}
	cow_table_fill(table, 190, 1000);
	cow_table_fill(table, 300, 400);
	ck_assert_uint_eq(table->used, 80);
}
END_TEST

START_TEST(a_fill_skips_what_is_filled)
{
	cow_table_fill(table, 0, 129);
	cow_table_fill(table, 130, 200);
	ck_assert_uint_eq(cow_table_next_unfilled(table, 0), 129);
	ck_assert_uint_eq(cow_table_next_unfilled(table, 70), 129);
	ck_assert_uint_eq(cow_table_next_unfilled(table, 129), 129);
	ck_assert_uint_eq(cow_table_next_unfilled(table, 130), 200);
	ck_assert_uint_eq(cow_table_next_unfilled(table, 1000), 200);
}
END_TEST

TEST_CASE("cache", .setup = cache_open, .teardown = table_close);

START_TEST(a_link_finds_the_oldest_entry_that_is_not_older)
{
	ck_assert_uint_eq(cow_table_find(table, ORIGIN, 3, 1), COW_NO_SLOT);
	put(0, 3, 30);
	put(1, 3, 10);
	put(2, 3, 20);
	ck_assert_uint_eq(cow_table_find(table, ORIGIN, 3, 1), 1);
	ck_assert_uint_eq(cow_table_find(table, ORIGIN, 3, 10), 1);
	ck_assert_uint_eq(cow_table_find(table, ORIGIN, 3, 11), 2);
	ck_assert_uint_eq(cow_table_find(table, ORIGIN, 3, 30), 0);
	ck_assert_uint_eq(cow_table_find(table, ORIGIN, 3, 31), COW_NO_SLOT);

	/* There are more of these than buckets, so some share the bucket of the entries. */
	for (uint32_t other = 8; other < MANY_SLOTS; other++) {
		ck_assert_uint_eq(cow_table_find(table, other, 3, 1), COW_NO_SLOT);
		ck_assert_uint_eq(cow_table_find(table, ORIGIN, other, 1), COW_NO_SLOT);
	}
}
END_TEST

START_TEST(entries_outlast_growth_and_the_removal_of_others)
{
	for (uint32_t slot = 0; slot < MANY_SLOTS; slot++) {
		put(slot, slot / 2, 10 + slot % 2);
	}
	ck_assert_uint_lt(table->slots, 2 * MANY_SLOTS);
	for (uint32_t slot = 0; slot < MANY_SLOTS; slot += 2) {
		cow_table_put(table, slot, (struct cow_entry){ 0 });
	}
	ck_assert_uint_eq(table->used, MANY_SLOTS / 2);
	for (uint32_t region = 0; region < MANY_SLOTS / 2; region++) {
		ck_assert_uint_eq(cow_table_find(table, ORIGIN, region, 10), 2 * region + 1);
	}
}
END_TEST

START_TEST(the_lowest_free_slot_is_reserved_once)
{
	put(1, 5, 10);
	ck_assert_uint_eq(cow_table_reserve(table, 3), 0);
	ck_assert_uint_eq(cow_table_reserve(table, 3), 2);
	ck_assert_uint_eq(cow_table_reserve(table, 3), COW_NO_SLOT);
	ck_assert_uint_eq(cow_table_find(table, COW_RESERVED, 0, 0), COW_NO_SLOT);
	put(2, 6, 10);
	ck_assert_uint_eq(table->used, 3);

	cow_table_put(table, 0, (struct cow_entry){ 0 });
	ck_assert_uint_eq(cow_table_reserve(table, 3), 0);
	ck_assert_uint_eq(cow_table_reserve(table, 4), 3);
}
END_TEST

static bool is_needed_by_one(const void *ctx, const struct cow_entry *entry, uint64_t after)
{
	const uint64_t *id = ctx;

	return after < *id && *id <= entry->generation;
}

START_TEST(a_sweep_goes_in_steps_and_spares_reserved_slots)
{
	const uint64_t id = 15;

	put(0, 3, 30);
	put(1, 3, 20);
	put(2, 3, 10);
	put(3, 4, 30);
	ck_assert_uint_eq(cow_table_reserve(table, 5), 4);
	ck_assert(cow_table_sweep(table, 2, is_needed_by_one, &id));
	ck_assert_uint_eq(table->used, 4);
	ck_assert(cow_table_sweep(table, UINT32_MAX, is_needed_by_one, &id));
	ck_assert(!cow_table_sweep(table, 1, is_needed_by_one, &id));

	ck_assert_uint_eq(table->used, 3);
	ck_assert_uint_eq(cow_table_find(table, ORIGIN, 3, id), 1);
	ck_assert_uint_eq(cow_table_find(table, ORIGIN, 4, id), 3);
	ck_assert_uint_eq(table->entry[4].owner, COW_RESERVED);
}
END_TEST

START_TEST(the_memory_follows_the_entries_and_not_their_regions)
{
	for (uint32_t count = 1; count <= MANY_SLOTS; count++) {
		put(cow_table_reserve(table, UINT32_MAX), count * 400000, 1);

		size_t bytes = table->slots * (sizeof(*table->entry) + sizeof(*table->bucket));

		ck_assert_uint_le(bytes, 56 * (size_t)(count < 32 ? 32 : count));
	}
}
END_TEST
