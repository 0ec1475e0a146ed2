// SPDX-License-Identifier: GPL-2.0-or-later
/* The request pool at its real size: shares (V74), time-outs (V75) and released memory (V76). */
#include <sys/mman.h>

#include "tests/unit/lib/suite.h"
#include "tests/unit/volio/volio_vios.h"
#include "volio/os/pages.h"

#define VOLUMES 40

static struct io_request *taken[VOLUMES][VX_VOLUME_REQUESTS];
static uint32_t taken_count[VOLUMES];

/* The volume takes all the requests that it can get. Returns how many it has. */
static uint32_t take_all(size_t volume)
{
	struct io_request *request;

	while ((request = io_request_get(vio[volume])) != NULL) {
		ck_assert_uint_lt(taken_count[volume], VX_VOLUME_REQUESTS);
		taken[volume][taken_count[volume]++] = request;
	}
	return taken_count[volume];
}

static void put_one(size_t volume)
{
	io_request_put(taken[volume][--taken_count[volume]]);
}

static void put_all(void)
{
	for (size_t i = 0; i < vios; i++) {
		while (taken_count[i] > 0) {
			put_one(i);
		}
	}
}

static void pool_ticks(uint32_t count)
{
	while (count-- > 0) {
		pool_tick(hand.lane.pool);
		for (size_t i = 0; i < vios; i++) {
			vio_tick(vio[i]);
		}
	}
}

static void pool_open(void)
{
	world_open();
	while (vios < VOLUMES) {
		volume_new(conf);
	}
}

static void pool_close(void)
{
	put_all();
	world_close();
}

TEST_CASE("pool", .setup = pool_open, .teardown = pool_close);

START_TEST(a_volume_has_its_reserve_when_the_pool_is_empty)
{
	ck_assert_uint_eq(take_all(0), VX_VOLUME_REQUESTS);
	for (size_t i = 1; i < vios; i++) {
		ck_assert_uint_ge(take_all(i), VX_VOLUME_RESERVE);
	}
	ck_assert_uint_eq(pool_available(hand.lane.pool), 0);
	ck_assert_uint_eq(taken_count[vios - 1], VX_VOLUME_RESERVE);
}
END_TEST

START_TEST(busy_volumes_end_up_with_equal_shares)
{
	for (int round = 0; round < 2 * VX_VOLUME_REQUESTS; round++) {
		for (size_t i = 0; i < vios; i++) {
			(void)take_all(i);
			put_one(i);
		}
	}
	for (size_t i = 0; i < vios; i++) {
		ck_assert_uint_gt(taken_count[i], 3 * VX_VOLUME_RESERVE);
		ck_assert_uint_le(taken_count[i], taken_count[vios - 1] + 2);
	}
}
END_TEST

START_TEST(suspended_volumes_leave_a_third_of_the_pool)
{
	for (size_t i = 1; i < vios; i++) {
		vio[i]->hold = VIO_HOLD_TXN;
		(void)take_all(i);
	}
	ck_assert_uint_ge(take_all(0), POOL_REQUESTS / 6);
}
END_TEST

/* The first thread has claimed all it may, and stays busy. */
START_TEST(a_second_thread_gets_its_share_of_the_chunks)
{
	struct pool *pool[2] = { hand.lane.pool };
	struct io_request *request[POOL_REQUESTS];
	uint32_t count[2] = { 0 };

	ck_assert_int_eq(pool_create(&hand.iod.budget, NULL, &pool[1]), 0);
	for (int turn = 0; turn < 40; turn++) {
		int thread = turn % 2;

		for (count[thread] = 0;
		     (request[count[thread]] = pool_take(pool[thread], false));) {
			count[thread]++;
		}
		for (uint32_t i = 0; i < count[thread]; i++) {
			pool_give(pool[thread], request[i]);
		}
		pool_tick(pool[thread]);
		ck_assert_uint_le(hand.iod.budget.claimed, VX_POOL_CHUNKS);
	}
	ck_assert_uint_ge(count[0], POOL_REQUESTS / 3);
	ck_assert_uint_ge(count[1], POOL_REQUESTS / 3);
	pool_destroy(pool[1]);
}
END_TEST

