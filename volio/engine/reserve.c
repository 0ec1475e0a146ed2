// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Where the requests of a volume come from: its own reserve, or the pool of its I/O thread (V74).
 *
 * No volume waits for the pool. A caller is refused only while the volume's whole reserve is in
 * use, so the return of one of the volume's own requests always wakes it.
 */
#include <assert.h>
#include <errno.h>

#include "base/mutant.h"
#include "volio/engine/engine.h"
#include "volio/os/pages.h"

#define RESERVE_BYTES ((size_t)2 * (VX_VOLUME_RESERVE + 1) * IO_BUFFER_BYTES)
#define SPARE(vio) (&(vio)->request[VX_VOLUME_RESERVE])
/* The thresholds, per tick, for registered buffers (busy) and for prefetches (active). */
#define BUSY_BYTES ((uint64_t)64 * VX_IO_BYTES)
#define ACTIVE_REQUESTS 32
/* A volume that cannot issue its requests leaves this many of the pool to those that can. */
#define STALLED_LEAVES (POOL_REQUESTS / 3)

int reserve_create(struct vio *vio)
{
	TAILQ_INIT(&vio->free);
	TAILQ_INIT(&vio->kept);
	TAILQ_INIT(&vio->waiters);
	LIST_INIT(&vio->prefetchers);
	vio->memory = pages_map(RESERVE_BYTES);
	if (vio->memory == NULL) {
		return -ENOMEM;
	}
	for (size_t i = 0; i <= VX_VOLUME_RESERVE; i++) {
		struct io_request *request = &vio->request[i];

		request->vio = vio;
		request->own[0].memory = vio->memory + i * IO_BUFFER_BYTES;
		request->own[1].memory = request->own[0].memory + RESERVE_BYTES / 2;
		if (request != SPARE(vio)) {
			TAILQ_INSERT_TAIL(&vio->free, request, link);
		}
	}
	return 0;
}

void reserve_destroy(struct vio *vio)
{
	assert(vio->borrowed == 0);
	pages_unmap(vio->memory, RESERVE_BYTES);
}

/* ---- taking ---- */

static struct io_request *request_hand_out(struct vio *vio, struct io_request *request)
{
	assert(request->state == IO_FREE);
	request->vio = vio;
	request->state = IO_FRONT;
	request->durable = request->fail_fast = request->of_block_device = false;
	request->read_from = 0;
	request->upper_request = NULL;
	request->upper_data = NULL;
	request->transfer = NULL;
	request->slow_disk = NULL;
	request->resident = true;
	io_request_renew(request);
	vio_use(vio);
	return request;
}

static struct io_request *request_take_from(struct vio *vio, struct io_request_list *list)
{
	struct io_request *request = TAILQ_FIRST(list);

	if (request == NULL) {
		return NULL;
	}
	TAILQ_REMOVE(list, request, link);
	return request_hand_out(vio, request);
}

/* V74: a volume leaves the pool as much as it has borrowed, so busy volumes get equal shares. */
static bool vio_may_borrow(const struct vio *vio)
{
	uint32_t available = pool_available(vio->lane->pool);
	bool stalled = vio->hold != 0 || !TAILQ_EMPTY(&vio->stranded) || !TAILQ_EMPTY(&vio->parked);

	return vio->borrowed < VX_VOLUME_REQUESTS - VX_VOLUME_RESERVE &&
	       (vio->borrowed < available || MUTANT(V74_SHARE)) &&
	       (!stalled || available > STALLED_LEAVES);
}

struct io_request *io_request_borrow(struct vio *vio)
{
	struct io_request *request = request_take_from(vio, &vio->kept);

	if (request != NULL || !vio_may_borrow(vio)) {
		return request;
	}
	request = pool_take(vio->lane->pool, vio->busy);
	if (request == NULL) {
		return NULL; /* another thread has just claimed the last chunk */
	}
	vio->borrowed++;
	return request_hand_out(vio, request);
}

struct io_request *io_request_get(struct vio *vio)
{
	struct io_request *request = NULL;

	if (vio->busy || TAILQ_EMPTY(&vio->free) || MUTANT(V74_RESERVE)) {
		request = io_request_borrow(vio);
	}
	if (request == NULL && !MUTANT(V74_RESERVE)) {
		request = request_take_from(vio, &vio->free);
	}
	return request;
}

struct io_request *io_request_for_transfer(struct vio *vio)
{
	return SPARE(vio)->state == IO_FREE ? request_hand_out(vio, SPARE(vio))
					    : io_request_borrow(vio);
}

