// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Plexes are compared while the volume is used (V44): what differs is found, all of it and nothing else; in windows in which no
 * node writes; what is to be copied comes first; with fix all is equal at the end.
 */
#include "tests/unit/lib/suite.h"

#include <check.h>
#include <errno.h>
#include <string.h>

#include "base/proto.h"
#include "base/bits.h"
#include "volio/resync/places.h"
#include "volio/control/report.h"
#include "volio/resync/sync.h"
#include "volio/resync/verify.h"
#include "tests/unit/volio/volio_world.h"

#define REGIONS 24
#define PLEXES 3
#define BLOCKS (REGIONS * HAND_REGION / VX_BLOCK)
#define NUMBER 77

static uint32_t content[PLEXES][BLOCKS]; /* the last word of each block; the others are 0 */

static void on_data(int disk, uint64_t offset, void *data, uint32_t length, bool write)
{
	uint32_t *word = data;

	if (!write) {
		memset(data, 0, length);
	}
	for (uint32_t at = VX_BLOCK; at <= length; at += VX_BLOCK) {
		uint32_t *block = &content[disk][(offset + at) / VX_BLOCK - 1];

		if (write) {
			*block = word[at / sizeof(*word) - 1];
		} else {
			word[at / sizeof(*word) - 1] = *block;
		}
	}
}

static void open_volume(bool full)
{
	memset(content, 0, sizeof(content));
	hand.data = on_data;
	world_open(hand_conf(PLEXES, 0, 0, REGIONS), full);
}

static void want(uint64_t number, bool fix, bool paused)
{
	Vx__Vol vol = VX__VOL__INIT;

	vol.kstate = VX__KSTATE__KS_ENABLED;
	vol.state = VX__VOL_STATE__VOL_ACTIVE;
	vol.verify = number;
	vol.verify_fix = fix;
	vol.sync_paused = paused;
	world.volume->conf->pace = pace_of(NULL, &vol);
	sync_start_owned(&hand.iod);
	hand_turn();
}

static void run(void)
{
	for (int i = 0; i < 2000 && (world.volume->verify != NULL || world.volume->sync != NULL); i++) {
		hand_end_disk(-1, 0);
		world_loop();
	}
	ck_assert_ptr_null(world.volume->verify);
	ck_assert_ptr_null(world.volume->sync);
	ck_assert(world.volume->window == WINDOW_CLOSED);
}

/* To be freed. NULL: there is none. */
static Vx__Verified *result(uint64_t number)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__IodReport *report;
	Vx__Verified *verified = NULL;

	query.verified = number;
	report = report_make(&hand.iod, &query);
	ck_assert_uint_le(report->n_finished, 1);
	if (report->n_finished == 1) {
		ck_assert_str_eq(report->finished[0]->type, "VERIFY");
		verified = proto_clone(report->finished[0]->verified);
	}
	vx__iod_report__free_unpacked(report, NULL);
	return verified;
}

/* So many, all of them as they are. */
static void check_places(uint64_t number, uint64_t places, const uint32_t (*place)[3])
{
	Vx__Verified *verified = result(number);

	ck_assert_ptr_nonnull(verified);
	ck_assert_uint_eq(world.verified, number);
	ck_assert_uint_eq(verified->places, places);
	ck_assert_uint_eq(verified->n_plex, PLEXES);
	for (uint64_t i = 0; i < places; i++) {
		ck_assert_uint_eq(verified->place[i]->offset, place[i][0] * (VX_BLOCK / VX_SECTOR));
		ck_assert_uint_eq(verified->place[i]->len, place[i][1] * (VX_BLOCK / VX_SECTOR));
		ck_assert_uint_eq(verified->place[i]->plexes, place[i][2]);
	}
	vx__verified__free_unpacked(verified, NULL);
}

static const uint32_t some[][3] = { { 0, 1, 2 }, { 31, 2, 4 }, { 1023, 2, 6 }, { BLOCKS - 1, 1, 4 } };

