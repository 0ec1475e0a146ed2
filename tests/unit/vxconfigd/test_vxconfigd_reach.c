// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of which member reaches which disk and which host (T35). */
#include <check.h>

#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/group/reach_table.h"

static const struct node_set both = { { 1, 2 }, 2 }, first = { { 1 }, 1 }, none = { .count = 0 };
static struct reach_table table;

static void setup(void)
{
	reach_begin_view(&table, &both);
}

static void teardown(void)
{
	reach_begin_view(&table, &none);
}

TEST_CASE("reach", .setup = setup, .teardown = teardown);

START_TEST(a_disk_has_failed_only_if_all_members_say_so)
{
	reach_observe(reach_row(&table, 1), "d", false, 10);
	ck_assert_int_eq(reach_of_disk(&table, "d"), REACH_UNKNOWN);
	reach_observe(reach_row(&table, 2), "d", true, 10);
	ck_assert_int_eq(reach_of_disk(&table, "d"), REACH_SOME);
	reach_row(&table, 2)->is_silent = true;
	ck_assert_int_eq(reach_of_disk(&table, "d"), REACH_UNKNOWN);
	ck_assert(!reach_has_any(&table, "d"));
	reach_row(&table, 2)->is_silent = false;
	reach_observe(reach_row(&table, 2), "d", false, 30);
	ck_assert_int_eq(reach_of_disk(&table, "d"), REACH_NONE);
	ck_assert_uint_eq(reach_since_ms(&table, "d"), 30);
}
END_TEST

START_TEST(a_late_reply_does_not_replace_a_newer_report)
{
	struct reach_row *row = reach_row(&table, 1);

	reach_observe(row, "z", false, 5);
	reach_observe(row, "d", true, 20);
	reach_observe(row, "a", false, 20);
	reach_observe(row, "d", false, 10);
	ck_assert(reach_entry(row, "d")->is_reached);
	reach_forget_missing(row, 20);
	ck_assert_ptr_null(reach_entry(row, "z"));
	ck_assert(!reach_entry(row, "a")->is_reached);
}
END_TEST

START_TEST(a_side_needs_fresh_reports_that_have_stayed_the_same)
{
	const uint64_t later_ms = 1 + VX_PARTITION_SETTLE_MS;

	reach_observe_links(&table, reach_row(&table, 2), &first, 0, 1);
	reach_observe_links(&table, reach_row(&table, 1), &none, 0, later_ms - 1);
	ck_assert(reach_has_cut(&table) && !reach_links_are_settled(&table, later_ms));
	reach_observe_links(&table, reach_row(&table, 2), &first, 0, later_ms - 1);
	ck_assert(!reach_links_are_settled(&table, later_ms - 1));
	ck_assert(reach_links_are_settled(&table, later_ms));
	table.partition = first;
	reach_begin_view(&table, &both);
	ck_assert(table.partition.count == 1 && !reach_links_are_settled(&table, later_ms));
	reach_begin_view(&table, &first);
	ck_assert(table.partition.count == 0 && !reach_has_cut(&table));
}
END_TEST
