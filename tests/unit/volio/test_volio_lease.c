// SPDX-License-Identifier: GPL-2.0-or-later
/* The lease of one disk: its blocks (D41), the bid (D42), its times (D43) and its gate (V96). */
#include <check.h>
#include <string.h>

#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"
#include "volio/config/lease_gate.h"
#include "volio/config/lease_holder.h"

#define START_MS 1000
#define BID_STEPS 6 /* three reads and three writes */

struct bidder {
	struct lease_holder holder;
	int pending_block;
};

static struct bidder bidder_make(uint64_t holder, uint64_t generation)
{
	struct bidder bidder = { .pending_block = HOLDER_NO_WRITE };

	lease_holder_bid(&bidder.holder, (struct lease_claim){ holder, generation }, "host");
	return bidder;
}

/* The bidder either reads the disk or lets its write land. */
static void bidder_step(struct bidder *bidder, struct lease_pair *disk, uint64_t now_ms)
{
	if (bidder->pending_block == HOLDER_NO_WRITE) {
		bidder->pending_block = lease_holder_on_read(&bidder->holder, disk, now_ms, now_ms);
	} else {
		disk->block[bidder->pending_block] = bidder->holder.record;
		bidder->pending_block = HOLDER_NO_WRITE;
	}
}

static void bidder_run(struct bidder *bidder, struct lease_pair *disk, uint64_t now_ms)
{
	for (int i = 0; i < BID_STEPS; i++) {
		bidder_step(bidder, disk, now_ms);
	}
}

START_TEST(no_order_of_two_bids_has_two_winners)
{
	unsigned int wins = 0;

	for (unsigned int order = 0; order < 1U << (2 * BID_STEPS + 2); order++) {
		struct bidder bidder[2] = { bidder_make(1, 1), bidder_make(2, 1) };
		struct lease_pair disk = { 0 };
		bool has_won[2] = { false, false };

		for (unsigned int step = 0; step < 2 * BID_STEPS + 2; step++) {
			unsigned int turn = order >> step & 1U;

			bidder_step(&bidder[turn], &disk, START_MS);
			has_won[turn] |= bidder[turn].holder.write_until_ms > START_MS;
		}
		ck_assert_msg(!has_won[0] || !has_won[1], "order %#x", order);
		wins += has_won[0];
	}
	ck_assert_uint_gt(wins, 0);
}
END_TEST

START_TEST(a_new_owner_waits_until_the_old_one_has_stopped)
{
	struct bidder former = bidder_make(1, 1), taker = bidder_make(2, 2);
	struct lease_pair disk = { 0 };

	bidder_run(&former, &disk, START_MS);
	ck_assert_uint_eq(former.holder.write_until_ms, START_MS + VX_LEASE_VALID_MS);
	bidder_run(&taker, &disk, START_MS);
	bidder_run(&taker, &disk, former.holder.write_until_ms);
	ck_assert_uint_eq(taker.holder.write_until_ms, 0);
	bidder_run(&taker, &disk, START_MS + VX_LEASE_WAIT_MS);
	ck_assert_int_eq(taker.holder.stage, HOLDER_KEEPING);

	bidder_step(&former, &disk, START_MS + VX_LEASE_WAIT_MS);
	ck_assert_int_eq(former.holder.stage, HOLDER_LOST);
	ck_assert_int_eq(former.pending_block, HOLDER_NO_WRITE);
}
END_TEST

START_TEST(a_released_lease_is_taken_at_once)
{
	struct bidder former = bidder_make(1, 1), taker = bidder_make(2, 2);
	struct lease_pair disk = { 0 };

	bidder_run(&former, &disk, START_MS);
	ck_assert(lease_is_occupied(&disk, 2));
	former.pending_block = lease_holder_release(&former.holder, &disk);
	bidder_step(&former, &disk, START_MS);
	ck_assert(!lease_is_occupied(&disk, 2));
	bidder_run(&taker, &disk, START_MS);
	ck_assert_int_eq(taker.holder.stage, HOLDER_KEEPING);
}
END_TEST

START_TEST(a_foreign_or_damaged_block_says_nothing)
{
	const struct lease_record record = {
		.claim = { 7, 3 }, .phase = LEASE_KEPT, .home = 1, .count = 9, .host = "a"
	};
	uint8_t blocks[LEASE_BLOCKS * VX_BLOCK] = { 0 };
	struct lease_pair pair;

	lease_encode(&record, "disk", "group", blocks + VX_BLOCK);
	lease_decode(blocks, "disk", "group", &pair);
	ck_assert_uint_eq(lease_newest(&pair)->claim.holder, 7);
	ck_assert_uint_eq(lease_newest(&pair)->count, 9);
	ck_assert_str_eq(lease_newest(&pair)->host, "a");
	lease_decode(blocks, "other", "group", &pair);
	ck_assert(!lease_is_occupied(&pair, 1));
	lease_decode(blocks, "disk", "other", &pair);
	ck_assert(!lease_is_occupied(&pair, 1));
	blocks[sizeof(blocks) - 1] ^= 1U;
	lease_decode(blocks, "disk", "group", &pair);
	ck_assert(!lease_is_occupied(&pair, 1));
}
END_TEST

START_TEST(a_transfer_fails_only_after_a_later_renewal_has_failed)
{
	struct lease_gate gate = { .read_until_ms = 900, .write_until_ms = 500, .failed_ms = 400 };

	ck_assert_int_eq(lease_gate_ask(&gate, true, 499, 499), LEASE_GO);
	ck_assert_int_eq(lease_gate_ask(&gate, false, 500, 500), LEASE_GO);
	ck_assert_int_eq(lease_gate_ask(&gate, true, 500, 500), LEASE_WAIT);
	ck_assert(gate.is_awaited);
	gate.failed_ms = 600;
	ck_assert_int_eq(lease_gate_ask(&gate, true, 500, 700), LEASE_FAIL);
}
END_TEST

START_TEST(half_of_the_copies_are_a_quorum)
{
	struct lease_holder holder[3] = { { .read_until_ms = 100 },
					  { .read_until_ms = 300 },
					  { .read_until_ms = 200 } };
	const struct lease_holder *copy[3] = { &holder[0], &holder[1], &holder[2] };

	ck_assert_uint_eq(lease_quorum_of(copy, 3).until_ms, 200);
	ck_assert_uint_eq(lease_quorum_of(copy, 2).until_ms, 300);
	ck_assert_uint_eq(lease_quorum_of(copy, 1).until_ms, 100);
	ck_assert_uint_eq(lease_quorum_of(copy, 0).until_ms, UINT64_MAX);
	holder[0] = (struct lease_holder){ .stage = HOLDER_LOST };
	ck_assert(lease_quorum_of(copy, 1).is_lost);
	ck_assert(!lease_quorum_of(copy, 2).is_lost);
	holder[1] = holder[0];
	ck_assert(lease_quorum_of(copy, 3).is_lost);
}
END_TEST
