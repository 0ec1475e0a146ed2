// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes that a plex did not take: what is told, how long they wait, what ends them (V7, V8, V37, V55). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/volio/volio_vios.h"

TEST_CASE("all", .setup = world_open, .teardown = world_close);

START_TEST(only_the_failed_plex_is_told)
{
	struct volconf *other = hand_conf(2, 0, 0, REGIONS);

	park();
	ck_assert_uint_eq(told, UINT64_C(1) << 10);
	hold(vio[0], VIO_HOLD_CONF);
	other->plex[0].rid = 11; /* what was second is first */
	other->plex[1].rid = 12;
	apply(vio[0], other, false);
	ticks(VX_PARK_MS);
	release(vio[0], VIO_HOLD_CONF);
	hand_end_disk(-1, 0);
	ck_assert_uint_eq(told, UINT64_C(1) << 10);
	ck_assert_uint_eq(ended, 1);
	ck_assert_uint_eq(failed, 0);
}
END_TEST

START_TEST(a_shut_gate_does_not_count)
{
	park();
	ticks(VX_PARK_MS / 2);
	hold(vio[0], VIO_HOLD_CLUSTER);
	ticks(10 * VX_PARK_MS);
	ck_assert_uint_eq(ended, 0);
	told = 0;
	release(vio[0], VIO_HOLD_CLUSTER);
	ticks(VX_PARK_MS - VX_DRL_TICK_MS); /* V61: the detach has all of its time again */
	ck_assert_uint_eq(ended, 0);
	ck_assert_uint_eq(told, UINT64_C(1) << 10); /* and it is told again */
	ticks(2 * VX_DRL_TICK_MS);
	ck_assert_uint_eq(failed, 1);
}
END_TEST

#define STALL_MS 66000 /* a token of 30 s, and the default consensus */

/* V61 */
START_TEST(a_held_write_outlasts_a_stall_of_corosync)
{
	iod_set_stall(&hand.iod, STALL_MS);
	park();
	ticks(VX_PARK_MS + 2 * STALL_MS);
	ck_assert_uint_eq(ended, 0);
	ticks(VX_DRL_TICK_MS);
	ck_assert_uint_eq(failed, 1);
}
END_TEST

/* V37: what is parked ends, what comes fails at once and reaches no disk; after a while one tries again. */
START_TEST(writes_fail_for_a_while)
{
	struct lane_call call = { .lane = NULL };
	bool done;

	park();
	ck_assert(submit(vio[0], IO_WRITE, 0, BYTES, false)); /* waits for the range of the first one */
	run(vio[0], &call, gate_run_fail_writes, 0, &done);
	ck_assert(done);
	ck_assert_uint_eq(failed, 2);
	ck_assert(submit(vio[0], IO_WRITE, BYTES, BYTES, false));
	ck_assert_uint_eq(failed, 3);
	ck_assert(submit(vio[0], IO_READ, 0, BYTES, false));
	hand_end_disk(-1, 0);
	ck_assert_uint_eq(ended, 4);
	ck_assert_uint_eq(failed, 3);
	ticks(VX_LOCAL_MS);
	ck_assert(submit(vio[0], IO_WRITE, BYTES, BYTES, false));
	ck_assert_uint_eq(ended, 4);
	hand_end_disk(-1, 0);
	ck_assert_uint_eq(ended, 5);
	ck_assert_uint_eq(failed, 3);
}
END_TEST

/* V8 */
START_TEST(nothing_is_parked_in_a_dead_volume)
{
	struct lane_call call = { .result = -EIO };
	bool done;

	ck_assert(submit(vio[0], IO_WRITE, 0, BYTES, false));
	run(vio[0], &call, gate_run_fail, 0, &done);
	ck_assert(!done);
	hand_end_disk(0, -EIO);
	hand_end_disk(-1, 0);
	ck_assert(done);
	ck_assert_uint_eq(failed, 1);
}
END_TEST

