// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One request on its way: range, mark, plexes, end.
 *
 * V5: overlapping writes of this node run one after the other. V6: a write is acknowledged only
 * when it is on every active plex and on those that are being attached. V7: one that failed on some plexes is parked until the
 * configuration changed, then runs again as a whole; after VX_PARK_MS with an open gate, or when it
 * reached no plex, it fails with EIO and its regions are stuck (V12). V9: what is not aligned to the disks' blocks
 * is read, merged and written under the lock of its range.
 */
#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/mutant.h"
#include "base/timeouts.h"
#include "base/bits.h"
#include "volio/engine/deferral.h"
#include "volio/engine/disk_full.h"
#include "volio/engine/distrust.h"
#include "volio/engine/engine.h"
#include "volio/engine/overdue.h"
#include "volio/engine/stranded.h"
#include "volio/engine/zero_wait.h"

static bool io_is_zeroing(enum io_kind kind)
{
	return kind == IO_ZERO || kind == IO_HOLE || kind == IO_DISCARD;
}

uint64_t io_cut(enum io_kind kind, uint64_t offset, uint64_t length)
{
	const uint64_t most = kind == IO_DISCARD ? VX_DISCARD_BYTES : io_is_zeroing(kind) ? 32 * 1024 * 1024 : VX_IO_BYTES;

	if (kind == IO_ZERO &&
	    length > IO_EDGE) { /* edges alone: they are merged like small writes */
		if (offset % IO_EDGE != 0) {
			return IO_EDGE - offset % IO_EDGE;
		}
		length -= length % IO_EDGE;
	}
	if (length > most) {
		length = most - offset % most;
	}
	return length;
}

enum io_kind io_kind_of_hole(uint64_t offset, uint64_t length)
{
	return (offset | length) % IO_EDGE == 0 ? IO_HOLE : IO_ZERO;
}

void io_done(struct io_request *request, int error)
{
	if (error != 0 && stranded_keep(request)) {
		return;
	}
	if (error != 0 && request->kind == IO_FLUSH && request->vio->dead == 0) {
		io_trouble(request->vio, TROUBLE_FLUSH, NULL, 0, 0, error);
	}
	io_count_end(request, error);
}

void io_count_end(struct io_request *request, int error)
{
	struct io_counters *counters = &request->vio->counters;
	uint64_t us = request->vio->lane->now_us - request->began_us;

	/* A transfer serves a request that counts for its own volume, or is a copy like a resync. */
	if (request->kind != IO_FLUSH && request->transfer == NULL) {
		io_way_count(request->kind == IO_READ ? &counters->read : &counters->write,
			     request->length, us);
	}
	if (error != 0) {
		atomic_fetch_add_explicit(&counters->errors, 1, memory_order_relaxed);
		atomic_fetch_add_explicit(&counters->read_errors, request->kind == IO_READ, memory_order_relaxed);
	}
	request->state = IO_FRONT;
	request->done(request, error);
}

/* The end of a request that is in flight. */
static void io_end(struct io_request *request, int error)
{
	struct vio *vio = request->vio;

	if (error != 0 && request->reached) { /* who has what of it nobody knows (V12) */
		vio_stick(request);
	}
	if (request->marked && error == 0) {
		vio_log_succeeded(request);
	}
	if (request->marked) {
		vio_log_end(request);
	}
	if (request->range.queued) {
		io_range_leave(vio, &request->range);
	}
	io_done(request, error);
	gate_leave(vio); /* last: the volume may go when nothing is in flight */
}

/* ---- reads ---- */

static bool io_is_recovered(const struct vio *vio, uint64_t start, uint64_t end)
{
	uint32_t first = volconf_region(vio->conf, start);
	uint32_t last = volconf_region(vio->conf, end - 1);

	return bits_next(vio->recover, first, last + 1) > last;
}

/* The clocks of the disks are read ten times a second, and not for each request. */
static uint32_t io_late_plexes(struct vio *vio)
{
	if (vio->lane->now_us >= vio->late_until_us) {
		vio->late_until_us = vio->lane->now_us + VX_DISK_SCAN_MS * 1000;
		vio->late_plexes = plexes_late(vio->conf, vio->lane->now_us / 1000);
	}
	return vio->late_plexes;
}

