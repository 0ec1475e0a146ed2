// SPDX-License-Identifier: GPL-2.0-or-later
/* When to reattach and relocate (V77), which heartbeat is a proof (V78), and its blocks (D31). */
#include <check.h>
#include <string.h>

#include "base/limits.h"
#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/monitor/heal_policy.h"
#include "vxconfigd/monitor/proof_policy.h"

#define SERIES 77

START_TEST(a_flapping_disk_waits_longer_each_time)
{
	static const uint64_t wait_s[] = {
		0, 10, 20, 40, 80, 160, 320, 640, 1280, 2560, 3600, 3600
	};
	struct heal_disk disk = { 0 };
	uint64_t now_ms = 5000;

	for (size_t i = 0; i < VX_COUNT_OF(wait_s); i++) {
		heal_disk_observe(&disk, REACH_ALL, now_ms);
		now_ms += wait_s[i] * 1000;
		ck_assert(i == 0 || !heal_may_reattach(&disk, now_ms - 1));
		ck_assert(heal_may_reattach(&disk, now_ms));
		heal_disk_reattached(&disk, now_ms);
		heal_disk_set_healthy(&disk, now_ms + VX_REATTACH_FORGET_MS - 1);
	}
	heal_disk_set_healthy(&disk, now_ms + VX_REATTACH_FORGET_MS);
	ck_assert_uint_eq(heal_backoff_ms(&disk), 0);
}
END_TEST

START_TEST(a_break_restarts_the_wait)
{
	struct heal_disk disk = { .reattaches = 1 };

	heal_disk_observe(&disk, REACH_ALL, 1000);
	heal_disk_observe(&disk, REACH_SOME, 9000);
	ck_assert(!heal_may_reattach(&disk, 99000));
	heal_disk_observe(&disk, REACH_ALL, 10000);
	ck_assert(!heal_may_reattach(&disk, 19999));
	ck_assert(heal_may_reattach(&disk, 20000));
}
END_TEST

START_TEST(only_a_disk_that_stays_dead_for_all_is_relocated)
{
	struct heal_disk disk = { 0 };

	heal_disk_observe(&disk, REACH_SOME, 1000);
	ck_assert(!heal_may_relocate(&disk, 99000, 5000));
	heal_disk_observe(&disk, REACH_NONE, 2000);
	heal_disk_observe(&disk, REACH_UNKNOWN, 3000);
	heal_disk_observe(&disk, REACH_NONE, 4000);
	ck_assert(!heal_may_relocate(&disk, 6999, 5000));
	ck_assert(heal_may_relocate(&disk, 7000, 5000));
	heal_disk_observe(&disk, REACH_SOME, 8000);
	heal_disk_observe(&disk, REACH_NONE, 9000);
	ck_assert(!heal_may_relocate(&disk, 13999, 5000));
}
END_TEST

/* The heartbeat of second n has the count n. */
static void beat_seconds(struct heartbeat_history *history, uint64_t first, uint64_t last)
{
	for (uint64_t n = first; n <= last; n++) {
		ck_assert(!history_add(history, (struct heartbeat){ SERIES, n }, n * 1000,
				       n * 1000 + 5, 50));
	}
}

static uint64_t proof_count(const struct heartbeat_history *history, uint64_t attach,
			    uint64_t covered_ms, uint64_t lost_ms)
{
	const Vx__Plex plex = { .rid = 9, .attach = attach };
	const struct plex_evidence evidence = { covered_ms, lost_ms };

	return proof_choose(history, &plex, &evidence).count;
}

START_TEST(the_proof_is_younger_than_every_forgotten_write)
{
	struct heartbeat_history history = { 0 };

	ck_assert_uint_eq(proof_count(&history, 0, 0, 10500), 0);
	beat_seconds(&history, 1, 10);
	ck_assert_uint_eq(proof_count(&history, 0, 9999, 10500), 10);
	ck_assert_uint_eq(proof_count(&history, 0, 10000, 10500), 0);
}
END_TEST

START_TEST(heartbeats_after_a_break_prove_nothing_about_it)
{
	struct heartbeat_history history = { 0 };

	beat_seconds(&history, 1, 10);
	history.interrupted = true;
	beat_seconds(&history, 12, 14);
	ck_assert_uint_eq(proof_count(&history, 0, 10200, 10500), 0);
	ck_assert_uint_eq(proof_count(&history, 0, 6000, 10500), 10);
	ck_assert_uint_eq(proof_count(&history, 0, 10200, 14500), 14);
	beat_seconds(&history, 18, 20); /* A pause is a break too. */
	ck_assert_uint_eq(proof_count(&history, 0, 14200, 14500), 0);
}
END_TEST

START_TEST(a_disk_that_was_set_back_proves_nothing_for_older_plexes)
{
	struct heartbeat_history history = { 0 };

	beat_seconds(&history, 1, 10);
	ck_assert(history_add(&history, (struct heartbeat){ SERIES + 1, 1 }, 11000, 11005, 50));
	ck_assert_uint_eq(proof_count(&history, 49, 6000, 11500), 0);
	ck_assert_uint_eq(proof_count(&history, 50, 6000, 11500), 1);
}
END_TEST