struct io_request *io_request_prefetch(struct vio *vio)
{
	bool active = vio->active || vio->submitted - vio->submitted_at_tick >= ACTIVE_REQUESTS;

	return active ? io_request_borrow(vio) : NULL;
}

/* ---- returning ---- */

static bool request_is_overdue(const struct io_request *request)
{
	return request->own[0].overdue + request->own[1].overdue > 0;
}

static void request_repay(struct io_request *request)
{
	request->vio->borrowed--;
	pool_give(request->vio->lane->pool, request);
}

static bool vio_has_request(const struct vio *vio)
{
	return !TAILQ_EMPTY(&vio->free) || !TAILQ_EMPTY(&vio->kept) || vio_may_borrow(vio);
}

/* V34: a waiter may be unable to use a free request. Then the next one is asked, each once. */
static void vio_wake(struct vio *vio)
{
	for (uint32_t left = vio->waiting; left > 0 && vio_has_request(vio); left--) {
		struct vio_waiter *waiter = TAILQ_FIRST(&vio->waiters);

		if (waiter == NULL) {
			return; /* a nested call has served the others */
		}
		vio_unwait(vio, waiter);
		waiter->ready(waiter);
	}
}

void io_request_put(struct io_request *request)
{
	struct vio *vio = request->vio;

	assert(request->state == IO_FRONT);
	request->state = IO_FREE;
	if (request == SPARE(vio)) {
		vio_unuse(vio);
		return;
	}
	if (request->pooled && request_is_overdue(request) && !MUTANT(V75_KEEP)) {
		TAILQ_INSERT_HEAD(&vio->kept, request, link);
	} else if (request->pooled) {
		request_repay(request);
	} else if (vio->idle_ticks >= VX_POOL_IDLE_TICKS) {
		/* At the tail it stays free until its pages are released. */
		TAILQ_INSERT_TAIL(&vio->free, request, link);
	} else {
		TAILQ_INSERT_HEAD(&vio->free, request, link); /* It is still in the CPU cache. */
	}
	vio_wake(vio);
	vio_unuse(vio);
}

void io_buffer_regain(struct io_request *request, struct io_buffer *buffer)
{
	buffer->overdue--;
	if (request->pooled && request->state == IO_FREE && !request_is_overdue(request) &&
	    !MUTANT(V75_KEEP)) {
		TAILQ_REMOVE(&request->vio->kept, request, link);
		request_repay(request);
	}
}

/* ---- giving memory back (V76) ---- */

/* Returns false if some buffers have to wait for the next tick. */
static bool reserve_release(struct vio *vio)
{
	for (struct io_request *request = vio->request; request <= SPARE(vio); request++) {
		if (request->state == IO_FREE && request->resident &&
		    !request_is_overdue(request)) {
			if (!pool_release_buffers(vio->lane->pool, request)) {
				return false;
			}
			request->resident = false;
		}
	}
	return true;
}

static void vio_recall(struct vio *vio)
{
	struct vio_prefetcher *prefetcher;

	LIST_FOREACH(prefetcher, &vio->prefetchers, link)
	{
		prefetcher->recall(prefetcher);
	}
	vio->recall_ticks = 0;
}

void vio_tick(struct vio *vio)
{
	uint64_t requests = vio->submitted - vio->submitted_at_tick;

	vio->submitted_at_tick = vio->submitted;
	vio->active = requests >= ACTIVE_REQUESTS;
	vio->busy = vio->moved >= BUSY_BYTES && vio->conf->upper_rid == 0;
	vio->moved = 0;
	if (requests > 0) {
		vio->idle_ticks = 0;
		vio->recall_when_idle = true;
	} else if (vio->idle_ticks < VX_POOL_IDLE_TICKS) {
		vio->idle_ticks++;
	}
	/* The free buffers go first, so that a recalled prefetch comes back with an empty one. */
	if (vio->idle_ticks >= VX_POOL_IDLE_TICKS && reserve_release(vio) &&
	    vio->recall_when_idle) {
		vio->recall_when_idle = false;
		vio_recall(vio);
	} else if (vio->borrowed > 0 && ++vio->recall_ticks >= VX_POOL_IDLE_TICKS) {
		vio_recall(vio); /* a prefetch must not keep a chunk for ever */
	}
	vio_wake(vio); /* other volumes may have returned requests to the pool */
}
