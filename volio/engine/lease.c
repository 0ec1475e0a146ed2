// SPDX-License-Identifier: GPL-2.0-or-later
/* The lease of a block device, in the I/O thread (V68). */
#include "volio/engine/lease.h"

#include <errno.h>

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

bool lease_admit(struct io_request *request)
{
	struct vio *vio = request->vio;
	struct vio_lease *lease = &vio->lease;

	/* A flush neither shows nor changes data. */
	if (!atomic_load_explicit(&lease->required, memory_order_relaxed) ||
	    request->kind == IO_FLUSH || vio->dead != 0) {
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
	return false;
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
	int error = call->result;

	lease->granted = error == 0 && call->bits != 0;
	lease->asked = false;
	atomic_store(&lease->write_waits, false);
	TAILQ_CONCAT(&waiting, &lease->waiting, link);
	/* This reaches the main thread before the mail of any request that done() submits. */
	lane_call_end(call, 0);
	while ((request = TAILQ_FIRST(&waiting)) != NULL) {
		TAILQ_REMOVE(&waiting, request, link);
		if (error != 0) {
			request->done(request, error);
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