START_TEST(the_evidence_is_the_worst_of_all_nodes)
{
	Vx__PlexLoss loss[2] = { { .plex_rid = 9, .age_ms = 900 },
				 { .plex_rid = 9, .age_ms = 100 } };
	Vx__PlexLoss *losses[2] = { &loss[0], &loss[1] };
	Vx__VolInfo vol[2], *vols[2] = { &vol[0], &vol[1] };
	Vx__IodReport report[2];
	Vx__NodeReport node[2], *nodes[2] = { &node[0], &node[1] };
	const Vx__Reply reply = { .node = nodes, .n_node = 2 };
	const Vx__Plex plex = { .rid = 9, .vol_rid = 8, .since = 30 };
	struct plex_evidence evidence;

	for (size_t i = 0; i < 2; i++) {
		vol[i] = (Vx__VolInfo){
			.rid = 8, .dgid = "id", .since = 30, .loss = &losses[i], .n_loss = 1
		};
		report[i] = (Vx__IodReport){ .vol = &vols[i], .n_vol = 1 };
		node[i] = (Vx__NodeReport){ .io = &report[i] };
	}
	vol[0].covered_ms = 9000;
	vol[1].covered_ms = 4000;
	ck_assert(evidence_collect(&reply, "id", &plex, 20000, 20300, &evidence));
	ck_assert_uint_eq(evidence.covered_ms, 20300 - 4000 + 6);
	ck_assert_uint_eq(evidence.lost_ms, 20000 - 900 - 2);
	vol[1].since = 0;
	ck_assert(!evidence_collect(&reply, "id", &plex, 20000, 20300, &evidence));
	node[1].io = NULL;
	ck_assert(!evidence_collect(&reply, "id", &plex, 20000, 20300, &evidence));
}
END_TEST

START_TEST(a_heartbeat_needs_two_consecutive_blocks_of_its_disk)
{
	static uint8_t blocks[2 * VX_BLOCK], later[2 * VX_BLOCK];

	ck_assert_uint_eq(heartbeat_decode(blocks, "id").series, 0);
	for (uint64_t count = 1; count <= 4; count++) {
		heartbeat_encode((struct heartbeat){ SERIES, count }, NULL, "id", blocks);
		ck_assert_uint_eq(heartbeat_decode(blocks, "id").series, SERIES);
		ck_assert_uint_eq(heartbeat_decode(blocks, "id").count, count);
	}
	ck_assert_mem_eq(blocks, "vxhaBEAT", 8);
	ck_assert_uint_eq(blocks[24], 4);
	ck_assert_uint_eq(blocks[96], SERIES);
	ck_assert_uint_eq(heartbeat_decode(blocks, "other").series, 0);
	/* The disk is set back between the read and the write of heartbeat 9. */
	heartbeat_encode((struct heartbeat){ SERIES, 9 }, NULL, "id", later);
	memcpy(blocks + VX_BLOCK, later + VX_BLOCK, VX_BLOCK);
	ck_assert_uint_eq(heartbeat_decode(blocks, "id").series, 0);
	later[200] ^= 1;
	ck_assert_uint_eq(heartbeat_decode(later, "id").series, 0);
}
END_TEST

/* T33: the offsets are those of DISK-FORMAT.md. */
START_TEST(a_heartbeat_lists_those_of_other_disks)
{
	static uint8_t blocks[2 * VX_BLOCK];
	struct heartbeat_peers written = { .epoch = 7, .count = HEARTBEAT_PEERS_MAX }, read;

	for (size_t i = 0; i < written.count; i++) {
		written.peer[i].dm_rid = 10 + i;
		written.peer[i].beat = (struct heartbeat){ 50 + i, 100 + i };
	}
	heartbeat_encode((struct heartbeat){ SERIES, 4 }, &written, "id", blocks);
	ck_assert_uint_eq(heartbeat_decode(blocks, "id").count, 4);
	heartbeat_decode_peers(blocks, "id", &read);
	ck_assert_mem_eq(&read, &written, sizeof(read));
	ck_assert_uint_eq(blocks[104], 7);
	ck_assert_uint_eq(blocks[112], HEARTBEAT_PEERS_MAX);
	ck_assert_uint_eq(blocks[120], 10);
	ck_assert_uint_eq(blocks[128], 50);
	ck_assert_uint_eq(blocks[136], 100);
	blocks[VX_BLOCK + 200] ^= 1; /* A disk without a heartbeat has no list either. */
	heartbeat_decode_peers(blocks, "id", &read);
	ck_assert_uint_eq(read.count, 0);
}
END_TEST

START_TEST(a_disk_that_was_set_back_never_catches_up)
{
	const struct heartbeat known = { SERIES, 10 };

	ck_assert_uint_eq(heartbeat_next((struct heartbeat){ SERIES, 11 }, known, 5).count, 12);
	ck_assert_uint_eq(heartbeat_next(known, known, 5).series, SERIES);
	ck_assert_uint_ne(heartbeat_next(known, (struct heartbeat){ 0 }, 5).series, SERIES);

	const struct heartbeat set_back = { SERIES, 9 }, next = heartbeat_next(set_back, known, 5);

	ck_assert(!heartbeat_reaches(next, known));
	ck_assert(heartbeat_is_behind(set_back, next) && heartbeat_is_behind(known, next));
	ck_assert(!heartbeat_is_behind(next, known));
	ck_assert(!heartbeat_is_behind(set_back, (struct heartbeat){ ~(uint64_t)SERIES, 99 }));
	ck_assert(!heartbeat_reaches((struct heartbeat){ 5, 99 }, known));
}
END_TEST
