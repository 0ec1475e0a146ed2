// SPDX-License-Identifier: GPL-2.0-or-later
/* What adapts to the load: the span of a mark (V122), and the windows of a resync (V52). */
#include "tests/unit/lib/suite.h"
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
	ck_assert_int_eq(drl_init(&drl, REGIONS, AGE_TICKS), 0);
	drl_allow_span(&drl, SPAN_MAX);
}

static void teardown(void)
{
	drl_free(&drl);
}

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

START_TEST(wide_marks_keep_the_limit)
{
	drl.most = REGIONS / 8;
	for (int i = 0; i < 2000; i++) {
		write_scattered(1);
		ck_assert_uint_le(drl.marked, drl.most + SPAN_MAX);
	}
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
	struct window_size size = window_size_first();

	for (int i = 0; i < 10; i++) {
		window_copy(&size, VX__NODE_LOAD__LOAD_IDLE, 5);
	}
	ck_assert(size.copy_bytes == 16 * (uint64_t)VX_WINDOW_BYTES && size.rest_ms == 0);
	window_copy(&size, VX__NODE_LOAD__LOAD_BUSY, 5);
	ck_assert(size.copy_bytes == (uint64_t)VX_WINDOW_BYTES && size.rest_ms == 20);
	window_copy(&size, VX__NODE_LOAD__LOAD_UNKNOWN, 5); /* an older release */
	ck_assert(size.copy_bytes == (uint64_t)VX_WINDOW_BYTES && size.rest_ms == 0);
}
END_TEST

int main(void)
{
	Suite *suite = suite_create("volio adapt");
	TCase *all = tcase_create("all");

	tcase_add_checked_fixture(all, setup, teardown);
	tcase_add_test(all, a_few_writes_mark_only_their_regions);
	tcase_add_test(all, many_scattered_writes_stop_waiting_until_the_log_is_clean);
	tcase_add_test(all, wide_marks_keep_the_limit);
	tcase_add_test(all, a_resync_hurries_alone_and_yields_to_applications);
	suite_add_tcase(suite, all);
	return suite_run(suite);
}