static bool io_may_differ(const struct vio *vio, uint64_t start, uint64_t end)
{
	return vio->reads_source || (vio->recover_count > 0 && !io_is_recovered(vio, start, end));
}

uint32_t io_prompt_plexes(struct vio *vio, uint64_t start, uint64_t end)
{
	if (io_may_differ(vio, start, end)) {
		return 0; /* V22 */
	}
	return bits_lowest(vio->conf->plexes) & ~io_late_plexes(vio) & ~distrust_plexes(vio);
}

int io_read_plex(struct vio *vio, uint64_t start, uint64_t end, uint32_t not_these)
{
	const struct volconf *conf = vio->conf;
	uint32_t may = bits_lowest(conf->plexes) & ~not_these & ~distrust_plexes(vio), best = may, plex;

	if (may == 0) {
		return -1;
	}
	if (io_may_differ(vio, start, end) && !MUTANT(V22_READ)) {
		return __builtin_ctz(may); /* V22 */
	}
	if (conf->plexes > 1 && (may & ~io_late_plexes(vio)) != 0 && !LIFE_MUTANT(V171_AVOID)) {
		best = may &= ~vio->late_plexes;
	}
	if (conf->read_policy == VX__READ_POLICY__READ_PREFER) {
		best &= 1u << conf->prefer;
	} else if ((best & conf->near) != 0) { /* V155 */
		best &= conf->near;
	} else if (conf->read_policy != VX__READ_POLICY__READ_ROUND) {
		best &= latency_choose(&vio->latency, conf->plexes);
	}
	best = best != 0 ? best : may;
	do {
		plex = vio->read_turn++ % conf->plexes;
	} while ((best >> plex & 1) == 0);
	return (int)plex;
}

static void io_read_done(struct io_request *request)
{
	request->data = request->buffer + (request->offset - request->start);
	if (request->error == 0) {
		zero_wait_mask_read(request);
	}
	io_end(request, request->error);
}

static void io_read(struct io_request *request)
{
	int plex = io_read_plex(request->vio, request->start, request->end, 0);

	assert(plex >= 0);
	if (request->read_from != 0 && request->read_from <= request->vio->conf->plexes) {
		plex = (distrust_plexes(request->vio) >> (request->read_from - 1) & 1) == 0 ? (int)request->read_from - 1 : plex;
		request->has_next_plex = request->read_from < request->vio->conf->plexes;
	}
	request->plexes = 1u << plex;
	request->next = io_read_done;
	legs_run(request);
}

/* ---- writes and flushes ---- */

static void cache_note_write(const struct io_request *request)
{
	struct vio *vio = request->vio;

	vio->has_cached |= !request->durable;
	vio->quiet_ticks = 0;
	if (vio->conf->is_fss && !request->durable) {
		vio->cached_writes++;
		vio->cached_us = vio->cached_us ?: vio->lane->now_us;
	}
}

/* V191: returns false if the flush must report that writes may be lost. */
static bool cache_note_flush(const struct io_request *request)
{
	struct vio *vio = request->vio;

	if (vio->cached_us == 0) {
		return true;
	}

	const bool is_lost = vio_has_lost_cache(vio);

	vio->owes_flush_error = false;
	vio->cached_us = vio->cached_writes == request->cached_writes ? 0 : vio->lane->now_us;
	return !is_lost || LIFE_MUTANT(V191_FLUSH);
}

static void io_written(struct io_request *request)
{
	uint32_t good = bits_lowest(request->vio->conf->plexes);

	if (request->kind == IO_FLUSH && request->failed == 0 && unflushed_can_go(request->vio)) {
		request->failed = request->vio->unflushed; /* V11 */
		request->error = -EIO;
	}
	if (MUTANT(V7_PARK)) {
		request->failed = 0;
	}
	if ((request->failed != 0 && (request->failed & good) != good) ||
	    overdue_plex(request->vio) != NULL) {
		io_park(request);
		return;
	}
	if (request->failed != 0) { /* no plex is to be detached: it is told as a read is */
		io_trouble(request->vio, TROUBLE_READ, &request->vio->conf->plex[0], request->offset,
			   request->length, request->error);
		request->vio->unwritten = 0;
		if (request->kind == IO_FLUSH) {
			unflushed_stay(request->vio);
		}
		io_end(request, request->error);
		return;
	}
	if (request->durable && !request->synced && io_is_zeroing(request->kind)) {
		request->synced = true;
		legs_flush(request);
		return;
	}
	if (request->rewrites && !LIFE_MUTANT(V98_WRITE)) {
		io_park(request);
		return;
	}
	if (request->kind != IO_FLUSH) {
		cache_note_write(request);
	}
	io_end(request, request->kind != IO_FLUSH || cache_note_flush(request) ? 0 : -EIO);
}

