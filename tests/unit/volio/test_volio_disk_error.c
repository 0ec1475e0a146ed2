// SPDX-License-Identifier: GPL-2.0-or-later
/* Errors that do not mean that a disk has failed (V62), and disks that refuse a discard (V9). */
#include "tests/unit/lib/suite.h"
#include "volio/config/disk_error.h"
#include "volio/engine/disk_full.h"
#include "tests/unit/volio/volio_vios.h"

#define FIRST_PLEX (UINT64_C(1) << 10)
#define DISCARD_BYTES (8 * HAND_REGION)

static const int temporary[] = { -EAGAIN, -EINTR };

/* Replaces the volume of the fixture with one that has a log on disk 0. */
static void add_log(void)
{
	vio_destroy(vio[0]);
	volconf_free(&hand.iod.disks, conf);
	conf = hand_conf(2, 0, 1, REGIONS);
	vios = 0;
	volume_new(conf);
	ck_assert_int_eq(vio_log_create(conf, &(struct vio_log_start){ 0 }, &vio[0]->log), 0);
}

static void end_one(int disk, int error)
{
	for (size_t i = 0; i < hand.ops; i++) {
		if (hand.op[i].disk == disk) {
			hand_end(i, error);
			hand_turn();
			return;
		}
	}
	ck_abort_msg("disk %d has no transfer", disk);
}

static void expect_success(void)
{
	hand_end_disk(-1, 0);
	ck_assert_uint_eq(ended, 1);
	ck_assert_uint_eq(failed, 0);
	ck_assert_uint_eq(told, 0);
}

TEST_CASE("all", .setup = world_open, .teardown = world_close);

START_LOOP_TEST(a_shortage_is_retried, 0, 8)
{
	static const enum io_kind kinds[] = { IO_READ, IO_WRITE, IO_ZERO, IO_FLUSH };
	enum io_kind kind = kinds[_i / 2];

	ck_assert(submit(vio[0], kind, 0, kind == IO_FLUSH ? 0 : BYTES, false));
	end_one(0, temporary[_i % 2]);
	end_one(0, temporary[_i % 2]);
	expect_success();
	ck_assert_uint_eq(hand.disk[0].counters.errors, 0);
}
END_TEST

START_LOOP_TEST(a_shortage_of_the_log_is_retried, 0, 2)
{
	add_log();
	ck_assert(submit(vio[0], IO_WRITE, 0, BYTES, false));
	end_one(0, temporary[_i]);
	ck_assert(hand.ops == 1 && hand.op[0].durable);
	expect_success();
}
END_TEST

START_TEST(a_lasting_shortage_is_a_failure)
{
	unsigned int attempts = 0;

	ck_assert(submit(vio[0], IO_WRITE, 0, BYTES, false));
	end_one(1, 0);
	for (; hand.ops > 0; attempts++) {
		struct ring_op *op = hand.op[0].op;

		ck_assert_uint_lt(attempts, 100);
		end_one(0, -EAGAIN);
		if (hand.ops == 0 && told == 0) {
			op->done(op, -ETIME); /* its pause is over */
		}
	}
	ck_assert_uint_gt(attempts, 10);
	ck_assert_uint_eq(told, FIRST_PLEX);
	io_fail_writes(vio[0]);
}
END_TEST

static void stay_full(uint64_t ms)
{
	for (; ms > 0; ms -= VX_DRL_TICK_MS) {
		hand_end_disk(0, -ENOSPC);
		hand_end_disk(1, 0);
		ticks(VX_DRL_TICK_MS);
	}
}

/* _i: it is the log that finds no space. */
START_LOOP_TEST(a_write_goes_on_when_its_pool_has_space_again, 0, 2)
{
	if (_i == 1) {
		add_log();
	}
	ck_assert(submit(vio[0], IO_WRITE, 0, BYTES, false));
	stay_full(VX_POOL_WAIT_MS - VX_DRL_TICK_MS);
	ck_assert_uint_eq(ended, 0);
	ck_assert_ptr_eq(disk_error_find(conf, -ENOSPC), &hand.disk[0]);
	expect_success();
}
END_TEST

START_TEST(a_plex_in_a_pool_that_stays_full_is_reported)
{
	ck_assert(submit(vio[0], IO_WRITE, 0, BYTES, false));
	stay_full(VX_POOL_WAIT_MS + 2 * VX_DRL_TICK_MS);
	ck_assert_uint_eq(told, FIRST_PLEX);
	ck_assert_uint_eq(ended, 0);
	io_fail_writes(vio[0]);
}
END_TEST

START_TEST(a_discard_leaves_a_mirror_alone_if_one_disk_has_no_holes)
{
	hand.disk[1].discard = IODISK_DISCARD_NEVER;
	ck_assert(submit(vio[0], IO_DISCARD, 0, DISCARD_BYTES, false));
	ck_assert_uint_eq(hand.ops, 0);
	ck_assert(vio[0]->request[0].not_zeroed);
	expect_success();
}
END_TEST

START_TEST(a_refused_discard_costs_one_block)
{
	ck_assert(submit(vio[0], IO_DISCARD, 0, DISCARD_BYTES, false));
	ck_assert(hand.ops == 2 && hand.op[0].length == VX_BLOCK && hand.op[1].length == VX_BLOCK);
	end_one(0, 0);
	end_one(1, -EOPNOTSUPP);
	ck_assert(hand.ops == 1 && hand.op[0].kind == HAND_WRITE && hand.op[0].length == VX_BLOCK);
	end_one(1, 0);
	ck_assert_uint_eq(hand.ops, 0);
	ck_assert(vio[0]->request[0].not_zeroed);
	expect_success();
}
END_TEST

START_TEST(an_accepted_discard_covers_its_range)
{
	uint64_t punched = 0;

	ck_assert(submit(vio[0], IO_DISCARD, 0, DISCARD_BYTES, false));
	for (int round = 0; round < 2; round++) {
		ck_assert(hand.ops == 2 && hand.op[0].kind == HAND_ZERO);
		punched += hand.op[0].length;
		end_one(0, 0);
		end_one(1, 0);
	}
	ck_assert_uint_eq(punched, DISCARD_BYTES);
	ck_assert(!vio[0]->request[0].not_zeroed);
	expect_success();
}
END_TEST