static void spoil(void)
{
	content[1][0] = 1;
	content[2][31] = content[2][32] = 2;	   /* over the border of a piece */
	content[1][1023] = content[1][1024] = 3; /* ... of a window */
	content[2][1023] = content[2][1024] = 4;
	content[2][BLOCKS - 1] = 5;
}

TEST_CASE("all", .setup = hand_open, .teardown = hand_close);

START_TEST(all_is_found)
{
	open_volume(false);
	want(NUMBER, false, false);
	run();
	check_places(NUMBER, 0, NULL);
	want(NUMBER, false, false); /* the record still says so: not again, but vxconfigd is told */
	ck_assert_ptr_null(world.volume->verify);
	ck_assert_uint_eq(world.synced, 0);
	spoil();
	want(NUMBER + 1, false, false);
	run();
	check_places(NUMBER + 1, VX_COUNT_OF(some), some);
	ck_assert_uint_eq(content[1][0], 1);
	ck_assert_uint_eq(bits_count(world.volume->map, REGIONS), 0);
	world_close();
}
END_TEST

START_TEST(all_is_made_equal)
{
	open_volume(false);
	spoil();
	content[2][1023] = content[2][1024] = content[1][1023]; /* Each block has a majority. */
	want(NUMBER, true, false);
	for (int i = 0; i < 2000 && world.verified == 0; i++) {
		hand_end_disk(-1, 0);
		world_loop();
	}
	ck_assert_uint_eq(bits_count(world.volume->map, REGIONS), 4); /* who has the result has that */
	run();
	check_places(NUMBER, VX_COUNT_OF(some), some);
	ck_assert_mem_eq(content[0], content[1], sizeof(content[0]));
	ck_assert_mem_eq(content[0], content[2], sizeof(content[0]));
	ck_assert_uint_eq(content[1][0], 0);
	world_close();
}
END_TEST

/* V174, V253. The blocks lie at both ends of a piece, beside one without a majority and one that the source wins. */
START_LOOP_TEST(the_majority_wins, 0, 2)
{
	static const uint32_t block[][1 + PLEXES + 1] = { /* its number, each plex, and the winner, or 3 for none */
		{ 0, 9, 1, 1, 1 }, { 1, 9, 2, 2, 2 }, { 2, 3, 4, 5, 3 }, { 3, 6, 6, 9, 6 }, { 31, 9, 7, 7, 7 }, { 32, 9, 8, 8, 8 },
		{ BLOCKS - 1, 9, 0, 0, 0 },
	};
	const bool fix = _i != 0;

	open_volume(false);
	for (size_t i = 0; i < VX_COUNT_OF(block); i++) {
		for (int plex = 0; plex < PLEXES; plex++) {
			content[plex][block[i][0]] = block[i][1 + plex];
		}
	}
	want(NUMBER, fix, false);
	run();
	for (size_t i = 0; i < VX_COUNT_OF(block); i++) {
		for (int plex = 0; plex < PLEXES; plex++) {
			ck_assert_uint_eq(content[plex][block[i][0]], block[i][1 + (fix && block[i][1 + PLEXES] != 3 ? PLEXES : plex)]);
		}
	}
	world_close();
}
END_TEST

static void on_data_but_source(int disk, uint64_t offset, void *data, uint32_t length, bool write)
{
	if (!write || disk != 0) {
		on_data(disk, offset, data, length, write);
	}
}

/* The recovery would copy the damaged source over the others, so it must not begin. */
START_TEST(a_source_that_cannot_be_repaired_is_not_copied)
{
	open_volume(false);
	content[1][0] = content[2][0] = 1;
	hand.data = on_data_but_source;
	want(NUMBER, true, false);
	for (int i = 0; i < 5000; i++) {
		if (hand.ops > 0) {
			hand_end(0, hand.op[0].kind == HAND_WRITE && hand.op[0].disk == 0 ? -EIO : 0);
			hand_turn();
		} else {
			world_loop();
		}
	}
	ck_assert_uint_eq(content[1][0], 1);
	ck_assert_uint_eq(content[2][0], 1);
	ck_assert_uint_eq(world.verified, 0);
	hand_end_disk(-1, 0);
	world_close();
}
END_TEST

