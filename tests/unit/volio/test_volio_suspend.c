// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Volumes that a transaction suspends: who stops one as CLEAN must know that its plexes are equal (V35), who writes its log
 * anew that nobody else does (V36), who gives it its first log that no failed write is left (V32).
 */
#include "tests/unit/lib/suite.h"
#include "volio/control/context.h"
#include "volio/volume/op.h"

#include <check.h>
#include <errno.h>

#include "base/errors.h"
#include "volio/resync/sync.h"
#include "tests/unit/volio/volio_world.h"

#define REGIONS 24

static void suspend_for(bool clean, bool logged)
{
	Vx__IodSuspend request = VX__IOD_SUSPEND__INIT;
	Vx__Ipc msg = VX__IPC__INIT;
	uint8_t txid = 1;

	request.txid.data = &txid;
	request.txid.len = 1;
	request.dgid = world.group.dgid;
	request.vol_rid = request.clean_rid = request.logged_rid = &world.volume->conf->rid;
	request.n_vol_rid = 1;
	request.n_clean_rid = clean;
	request.n_logged_rid = logged;
	msg.body_case = VX__IPC__BODY_IOD_SUSPEND;
	msg.iod_suspend = &request;
	world.answers = 0;
	suspend_request(&hand.iod, 1, &msg);
	hand_turn();
}

static void suspend(bool clean)
{
	suspend_for(clean, false);
}

static void resume(void)
{
	Vx__IodResume request = VX__IOD_RESUME__INIT;
	Vx__Ipc msg = VX__IPC__INIT;
	uint8_t txid = 1;

	request.txid.data = &txid;
	request.txid.len = 1;
	msg.body_case = VX__IPC__BODY_IOD_RESUME;
	msg.iod_resume = &request;
	resume_request(&hand.iod, 1, &msg);
	hand_turn();
}

/* ... after which there is an answer. */
static void check_answer(int error)
{
	ck_assert_uint_eq(world.answers, 1);
	ck_assert_int_eq(world.answer, error);
	resume();
}

TEST_CASE("all", .setup = hand_open, .teardown = hand_close);

START_TEST(nothing_is_clean_that_was_not_flushed)
{
	world_open(hand_conf(2, 0, 0, REGIONS), false);
	for (int fails = 0; fails < 2; fails++) {
		suspend(true);
		ck_assert_uint_eq(world.answers, 0);
		ck_assert_uint_eq(hand.ops, 2);
		ck_assert_int_eq(hand.op[0].kind, HAND_FLUSH);
		hand_end_disk(0, fails ? -EIO : 0);
		hand_end_disk(1, 0);
		check_answer(fails ? -VX_E_DIFFERS : 0);
	}
	suspend(false);
	check_answer(0);
	suspend_for(false, true);
	check_answer(0);
	world_close();
}
END_TEST

/* What it lets go of is not flushed yet, and nobody finds it any more. */
START_TEST(nothing_is_clean_while_the_node_leaves)
{
	world_open(hand_conf(2, 0, 0, REGIONS), false);
	world.group.shared = true;
	world.cluster->leave = LEAVE_REMOVING;
	suspend(true);
	hand_end_disk(-1, 0);
	check_answer(-VX_E_DIFFERS);
	suspend_for(false, true);
	check_answer(-VX_E_AGAIN);
	suspend(false);
	check_answer(0);
	world.group.shared = false; /* it goes on */
	suspend(true);
	hand_end_disk(-1, 0);
	check_answer(0);
	world_close();
}
END_TEST

/* A single plex does not differ from itself, whatever its disk does: nobody has to recover anything. */
START_TEST(one_plex_is_clean)
{
	world_open(hand_conf(1, 0, 0, REGIONS), false);
	suspend(true);
	hand_end_disk(0, -EIO);
	check_answer(0);
	world_close();
}
END_TEST

/* Without a log nothing but the map in memory says where the plexes differ. */
START_TEST(nothing_is_clean_that_is_being_recovered)
{
	world_open(hand_conf(2, 0, 0, REGIONS), true);
	suspend(true);
	check_answer(-VX_E_DIFFERS);
	sync_start_owned(&hand.iod);
	for (int i = 0; i < 1000 && world.volume->sync != NULL; i++) {
		hand_end_disk(-1, 0);
		world_loop();
	}
	ck_assert_ptr_null(world.volume->sync);
	suspend(true);
	hand_end_disk(-1, 0);
	check_answer(0);
	world_close();
}
END_TEST

static void on_done(struct io_request *request, int error)
{
	ck_assert_int_ne(error, 0);
	io_request_put(request);
}

/* One that no plex took, without a view, so that nothing is told (V12); one that is parked. */
START_LOOP_TEST(nothing_is_clean_after_a_failed_write, 0, 2)
{
	struct io_request *request;

	world_open(hand_conf(2, 0, 0, REGIONS), false);
	world.group.shared = true;
	request = io_request_get(world.volume->vio);
	request->kind = IO_WRITE;
	request->offset = 0;
	request->length = VX_BLOCK;
	request->data = request->buffer;
	request->done = on_done;
	io_submit(request);
	hand_end_disk(0, -EIO);
	hand_end_disk(1, _i == 0 ? -EIO : 0);
	suspend(true);
	hand_end_disk(-1, 0);
	check_answer(-VX_E_DIFFERS);
	suspend_for(false, true);
	check_answer(-VX_E_AGAIN);
	world_close();
}
END_TEST

/* The job of a worker was begun for a copy that ended before the hold. */
START_TEST(no_map_is_written_late)
{
	world_open(hand_conf(2, 0, 0, REGIONS), false);
	volume_map_write_begin(world.volume);
	suspend(false);
	ck_assert_uint_eq(world.answers, 0);
	volume_map_write_end(world.volume);
	check_answer(0);
	world_close();
}
END_TEST
