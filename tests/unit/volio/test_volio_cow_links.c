// SPDX-License-Identifier: GPL-2.0-or-later
/* Where the data of a linked volume lies (V130), and what a write needs first (V131). */
#include <errno.h>
#include <stdlib.h>

#include "base/proto.h"
#include "tests/unit/lib/suite.h"
#include "volio/cow/cow_links.h"

#define REGIONS 8
#define REGION 3
#define OFFSET (REGION * COW_REGION_BYTES + 512)

/* Record ids. The ids of links come from the same counter, and are higher here. */
enum { ORIGIN = 1, OLDER, NEWER, FULL, CACHE, MAP };

static struct cow_store cache, map;
static struct cow_links links;

static void links_open(void)
{
	cache = (struct cow_store){ .rid = CACHE, .table = cow_table_create(0) };
	map = (struct cow_store){ .rid = MAP, .table = cow_table_create(REGIONS) };
}

static void links_close(void)
{
	cow_table_free(cache.table);
	cow_table_free(map.table);
	cow_links_free(&links);
}

/* Begins a round with the links as they are now. */
static void links_reindex(void)
{
	for (size_t i = 0; i < links.count; i++) {
		links.link[i].is_retained = false;
	}
	free(links.by_source);
	cow_links_index(&links);
	cache.table->swept = 0;
}

/* The new link is the newest. The volume ORIGIN gets a restore, and FULL a full-sized snapshot. */
static void link_add(uint64_t volume, uint64_t source)
{
	const bool is_cached = volume == OLDER || volume == NEWER;
	struct cow_link link = { .volume = volume, .store = is_cached ? &cache : &map };

	link.conf = (struct volconf_link){ .id = 100 + links.count,
					   .source = source,
					   .length = REGIONS * COW_REGION_BYTES,
					   .is_valid = true };
	link.conf.kind = volume == FULL ? VX__LINK_KIND__LINK_FULL : VX__LINK_KIND__LINK_RESTORE;
	if (is_cached) {
		link.conf.kind = VX__LINK_KIND__LINK_CACHED;
	}
	PROTO_ADD(links.link, links.count, link);
	links_reindex();
}

static void link_invalidate(uint64_t volume)
{
	cow_link_of(&links, volume)->conf.is_valid = false;
	links_reindex();
}

static enum cow_action next_action(uint64_t volume)
{
	return cow_step_for_write(&links, volume, REGION).action;
}

/* A write to the volume must need this step next, which is then taken. */
static void step_take(uint64_t volume, enum cow_action action)
{
	const struct cow_step step = cow_step_for_write(&links, volume, REGION);

	ck_assert_int_eq(step.action, action);
	if (action == COW_SHARE || action == COW_OWN) {
		cow_table_put(cache.table, cow_table_reserve(cache.table, REGIONS),
			      cow_step_entry(&links, &step));
	} else {
		cow_table_fill(map.table, REGION, REGION + 1);
	}
}

static bool lies_at(uint64_t volume, struct cow_place expected)
{
	struct cow_place place = { volume, OFFSET };

	ck_assert_int_eq(cow_locate(&links, place, UINT64_MAX, &place), 0);
	return place.volume == expected.volume && place.offset == expected.offset;
}

static struct cow_place plexes_of(uint64_t volume)
{
	return (struct cow_place){ volume, OFFSET };
}

static struct cow_place slot(uint32_t index)
{
	return (struct cow_place){ CACHE, cow_slot_offset(index) + 512 };
}

static uint32_t used_after_sweep(void)
{
	ck_assert(cow_sweep(&links, &cache, UINT32_MAX));
	ck_assert(!cow_sweep(&links, &cache, UINT32_MAX));
	return cache.table->used;
}

TEST_CASE("links", .setup = links_open, .teardown = links_close);

START_TEST(a_write_that_no_link_concerns_needs_nothing)
{
	ck_assert_int_eq(next_action(ORIGIN), COW_NOTHING);
	link_add(OLDER, ORIGIN);
	ck_assert_int_eq(next_action(FULL), COW_NOTHING);
	ck_assert_int_eq(cow_step_for_write(&links, ORIGIN, REGIONS).action, COW_NOTHING);
	link_invalidate(OLDER); /* V136 */
	ck_assert_int_eq(next_action(ORIGIN), COW_NOTHING);
}
END_TEST

/* V135 */
START_TEST(one_copy_serves_all_snapshots_of_a_cache)
{
	link_add(OLDER, ORIGIN);
	link_add(NEWER, ORIGIN);
	ck_assert(lies_at(OLDER, plexes_of(ORIGIN)));
	step_take(ORIGIN, COW_SHARE);
	ck_assert_int_eq(next_action(ORIGIN), COW_NOTHING);
	ck_assert(lies_at(OLDER, slot(0)) && lies_at(NEWER, slot(0)));

	link_invalidate(NEWER);
	ck_assert_uint_eq(used_after_sweep(), 1);
	link_invalidate(OLDER);
	ck_assert_uint_eq(used_after_sweep(), 0);
}
END_TEST

START_TEST(a_later_snapshot_gets_its_own_copy)
{
	link_add(OLDER, ORIGIN);
	step_take(ORIGIN, COW_SHARE);
	link_add(NEWER, ORIGIN);
	ck_assert(lies_at(NEWER, plexes_of(ORIGIN)));
	step_take(ORIGIN, COW_SHARE);
	ck_assert(lies_at(OLDER, slot(0)) && lies_at(NEWER, slot(1)));

	link_invalidate(NEWER);
	ck_assert_uint_eq(used_after_sweep(), 1);
	ck_assert(lies_at(OLDER, slot(0)));
}
END_TEST