static void on_done(struct io_request *request, int error)
{
	(void)error;
	io_request_put(request);
}

static void write_block(uint64_t block, int error)
{
	struct io_request *request = io_request_get(world.volume->vio);

	request->kind = IO_WRITE;
	request->offset = block * VX_BLOCK;
	request->length = VX_BLOCK;
	request->data = request->buffer;
	request->done = on_done;
	memset(request->buffer, 9, VX_BLOCK);
	io_submit(request);
	hand_end_disk(0, error);
	hand_end_disk(1, error);
}

/* A write ends in parts while they are compared: that is made equal first, then all is compared from the start. */
START_TEST(what_is_to_be_copied_comes_first)
{
	open_volume(false);
	content[2][5] = 1;
	want(NUMBER, false, false);
	ck_assert_ptr_nonnull(world.volume->verify);
	hand_end_disk(-1, 0);
	world_loop();
	write_block(BLOCKS - 1, -EIO);
	hand_end_disk(2, -EIO);
	ck_assert_uint_gt(bits_count(world.volume->map, REGIONS), 0);
	for (int i = 0; i < 1000 && world.volume->sync == NULL; i++) {
		hand_end_disk(-1, 0);
		world_loop();
	}
	ck_assert_ptr_nonnull(world.volume->sync);
	ck_assert_ptr_null(world.volume->verify);
	ck_assert_uint_eq(world.verified, 0);
	run();
	check_places(NUMBER, 1, (const uint32_t[][3]){ { 5, 1, 4 } });
	world_close();
}
END_TEST

/* All of it is copied, but the plex is active only with the transaction that follows. */
START_TEST(an_attach_ends_with_its_transaction)
{
	open_volume(false);
	world_hold();
	world_apply(hand_conf(PLEXES - 1, 1, 0, REGIONS), NULL);
	hand_turn();
	world_release();
	want(NUMBER, false, false);
	ck_assert_ptr_nonnull(world.volume->sync);
	run();
	ck_assert_uint_gt(world.synced, 0);
	ck_assert_uint_eq(world.verified, 0);
	world_hold();
	world_apply(hand_conf(PLEXES, 0, 0, REGIONS), NULL);
	hand_turn();
	world_release();
	want(NUMBER, false, false);
	ck_assert_ptr_nonnull(world.volume->verify);
	run();
	check_places(NUMBER, 0, NULL);
	world_close();
}
END_TEST

START_TEST(what_cannot_be_read_differs)
{
	open_volume(false);
	want(NUMBER, false, false);
	while (world.volume->verify != NULL) {
		hand_turn();
		if (hand.ops > 0) {
			hand_end(0, hand.op[0].disk == 2 && hand.op[0].offset == 0 ? -EIO : 0);
		} else {
			world_loop();
		}
	}
	check_places(NUMBER, 1, (const uint32_t[][3]){ { 0, VX_IO_BYTES / 2 / VX_BLOCK, 4 } });
	world_close();
}
END_TEST

START_TEST(it_is_paused_and_given_up)
{
	open_volume(false);
	want(NUMBER, false, true);
	ck_assert_ptr_nonnull(world.volume->verify);
	ck_assert_uint_eq(hand.ops, 0);
	ck_assert(world.volume->window == WINDOW_CLOSED);
	want(NUMBER, false, false);
	ck_assert_uint_gt(hand.ops, 0);
	ck_assert(world.volume->window != WINDOW_CLOSED);
	want(0, false, false);
	run();
	ck_assert_ptr_null(result(NUMBER));
	ck_assert_uint_eq(world.verified, 0);
	world_close();
}
END_TEST

