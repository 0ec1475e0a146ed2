// SPDX-License-Identifier: GPL-2.0-or-later
/* The lease of a block device, in the I/O thread (V68). */
#include "volio/engine/lease.h"

#include <errno.h>
#include <poll.h>

#include "base/mutant.h"
#include "volio/engine/engine.h"

static void lease_on_done(struct io_request *request, int error)
{
	request->vio->lease.active--;
	request->done = request->front_done;
	request->done(request, error);
}

static void lease_use(struct io_request *request)
{
	struct vio_lease *lease = &request->vio->lease;

	lease->active++;
	atomic_fetch_add_explicit(&lease->admitted, 1, memory_order_relaxed);
	request->front_done = request->done;
	request->done = lease_on_done;
}

static void lease_want(struct vio *vio)
{
	if (!vio->lease.asked) {
		vio->lease.asked = true;
		mailbox_post(vio->lane->main, &vio->lease.wanted);
	}
}

/* V231 */
static bool lease_refuses(const struct io_request *request)
{
	return request->kind != IO_READ && request->vio->lease.is_read_only;
}

static bool lease_allows(struct io_request *request)
{
	struct vio *vio = request->vio;
	struct vio_lease *lease = &vio->lease;

	if (request->kind == IO_FLUSH ||
	    vio->dead != 0) { /* A flush neither shows nor changes data. */
		return true;
	}
	if (lease_refuses(request)) {
		request->done(request, -EIO);
		return false;
	}
	if (!lease->required) {
		return true;
	}
	if (lease->granted) {
		lease_use(request);
		return true;
	}
	if (request->kind != IO_READ) {
		atomic_store(&lease->write_waits, true);
	}
	lease_want(vio);
	TAILQ_INSERT_TAIL(&lease->waiting, request, link);
	if (lease->is_read_only) {
		atomic_store(&lease->last_early, request);
	}
	return false;
}

/* V234: the main thread may not have heard of an unmount yet, so this thread asks the kernel. */
static bool flush_admit(struct io_request *request)
{
	struct lane *lane = request->vio->lane;
	struct vio_lease *lease = &request->vio->lease;
	struct pollfd table = { .fd = lane->mount_table, .events = POLLPRI };
	/* A device without a write cache gets no flushes (V182). */
	const bool is_flush =
		request->kind == IO_FLUSH ||
		(request->kind == IO_WRITE && request->durable && request->vio->in_flight == 0);

	if (!is_flush || !lease->required || lease->flush_waits.fn == NULL ||
	    LIFE_MUTANT(V234_FLUSH)) {
		return true;
	}
	lane->mount_changes += table.fd != 0 && poll(&table, 1, 0) > 0;
	if (TAILQ_EMPTY(&lease->flushes)) {
		if (lease->mount_changes == lane->mount_changes) {
			return true;
		}
		lease->mount_changes = lane->mount_changes;
		mailbox_post(lane->main, &lease->flush_waits);
	}
	TAILQ_INSERT_TAIL(&lease->flushes, request, link);
	return false;
}

void lease_run_flushes(struct lane_call *call)
{
	struct io_request_list flushes = TAILQ_HEAD_INITIALIZER(flushes);
	struct io_request *request;

	TAILQ_CONCAT(&flushes, &call->vio->lease.flushes, link);
	lane_call_end(call, 0);
	while ((request = TAILQ_FIRST(&flushes)) != NULL) {
		TAILQ_REMOVE(&flushes, request, link);
		if (lease_allows(request)) {
			gate_admit(request);
		}
	}
}

bool lease_admit(struct io_request *request)
{
	if (!request->of_block_device || request->transfer != NULL || request->vio->dead != 0) {
		return true;
	}
	atomic_store_explicit(&request->vio->lease.was_used, true, memory_order_relaxed);
	return flush_admit(request) && lease_allows(request);
}

void lease_run_want(struct lane_call *call)
{
	if (!call->vio->lease.granted && call->vio->dead == 0) {
		lease_want(call->vio);
	}
	lane_call_end(call, 0);
}

void lease_run_answer(struct lane_call *call)
{
	struct vio_lease *lease = &call->vio->lease;
	struct io_request_list waiting = TAILQ_HEAD_INITIALIZER(waiting);
	struct io_request *request;
	const struct io_request *last_early = atomic_exchange(&lease->last_early, nullptr);
	bool fails_early = last_early != nullptr && (call->bits & ANSWER_FAILS_EARLY) != 0;
	int error = call->result;

	lease->granted = error == 0 && (call->bits & ANSWER_GRANTED) != 0;
	lease->asked = false;
	atomic_store(&lease->write_waits, false);
	TAILQ_CONCAT(&waiting, &lease->waiting, link);
	/* This reaches the main thread before the mail of any request that done() submits. */
	lane_call_end(call, 0);
	while ((request = TAILQ_FIRST(&waiting)) != NULL) {
		const bool fails = fails_early || error != 0 || lease_refuses(request);

		TAILQ_REMOVE(&waiting, request, link);
		fails_early &= request != last_early;
		if (fails) {
			request->done(request, error ?: -EIO);
		} else {
			lease_use(request);
			gate_admit(request);
		}
	}
}

void lease_run_yield(struct lane_call *call)
{
	struct vio_lease *lease = &call->vio->lease;
	bool idle = lease->active == 0 &&
		    atomic_load_explicit(&lease->admitted, memory_order_relaxed) == call->bits;

	lease->granted = lease->granted && !idle;
	lane_call_end(call, idle ? 0 : -EAGAIN);
}