void io_write(struct io_request *request)
{
	vio_log_note(request);
	if ((request->vio->hold & VIO_HOLD_LEASE) != 0) { /* R40: it has waited for its mark */
		request->next = io_written;
		request->vio->retry = true;
		io_park(request);
		return;
	}
	request->rewrites = request->kind != IO_DISCARD &&
			    volconf_has_unreadable(request->vio->conf, request->start, request->end);
	request->durable |= request->rewrites; /* V98: the data is stable before the list says so */
	request->durable |= request->vio->conf->has_array_disk;
	request->durable |= request->vio->conf->is_all_remote && !LIFE_MUTANT(V191_DURABLE);
	cache_note_write(request);
	request->reached = true;
	request->cursor = request->start;
	request->failed = 0;
	request->plexes = bits_lowest(request->vio->conf->written);
	request->next = io_written;
	if (MUTANT(V31_WRITES)) {
		request->plexes = bits_lowest(request->vio->conf->plexes);
	}
	legs_run(request);
}

static void io_mark(struct io_request *request)
{
	if (vio_log_begin(request)) {
		io_write(request);
	}
}

static void io_merge(struct io_request *request)
{
	uint32_t block = request->vio->conf->block;
	uint64_t end = request->offset + request->length;
	size_t head = request->offset - request->start, tail = request->end - end;

	if (request->error != 0) { /* the edges could not be read from any plex */
		io_end(request, request->error);
		return;
	}
	if (head > 0 && !MUTANT(V9_EDGES)) {
		memcpy(request->buffer, request->buffer + IO_EDGES_AT, head);
	}
	if (tail > 0) {
		memcpy(request->buffer + (end - request->start),
		       request->buffer + IO_EDGES_AT + IO_EDGE + block - tail, tail);
	}
	io_mark(request);
}

/* Its range was of blocks of another length, or of a longer volume. What of it was written stays marked. */
static void io_restart(struct io_request *request)
{
	if (request->reached) {
		vio_stick(request);
	}
	if (request->marked) {
		vio_log_end(request);
	}
	request->reached = request->unwritten = false;
	io_range_leave(request->vio, &request->range);
	io_start(request);
}

static bool io_needs_unreadable(const struct io_request *request);

/* The range is held. */
static void io_locked(struct io_request *request)
{
	struct vio *vio = request->vio;
	bool whole = request->offset == request->start &&
		     request->offset + request->length == request->end;

	if (vio->hold != 0) {
		io_range_leave(vio, &request->range);
		gate_queue(request);
		return;
	}
	if (request->block != vio->conf->block || request->end > vio->conf->length ||
	    vio->conf->plexes == 0 || vio->column != NULL || io_needs_unreadable(request) || zero_wait_is_due(request)) {
		io_restart(request);
		return;
	}
	if (vio->conf->is_fss && request->kind != IO_READ && request->transfer == NULL) {
		atomic_store_explicit(&vio->lane->fss_written_us, vio->lane->now_us, memory_order_relaxed);
	}
	if (vio->fail_ticks > 0) { /* V37 */
		io_range_leave(vio, &request->range);
		io_done(request, -EIO);
		return;
	}
	if ((vio->conf->linked != 0 || request->transfer != NULL) && !deferral_admits(request)) {
		io_range_leave(vio, &request->range);
		deferral_begin(request);
		return;
	}
	gate_enter(vio);
	request->state = IO_ACTIVE;
	request->cursor = request->start;
	request->plexes = 0;
	if (request->kind == IO_WRITE &&
	    request->data != request->buffer + (request->offset - request->start)) {
		memmove(request->buffer + (request->offset - request->start), request->data,
			request->length);
		request->data = request->buffer + (request->offset - request->start);
	}
	if (whole || request->kind == IO_READ) {
		io_mark(request);
	} else {
		request->next = io_merge;
		legs_edges(request);
	}
}

/* Discards only what is whole blocks; small zeroes with edges become a write. false: nothing is
 * left to do. */