/* So long all disks fail; outage: and vxconfigd says that they do for all nodes. */
static void disks_away(uint64_t ms, bool outage)
{
	for (; ms > 0; ms -= VX_DRL_TICK_MS) {
		struct lane_call call = { .lane = NULL };
		bool done;

		hand_end_disk(-1, -EIO);
		if (outage) {
			run(vio[0], &call, stranded_run_outage, 0, &done);
		}
		ticks(VX_DRL_TICK_MS);
	}
	hand_end_disk(-1, -EIO);
}

static void strand(enum io_kind kind)
{
	vio[0]->outage_ms = 600000;
	ticks(VX_DRL_TICK_MS);
	ck_assert(submit(vio[0], kind, 0, kind == IO_FLUSH ? 0 : BYTES, false));
}

/* V55 */
START_TEST(an_outage_is_waited_out)
{
	strand(IO_WRITE);
	disks_away(10000, true);
	strand(IO_READ);
	strand(IO_FLUSH);
	ck_assert_uint_eq(hand.ops, 0);
	disks_away(300000, true);
	ck_assert_uint_eq(ended, 0);
	ticks(VX_OUTAGE_KNOWN_MS);
	hand_end_disk(-1, 0);
	ck_assert_uint_eq(ended, 3);
	ck_assert_uint_eq(failed, 0);
}
END_TEST

START_LOOP_TEST(nothing_is_stranded_for_ever, 0, 2)
{
	bool outage = _i == 1;

	strand(IO_READ);
	disks_away((outage ? vio[0]->outage_ms : VX_OUTAGE_DOUBT_MS) - VX_DRL_TICK_MS, outage);
	ck_assert_uint_eq(ended, 0);
	disks_away(VX_DRL_TICK_MS, outage);
	ck_assert_uint_eq(failed, 1);
	strand(IO_READ); /* the next one does not wait */
	hand_end_disk(-1, -EIO);
	ck_assert_uint_eq(failed, 2);
}
END_TEST

/* V61: no node can report an outage while Corosync stalls, before the first report or after it. */
START_TEST(a_queued_read_outlasts_a_stall_of_corosync)
{
	iod_set_stall(&hand.iod, STALL_MS);
	strand(IO_READ);
	disks_away(STALL_MS, false);
	disks_away(VX_OUTAGE_DOUBT_MS, true);
	disks_away(STALL_MS, false);
	ck_assert_uint_eq(ended, 0);
	disks_away(VX_OUTAGE_AFTER_MS, false);
	ck_assert_uint_eq(failed, 1);
}
END_TEST

START_TEST(a_flush_is_not_tried_again)
{
	strand(IO_FLUSH);
	hand_end_disk(-1, -EIO);
	ck_assert_uint_eq(failed, 1);
}
END_TEST

START_TEST(nothing_is_stranded_in_a_dead_volume)
{
	struct lane_call call = { .result = -EIO };
	bool done;

	strand(IO_WRITE);
	disks_away(10000, true);
	run(vio[0], &call, gate_run_fail, 0, &done);
	ck_assert(done);
	ck_assert_uint_eq(failed, 1);
}
END_TEST

/* V11: the next flush succeeds, and means nothing. */
START_TEST(a_failed_flush_waits_until_its_plex_is_gone)
{
	ck_assert(submit(vio[0], IO_FLUSH, 0, 0, false));
	hand_end_disk(0, -EIO);
	hand_end_disk(-1, 0);
	for (unsigned int gone = 0; gone < 2; gone++) {
		struct volconf *other = hand_conf(2, 0, 0, REGIONS);

		other->plex[0].rid = 11;
		other->plex[1].rid = gone ? 12 : 10;
		told = 0;
		hold(vio[0], VIO_HOLD_CONF);
		apply(vio[0], other, false);
		release(vio[0], VIO_HOLD_CONF);
		hand_end_disk(-1, 0);
		ck_assert_uint_eq(ended, gone);
		ck_assert_uint_eq(told, gone ? 0 : UINT64_C(1) << 10);
	}
	ck_assert_uint_eq(failed, 0);
}
END_TEST
