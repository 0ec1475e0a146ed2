// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * How a resync is to go (V43), as the owner's main thread does it: paused it copies nothing and keeps nobody from
 * writing, its bits stay; given up it is over, and they stay too; in both cases it ends well later.
 */
#include "tests/unit/lib/suite.h"

#include <check.h>
#include <errno.h>

#include "base/bits.h"
#include "volio/control/context.h"
#include "volio/control/report.h"
#include "volio/resync/sync.h"
#include "tests/unit/volio/volio_world.h"

#define REGIONS 24

/* A configuration that changes nothing for I/O gives its pace to the one that runs. */
static void pace(Vx__VolState state, bool paused, uint32_t slow_ms, uint64_t io_len)
{
	Vx__Vol vol = VX__VOL__INIT;

	vol.kstate = VX__KSTATE__KS_ENABLED;
	vol.state = state;
	vol.sync_paused = paused;
	vol.sync_slow_ms = slow_ms;
	vol.sync_io_len = io_len;
	world.volume->conf->pace = pace_of(NULL, &vol);
	sync_start_owned(&hand.iod);
	hand_turn();
}

static uint32_t dirty(void)
{
	return bits_count(world.volume->map, REGIONS);
}

/* Lets it copy until so many regions are left, or it rests or is over. */
static void copy_until(uint32_t left)
{
	for (int i = 0; i < 1000 && dirty() > left; i++) {
		hand_end_disk(-1, 0);
		world_loop();
	}
}

/* Nobody is kept from writing anywhere. */
static void check_no_window(void)
{
	ck_assert(world.volume->window == WINDOW_CLOSED);
	ck_assert(!world.volume->vio->window.queued);
}

static Vx__IodReport *tasks(void)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;

	query.tasks = true;
	return report_make(&hand.iod, &query);
}

static void check_task(const char *state, uint64_t left, uint64_t total)
{
	Vx__IodReport *report = tasks();

	ck_assert_uint_eq(report->n_task, 1);
	ck_assert_str_eq(report->task[0]->state, state);
	ck_assert_uint_eq(report->task[0]->total, total);
	ck_assert_uint_eq(report->task[0]->total - report->task[0]->done, left);
	ck_assert_uint_ne(report->task[0]->id, 0);
	vx__iod_report__free_unpacked(report, NULL);
}

/* It is over, and shown so once. */
static void check_aborted(void)
{
	Vx__IodReport *report = tasks();

	ck_assert_uint_eq(report->n_task, 0);
	ck_assert_uint_eq(report->n_finished, 1);
	ck_assert_str_eq(report->finished[0]->state, "A");
	vx__iod_report__free_unpacked(report, NULL);
}

TEST_CASE("world", .setup = hand_open, .teardown = hand_close);

START_TEST(it_rests_and_goes_on)
{
	uint32_t left;

	world_open(hand_conf(2, 0, 0, REGIONS), true);
	pace(VX__VOL_STATE__VOL_SYNC, false, 0, HAND_REGION / VX_SECTOR);
	copy_until(REGIONS / 2);
	ck_assert_uint_eq(dirty(), REGIONS / 2);
	ck_assert(world.volume->window != WINDOW_CLOSED);
	pace(VX__VOL_STATE__VOL_SYNC, true, 0, HAND_REGION / VX_SECTOR);
	copy_until(0); /* what was begun ends */
	left = dirty();
	ck_assert_uint_ge(left, REGIONS / 2 - 2);
	ck_assert_uint_eq(hand.ops, 0);
	ck_assert_ptr_nonnull(world.volume->sync);
	check_no_window();
	check_task("P", left, REGIONS);
	sync_retry(world.volume);
	hand_turn();
	ck_assert_uint_eq(hand.ops, 0);
	pace(VX__VOL_STATE__VOL_SYNC, false, 0, 0);
	ck_assert_uint_gt(hand.ops, 0);
	copy_until(0);
	world_loop();
	ck_assert_ptr_null(world.volume->sync);
	ck_assert_uint_eq(world.synced, 1);
	check_no_window();
	world_close();
}
END_TEST

/* The next owner knows it from the configuration; what a cut resync had set is given back. */
START_TEST(it_begins_paused)
{
	world_open(hand_conf(2, 0, 0, REGIONS), true);
	pace(VX__VOL_STATE__VOL_ACTIVE, false, 0, 0);
	copy_until(REGIONS / 2);
	ck_assert(world.volume->window != WINDOW_CLOSED);
	world_hold();
	hand_end_disk(-1, 0);
	sync_cut(world.volume);
	world_release();
	pace(VX__VOL_STATE__VOL_ACTIVE, true, 0, 0);
	ck_assert_uint_eq(hand.ops, 0);
	check_no_window();
	ck_assert_uint_gt(dirty(), 0);
	pace(VX__VOL_STATE__VOL_ACTIVE, false, 0, 0);
	copy_until(0);
	world_loop();
	ck_assert_ptr_null(world.volume->sync);
	world_close();
}
END_TEST

/* With time between two windows nobody waits for that time. */
START_TEST(slow_is_no_hindrance)
{
	world_open(hand_conf(2, 0, 0, REGIONS), true);
	pace(VX__VOL_STATE__VOL_ACTIVE, false, 60000, 0);
	copy_until(REGIONS - 4);
	ck_assert_uint_eq(dirty(), REGIONS - 4);
	check_no_window();
	world_close();
}
END_TEST