static bool io_shape(struct io_request *request, uint32_t block)
{
	uint64_t end = request->offset + request->length;
	bool aligned = request->offset % block == 0 && end % block == 0;

	if (request->kind == IO_DISCARD && !volconf_can_discard(request->vio->conf)) {
		request->not_zeroed = true;
		return false;
	}
	if (request->kind == IO_DISCARD && !aligned) {
		uint64_t first = (request->offset + block - 1) / block * block,
			 last = end / block * block;

		request->not_zeroed = true;
		if (first >= last) {
			return false;
		}
		request->offset = first;
		request->length = last - first;
	} else if (io_is_zeroing(request->kind) && !aligned) {
		assert(request->length <= VX_IO_BYTES);
		memset(request->buffer, 0, request->length);
		request->data = request->buffer;
		request->kind = IO_WRITE;
	}
	request->block = block;
	request->start = request->offset / block * block;
	request->end = (request->offset + request->length + block - 1) / block * block;
	return true;
}

/* V98: a write of a part of a block reads the rest. */
static bool io_needs_unreadable(const struct io_request *request)
{
	const struct volconf *conf = request->vio->conf;
	uint64_t start = request->offset, end = request->offset + request->length;

	if (conf->unreadable == NULL || request->kind == IO_FLUSH || request->kind == IO_DISCARD) {
		return false;
	}
	if (request->kind == IO_READ) { /* V144: a read through a link may not need the volume's own plexes. */
		return (!conf->has_link || request->transfer != NULL) && volconf_has_unreadable(conf, start, end) && !LIFE_MUTANT(V98_READ);
	}
	return (start % conf->block != 0 && volconf_has_unreadable(conf, start, start + 1)) ||
	       (end % conf->block != 0 && volconf_has_unreadable(conf, end - 1, end));
}

/* What has changed since it was opened, or submitted. 0: nothing. */
static int io_refusal(const struct io_request *request)
{
	const struct vio *vio = request->vio;

	if (!volconf_is_usable(vio->conf) && !MUTANT(V8_STOPPED)) {
		return -ENODEV;
	}
	if (request->offset > vio->conf->length || request->length > vio->conf->length - request->offset ||
	    io_needs_unreadable(request)) {
		return -EIO;
	}
	bool is_read_only = vio->read_only && request->transfer == NULL;

	return request->kind != IO_READ && request->kind != IO_FLUSH && is_read_only ? -EROFS : 0;
}

void io_start(struct io_request *request)
{
	struct vio *vio = request->vio;
	int error = io_refusal(request);

	if (error != 0) {
		request->state = IO_FRONT;
		request->done(request, error);
		return;
	}
	if (vio->conf->has_link && request->transfer == NULL && (vio->conf->is_cached || request->kind == IO_READ)) {
		deferral_begin(request);
		return;
	}
	if (vio->column != NULL) {
		layered_start(request);
		return;
	}
	if (!io_shape(request, vio->conf->block)) {
		request->state = IO_FRONT;
		request->done(request, 0);
		return;
	}
	if (zero_wait_is_due(request)) {
		zero_wait_begin(request);
		return;
	}
	request->cursor = request->start;
	request->failed = 0;
	request->rewrites = request->flush_has_failed = false;
	request->state = IO_ACTIVE;
	switch (request->kind) {
	case IO_READ:
		gate_enter(vio);
		io_read(request);
		break;
	case IO_FLUSH:
		gate_enter(vio);
		request->reached = true;
		request->next = io_written;
		request->cached_writes = vio->cached_writes;
		legs_flush(request);
		break;
	case IO_WRITE:
	case IO_ZERO:
	case IO_HOLE:
	case IO_DISCARD:
		request->state = IO_RANGE;
		if (range_ask(&vio->ranges, &request->range, request->start, request->end)) {
			io_locked(request);
		}
		break;
	}
}

void io_range_leave(struct vio *vio, struct range_lock *lock)
{
	range_leave(&vio->ranges, lock);
	while ((lock = range_next(&vio->ranges)) != NULL) {
		if (lock != &vio->window) {
			io_locked(REQUEST_OF(range, lock));
		} else {
			io_window_check(vio);
		}
	}
}

