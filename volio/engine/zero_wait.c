// SPDX-License-Identifier: GPL-2.0-or-later
/* The requests that wait until new space holds zeroes. */
#include "volio/engine/zero_wait.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "volio/engine/engine.h"

#define AGAIN_MS 3000

/* The first resync zeroes a region before it clears its bit. A crash may set that again. */
static bool chunk_is_zeroed(const struct vio *vio, uint32_t chunk)
{
	const struct volconf *conf = vio->conf;

	if (blank_chunks_have(conf->chunks, BLANK_ZEROED, chunk)) {
		return true;
	}

	const uint32_t regions = (uint32_t)(conf->chunks->bytes / conf->region_bytes);
	const uint32_t end = MIN((chunk + 1) * regions, conf->regions);

	if (vio->recover == NULL || bits_next(vio->recover, chunk * regions, end) < end) {
		return false;
	}
	blank_chunks_add(conf->chunks, BLANK_ZEROED, chunk);
	return true;
}

/* Returns the first chunk in the range that is not known to be zeroed, or the number of chunks. */
static uint32_t first_blank_chunk(const struct vio *vio, uint64_t start, uint64_t end)
{
	const struct blank_chunks *chunks = vio->conf->chunks;

	for (uint32_t chunk = (uint32_t)(start / chunks->bytes);
	     chunk < chunks->count && chunk * chunks->bytes < end; chunk++) {
		if (!chunk_is_zeroed(vio, chunk)) {
			return chunk;
		}
	}
	return chunks->count;
}

bool zero_wait_has_blank(const struct vio *vio, uint64_t start, uint64_t end)
{
	return vio->conf->chunks != NULL &&
	       first_blank_chunk(vio, start, end) < vio->conf->chunks->count;
}

static bool request_is_undecided(const struct io_request *request)
{
	return request->end + request->vio->conf->undecided_bytes > request->vio->conf->length;
}

bool zero_wait_is_due(const struct io_request *request)
{
	const struct volconf_pass *pass = &request->vio->conf->pass;

	if (request->kind == IO_FLUSH) {
		return false;
	}
	if (request->start < pass->end && request->end > pass->first && request->kind != IO_READ &&
	    !LIFE_MUTANT(V240_WRITE)) {
		return true;
	}
	return request_is_undecided(request) ||
	       (zero_wait_has_blank(request->vio, request->start, request->end) &&
		!LIFE_MUTANT(V242_WAIT));
}

void zero_wait_begin(struct io_request *request)
{
	struct vio *vio = request->vio;

	if (request_is_undecided(request)) {
		request->state = IO_FRONT;
		request->done(request, -EIO);
		return;
	}
	request->state = IO_ZERO_WAIT;
	TAILQ_INSERT_TAIL(&vio->zero_waiting, request, link);
	if (zero_wait_has_blank(vio, request->start, request->end)) {
		blank_chunks_add(vio->conf->chunks, BLANK_UNASKED,
				 first_blank_chunk(vio, request->start, request->end));
		io_trouble(vio, TROUBLE_BLANK, NULL, 0, 0, 0);
	}
}

void zero_wait_mask_read(struct io_request *request)
{
	const struct volconf_pass *pass = &request->vio->conf->pass;
	const uint64_t first = MAX(request->offset, pass->first);
	const uint64_t end = MIN(request->offset + request->length, pass->end);

	if (first < end && !LIFE_MUTANT(V240_READ)) {
		memset(request->data + (first - request->offset), 0, end - first);
	}
}

static void waiting_end(struct vio *vio, int error)
{
	struct io_request_list waiting = TAILQ_HEAD_INITIALIZER(waiting);
	struct io_request *request;

	TAILQ_CONCAT(&waiting, &vio->zero_waiting, link);
	while ((request = TAILQ_FIRST(&waiting)) != NULL) {
		TAILQ_REMOVE(&waiting, request, link);
		request->state = IO_FRONT;
		if (error != 0) {
			io_done(request, error);
		} else {
			gate_admit(request);
		}
	}
}

void zero_wait_retry(struct vio *vio)
{
	waiting_end(vio, 0);
}

/*
 * Each retry asks the owner again. Only the time in which it could have made progress counts.
 * After one time-out the next requests fail soon, until there is progress.
 */
void zero_wait_tick(struct vio *vio)
{
	const uint64_t limit_ms =
		vio->has_zero_timeout ? AGAIN_MS : vio_wait_limit_ms(vio, WAIT_ZEROES);
	const bool is_stalled = !TAILQ_EMPTY(&vio->zero_waiting) && !vio->awaits_view;

	if (vio->hold != 0) {
		return;
	}
	vio->zero_wait_ticks = is_stalled ? vio->zero_wait_ticks + 1 : 0;
	if (vio->zero_wait_ticks > limit_ms / VX_DRL_TICK_MS) {
		vio->zero_wait_ticks = 0;
		vio->has_zero_timeout = true;
		waiting_end(vio, -EIO);
	} else {
		zero_wait_retry(vio);
	}
}

void zero_wait_note_progress(struct vio *vio)
{
	vio->zero_wait_ticks = 0;
	vio->has_zero_timeout = false;
}

void zero_wait_run_wake(struct lane_call *call)
{
	zero_wait_note_progress(call->vio);
	zero_wait_retry(call->vio);
	lane_call_end(call, 0);
}
