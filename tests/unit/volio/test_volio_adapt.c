// SPDX-License-Identifier: GPL-2.0-or-later
/* What adapts to the load: marks (V122, V181), windows (V52), coordinators (V183), and copies
 * ahead (V210). */
#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"
#include "volio/cow/cow_streams.h"
#include "volio/cow/cow_writers.h"
#include "volio/drl/drl.h"
#include "volio/resync/window_size.h"

#define REGIONS 4096
#define SPAN_MAX 64
#define AGE_TICKS 8
#define STEP 1237 /* It has no factor in common with REGIONS. */

static struct drl drl;

static void step_all(enum drl_event event)
{
	struct drl_effects effects;

	drl_step(&drl, event, &effects);
	while (!drl_is_idle(&drl)) {
		drl_step(&drl, drl.flush_busy ? DRL_FLUSH_DONE : DRL_LOG_DONE, &effects);
	}
}

/* Returns how many of the writes had to wait for a mark. */
static uint32_t write_scattered(uint32_t count)
{
	static uint32_t region;
	uint32_t waited = 0;

	for (uint32_t i = 0; i < count; i++) {
		uint32_t first = region = (region + STEP) % REGIONS, last = first;

		drl_widen(&drl, &first, &last);
		ck_assert(first <= region && region <= last && last - first < SPAN_MAX);
		if (!drl_begin(&drl, first, last)) {
			waited++;
			step_all(DRL_POLL);
		}
		drl_end(&drl, first, last);
	}
	return waited;
}

static void setup(void)
{
	ck_assert_int_eq(drl_init(&drl, REGIONS, 0, AGE_TICKS), 0);
	drl_allow_span(&drl, SPAN_MAX);
}