/* V212: the owner would copy from the source what that may have lost. */
void io_window_check(struct vio *vio)
{
	struct lane_call *call = vio->window_call;
	const bool is_withheld = (distrust_plexes(vio) & 1) != 0 && !LIFE_MUTANT(V212_WINDOW);

	if (call != NULL && vio->window.held && (!is_withheld || vio->dead != 0)) {
		vio->window_call = NULL;
		lane_call_end(call, is_withheld ? -ECANCELED : 0);
	}
}

/* ---- parked requests ---- */

static void io_tell(struct io_request *request)
{
	struct vio *vio = request->vio;
	const struct volconf_plex *overdue = overdue_plex(vio);

	if (overdue != NULL) {
		io_trouble(vio, TROUBLE_WRITE, overdue, request->offset, request->length, -ETIMEDOUT);
	}
	if (request->unwritten) {
		vio_log_tell(vio);
	} else if (request->rewrites && request->failed == 0 && overdue == NULL) {
		io_trouble(vio, TROUBLE_REWRITTEN, NULL, request->start, request->end - request->start, 0);
	}
	io_tell_failed(vio, request->failed, request->offset, request->length, request->error);
}

void io_note_trouble(struct io_request *request)
{
	if (request->troubled_us == 0) {
		request->troubled_us = request->vio->lane->now_us;
	}
}

void io_park(struct io_request *request)
{
	struct vio *vio = request->vio;

	if (vio->dead != 0 && overdue_plex(vio) == NULL) {
		io_end(request, vio->dead); /* V8: no other configuration will come */
		return;
	}
	io_note_trouble(request);
	request->state = IO_PARKED;
	request->parked_ticks = 0;
	TAILQ_INSERT_TAIL(&vio->parked, request, link);
	io_tell(request);
	gate_leave(vio);
}

static void io_end_parked(struct io_request *request, int error)
{
	TAILQ_REMOVE(&request->vio->parked, request, link);
	gate_enter(request->vio); /* io_end() counts it out */
	io_end(request, error);
}

/* V54: nobody is told that a write is over while it may still land where it counts. */
static void io_fail_parked(struct vio *vio, int error)
{
	while (!TAILQ_EMPTY(&vio->parked) && overdue_plex(vio) == NULL) {
		io_end_parked(TAILQ_FIRST(&vio->parked), error);
	}
}

void io_retry_parked(struct vio *vio)
{
	struct io_request_list again = TAILQ_HEAD_INITIALIZER(again);
	struct io_request *request;

	TAILQ_CONCAT(&again, &vio->parked, link);
	while ((request = TAILQ_FIRST(&again)) != NULL) {
		TAILQ_REMOVE(&again, request, link);
		gate_enter(vio);
		request->state = IO_ACTIVE;
		request->error = 0;
		request->failed = 0;
		request->synced = false;
		if (vio->conf->plexes == 0) {
			io_end(request, -ENODEV); /* it was stopped */
		} else if (request->kind != IO_FLUSH && request->end > vio->conf->length) {
			io_end(request, -EIO); /* it became shorter */
		} else if (request->kind != IO_FLUSH && request->block != vio->conf->block &&
			   overdue_plex(vio) != NULL) {
			io_park(request); /* it keeps its range and its buffer as they are */
		} else if (request->kind != IO_FLUSH && request->block != vio->conf->block) {
			gate_leave(vio);
			io_restart(request);
		} else if (request->kind == IO_FLUSH) {
			legs_flush(request);
		} else if (vio->log != NULL && !request->marked) { /* parked before there was a log */
			request->unwritten = false;
			io_mark(request);
		} else if (request->unwritten) {
			vio_log_again(request);
		} else {
			io_write(request);
		}
	}
}

uint64_t vio_wait_limit_ms(const struct vio *vio, enum io_wait wait)
{
	return io_wait_limit_ms(wait, (struct wait_terms){ vio->lane->stall_ms, vio->limits.io_ms, vio->outage_ms,
							   vio->awaits_view });
}

/* The stop before the view may have been shorter than a tick. */
void io_restart_waits(struct vio *vio)
{
	struct io_request *request;

	if (!vio->awaits_view) {
		return;
	}
	vio->full_until_ms = 0;
	TAILQ_FOREACH(request, &vio->parked, link)
	{
		request->parked_ticks = 0;
		request->troubled_us = vio->lane->now_us;
	}
	TAILQ_FOREACH(request, &vio->stranded, link)
	{
		request->troubled_us = vio->lane->now_us;
	}
}

