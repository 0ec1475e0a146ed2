// SPDX-License-Identifier: GPL-2.0-or-later
/* The pool of requests that volumes borrow beyond their reserve. */
#include "volio/engine/pool.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "volio/engine/vio.h"
#include "volio/os/pages.h"

#define CHUNK_BYTES ((size_t)VX_CHUNK_REQUESTS * IO_BUFFER_BYTES)
#define POOL_HALF_BYTES (VX_POOL_CHUNKS * CHUNK_BYTES) /* first buffers, then second ones (V54) */

/* A thread claims a chunk only while it has fewer than this many for each unclaimed one. */
#define POOL_CLAIM_RATIO 4
/* The kernel's work for one tick is bounded, because the thread serves no I/O meanwhile. */
#define POOL_TICK_REGISTRATIONS 2 /* chunks */
#define POOL_TICK_RELEASES 128	  /* requests */

static_assert(VX_POOL_CHUNKS <= 32, "a set of chunks fits 32 bits");

struct chunk {
	struct io_request_list free;
	uint32_t lent;
	uint32_t idle_ticks;
	bool busy; /* a busy volume has borrowed from it since the last tick */
	bool registered;
};

struct pool {
	struct pool_budget *budget;
	struct ring *ring;
	uint8_t *memory;
	struct io_request *request;
	/* Bit sets of chunks. */
	uint32_t claimed;
	uint32_t surplus; /* claimed, but above this thread's share: they lend nothing more */
	uint32_t lending; /* claimed, no surplus, and with a free request */
	uint32_t claimed_count;
	uint32_t free_count; /* requests in the lending chunks */
	uint32_t releases_left;
	struct chunk chunk[VX_POOL_CHUNKS];
};

int pool_create(struct pool_budget *budget, struct ring *ring, struct pool **out_pool)
{
	struct pool *pool = record_alloc(1, sizeof(*pool));

	pool->budget = budget;
	pool->ring = ring;
	pool->memory = pages_map(2 * POOL_HALF_BYTES);
	pool->request = calloc((size_t)POOL_REQUESTS, sizeof(*pool->request));
	if (pool->memory == NULL || pool->request == NULL) {
		pool_destroy(pool);
		return -ENOMEM;
	}
	*out_pool = pool;
	return 0;
}

void pool_destroy(struct pool *pool)
{
	if (pool == NULL) {
		return;
	}
	pool->budget->claimed -= pool->claimed_count;
	pages_unmap(pool->memory, 2 * POOL_HALF_BYTES);
	free(pool->request);
	free(pool);
}

/* ---- lending ---- */

static uint32_t pool_budget_used(const struct pool *pool)
{
	return atomic_load_explicit(&pool->budget->claimed, memory_order_relaxed);
}

/* Returns how many more chunks this thread may claim while all threads have `used` of them. */
static uint32_t pool_claimable(const struct pool *pool, uint32_t used)
{
	uint32_t limit;

	if (MUTANT(V74_BUDGET)) {
		used = pool->claimed_count;
	}
	limit = POOL_CLAIM_RATIO * (VX_POOL_CHUNKS - used);
	if (limit <= pool->claimed_count) {
		return 0;
	}
	return (limit - pool->claimed_count + POOL_CLAIM_RATIO) / (POOL_CLAIM_RATIO + 1);
}

uint32_t pool_available(const struct pool *pool)
{
	return pool->free_count + pool_claimable(pool, pool_budget_used(pool)) * VX_CHUNK_REQUESTS;
}

static bool pool_claim(struct pool *pool)
{
	uint32_t used = pool_budget_used(pool), index;
	struct chunk *chunk;

	do {
		if (pool_claimable(pool, used) == 0) {
			return false;
		}
	} while (!atomic_compare_exchange_weak(&pool->budget->claimed, &used, used + 1));

	index = (uint32_t)__builtin_ctz(~pool->claimed);
	chunk = &pool->chunk[index];
	*chunk = (struct chunk){ 0 };
	TAILQ_INIT(&chunk->free);
	for (size_t i = 0; i < VX_CHUNK_REQUESTS; i++) {
		size_t number = (size_t)index * VX_CHUNK_REQUESTS + i;
		struct io_request *request = &pool->request[number];

		request->pooled = true;
		request->own[0].memory = pool->memory + number * IO_BUFFER_BYTES;
		request->own[1].memory = request->own[0].memory + POOL_HALF_BYTES;
		TAILQ_INSERT_TAIL(&chunk->free, request, link);
	}
	pool->claimed |= 1u << index;
	pool->lending |= 1u << index;
	pool->claimed_count++;
	pool->free_count += VX_CHUNK_REQUESTS;
	return true;
}

