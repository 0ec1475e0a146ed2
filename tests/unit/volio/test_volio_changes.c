// SPDX-License-Identifier: GPL-2.0-or-later
/* FastResync in a lane: what its log writes have (V38), and who goes on with a slot (V39). */
#include "tests/unit/lib/suite.h"
#include "volio/drl/drl_format.h"
#include "tests/unit/volio/volio_vios.h"

#define SINCE 77

/* The log write under way says what was written since SINCE; ends it. */
static uint64_t log_write_end(void)
{
	struct drl_block_id id = { .group_hash = drl_group_hash(conf->dgid),
				   .volume_rid = conf->rid,
				   .region_len = HAND_REGION / VX_SECTOR,
				   .regions = REGIONS,
				   .kind = DRL_KIND_ACTIVE };
	uint64_t sequence, map = 0;
	struct changes changes;

	changes_init(&changes, REGIONS);
	changes.since = SINCE;
	ck_assert_uint_eq(hand.ops, 2);
	ck_assert_uint_eq(hand.op[0].offset, conf->length + drl_block_offset(&id));
	ck_assert_int_eq(drl_block_decode(hand.op[0].data, &id, &sequence, NULL), 0);
	drl_block_changes(hand.op[0].data, &id, &changes);
	changes_put(&changes, &map);
	changes_free(&changes);
	hand_end(0, 0);
	hand_end(0, 0);
	hand_turn();
	return map;
}

static struct volconf *conf_since(uint64_t since)
{
	struct volconf *other = hand_conf(2, 0, 2, REGIONS);

	other->since = since;
	return other;
}

/* The volume gets a log, in which the slot has had region 7. */
static void log_open(uint64_t since)
{
	struct vio_maps maps = { .recover = bits_new(REGIONS) };
	struct changes changes;
	bool done;

	hold(vio[0], VIO_HOLD_MAPS);
	apply(vio[0], conf_since(since), true);
	changes_init(&changes, REGIONS);
	changes.since = since;
	changes_add(&changes, 7);
	ck_assert_int_eq(vio_log_create(conf, &(struct vio_log_start){ .changes = &changes }, &maps.log), 0);
	changes_free(&changes);
	run(vio[0], &maps.call, vio_run_maps, 0, &done);
	release(vio[0], VIO_HOLD_MAPS);
}

static void write_region(uint32_t region)
{
	ck_assert(submit(vio[0], IO_WRITE, region * HAND_REGION, BYTES, false));
	hand_turn();
}

TEST_CASE("changes", .setup = world_open, .teardown = world_close);

/* V39: another node had it before. */
START_TEST(who_gets_a_slot_goes_on_with_its_changes)
{
	log_open(SINCE);
	write_region(3);
	ck_assert_uint_eq(log_write_end(), 1u << 3 | 1u << 7);
}
END_TEST

/* V38: a plex is detached; what is marked then counts, also when the mark is taken back. */
START_TEST(a_generation_begins_with_what_is_marked)
{
	log_open(0);
	write_region(3);
	ck_assert_uint_eq(log_write_end(), 1u << 3);
	hand_end_disk(-1, 0);
	hold(vio[0], VIO_HOLD_CONF);
	apply(vio[0], conf_since(SINCE), false);
	release(vio[0], VIO_HOLD_CONF);
	ck_assert_uint_eq(hand.ops, 0); /* nothing is written for that */
	write_region(5);
	ck_assert_uint_eq(log_write_end(), 1u << 3 | 1u << 5);
	hand_end_disk(-1, 0);
	ticks((VX_DRL_AGE_TICKS + 1) * VX_DRL_TICK_MS);
	ck_assert_int_eq(hand.op[0].kind, HAND_FLUSH);
	hand_end(0, 0);
	hand_end(0, 0);
	hand_turn();
	ck_assert_uint_eq(log_write_end(), 1u << 3 | 1u << 5);
	ck_assert_uint_eq(atomic_load(&vio[0]->shown_dirty), 0);
}
END_TEST

/* Nothing can differ: nobody is told, and the mark is taken back as any other. */
START_TEST(one_plex_does_not_differ_from_itself)
{
	struct volconf *alone = conf_since(SINCE);

	log_open(SINCE);
	hold(vio[0], VIO_HOLD_CONF);
	alone->plexes = alone->written = 1;
	apply(vio[0], alone, false);
	release(vio[0], VIO_HOLD_CONF);
	write_region(3);
	ck_assert_uint_eq(log_write_end(), 1u << 3 | 1u << 7);
	hand_end_disk(0, -EIO);
	ck_assert(ended == 1 && failed == 1);
	ck_assert_uint_eq(stuck_told, 0);
	alone->written = 2; /* to be freed */
}
END_TEST