START_TEST(a_write_to_a_snapshot_is_private)
{
	link_add(OLDER, ORIGIN);
	link_add(NEWER, ORIGIN);
	step_take(NEWER, COW_OWN);
	ck_assert_int_eq(next_action(NEWER), COW_NOTHING);
	ck_assert(lies_at(OLDER, plexes_of(ORIGIN)));
	step_take(ORIGIN, COW_SHARE);
	ck_assert(lies_at(NEWER, slot(0)) && lies_at(OLDER, slot(1)));
	step_take(OLDER, COW_OWN);
	ck_assert(lies_at(OLDER, slot(2)));
}
END_TEST

START_TEST(a_write_waits_for_each_dependent_volume)
{
	link_add(OLDER, ORIGIN);
	link_add(FULL, ORIGIN);
	ck_assert(lies_at(FULL, plexes_of(ORIGIN)));
	step_take(ORIGIN, COW_FILL);
	step_take(ORIGIN, COW_SHARE);
	ck_assert_int_eq(next_action(ORIGIN), COW_NOTHING);
	ck_assert(lies_at(FULL, plexes_of(FULL)));
}
END_TEST

/* V131: the origin is restored from a snapshot, which is then restored from a third volume. */
START_TEST(a_chain_of_restores_keeps_the_snapshots_at_its_end)
{
	link_add(OLDER, ORIGIN);
	link_add(ORIGIN, FULL);
	link_add(FULL, MAP + 1);

	struct cow_step step = cow_step_for_fill(&links, cow_link_of(&links, FULL), REGION);

	ck_assert_int_eq(step.action, COW_SHARE);
	ck_assert_uint_eq(step.link->volume, OLDER);
}
END_TEST

/* V137 */
START_TEST(a_write_to_a_full_snapshot_is_recorded)
{
	link_add(FULL, ORIGIN);
	step_take(FULL, COW_FILL);
	ck_assert_int_eq(next_action(FULL), COW_FLAG);
	map.is_written = true;
	ck_assert_int_eq(next_action(FULL), COW_NOTHING);
}
END_TEST

/* V134 */
START_TEST(a_write_waits_until_the_readers_know_the_entry)
{
	struct cow_unstable unstable = { .first = REGION, .end = REGION + 1 };

	link_add(OLDER, ORIGIN);
	step_take(ORIGIN, COW_SHARE);
	cache.unstable = &unstable;
	cache.unstable_count = 1;
	ck_assert_int_eq(next_action(ORIGIN), COW_WAIT);
	ck_assert_int_eq(cow_step_for_write(&links, ORIGIN, REGION + 1).action, COW_SHARE);
	cache.unstable = NULL;
	cache.unstable_count = 0;
	ck_assert_int_eq(next_action(ORIGIN), COW_NOTHING);
}
END_TEST

START_TEST(nothing_is_guessed_without_the_table)
{
	struct cow_place place = plexes_of(OLDER);

	link_add(OLDER, ORIGIN);
	cow_table_free(cache.table);
	cache.table = NULL;
	ck_assert_int_eq(cow_locate(&links, place, UINT64_MAX, &place), -ENOENT);
	ck_assert_int_eq(next_action(ORIGIN), COW_UNKNOWN);
	ck_assert(!cow_sweep(&links, &cache, 1));
}
END_TEST

START_TEST(a_restore_copies_nothing_that_has_not_changed)
{
	link_add(OLDER, ORIGIN);
	link_add(ORIGIN, OLDER);
	ck_assert(lies_at(ORIGIN, plexes_of(ORIGIN)) && lies_at(OLDER, plexes_of(ORIGIN)));
	step_take(ORIGIN, COW_SHARE);
	step_take(ORIGIN, COW_FILL);
	ck_assert_int_eq(cow_step_for_fill(&links, cow_link_of(&links, ORIGIN), 0).action,
			 COW_MARK);
}
END_TEST

START_TEST(a_restore_leaves_the_other_snapshots_as_they_were)
{
	link_add(OLDER, ORIGIN);
	step_take(ORIGIN, COW_SHARE);
	link_add(NEWER, ORIGIN);
	link_add(ORIGIN, OLDER);
	ck_assert(lies_at(ORIGIN, slot(0)) && lies_at(NEWER, plexes_of(ORIGIN)));

	const struct cow_step step = cow_step_for_fill(&links, cow_link_of(&links, ORIGIN), REGION);

	ck_assert(step.action == COW_SHARE && step.link->volume == NEWER);
	step_take(ORIGIN, COW_SHARE);
	step_take(ORIGIN, COW_FILL);
	ck_assert(lies_at(ORIGIN, plexes_of(ORIGIN)) && lies_at(NEWER, slot(1)));
}
END_TEST

START_TEST(a_restore_keeps_the_slots_of_its_invalid_snapshot)
{
	link_add(OLDER, ORIGIN);
	step_take(ORIGIN, COW_SHARE);
	link_add(ORIGIN, OLDER);
	link_invalidate(OLDER);
	ck_assert_uint_eq(used_after_sweep(), 1);
	ck_assert(lies_at(ORIGIN, slot(0)));
}
END_TEST
