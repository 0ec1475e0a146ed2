// SPDX-License-Identifier: GPL-2.0-or-later
/* R40: the lease of a membership, with Corosync's default time-outs for three nodes. */
#include <check.h>

#include "cpg/membership/member_lease.h"
#include "tests/unit/lib/suite.h"

#define STALL_MS 8000

static struct member_lease lease;
static uint64_t now_ms;
static bool is_probing;

static void deliver(bool is_view_open)
{
	while (is_probing) {
		is_probing = member_lease_on_probe(&lease, ++now_ms, is_view_open);
	}
}

static void tick(void)
{
	now_ms += member_lease_tick_ms(&lease);
	is_probing |= member_lease_on_tick(&lease, now_ms);
}

static void become_member(uint32_t vote_ms)
{
	lease = (struct member_lease){ .stall_ms = STALL_MS + vote_ms, .vote_ms = vote_ms };
	now_ms = 100000;
	is_probing = false;
	tick();
	ck_assert_uint_eq(lease.until_ms, 0);
	deliver(true);
	ck_assert_uint_gt(lease.until_ms, now_ms);
}

START_TEST(outlasts_a_stall_but_not_a_hanging_corosync)
{
	become_member(0);
	for (int stall = 0; stall < 2; stall++) {
		const uint64_t end_ms = now_ms + member_lease_tick_ms(&lease) + STALL_MS;

		while (now_ms < end_ms) {
			tick();
			ck_assert_uint_gt(lease.until_ms, now_ms);
		}
		deliver(false);
	}
	for (const uint64_t end_ms = now_ms + 2 * (uint64_t)STALL_MS; now_ms < end_ms;) {
		tick();
	}
	ck_assert_uint_eq(lease.until_ms, 0);
}
END_TEST

START_TEST(ends_before_the_others_can_go_on)
{
	become_member(30000);
	tick();
	ck_assert_uint_lt(lease.until_ms, now_ms + STALL_MS);
}
END_TEST

START_TEST(needs_two_new_probes_in_an_open_view_after_a_pause)
{
	become_member(0);
	tick();
	ck_assert(member_lease_on_probe(&lease, now_ms, true));
	now_ms += STALL_MS;
	for (int probe = 0; probe < 2; probe++) { /* the last of the old round, and a new one */
		ck_assert(member_lease_on_probe(&lease, now_ms, true));
		ck_assert_uint_eq(lease.until_ms, 0);
	}
	deliver(false);
	ck_assert_uint_eq(lease.until_ms, 0);
	tick();
	deliver(true);
	ck_assert_uint_gt(lease.until_ms, now_ms);
}
END_TEST