START_TEST(a_timed_out_buffer_stays_with_its_volume)
{
	struct io_request *request = io_request_borrow(vio[0]);
	struct io_buffer *buffer = io_buffer_give_up(request);

	buffer->memory[0] = 1;
	io_request_put(request);
	pool_ticks(3 * VX_POOL_IDLE_TICKS);
	ck_assert_uint_eq(buffer->memory[0], 1);
	for (uint32_t count = take_all(1); count > 0; count--) {
		ck_assert_ptr_ne(taken[1][count - 1], request);
	}
	ck_assert_ptr_eq(io_request_borrow(vio[0]), request);
	ck_assert_ptr_ne(request->buffer, buffer->memory);
	io_request_put(request);
	io_buffer_regain(request, buffer);
	ck_assert_uint_eq(vio[0]->borrowed, 0);
}
END_TEST

static bool is_resident(void *page)
{
	unsigned char state;

	ck_assert_int_eq(mincore(page, 1, &state), 0);
	return (state & 1) != 0;
}

START_TEST(idle_buffers_go_back_to_the_kernel)
{
	struct io_request *in_use[] = { io_request_get(vio[1]), io_request_borrow(vio[1]) };
	uint8_t *reserved, *pooled;

	(void)take_all(0);
	reserved = taken[0][0]->buffer;
	pooled = taken[0][4 * VX_CHUNK_REQUESTS + VX_VOLUME_RESERVE - 1]->buffer;
	*reserved = *pooled = *in_use[0]->buffer = *in_use[1]->buffer = 1;
	put_all();
	pool_ticks(VX_POOL_IDLE_TICKS - 1);
	ck_assert(is_resident(reserved) && is_resident(pooled));
	pool_ticks(VX_POOL_IDLE_TICKS);
	ck_assert(!is_resident(reserved) && !is_resident(pooled));
	ck_assert_uint_eq(hand.iod.budget.claimed, 1);
	for (size_t i = 0; i < VX_COUNT_OF(in_use); i++) {
		ck_assert_uint_eq(*in_use[i]->buffer, 1);
		io_request_put(in_use[i]);
	}
	pool_ticks(1);
	ck_assert_uint_eq(hand.iod.budget.claimed, 0);
}
END_TEST

/* vxiod locks all of its memory. */
START_TEST(locked_pages_are_released_too)
{
	uint8_t *memory = pages_map(VX_IO_BYTES);

	ck_assert_int_eq(mlock2(memory, VX_IO_BYTES, MLOCK_ONFAULT), 0);
	memset(memory, 1, VX_IO_BYTES);
	pages_release(memory + 1, VX_IO_BYTES - 1);
	ck_assert(!is_resident(memory + VX_IO_BYTES / 2));
	ck_assert_uint_eq(memory[0], 1);
	pages_unmap(memory, VX_IO_BYTES);
}
END_TEST

/* Each write spans 64 stripe units, and no disk answers. */
START_TEST(long_requests_that_hang_leave_child_ios_to_others)
{
	struct layout_column columns[2][2];
	const struct layout concatenated[2] = { conf->plex[0].layout, conf->plex[1].layout };

	for (size_t i = 0; i < 2; i++) {
		struct layout *layout = &conf->plex[i].layout;

		columns[i][0] = columns[i][1] = layout->column[0];
		*layout = (struct layout){ columns[i], 2, BYTES, layout->length };
	}
	for (uint64_t i = 0; i < 64; i++) {
		ck_assert(submit(vio[0], IO_WRITE, i * VX_IO_BYTES, VX_IO_BYTES, false));
	}
	ck_assert_uint_ge(hand.lane.legs_free, VX_LANE_LEGS / 4);
	hand_end_disk(-1, 0);
	ck_assert_uint_eq(ended, 64);
	conf->plex[0].layout = concatenated[0];
	conf->plex[1].layout = concatenated[1];
}
END_TEST

static void on_ready(struct vio_waiter *)
{
	(void)take_all(vios - 1);
}

START_TEST(a_waiter_gets_what_other_volumes_have_returned)
{
	struct vio_waiter waiter = { .ready = on_ready };

	for (size_t i = 0; i < vios; i++) {
		(void)take_all(i);
	}
	vio_wait(vio[vios - 1], &waiter);
	while (taken_count[0] > 0) {
		put_one(0);
	}
	pool_ticks(1);
	ck_assert_uint_gt(taken_count[vios - 1], VX_VOLUME_RESERVE);
}
END_TEST