/*
 * Behind a shut gate a request waits as any other one: no transaction can help it. Nor is anything told:
 * the configuration may be another one, whose plexes have other indexes.
 */
void io_expire_parked(struct vio *vio)
{
	struct io_request *request, *next;
	uint64_t limit_ticks = vio_wait_limit_ms(vio, WAIT_DETACH) / VX_DRL_TICK_MS;
	const bool is_cut_off = vio->lane->is_cut_off;
	bool tell = false;

	vio->fail_ticks -= vio->fail_ticks > 0;
	/* V200: no plex is detached for a link that is back. */
	const bool is_back = vio->was_cut_off && !is_cut_off && vio->conf->is_fss;

	if (is_back) {
		distrust_forget_connections(vio);
	}
	if (vio->awaits_space || is_back) {
		vio->awaits_space = false;
		gate_retry(vio);
	}
	vio->was_cut_off = is_cut_off;
	vio->cut_off_us = is_cut_off ? vio->lane->now_us : vio->cut_off_us;
	if ((vio->hold & VIO_HOLD_CLUSTER) != 0) { /* the detach starts again in the next view */
		TAILQ_FOREACH(request, &vio->parked, link)
		{
			request->parked_ticks = 0;
		}
	}
	for (request = TAILQ_FIRST(&vio->parked); request != NULL && vio->hold == 0;
	     request = next) {
		next = TAILQ_NEXT(request, link);
		if (request->parked_ticks >= limit_ticks && overdue_plex(vio) == NULL) {
			io_end_parked(request, -EIO);
		} else if (request->parked_ticks++ % IO_TELL_TICKS == 0 && !tell) {
			tell = true;
			io_tell(request);
		}
	}
}

void io_fail_writes(struct vio *vio)
{
	/* V37: an error from before the last view may be that of an outage which has ended, so those writes get one more try. */
	if (vio->parked_before_view && !TAILQ_EMPTY(&vio->parked)) {
		vio->parked_before_view = false;
		gate_retry(vio);
		return;
	}
	vio->fail_ticks = VX_LOCAL_MS / VX_DRL_TICK_MS;
	vio->unwritten = 0;
	io_fail_parked(vio, -EIO);
	unflushed_stay(vio);
	vio_log_fail_local(vio);
}

void io_fail_waiting(struct vio *vio)
{
	struct range_lock *lock, *next;
	struct io_request *request;

	while ((request = TAILQ_FIRST(&vio->stranded)) != NULL || (request = TAILQ_FIRST(&vio->zero_waiting)) != NULL ||
	       (request = TAILQ_FIRST(&vio->gate)) != NULL) {
		(void)io_withdraw(request, vio->dead);
	}
	for (lock = TAILQ_FIRST(&vio->ranges.all); lock != NULL; lock = next) {
		next = TAILQ_NEXT(lock, link);
		if (lock != &vio->window && !lock->held) {
			request = REQUEST_OF(range, lock);
			range_leave(&vio->ranges, lock);
			request->state = IO_FRONT;
			request->done(request, vio->dead);
		}
	}
	io_fail_parked(vio, vio->dead);
	io_window_check(vio);
}

void io_trouble(struct vio *vio, enum trouble_kind kind, const struct volconf_plex *plex,
		uint64_t offset, uint64_t length, int error)
{
	struct vio_trouble *trouble;

	if (kind == TROUBLE_WRITE && disk_error_awaits_space(vio, error)) {
		kind = TROUBLE_READ; /* V62: it is logged, and nothing is detached yet */
	}
	trouble = &vio->trouble[kind];
	if (atomic_exchange_explicit(&trouble->posted, true, memory_order_acquire)) {
		return; /* one is on its way; parked requests tell it again */
	}
	trouble->plex_rid = plex != NULL ? plex->rid : 0;
	trouble->offset = offset;
	trouble->length = length;
	trouble->error = error;
	mailbox_post(vio->lane->main, &trouble->mail);
}

void io_tell_failed(struct vio *vio, uint32_t plexes, uint64_t offset, uint64_t length, int error)
{
	for (; plexes != 0; plexes &= plexes - 1) {
		io_trouble(vio, TROUBLE_WRITE, &vio->conf->plex[__builtin_ctz(plexes)], offset, length,
			   error);
	}
}