static void teardown(void)
{
	drl_free(&drl);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(a_few_writes_mark_only_their_regions)
{
	for (int tick = 0; tick < 4; tick++) {
		write_scattered(10);
		step_all(DRL_TICK);
	}
	ck_assert_uint_eq(drl.marked, 40);
}
END_TEST

START_TEST(many_scattered_writes_stop_waiting_until_the_log_is_clean)
{
	for (int tick = 0; tick < 3 * AGE_TICKS; tick++) {
		uint32_t waited = write_scattered(200);

		ck_assert(tick < 4 || waited < 20);
		step_all(DRL_TICK);
	}
	for (int tick = 0; tick < AGE_TICKS + 2; tick++) {
		step_all(DRL_TICK);
	}
	write_scattered(1);
	ck_assert_uint_eq(drl.marked, 1);
}
END_TEST

/* The writes return to a group of regions more seldom than its marks would last. */
START_LOOP_TEST(marks_stay_while_writes_keep_waiting_for_them, 0, 2)
{
	const uint32_t keep_ticks = 16 * AGE_TICKS;
	uint32_t waited = 0;

	drl.log_ms = 20;
	drl_allow_more(&drl, SPAN_MAX, _i == 0 ? 0 : keep_ticks);
	for (uint32_t tick = 0; tick < 8 * keep_ticks; tick++) {
		const uint32_t count = write_scattered(10);

		waited += tick >= 4 * keep_ticks ? count : 0;
		step_all(DRL_TICK);
	}
	ck_assert_msg((waited < 4 * keep_ticks) == (_i != 0), "%u writes have waited", waited);
	for (uint32_t tick = 0; tick < keep_ticks + 2; tick++) {
		step_all(DRL_TICK);
	}
	write_scattered(1);
	for (int tick = 0; tick < AGE_TICKS + 1; tick++) {
		step_all(DRL_TICK);
	}
	ck_assert(drl_is_clean(&drl));
}
END_TEST

START_TEST(wide_marks_keep_the_limit)
{
	drl.most = REGIONS / 8;
	for (int i = 0; i < 2000; i++) {
		write_scattered(1);
		ck_assert_uint_le(drl.marked, drl.most + SPAN_MAX);
	}
}
END_TEST

START_TEST(a_few_writes_get_wide_marks_if_the_log_is_slow)
{
	drl.log_ms = 20;
	for (int tick = 0; tick < 4; tick++) {
		write_scattered(10);
		step_all(DRL_TICK);
	}
	ck_assert_uint_gt(drl.span, 4);
}
END_TEST

START_TEST(an_ascending_writer_waits_only_at_its_start)
{
	uint32_t waited = 0;

	for (uint32_t region = 100; region < 400; region++) {
		waited += !drl_begin(&drl, region, region);
		(void)drl_mark_ahead(&drl, region);
		step_all(DRL_POLL);
		drl_end(&drl, region, region);
		step_all(DRL_TICK);
	}
	ck_assert_uint_eq(waited, 2);
	ck_assert_uint_le(drl.marked, AGE_TICKS + 16);
	ck_assert(!drl_mark_ahead(&drl, 1000)); /* No write has come from below. */
}
END_TEST

static void window_copy(struct window_size *size, Vx__NodeLoad other, uint64_t ms)
{
	window_size_begin_window(size);
	window_size_take_load(size, VX__NODE_LOAD__LOAD_IDLE);
	window_size_take_load(size, other);

	const struct copy_plan plan = { .end = size->copy_bytes, .copy_bytes = size->copy_bytes };

	window_size_adapt(size, &plan, 0, plan.end, ms);
}

START_TEST(a_resync_hurries_alone_and_yields_to_applications)
{
	struct window_size size = window_size_first(UINT64_C(2) << 30);

	for (int i = 0; i < 10; i++) {
		window_copy(&size, VX__NODE_LOAD__LOAD_IDLE, 5);
	}
	ck_assert_uint_eq(size.copy_bytes, 16 * (uint64_t)VX_WINDOW_BYTES);
	ck_assert_uint_eq(window_size_depth(&size), VX_COPY_SLOTS);
	window_copy(&size, VX__NODE_LOAD__LOAD_BUSY, 5);
	ck_assert_uint_eq(size.copy_bytes, 2 * (uint64_t)VX_WINDOW_BYTES);
	ck_assert_uint_eq(window_size_depth(&size), 1);
	window_copy(&size, VX__NODE_LOAD__LOAD_UNKNOWN, 100); /* an older release */
	ck_assert_uint_eq(size.copy_bytes, (uint64_t)VX_WINDOW_BYTES);
	ck_assert_uint_eq(window_size_depth(&size), 1);
}
END_TEST

/* The disks serve _i pieces side by side, and queue the others. */
START_LOOP_TEST(the_depth_of_a_resync_settles_near_what_the_disks_serve_at_once, 1, 9)
{
	struct window_size size = window_size_first(UINT64_C(1) << 40);
	const uint32_t parallel = (uint32_t)_i;

	for (int i = 0; i < 100; i++) {
		window_copy(&size, VX__NODE_LOAD__LOAD_BUSY, 5);

		const uint32_t depth = window_size_depth(&size);

		ck_assert(i < 20 || (depth >= parallel && depth <= 2 * parallel));
		window_size_take_latency(&size, depth <= parallel ? 2000 : 2000 * depth / parallel);
	}
}
END_TEST

static bool requests_note(struct cow_writers *writers, uint32_t member, int count, uint64_t now_ms)
{
	bool is_alone = false;

	for (int i = 0; i < count; i++) {
		is_alone = cow_writers_note(writers, member, now_ms);
	}
	return is_alone;
}

START_TEST(only_a_lone_writer_becomes_the_coordinator)
{
	struct cow_writers writers = { 0 };

	ck_assert(!requests_note(&writers, 2, COW_WRITER_REQUESTS - 1, 5000));
	ck_assert(requests_note(&writers, 2, 1, 5000));
	ck_assert(!requests_note(&writers, 1, 1, 6000));
	ck_assert(!requests_note(&writers, 2, 100, 6000 + VX_COW_ALONE_MS - 1));
	ck_assert(requests_note(&writers, 2, 1, 6000 + VX_COW_ALONE_MS));
}
END_TEST

static uint32_t lead_after(struct cow_streams *streams, uint64_t volume, uint32_t region)
{
	return cow_stream_lead(
		cow_streams_note(streams, (struct cow_regions){ volume, region, region + 1 }));
}

START_TEST(only_an_ascending_writer_gets_copies_ahead)
{
	struct cow_streams streams = { 0 };

	for (uint32_t count = 1; count <= 400; count++) {
		const uint32_t lead = count < 16 ? 0 : count < 256 ? count / 4 : 64;

		ck_assert_uint_eq(lead_after(&streams, 1, count), lead);
		ck_assert_uint_eq(lead_after(&streams, 1, 10000 + count), lead);
		ck_assert_uint_eq(lead_after(&streams, 2, 1000 - count), 0);
		ck_assert_uint_eq(lead_after(&streams, 3, count * STEP % REGIONS), 0);
	}
}
END_TEST
