/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The pool of requests, with their buffers, that volumes borrow beyond their reserve (V74).
 *
 * Each I/O thread has address space for the whole pool, cut into chunks. It may use a chunk only
 * after it has claimed one from the budget, an atomic counter that is all that the threads share.
 * It lends from its lowest chunks, so that the others fall idle and can be released (V76).
 *
 *   unclaimed --claim--> claimed --a busy volume uses it--> registered with the ring
 *       ^                   |                                   |
 *       +---- all of its requests are free, and it is idle or above the thread's share
 *
 * Only the owning I/O thread calls these functions.
 */
#ifndef VX_VOLIO_POOL_H
#define VX_VOLIO_POOL_H

#include <stdatomic.h>
#include <stdint.h>

struct io_request;
struct pool;
struct ring;

/* One for the process, zeroed at first. It must outlive the pools. */
struct pool_budget {
	_Atomic uint32_t claimed; /* chunks, at most VX_POOL_CHUNKS */
};

/* Returns 0 or -ENOMEM. */
[[nodiscard]] int pool_create(struct pool_budget *budget, struct ring *ring,
			      struct pool **out_pool);
/* All requests must be back, and the ring is no longer used. Accepts NULL. */
void pool_destroy(struct pool *pool);

/* Returns how many requests this thread could lend now. */
uint32_t pool_available(const struct pool *pool);
/* Returns a request, or NULL. busy: the borrower moves enough data to register the buffer. */
struct io_request *pool_take(struct pool *pool, bool busy);
void pool_give(struct pool *pool, struct io_request *request);
/* Returns the request with this index, below POOL_REQUESTS, if it is lent; otherwise NULL. */
const struct io_request *pool_lent(const struct pool *pool, uint32_t index);
#define POOL_REQUESTS (VX_POOL_CHUNKS * VX_CHUNK_REQUESTS)

/* Registers and releases chunks. It is called once a tick, before the volumes' ticks. */
void pool_tick(struct pool *pool);
/*
 * Releases the pages of both buffers of a free request of a reserve. Returns false, and does
 * nothing, if the thread has released enough in this tick.
 */
bool pool_release_buffers(struct pool *pool, struct io_request *request);

#endif
