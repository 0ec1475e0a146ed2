// SPDX-License-Identifier: GPL-2.0-or-later
/* Read policy SELECT (V50): where reads go when disks are as quick as each other, slow, or quick again. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/volio/volio_vios.h"

#define READS 4096

/* Of READS, after as many to learn from: those that disk 1 served. */
static unsigned int share_of_second(uint64_t first_us, uint64_t second_us)
{
	unsigned int second = 0;

	for (int i = 0; i < 2 * READS; i++) {
		submit(vio[0], IO_READ, 0, BYTES, false);
		second += i >= READS && hand.op[0].disk == 1;
		hand.lane.now_us += hand.op[0].disk == 1 ? second_us : first_us;
		hand_end(0, 0);
	}
	return second;
}

TEST_CASE("latency", .setup = world_open, .teardown = world_close);

START_TEST(a_slow_plex_is_left_out_while_it_is_slow)
{
	ck_assert_uint_eq(share_of_second(500, 900), READS / 2);
	ck_assert_uint_le(share_of_second(500, 5000), READS / LATENCY_PROBE);
	ck_assert_uint_eq(share_of_second(500, 500), READS / 2);
	ck_assert_uint_ge(share_of_second(5000, 500), READS - READS / LATENCY_PROBE);
}
END_TEST

START_TEST(other_policies_do_as_they_are_told)
{
	conf->read_policy = VX__READ_POLICY__READ_ROUND;
	ck_assert_uint_eq(share_of_second(500, 5000), READS / 2);
	conf->read_policy = VX__READ_POLICY__READ_PREFER;
	conf->prefer = 1;
	ck_assert_uint_eq(share_of_second(500, 5000), READS);
}
END_TEST
