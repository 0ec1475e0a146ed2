// SPDX-License-Identifier: GPL-2.0-or-later
/* Answers that wait for the others of their round (R23): none is lost, none waits for what cannot come. */
#include "cpg/node/round.h"
#include "tests/unit/lib/suite.h"

#include <check.h>
#include <stdio.h>

#include "base/proto.h"

#define ALL 0x7 /* three nodes */

static struct round_keeper keeper;

static void setup(void)
{
	keeper = (struct round_keeper){ 0 };
}

static bool keep(uint64_t number, uint32_t place, uint64_t able)
{
	Vx__PortIn in = VX__PORT_IN__INIT;
	uint8_t data = (uint8_t)number;

	in.from = place;
	in.data.data = &data;
	in.data.len = 1;
	return round_keep(&keeper, number, place, able, &in);
}

/* "number.place" of each packet in its order. */
static void check_taken(const char *expected)
{
	Vx__PortIn *first = round_take(&keeper);
	char text[64 * 8] = "";
	size_t used = 0;

	for (size_t i = 0; first != NULL && i < 1 + first->n_more; i++) {
		const Vx__PortIn *in = i == 0 ? first : first->more[i - 1];

		used += (size_t)snprintf(text + used, sizeof(text) - used, "%s%u.%u",
					 used > 0 ? " " : "", in->data.data[0], in->from);
	}
	ck_assert_str_eq(text, expected);
	proto_free(first);
}

TEST_CASE("all", .setup = setup);

START_TEST(the_last_one_ends_the_round)
{
	ck_assert(!keep(1, 0, ALL));
	ck_assert(!keep(1, 2, ALL));
	ck_assert(keep(1, 1, ALL));
	check_taken("1.0 1.2 1.1");
	check_taken("");
}
END_TEST

/* Something else was to be told in between, or it took too long: who comes later waits for nobody. */
START_TEST(what_was_taken_counts)
{
	ck_assert(!keep(1, 0, ALL));
	ck_assert(!keep(1, 1, ALL));
	check_taken("1.0 1.1");
	ck_assert(keep(1, 2, ALL));
	check_taken("1.2");
}
END_TEST

START_TEST(two_rounds_at_a_time)
{
	ck_assert(!keep(1, 0, ALL));
	ck_assert(!keep(2, 0, ALL));
	ck_assert(!keep(1, 1, ALL));
	ck_assert(!keep(2, 1, ALL));
	ck_assert(keep(1, 2, ALL));
	check_taken("1.0 2.0 1.1 2.1 1.2");
	ck_assert(keep(2, 2, ALL));
	check_taken("2.2");
}
END_TEST

/* The client of one node ended in the middle of the round. */
START_TEST(nobody_waits_for_who_is_gone)
{
	ck_assert(!keep(1, 0, ALL));
	ck_assert(keep(1, 1, ALL & ~4u));
	check_taken("1.0 1.1");
}
END_TEST

START_TEST(it_keeps_no_more_than_it_may)
{
	int kept = 1;

	while (!keep((uint64_t)kept, 0, ALL)) {
		kept++;
	}
	ck_assert_int_eq(kept, 2 * VX_NODES_MAX);
	proto_free(round_take(&keeper));
	for (int i = 0; i < 2 * VX_GROUPS_MAX; i++) {
		ck_assert(!keep(1000 + (uint64_t)i, 0, ALL));
		proto_free(round_take(&keeper));
	}
}
END_TEST
