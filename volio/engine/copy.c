// SPDX-License-Identifier: GPL-2.0-or-later
/* Copying a window of a volume from its source plex to others. */
#include "volio/engine/copy.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/format/checksum_size.h"
#include "base/crc32c.h"
#include "base/mutant.h"
#include "volio/engine/engine.h"
#include "volio/engine/overdue.h"
#include "volio/engine/vote.h"

struct copy_piece {
	struct io_request request; /* never at the gate: the job is */
	struct copy_job *job;
	SLIST_ENTRY(copy_piece) free;
	uint8_t *memory; /* one of the request's own */
	uint32_t targets;
	uint32_t plex; /* a comparison has come to this one */
	bool has_source; /* ... and has data to compare it with */
	uint32_t mismatched; /* a bit set of the blocks of which it has read two versions */
	struct vote vote;
};

#define COPY_SLOTS_SHARED ((VX_COPY_SLOTS + 3) / 4) /* while applications use the lane (V52) */
#define COPY_MEMORY_BYTES ((size_t)2 * VX_COPY_SLOTS * VX_IO_BYTES)
#define COMPARE_BYTES VOTE_BYTES /* the source, and another one */

_Static_assert(COMPARE_BYTES == CHECKSUM_UNIT_BYTES, "one piece has the data of one checksum");

TAILQ_HEAD(copy_job_list, copy_job);
SLIST_HEAD(copy_piece_list, copy_piece);

struct copy_engine {
	struct copy_piece piece[VX_COPY_SLOTS];
	struct copy_piece_list free;
	uint32_t busy; /* the others */
	bool going;
	struct copy_job_list jobs; /* with something left to begin */
	uint8_t *memory;
};

static void copy_go(struct lane *lane);

