// SPDX-License-Identifier: GPL-2.0-or-later
/* When a disk is failing (V97), and the list of unreadable sectors (V98). */
#include <check.h>

#include "base/format/sector_ranges.h"
#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"
#include "volio/config/health_policy.h"

START_TEST(three_errors_in_an_hour_condemn_a_disk)
{
	struct health_history history = { 0 };

	ck_assert(!health_on_errors(&history, true, 1000));
	ck_assert(!health_on_errors(&history, true, 2000));
	ck_assert(!health_on_errors(&history, true, 1000 + VX_HEALTH_STRIKES_MS));
	ck_assert(health_on_errors(&history, true, 1500 + VX_HEALTH_STRIKES_MS));
}
END_TEST

START_TEST(the_errors_of_a_path_do_not_count)
{
	struct health_history history = { 0 };

	for (uint64_t now_ms = 1000; now_ms < 60000; now_ms += 1000) {
		ck_assert(!health_on_errors(&history, now_ms % 5000 != 1000, now_ms));
	}
}
END_TEST

START_TEST(only_a_disk_that_stays_far_slower_is_slow)
{
	const struct health_load quick = { 10, 10000 }, slow = { 10, 2000000 };
	struct health_history history = { 0 };

	ck_assert_int_eq(health_compare(slow, quick), SPEED_SLOW);
	ck_assert_int_eq(health_compare(slow, slow), SPEED_QUICK);
	ck_assert_int_eq(health_compare(quick, (struct health_load){ 10, 10 }), SPEED_QUICK);
	ck_assert_int_eq(health_compare((struct health_load){ 1, 2000000 }, quick), SPEED_UNKNOWN);

	ck_assert_int_eq(health_on_round(&history, SPEED_SLOW), SPEED_UNKNOWN);
	ck_assert_int_eq(health_on_round(&history, SPEED_QUICK), SPEED_UNKNOWN);
	ck_assert_int_eq(health_on_round(&history, SPEED_SLOW), SPEED_UNKNOWN);
	ck_assert_int_eq(health_on_round(&history, SPEED_SLOW), SPEED_UNKNOWN);
	ck_assert_int_eq(health_on_round(&history, SPEED_SLOW), SPEED_SLOW);
}
END_TEST

static void ranges_are(const struct sector_ranges *ranges, const char *wanted)
{
	char text[SECTOR_RANGES_TEXT_SIZE];

	sector_ranges_format(ranges, text);
	ck_assert_str_eq(text, wanted);
}

START_TEST(ranges_merge_and_split)
{
	struct sector_ranges ranges;

	ck_assert(sector_ranges_parse("8+8,24+8", &ranges));
	ck_assert_ptr_null(sector_ranges_find(&ranges, (struct sector_range){ 16, 24 }));
	ck_assert_ptr_nonnull(sector_ranges_find(&ranges, (struct sector_range){ 16, 25 }));
	ck_assert(sector_ranges_add(&ranges, (struct sector_range){ 16, 24 }));
	ranges_are(&ranges, "8+24");
	ck_assert(sector_ranges_remove(&ranges, (struct sector_range){ 10, 11 }));
	ranges_are(&ranges, "8+2,11+21");
	ck_assert(sector_ranges_remove(&ranges, (struct sector_range){ 0, 100 }));
	ranges_are(&ranges, "");
}
END_TEST

START_TEST(a_full_list_stays_as_it_is)
{
	struct sector_ranges ranges = { 0 };

	for (uint64_t i = 0; i < VX_UNREADABLE_MAX; i++) {
		ck_assert(sector_ranges_add(&ranges, (struct sector_range){ 10 * i, 10 * i + 3 }));
	}
	ck_assert(!sector_ranges_add(&ranges, (struct sector_range){ 5, 6 }));
	ck_assert(!sector_ranges_remove(&ranges, (struct sector_range){ 1, 2 }));
	ck_assert_ptr_nonnull(sector_ranges_find(&ranges, (struct sector_range){ 1, 2 }));
	ck_assert_uint_eq(ranges.count, VX_UNREADABLE_MAX);
}
END_TEST

START_TEST(a_bad_text_is_no_list)
{
	static const char *const texts[] = { "8", "8+", "8+0", "x", "24+8,8+8", "8+8,12+8" };
	struct sector_ranges ranges;

	for (size_t i = 0; i < VX_COUNT_OF(texts); i++) {
		ck_assert_msg(!sector_ranges_parse(texts[i], &ranges), "%s", texts[i]);
	}
}
END_TEST