struct io_request *pool_take(struct pool *pool, bool busy)
{
	struct io_request *request;
	struct chunk *chunk;

	if (pool->lending == 0 && !pool_claim(pool)) {
		return NULL;
	}
	chunk = &pool->chunk[__builtin_ctz(pool->lending)];
	request = TAILQ_FIRST(&chunk->free);
	TAILQ_REMOVE(&chunk->free, request, link);
	if (++chunk->lent == VX_CHUNK_REQUESTS) {
		pool->lending &= pool->lending - 1;
	}
	chunk->idle_ticks = 0;
	chunk->busy |= busy;
	pool->free_count--;
	return request;
}

void pool_give(struct pool *pool, struct io_request *request)
{
	uint32_t index = (uint32_t)(request - pool->request) / VX_CHUNK_REQUESTS;
	struct chunk *chunk = &pool->chunk[index];

	assert(request->pooled && chunk->lent > 0);
	request->vio = NULL;
	TAILQ_INSERT_HEAD(&chunk->free, request, link); /* the last one used is in the cache */
	chunk->lent--;
	if ((pool->surplus >> index & 1) == 0) {
		pool->lending |= 1u << index;
		pool->free_count++;
	}
}

const struct io_request *pool_lent(const struct pool *pool, uint32_t index)
{
	return pool->request[index].vio != NULL ? &pool->request[index] : NULL;
}

/* ---- giving memory back (V76) ---- */

static bool pool_may_release(struct pool *pool, uint32_t requests)
{
	if (pool->releases_left < requests) {
		return false;
	}
	pool->releases_left -= requests;
	return true;
}

bool pool_release_buffers(struct pool *pool, struct io_request *request)
{
	assert(!request->pooled && request->state == IO_FREE);
	if (!pool_may_release(pool, 1)) {
		return false;
	}
	pages_release(request->own[0].memory, IO_BUFFER_BYTES);
	pages_release(request->own[1].memory, IO_BUFFER_BYTES);
	return true;
}

static void pool_release_chunk(struct pool *pool, uint32_t index)
{
	uint8_t *memory = pool->memory + index * CHUNK_BYTES;

	if (pool->chunk[index].registered && !MUTANT(V76_PINNED)) {
		ring_unregister(pool->ring, memory);
	}
	pages_release(memory, CHUNK_BYTES);
	pages_release(memory + POOL_HALF_BYTES, CHUNK_BYTES);
	pool->claimed &= ~(1u << index);
	pool->claimed_count--;
	pool->budget->claimed--;
}

/*
 * As other threads claim chunks, this thread's share shrinks. The share lies two steps above the
 * limit for claims, so that threads with equal needs do not pass chunks back and forth.
 */
static void pool_mark_surplus(struct pool *pool)
{
	uint32_t share = POOL_CLAIM_RATIO * (VX_POOL_CHUNKS - pool_budget_used(pool) + 2);

	pool->surplus = pool->claimed;
	pool->lending = pool->free_count = 0;
	for (; share > 0 && pool->surplus != 0; share--) {
		uint32_t index = (uint32_t)__builtin_ctz(pool->surplus);
		uint32_t free_count = VX_CHUNK_REQUESTS - pool->chunk[index].lent;

		pool->surplus &= pool->surplus - 1;
		pool->lending |= (uint32_t)(free_count > 0) << index;
		pool->free_count += free_count;
	}
}

void pool_tick(struct pool *pool)
{
	uint32_t registrations_left = POOL_TICK_REGISTRATIONS;

	pool->releases_left = POOL_TICK_RELEASES;
	for (uint32_t left = pool->claimed; left != 0; left &= left - 1) {
		uint32_t index = (uint32_t)__builtin_ctz(left);
		struct chunk *chunk = &pool->chunk[index];
		bool unwanted = chunk->idle_ticks++ >= VX_POOL_IDLE_TICKS ||
				(pool->surplus >> index & 1) != 0;

		if (unwanted && (chunk->lent == 0 || MUTANT(V76_IN_USE)) &&
		    pool_may_release(pool, VX_CHUNK_REQUESTS)) {
			pool_release_chunk(pool, index);
		} else if (chunk->busy && !chunk->registered && registrations_left > 0) {
			registrations_left--;
			chunk->registered = true;
			ring_register(pool->ring, pool->memory + index * CHUNK_BYTES, CHUNK_BYTES);
		}
		chunk->busy = false;
	}
	pool_mark_surplus(pool);
}