START_TEST(given_up_it_is_over_and_the_bits_stay)
{
	uint32_t left;

	world_open(hand_conf(2, 0, 0, REGIONS), true);
	pace(VX__VOL_STATE__VOL_SYNC, false, 0, 0);
	hand_turn();
	ck_assert_uint_gt(hand.ops, 0);
	pace(VX__VOL_STATE__VOL_NEEDSYNC, false, 0, 0);
	ck_assert(world.volume->window != WINDOW_CLOSED); /* not while something of it is copied */
	copy_until(0);
	left = dirty();
	ck_assert_uint_gt(left, 0);
	ck_assert_ptr_null(world.volume->sync);
	check_no_window();
	ck_assert_uint_eq(world.synced, 0);
	sync_start_owned(&hand.iod);
	hand_turn();
	ck_assert_ptr_null(world.volume->sync);
	check_aborted();
	pace(VX__VOL_STATE__VOL_SYNC, false, 0, 0); /* vxrecover */
	copy_until(0);
	world_loop();
	ck_assert_uint_eq(dirty(), 0);
	ck_assert_uint_eq(world.synced, 1);
	world_close();
}
END_TEST

/* What was asked for came when it was over already: vxconfigd is told, else it would stand there for the next one. */
START_TEST(it_was_over_before)
{
	world_open(hand_conf(2, 0, 0, REGIONS), false);
	pace(VX__VOL_STATE__VOL_ACTIVE, false, 0, 0);
	ck_assert_uint_eq(world.synced, 0);
	pace(VX__VOL_STATE__VOL_ACTIVE, true, 0, 0);
	ck_assert_uint_eq(world.synced, 1);
	pace(VX__VOL_STATE__VOL_NEEDSYNC, false, 0, 0);
	ck_assert_uint_eq(world.synced, 2);
	world_close();
}
END_TEST

TEST_CASE("pure");

START_TEST(sizes_are_whole_blocks)
{
	static const struct {
		uint64_t io_len, most;
	} sizes[] = {
		{ 0, VX_WINDOW_BYTES },
		{ 1, VX_BLOCK },
		{ 9, 2 * VX_BLOCK },
		{ 2048, 1 << 20 },
		{ VX_SECTORS_MAX, VX_WINDOW_BYTES },
	};
	Vx__Vol vol = VX__VOL__INIT;

	for (size_t i = 0; i < VX_COUNT_OF(sizes); i++) {
		vol.sync_io_len = sizes[i].io_len;
		ck_assert_uint_eq(pace_of(NULL, &vol).most, sizes[i].most);
		ck_assert(pace_of(NULL, &vol).is_set == (i > 0));
	}
}
END_TEST

START_TEST(the_rate_follows)
{
	struct rate rate = { 0 };
	uint64_t now = 5000, bytes = 0;

	ck_assert_uint_eq(rate_take(&rate, now, 0), 0);
	for (int i = 0; i < 10; i++) {
		ck_assert_uint_eq(rate_take(&rate, now += 2000, bytes += 2000000), 1000000);
	}
	for (int i = 0; i < 20; i++) {
		(void)rate_take(&rate, now += 1000, bytes += 3000);
	}
	ck_assert_uint_le(rate_take(&rate, now + 1000, bytes + 3000), 3001);
	ck_assert_uint_eq(rate_left_ms(1000, UINT64_C(1) << 60), (UINT64_C(1) << 60));
	ck_assert_uint_eq(rate_left_ms(0, 5), 0);
}
END_TEST

TEST_CASE("world", .setup = hand_open, .teardown = hand_close);

/* R17 */
START_TEST(after_stop_it_says_nothing)
{
	Vx__StepRun stop = VX__STEP_RUN__INIT;

	world_open(hand_conf(2, 0, 0, REGIONS), true);
	world_share();
	sync_start_owned(&hand.iod);
	ck_assert_uint_gt(world.sent, 0);
	world.sent = 0;
	stop.step = VX__STEP__STEP_STOP;
	iosteps_run(world.cluster, &stop);
	hand_end_disk(-1, 0);
	ck_assert(sync_tell_lost(world.volume));
	ck_assert_uint_eq(world.sent, 0);
	loop_timer_cancel(&world.cluster->progress);
	world_close();
}
END_TEST

/* V52 */
START_TEST(many_take_turns)
{
	struct volume *volume[3 * VX_WINDOWS_MAX];
	unsigned int most = 0;

	world_open(hand_conf(2, 0, 0, REGIONS), false);
	world_begin();
	for (size_t i = 0; i < VX_COUNT_OF(volume); i++) {
		struct volconf *conf = hand_conf(2, 0, 0, REGIONS);

		conf->rid = 2 + i;
		ck_assert_int_eq(volume_create(&world.group, conf, VIO_HOLD_MAPS, &volume[i]), 0);
		volume_read_maps(volume[i], true, &world.gather);
	}
	hand_turn();
	sync_start_owned(&hand.iod);
	for (int round = 0; round < 1000 && world.synced < VX_COUNT_OF(volume); round++) {
		unsigned int copying = 0;

		world_loop();
		for (size_t i = 0; i < VX_COUNT_OF(volume); i++) {
			copying += volume[i]->vio->in_flight;
			/* none has ended before all have begun */
			ck_assert(world.synced == 0 || bits_count(volume[i]->map, REGIONS) < REGIONS);
		}
		most = copying > most ? copying : most;
		hand_end_disk(-1, 0);
	}
	ck_assert_uint_eq(most, VX_WINDOWS_MAX);
	ck_assert_uint_eq(world.synced, VX_COUNT_OF(volume));
	for (size_t i = 0; i < VX_COUNT_OF(volume); i++) {
		volume_remove(volume[i], false, -ENODEV, &world.gather);
	}
	hand_turn();
	world_close();
}
END_TEST
