// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The gate of a volume: holds, what is in flight, who waits.
 *
 * V4: while a volume has a hold nothing of it is issued: new requests wait in order at the gate, a
 * call that put a hold ends when nothing is in flight. Parked requests (V7) and requests that wait
 * for a range are not in flight. V8: a dead volume fails what waits at once and lets what is issued
 * end.
 */
#include "volio/engine/gate.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>

#include "base/mutant.h"
#include "volio/engine/distrust.h"
#include "volio/engine/engine.h"
#include "volio/engine/stranded.h"
#include "volio/engine/zero_wait.h"

static void gate_show(struct vio *vio)
{
	atomic_store_explicit(&vio->shown_in_flight, vio->in_flight, memory_order_relaxed);
}

void gate_enter(struct vio *vio)
{
	vio->in_flight++;
	gate_show(vio);
}

void gate_leave(struct vio *vio)
{
	assert(vio->in_flight > 0);
	vio->in_flight--;
	gate_show(vio);
	while (vio->in_flight == 0 && !LIST_EMPTY(&vio->drains)) {
		struct lane_call *call = LIST_FIRST(&vio->drains);

		LIST_REMOVE(call, link);
		lane_call_end(call, 0);
	}
}

/* Who comes back from the wait for a range is older than others here. */
void gate_queue(struct io_request *request)
{
	struct io_request_list *gate = &request->vio->gate;
	struct io_request *earlier = TAILQ_LAST(gate, io_request_list);

	request->troubled_us = 0; /* V55: meanwhile nobody may be asked about the disks */
	request->state = IO_GATE;
	while (earlier != NULL && earlier->number > request->number) {
		earlier = TAILQ_PREV(earlier, io_request_list, link);
	}
	if (earlier != NULL) {
		TAILQ_INSERT_AFTER(gate, earlier, request, link);
	} else {
		TAILQ_INSERT_HEAD(gate, request, link);
	}
}

void io_submit(struct io_request *request)
{
	struct vio *vio = request->vio;

	assert(request->state == IO_FRONT);
	request->number = vio->submitted++;
	request->began_us = vio->lane->now_us;
	if (request->transfer == NULL) { /* A fill must not take its own copies for an application. */
		atomic_store_explicit(&vio->lane->used_until_us, vio->lane->now_us + VX_IN_USE_MS * 1000, memory_order_relaxed);
	}
	if (request->of_block_device && request->kind != IO_READ && request->kind != IO_FLUSH && !MUTANT(V182_DURABLE)) {
		request->durable |= atomic_load_explicit(&vio->block_writes_through, memory_order_acquire);
	}
	request->troubled_us = 0;
	request->not_zeroed = request->has_next_plex = false;
	vio->moved += request->kind == IO_READ || request->kind == IO_WRITE ? request->length : 0;
	if (lease_admit(request)) {
		gate_admit(request);
	}
}

void gate_admit(struct io_request *request)
{
	struct vio *vio = request->vio;

	request->error = 0;
	request->marked = request->unwritten = request->synced = request->reached = false;
	if (vio->dead != 0) {
		request->done(request, vio->dead);
		return;
	}
	if (stranded_keep_new(request)) {
		return;
	}
	if (vio->hold != 0 || (vio->is_passive ? request->transfer == NULL : !TAILQ_EMPTY(&vio->gate))) {
		gate_queue(request);
		return;
	}
	io_start(request);
}

bool io_is_waiting(const struct io_request *request)
{
	return request->state == IO_GATE || request->state == IO_STRANDED || request->state == IO_ZERO_WAIT;
}

bool io_withdraw(struct io_request *request, int error)
{
	struct vio *vio = request->vio;

	if (!io_is_waiting(request)) {
		return false;
	}
	struct io_request_list *list = request->state == IO_GATE     ? &vio->gate :
				       request->state == IO_STRANDED ? &vio->stranded :
								       &vio->zero_waiting;

	TAILQ_REMOVE(list, request, link);
	request->state = IO_FRONT;
	request->done(request, error);
	return true;
}

/* V208: only transfers pass the gate of a passive volume. */
static struct io_request *gate_next(const struct vio *vio)
{
	struct io_request *request = TAILQ_FIRST(&vio->gate);

	while (request != NULL && vio->is_passive && request->transfer == NULL) {
		request = TAILQ_NEXT(request, link);
	}
	return request;
}

/* Lets go what waits, in order. A request may close the gate again by what it calls. */
static void gate_open(struct vio *vio)
{
	struct io_request *request;

	if (vio->opening) {
		return;
	}
	vio->opening = true;
	if (vio->retry && vio->hold == 0) {
		vio->retry = false;
		io_retry_parked(vio);
	}
	while (vio->hold == 0 && vio->dead == 0 && (request = gate_next(vio)) != NULL) {
		TAILQ_REMOVE(&vio->gate, request, link);
		io_start(request);
	}
	vio->opening = false;
}

void gate_retry(struct vio *vio)
{
	if (vio->dead != 0) {
		io_fail_waiting(vio);
	} else {
		vio->retry = true;
		gate_open(vio);
	}
}

