// SPDX-License-Identifier: GPL-2.0-or-later
/* The requests of a linked volume that its I/O thread cannot serve by itself. */
#include "volio/engine/deferral.h"

#include <errno.h>

#include "base/bits.h"
#include "base/format/cow_size.h"
#include "base/mutant.h"
#include "volio/engine/engine.h"
#include "volio/engine/stranded.h"
#include "volio/engine/transfer.h"

const struct io_request *deferral_whole(const struct io_request *request)
{
	return request->upper_request != NULL ? request->upper_request : request;
}

/*
 * V139: a request to a subvolume is checked when it is about to be issued, because it may have
 * waited there while a snapshot was taken.
 */
bool deferral_admits(const struct io_request *request)
{
	if (request->kind == IO_READ) {
		return true;
	}
	if (request->transfer != NULL) {
		return request->transfer->linked == request->vio->conf->linked;
	}
	const struct io_request *whole = deferral_whole(request);
	const struct volconf *conf = whole->vio->conf;
	uint64_t end_byte = whole->offset + whole->length;
	uint32_t first = (uint32_t)(whole->offset / COW_REGION_BYTES);
	uint32_t end = cow_regions(end_byte < conf->length ? end_byte : conf->length);

	if (conf->writable == NULL || (whole != request && LIFE_MUTANT(V139_LAYERS))) {
		return true;
	}
	for (size_t word = first / 64; first < end && word < bits_words(end); word++) {
		uint64_t bits = atomic_load_explicit(&conf->writable[word], memory_order_acquire);

		if ((bits_mask(word, first, end) & ~bits) != 0) {
			return false;
		}
	}
	return true;
}

/* A discard is only a hint, and must not fill a cache with old data. */
void deferral_begin(struct io_request *request)
{
	struct vio *vio = request->vio;

	if (request->transfer != NULL ||
	    (request->kind == IO_DISCARD && !LIFE_MUTANT(V131_DISCARD))) {
		request->not_zeroed = true;
		request->state = IO_FRONT;
		request->done(request, request->transfer != NULL ? -ESTALE : 0);
		return;
	}
	if (request->kind == IO_READ) {
		request->data = request->buffer + request->offset % IO_EDGE;
	}
	request->state = IO_DEFERRAL;
	request->deferral =
		(struct lane_call){ .lane = vio->lane, .vio = vio, .done = vio->deferral };
	lane_call_end(&request->deferral, 0);
}

struct io_request *deferral_request(struct lane_call *call)
{
	return REQUEST_OF(deferral, call);
}

static void deferral_run_repeat(struct lane_call *call)
{
	deferral_request(call)->state = IO_FRONT;
	gate_admit(deferral_request(call));
}

void deferral_repeat(struct io_request *request)
{
	request->deferral.run = deferral_run_repeat;
	lane_call_send(&request->deferral);
}

/* The transfers have waited for the disks already (V55). */
static void deferral_run_end(struct lane_call *call)
{
	struct io_request *request = deferral_request(call);

	/* V200: the transfers for it do not wait for a data link, so the request does. */
	const bool is_cut_off = request->vio->lane->is_cut_off ||
				(stranded_is_cut_off(request) && !LIFE_MUTANT(V200_LEFT));

	if (call->result == -EIO && is_cut_off && !LIFE_MUTANT(V200_SNAPSHOT)) {
		io_done(request, call->result);
	} else {
		io_count_end(request, call->result);
	}
}

void deferral_end(struct io_request *request, int error)
{
	request->deferral.run = deferral_run_end;
	request->deferral.result = error;
	lane_call_send(&request->deferral);
}