int copy_start(struct lane *lane)
{
	struct copy_engine *engine = calloc(1, sizeof(*engine));
	void *memory = mmap(NULL, COPY_MEMORY_BYTES, PROT_READ | PROT_WRITE,
			    MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	if (engine == NULL || memory == MAP_FAILED) {
		free(engine);
		return -ENOMEM;
	}
	engine->memory = memory;
	TAILQ_INIT(&engine->jobs);
	SLIST_INIT(&engine->free);
	for (uint32_t i = 0; i < VX_COPY_SLOTS; i++) {
		struct io_buffer *own = engine->piece[i].request.own;

		own[0].memory = engine->memory + (size_t)i * VX_IO_BYTES;
		own[1].memory = own[0].memory + COPY_MEMORY_BYTES / 2;
		SLIST_INSERT_HEAD(&engine->free, &engine->piece[i], free);
	}
	lane->copy = engine;
	return 0;
}

void copy_stop(struct lane *lane)
{
	if (lane->copy != NULL) {
		munmap(lane->copy->memory, COPY_MEMORY_BYTES);
		free(lane->copy);
		lane->copy = NULL;
	}
}

static void copy_piece_free(struct copy_engine *engine, struct copy_piece *piece)
{
	SLIST_INSERT_HEAD(&engine->free, piece, free);
	engine->busy--;
}

/* V54: its window must outlast a write that may still land where it counts. Meanwhile it is parked, as a request. */
static void copy_end(struct copy_job *job)
{
	struct vio *vio = job->call.vio;

	if ((job->differs == NULL || job->votes || job->unit != NULL) && overdue_plex(vio) != NULL && !MUTANT(V54_WINDOW)) {
		assert(vio->parked_copy == NULL);
		vio->parked_copy = job;
		job->parked_ticks = 0;
		job->error = -ECANCELED; /* it ends under another configuration: it is done again */
	} else {
		lane_call_end(&job->call, job->error);
	}
	gate_leave(vio);
}

void copy_tick(struct vio *vio)
{
	struct copy_job *job = vio->parked_copy;

	if (job != NULL && overdue_plex(vio) == NULL) {
		vio->parked_copy = NULL;
		lane_call_end(&job->call, job->error);
	} else if (job != NULL && vio->hold == 0 && job->parked_ticks++ % IO_TELL_TICKS == 0) {
		io_trouble(vio, TROUBLE_WRITE, overdue_plex(vio), job->offset, job->length, -ETIMEDOUT);
	}
}

/* vxconfigd detaches them. */
static void copy_tell(struct io_request *request)
{
	io_tell_failed(request->vio, request->failed, request->offset, request->length, request->error);
}

static bool copy_writes_source(const struct copy_job *job)
{
	uint32_t targets = 0;

	for (uint32_t i = 0; i < job->extents; i++) {
		targets |= job->extent[i].targets;
	}
	return (targets & 1) != 0;
}

/* V24: the only source is rescued also if its disk refuses the flush. V11 remembers that. */
static void copy_excuse_source(struct io_request *request)
{
	if (request->vio->conf->plexes == 1 && !copy_writes_source(((struct copy_piece *)request)->job) && !LIFE_MUTANT(V24_RESCUE)) {
		request->failed &= ~1u;
	}
}

static void copy_flushed(struct io_request *request)
{
	struct copy_piece *piece = (struct copy_piece *)request;
	struct copy_job *job = piece->job;
	struct lane *lane = job->call.lane;

	copy_excuse_source(request);
	copy_tell(request);
	job->error = request->failed != 0 ? request->error : 0;
	copy_piece_free(lane->copy, piece);
	copy_end(job);
	copy_go(lane);
}

/* The last piece of a job flushes, with its own request. */
static void copy_piece_end(struct copy_piece *piece, int error)
{
	struct copy_job *job = piece->job;
	struct lane *lane = job->call.lane;

	job->error = job->error == 0 ? error : job->error;
	job->pieces--;
	if (job->pieces == 0 && job->cursor == job->offset + job->length && job->error == 0 &&
	    job->differs == NULL && !MUTANT(V24_FLUSH)) {
		piece->request.kind = IO_FLUSH;
		piece->request.failed = 0;
		piece->request.next = copy_flushed;
		legs_flush(&piece->request);
		return;
	}
	copy_piece_free(lane->copy, piece);
	if (job->error != 0 && job->cursor < job->offset + job->length) {
		job->cursor = job->offset + job->length; /* begin no more */
		TAILQ_REMOVE(&lane->copy->jobs, job, link);
	}
	/* Other jobs may have the slots: then it waits with nothing under way. */
	if (job->pieces == 0 && job->cursor == job->offset + job->length) {
		copy_end(job);
	}
	copy_go(lane);
}

static void copy_written(struct io_request *request)
{
	struct copy_job *job = ((struct copy_piece *)request)->job;

	if (request->kind == IO_WRITE && request->length == VX_IO_BYTES) {
		job->timed++;
		job->timed_us += request->vio->lane->now_us - request->began_us;
	}
	copy_tell(request);
	copy_piece_end((struct copy_piece *)request, request->failed != 0 ? request->error : 0);
}

static bool bytes_are_zero(const uint8_t *bytes, size_t length)
{
	return bytes[0] == 0 && memcmp(bytes, bytes + 1, (MUTANT(V119_ZEROES) ? VX_SECTOR : length) - 1) == 0;
}

/* V23: a plex that could not be read gets what another one has. */
static void copy_read(struct io_request *request)
{
	struct copy_job *job = ((struct copy_piece *)request)->job;

	if (request->error != 0 || (job->source_only && (request->failed & 1) != 0)) {
		if (!job->unreadable || request->offset < job->failed_offset) {
			job->failed_offset = request->offset;
			job->failed_length = request->length;
		}
		job->unreadable = true;
		copy_piece_end((struct copy_piece *)request, request->error != 0 ? request->error : -EIO);
		return;
	}
	/* V119. A sector that could not be read needs a real write. */
	request->kind = request->failed == 0 && bytes_are_zero(request->buffer, request->length) ? IO_HOLE : IO_WRITE;
	request->cursor = request->start;
	request->plexes = ((struct copy_piece *)request)->targets | request->failed;
	request->failed = 0;
	request->next = copy_written;
	legs_run(request);
}

/* ---- a comparison: the source is read, then each other plex beside it ---- */

static void compare_mark(struct copy_piece *piece, bool all)
{
	const struct io_request *request = &piece->request;
	uint32_t *differs = piece->job->differs + (request->start - piece->job->offset) / VX_BLOCK;

	for (uint64_t at = 0; at < request->length; at += VX_BLOCK) {
		uint64_t left = request->length - at;

		if (all || memcmp(piece->memory + at, piece->memory + COMPARE_BYTES + at,
				  left < VX_BLOCK ? left : VX_BLOCK) != 0) {
			differs[at / VX_BLOCK] |= 1u << piece->plex;
			piece->mismatched |= (uint32_t)(!all && piece->has_source) << (at / VX_BLOCK);
			piece->job->has_mismatch |= piece->mismatched != 0;
		}
	}
}

static void compare_voted(struct vote *vote, int error)
{
	struct copy_piece *piece = (struct copy_piece *)vote->request;

	piece->job->has_tie |= vote->open != 0;
	copy_piece_end(piece, error);
}

static void compare_vote(struct copy_piece *piece)
{
	const struct copy_job *job = piece->job;

	piece->vote.done = compare_voted;
	if (!job->votes) {
		copy_piece_end(piece, 0);
	} else if (job->chosen != 0 && !LIFE_MUTANT(V174_CHOSEN)) {
		vote_for_plex(&piece->vote, (uint32_t)__builtin_ctz(job->chosen));
	} else {
		vote_by_majority(&piece->vote);
	}
}

/* Returns NULL unless the piece has all the data of a checksum. */
static struct copy_unit *compare_unit(const struct copy_piece *piece)
{
	const struct io_request *request = &piece->request;
	const struct copy_job *job = piece->job;
	bool is_whole = request->start % COMPARE_BYTES == 0 &&
			request->length == MIN(COMPARE_BYTES, request->vio->conf->length - request->start);

	return job->unit != NULL && is_whole ? &job->unit[request->start / COMPARE_BYTES - job->offset / COMPARE_BYTES] : NULL;
}

static void compare_checked(struct vote *vote, int error)
{
	struct copy_piece *piece = (struct copy_piece *)vote->request;

	if (error == 0 && !vote->has_winner) {
		compare_unit(piece)->all_contradict = !vote->has_unread;
		compare_vote(piece);
		return;
	}
	compare_unit(piece)->verdict = COPY_REPAIRED;
	copy_piece_end(piece, error);
}

static void compare_end(struct copy_piece *piece)
{
	struct io_request *request = &piece->request;
	const struct copy_job *job = piece->job;
	struct copy_unit *unit = compare_unit(piece);

	vote_begin(&piece->vote, request, piece->memory, job->differs + (request->start - job->offset) / VX_BLOCK, piece->mismatched);
	if (piece->vote.differing == 0) {
		if (unit != NULL) {
			uint32_t crc = crc32c(0, piece->memory, request->length);

			unit->verdict = unit->has_checksum && crc != unit->crc ? COPY_DECAYED : COPY_EQUAL;
			unit->crc = crc;
		}
		copy_piece_end(piece, 0);
		return;
	}
	if (unit != NULL) {
		unit->verdict = COPY_DIFFERS;
	}
	if (job->recorded != NULL && !bits_get(job->recorded, (uint32_t)(request->start / COMPARE_BYTES - job->offset / COMPARE_BYTES))) {
		copy_piece_end(piece, 0);
	} else if (unit != NULL && unit->has_checksum) {
		piece->vote.done = compare_checked;
		vote_by_checksum(&piece->vote, unit->crc);
	} else {
		compare_vote(piece);
	}
}

static void compare_read(struct io_request *request)
{
	struct copy_piece *piece = (struct copy_piece *)request;
	bool failed = request->error != 0 || (request->failed >> piece->plex & 1) != 0;

	if (volconf_has_unreadable(request->vio->conf, request->start, request->end)) { /* V98 */
		copy_piece_end(piece, 0);
		return;
	}
	piece->has_source = piece->plex > 0 ? piece->has_source : request->error == 0;
	if (failed || piece->plex > 0) { /* of the source another plex may have served it (V23) */
		compare_mark(piece, failed);
	}
	if (++piece->plex >= request->vio->conf->plexes) {
		compare_end(piece);
		return;
	}
	request->buffer = piece->memory + COMPARE_BYTES;
	request->cursor = request->start;
	request->error = 0;
	request->failed = 0;
	request->plexes = 1u << piece->plex;
	legs_run(request);
}

static void copy_skipped(struct io_request *request)
{
	copy_excuse_source(request);
	copy_written(request);
}

static void copy_piece_begin(struct copy_job *job, struct copy_piece *piece)
{
	struct io_request *request = &piece->request;
	const struct copy_extent *extent = &job->extent[job->at];
	struct volconf_run run = volconf_next_run(job->call.vio->conf, job->cursor, extent->end);
	uint64_t left = run.length;
	uint64_t most = job->differs != NULL ? COMPARE_BYTES - job->cursor % COMPARE_BYTES : VX_IO_BYTES;

	if (extent->is_hole) { /* All slots share it, because a disk may have to write the zeroes. */
		most = roundup((extent->end - extent->offset + VX_COPY_SLOTS - 1) / VX_COPY_SLOTS, VX_IO_BYTES);
	}
	piece->job = job;
	piece->targets = extent->targets;
	piece->plex = piece->mismatched = 0;
	io_request_renew(request);
	piece->memory = request->buffer;
	request->vio = job->call.vio;
	request->kind = IO_READ;
	request->error = 0;
	request->failed = 0;
	request->durable = request->vio->conf->has_array_disk; /* V191 */
	request->began_us = request->vio->lane->now_us;
	request->start = request->offset = request->cursor = job->cursor;
	request->length = left < most ? left : most;
	request->end = request->start + request->length;
	request->plexes = 1;
	request->next = job->differs != NULL ? compare_read : copy_read;
	job->cursor = request->end;
	job->pieces++;
	if (job->cursor == extent->end) {
		job->cursor = ++job->at < job->extents ? extent[1].offset : job->offset + job->length;
	}
	if (job->cursor == job->offset + job->length) {
		TAILQ_REMOVE(&job->call.lane->copy->jobs, job, link);
	}
	if (extent->is_hole) {
		request->kind = job->call.vio->conf->reclaims ? IO_DISCARD : IO_HOLE;
		request->plexes = extent->targets;
		request->next = copy_written;
	} else if (run.is_unreadable && job->differs == NULL) {
		/* V98: a target may have the last version of a lost sector. The piece still has to end from the ring. */
		request->kind = IO_FLUSH;
		request->cursor = request->end; /* by which a wait for legs knows a flush */
		request->next = copy_skipped;
		legs_flush(request);
		return;
	}
	legs_run(request);
}

/* Returns the first job that may begin a piece, or NULL. Zeroes move no data, so they are not held to the job's depth. */
static struct copy_job *copy_next_job(const struct lane *lane)
{
	const struct copy_engine *engine = lane->copy;
	const uint32_t shared = lane->now_us < lane->used_until_us ? COPY_SLOTS_SHARED : VX_COPY_SLOTS;
	struct copy_job *job = engine->busy < VX_COPY_SLOTS ? TAILQ_FIRST(&engine->jobs) : NULL;

	while (job != NULL && (job->depth != 0 && !job->extent[job->at].is_hole ? job->pieces >= job->depth : engine->busy >= shared)) {
		job = TAILQ_NEXT(job, link);
	}
	return job;
}

static void copy_go(struct lane *lane)
{
	struct copy_engine *engine = lane->copy;
	struct copy_job *job;

	if (engine->going) { /* A piece that meets only gaps of a move's target ends at once. */
		return;
	}
	engine->going = true;
	while ((job = copy_next_job(lane)) != NULL) {
		struct copy_piece *piece = SLIST_FIRST(&engine->free);

		SLIST_REMOVE_HEAD(&engine->free, free);
		engine->busy++;
		copy_piece_begin(job, piece);
	}
	engine->going = false;
}

void copy_cancel(struct vio *vio)
{
	struct copy_job *job, *next;

	for (job = TAILQ_FIRST(&vio->lane->copy->jobs); job != NULL; job = next) {
		next = TAILQ_NEXT(job, link);
		if (job->call.vio == vio) {
			TAILQ_REMOVE(&vio->lane->copy->jobs, job, link);
			job->error = -ECANCELED;
			job->cursor = job->offset + job->length;
			if (job->pieces == 0) {
				copy_end(job);
			}
		}
	}
}

void copy_run(struct lane_call *call)
{
	struct copy_job *job = (struct copy_job *)call;
	struct vio *vio = call->vio;

	job->cursor = job->extents > 0 ? job->extent[0].offset : job->offset;
	job->pieces = job->at = job->timed = 0;
	job->timed_us = 0;
	job->error = 0;
	job->unreadable = job->has_mismatch = job->has_tie = false;
	if (vio->hold != 0 || vio->dead != 0) {
		lane_call_end(call, -ECANCELED);
		return;
	}
	gate_enter(vio);
	if (job->differs != NULL) {
		memset(job->differs, 0, (job->length + VX_BLOCK - 1) / VX_BLOCK * sizeof(uint32_t));
	}
	if (job->extents == 0) { /* the others were detached, or lack nothing here */
		copy_end(job);
		return;
	}
	TAILQ_INSERT_TAIL(&call->lane->copy->jobs, job, link);
	copy_go(call->lane);
}