static void gate_hold(struct vio *vio, uint32_t holds)
{
	if (vio->hold == 0) {
		vio->held_us = vio->lane->now_us;
	}
	vio->hold |= holds;
	copy_cancel(vio);
}

static void gate_release(struct vio *vio, uint32_t holds)
{
	vio->hold &= ~holds;
	if (vio->hold == 0 && vio->held_us != 0) {
		vio->shown_freezes++;
		vio->shown_frozen_us += vio->lane->now_us - vio->held_us;
		vio->held_us = 0;
	}
	if (vio->hold == 0) {
		zero_wait_retry(vio);
	}
	gate_open(vio);
}

void gate_follow_lease(struct vio *vio)
{
	if (vio->is_shared && vio->lane->lacks_lease) {
		gate_hold(vio, VIO_HOLD_LEASE);
	} else if ((vio->hold & VIO_HOLD_LEASE) != 0) {
		gate_release(vio, VIO_HOLD_LEASE);
	}
}

void gate_run_hold(struct lane_call *call)
{
	struct vio *vio = call->vio;

	gate_hold(vio, call->bits);
	if (vio->in_flight == 0 || MUTANT(V4_DRAIN)) {
		lane_call_end(call, 0);
	} else {
		LIST_INSERT_HEAD(&vio->drains, call, link);
	}
}

void gate_run_release(struct lane_call *call)
{
	struct vio *vio = call->vio;
	struct lane_call *drain, *next;

	for (drain = LIST_FIRST(&vio->drains); drain != NULL; drain = next) {
		next = LIST_NEXT(drain, link);
		if ((drain->bits & call->bits) != 0) {
			LIST_REMOVE(drain, link);
			lane_call_end(drain, -ECANCELED);
		}
	}
	if ((call->bits & VIO_HOLD_CLUSTER) != 0) {
		vio->parked_before_view = !TAILQ_EMPTY(&vio->parked);
		io_restart_waits(vio);
		vio->awaits_view = vio->reads_source = false;
		vio->is_passive = call->result != 0;
		if (volconf_has_remote_disk(vio->conf) && !LIFE_MUTANT(V213_RETRY)) {
			distrust_forget_connections(vio);
		}
	}
	gate_release(vio, call->bits);
	lane_call_end(call, 0);
}

void gate_run_await_view(struct lane_call *call)
{
	call->vio->awaits_view = true;
	call->vio->reads_source |= (call->bits & AWAIT_READS_SOURCE) != 0 && !LIFE_MUTANT(V206_SOURCE);
	call->vio->is_passive |= (call->bits & AWAIT_PASSIVE) != 0;
	lane_call_end(call, 0);
}

void gate_run_fail(struct lane_call *call)
{
	struct vio *vio = call->vio;

	vio->dead = call->result;
	io_fail_waiting(vio);
	copy_cancel(vio);
	if (vio->in_flight == 0) {
		lane_call_end(call, 0);
	} else {
		LIST_INSERT_HEAD(&vio->drains, call, link);
	}
}

void gate_run_fail_writes(struct lane_call *call)
{
	io_fail_writes(call->vio);
	lane_call_end(call, 0);
}

static const char *gate_kind_name(enum io_kind kind)
{
	static const char *const names[] = {
		[IO_READ] = "read",	  [IO_WRITE] = "write", [IO_ZERO] = "write of zeroes",
		[IO_DISCARD] = "discard", [IO_FLUSH] = "flush", [IO_HOLE] = "write of zeroes",
	};

	return names[kind];
}

void gate_run_slowest(struct lane_call *call)
{
	struct gate_slow *slow = (struct gate_slow *)call;
	const struct vio *vio = call->vio;
	const struct io_request *oldest = NULL;

	for (uint32_t i = 0; i <= POOL_REQUESTS + VX_VOLUME_RESERVE; i++) {
		const struct io_request *request = i < POOL_REQUESTS ?
							   pool_lent(vio->lane->pool, i) :
							   &vio->request[i - POOL_REQUESTS];

		if (request != NULL && request->vio == vio && request->state == IO_ACTIVE &&
		    (oldest == NULL || request->began_us < oldest->began_us)) {
			oldest = request;
		}
	}
	if (oldest != NULL) {
		snprintf(slow->text, sizeof(slow->text),
			 "%s/%s: %u in flight, the slowest: %s of %llu bytes at %llu since %llu "
			 "ms, %s%.200s",
			 vio->conf->group, vio->conf->name, vio->in_flight,
			 gate_kind_name(oldest->kind), (unsigned long long)oldest->length,
			 (unsigned long long)oldest->offset,
			 (unsigned long long)(vio->lane->now_us - oldest->began_us) / 1000,
			 oldest->slow_disk != NULL ? "disk " : "waits for the dirty region log",
			 oldest->slow_disk != NULL ? oldest->slow_disk->path : "");
	} else if (vio->in_flight > 0) {
		snprintf(slow->text, sizeof(slow->text), "%s/%s: %u log writes or copies in flight",
			 vio->conf->group, vio->conf->name, vio->in_flight);
	} else {
		slow->text[0] = '\0';
	}
	lane_call_end(call, 0);
}