/* A hold ends a comparison early; other plexes begin it anew. */
START_TEST(a_change_of_the_volume)
{
	open_volume(false);
	content[1][0] = 1;
	want(NUMBER, false, false);
	hand_end_disk(-1, 0);
	ck_assert_ptr_nonnull(world.volume->verify);
	world_hold();
	hand_end_disk(-1, 0);
	ck_assert_uint_eq(hand.ops, 0);
	world_apply(hand_conf(PLEXES, 0, 0, REGIONS), NULL);
	hand_turn();
	ck_assert(world.gone);
	ck_assert_ptr_null(world.volume->verify);
	world_release();
	want(NUMBER, false, false);
	world_hold();
	hand_end_disk(-1, 0);
	world_release();
	run();
	check_places(NUMBER, 1, (const uint32_t[][3]){ { 0, 1, 2 } });
	world_close();
}
END_TEST

/* ---- among several nodes ---- */

static void hear(uint32_t from, const Vx__IodMsg *msg)
{
	size_t size;
	uint8_t *data = proto_pack(msg, &size);

	sync_receive(&hand.iod, from, data, size);
	free(data);
	hand_turn();
}

static void hear_ack(uint32_t from)
{
	Vx__WindowAck ack = VX__WINDOW_ACK__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	ack.dgid = world.group.dgid;
	ack.vol_rid = world.volume->conf->rid;
	ack.serial = world.volume->sync_serial;
	msg.body_case = VX__IOD_MSG__BODY_ACK;
	msg.ack = &ack;
	hear(from, &msg);
}

START_TEST(nobody_writes_where_it_is_compared)
{
	Vx__Member member[2], *members[] = { &member[0], &member[1] };
	Vx__View view = VX__VIEW__INIT;

	open_volume(false);
	for (uint32_t i = 0; i < 2; i++) {
		vx__member__init(&member[i]);
		member[i].nodeid = member[i].nid = SELF + i;
	}
	view.member = members;
	view.n_member = 2;
	view.self = SELF;
	view.master = SELF;
	world.volume->conf->minor = 0;
	world.cluster->view = &view;
	world.cluster->live = world.cluster->gate_open = true;
	world.group.shared = true;
	want(NUMBER, false, false);
	ck_assert_ptr_nonnull(world.volume->verify);
	ck_assert_uint_eq(hand.ops, 0);
	hear_ack(SELF);
	ck_assert_uint_eq(hand.ops, 0);
	hear_ack(OTHER);
	ck_assert_uint_gt(hand.ops, 0);
	world.cluster->view = NULL;
	world.group.shared = false;
	world_close();
}
END_TEST

/* ---- pure ---- */

TEST_CASE("pure");

START_TEST(places_are_runs)
{
	struct places *places = calloc(1, sizeof(*places));
	uint32_t differs[4] = { 1, 1, 2, 0 }, every[2] = { 1, 0 };

	places_add(places, 0, 4 * VX_BLOCK, differs);
	ck_assert_uint_eq(places->count, 2);
	ck_assert_uint_eq(places->place[0].length, 2 * VX_BLOCK);
	places_add(places, 4 * VX_BLOCK, 100, every); /* a short end */
	ck_assert_uint_eq(places->count, 3);
	ck_assert_uint_eq(places->place[2].length, 100);
	ck_assert_uint_eq(places->bytes, 3 * VX_BLOCK + 100);
	for (uint64_t i = 0; i < 2 * VX_PLACES_MAX; i++) {
		places_add(places, (100 + 2 * i) * VX_BLOCK, 2 * VX_BLOCK, every);
	}
	ck_assert_uint_eq(places->count, 3 + 2 * VX_PLACES_MAX);
	ck_assert_uint_eq(places->place[VX_PLACES_MAX - 1].length, VX_BLOCK);
	free(places);
}
END_TEST
