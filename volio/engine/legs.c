// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Legs: one transfer of a request on one plex, cut at the borders of subdisks and disks' answers.
 *
 * A request is cut where any of its plexes changes disk; each part has one leg on each plex. Legs
 * come from a fixed pool of the lane: who finds too few waits in order until others give theirs back (V2).
 */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/mutant.h"
#include "volio/config/disk_error.h"
#include "volio/engine/distrust.h"
#include "volio/engine/engine.h"
#include "volio/engine/holes.h"
#include "volio/engine/overdue.h"

#define LEG_MOST_BYTES (1u << 30) /* one transfer; the kernel takes a little less than 2 GiB */

enum leg_kind { LEG_READ, LEG_WRITE, LEG_ZERO, LEG_ZERO_WRITE, LEG_FLUSH };

struct io_leg {
	struct ring_op op;
	SLIST_ENTRY(io_leg) link;
	struct io_request *request; /* NULL: this read was repeated on another plex (V171) */
	struct vio *vio;	    /* ... and belongs to that volume */
	bool is_repetition;
	enum leg_kind kind;
	uint32_t plex;	/* of a flush: index of the disk */
	uint32_t tried; /* bit set of plexes that could not be read */
	uint32_t bad;	/* ... and of those whose disks have answered with an error */
	bool is_narrow; /* V23: it reads one block at a time */
	struct iodisk *disk;
	uint64_t position, length, done; /* in the volume */
	uint32_t subdisk;
	uint64_t issued, issued_us;
	uint8_t *data;
	struct disk_retry retry;
	struct hole hole;
	enum hole_stage stage;
};

static void leg_on_done(struct ring_op *op, int result);
static void leg_on_turn(struct hole *hole, int error);

int legs_start(struct lane *lane)
{
	lane->leg_memory = calloc(VX_LANE_LEGS, sizeof(*lane->leg_memory));
	if (lane->leg_memory == NULL) {
		return -ENOMEM;
	}
	for (uint32_t i = 0; i < VX_LANE_LEGS; i++) {
		lane->leg_memory[i].op.done = leg_on_done;
		lane->leg_memory[i].hole.go = leg_on_turn;
		SLIST_INSERT_HEAD(&lane->legs, &lane->leg_memory[i], link);
	}
	lane->legs_free = VX_LANE_LEGS;
	TAILQ_INIT(&lane->holes);
	return 0;
}

void legs_stop(struct lane *lane)
{
	free(lane->leg_memory);
	lane->leg_memory = NULL;
}

static void leg_issue(struct io_leg *leg)
{
	struct io_request *request = leg->request;
	const struct volconf *conf = request->vio->conf;
	struct ring *ring = request->vio->lane->ring;
	uint64_t left = leg->is_narrow && leg->length - leg->done > conf->block ? conf->block : leg->length - leg->done;
	const struct layout *layout = &conf->plex[leg->plex].layout;
	struct layout_extent extent =
		leg->kind == LEG_ZERO || leg->kind == LEG_ZERO_WRITE ?
			layout_map_by_column(layout, leg->position, leg->length, leg->done) :
			layout_map(layout, leg->position + leg->done, left < LEG_MOST_BYTES ? left : LEG_MOST_BYTES);
	bool durable = request->durable; /* V63 */

	leg->disk = leg->hole.disk = conf->disk[extent.disk];
	leg->hole.vio = request->vio;
	leg->subdisk = extent.subdisk;
	request->slow_disk = leg->disk;
	if (leg->kind == LEG_ZERO && !leg->hole.has_turn &&
	    atomic_load_explicit(&leg->disk->no_punch, memory_order_relaxed)) {
		leg->kind = LEG_ZERO_WRITE;
	}
	if (leg->kind == LEG_ZERO) {
		if (leg->stage != HOLE_FLUSH && !hole_take_turn(&leg->hole)) {
			return;
		}
		extent.length = leg->stage == HOLE_FIRST ? hole_cut(leg->disk, extent.offset, extent.length) : leg->issued;
	}

	struct watched to = overdue_watch(request->vio, &leg->op, leg->disk, request,
					  leg->kind != LEG_READ ? &conf->plex[leg->plex] : NULL);
	struct disk_transfer transfer = { .kind = TRANSFER_WRITE, .offset = extent.offset, .length = extent.length };

	leg->issued = extent.length;
	leg->issued_us = request->vio->lane->now_us;
	switch (leg->kind) {
	case LEG_READ:
		transfer.kind = TRANSFER_READ;
		transfer.data = leg->data + leg->done;
		break;
	case LEG_WRITE:
		transfer.data = leg->data + leg->done;
		break;
	case LEG_ZERO:
		transfer.kind = leg->stage == HOLE_FLUSH ? TRANSFER_FLUSH : request->kind == IO_ZERO ? TRANSFER_ZERO : TRANSFER_PUNCH;
		break;
	case LEG_ZERO_WRITE:
		leg->issued = transfer.length = extent.length < VX_IO_BYTES ? extent.length : VX_IO_BYTES;
		transfer.data = (void *)(uintptr_t)request->vio->lane->zeroes;
		break;
	case LEG_FLUSH:
		return;
	}
	transfer.is_durable = durable && transfer.kind == TRANSFER_WRITE;
	disk_submit(ring, to.op, leg->disk, to.fd, transfer);
}

/* A leg of the request, if the pool has one. The caller made sure. */
static struct io_leg *leg_make(struct io_request *request, enum leg_kind kind, uint32_t plex)
{
	struct lane *lane = request->vio->lane;
	struct io_leg *leg = SLIST_FIRST(&lane->legs);

	assert(leg != NULL);
	SLIST_REMOVE_HEAD(&lane->legs, link);
	lane->legs_free--;
	if (VX_LANE_LEGS - lane->legs_free > lane->most_legs) {
		lane->most_legs = VX_LANE_LEGS - lane->legs_free;
	}
	leg->request = request;
	leg->kind = kind;
	leg->plex = plex;
	leg->tried = leg->bad = 0;
	leg->is_repetition = leg->is_narrow = false;
	leg->done = 0;
	leg->stage = HOLE_FIRST;
	request->legs++;
	if (VX_LANE_LEGS - lane->legs_free > request->legs) {
		lane->lone_ticks = 0;
	}
	return leg;
}

/*
 * Are so many legs there, and is it the request's turn? Who comes later waits behind who waits: else
 * what needs many would never find them. false: it waits, unless legs of its own call it again.
 */
static bool legs_may(struct io_request *request, uint32_t need)
{
	struct lane *lane = request->vio->lane;
	struct io_request *first = TAILQ_FIRST(&lane->leg_waiters);

	if (request->legs > 0 && lane->legs_free < VX_LANE_LEGS / 2) {
		return false; /* V74: long requests that hang on a disk must not take them all */
	}
	if (lane->legs_free >= need && (first == NULL || first == request || request->legs > 0)) {
		if (first == request) {
			TAILQ_REMOVE(&lane->leg_waiters, request, link);
		}
		return true;
	}
	if (first != request && request->legs == 0) {
		TAILQ_INSERT_TAIL(&lane->leg_waiters, request, link);
	}
	return false;
}

/*
 * V9: a disk may offer holes and refuse them. It then gets zeroes, so that its plex stays equal to the
 * others. To keep these few, the first discard that a disk gets is of one block.
 */
static bool legs_must_test_discard(const struct io_request *request)
{
	const struct volconf *conf = request->vio->conf;

	if (request->kind != IO_DISCARD) {
		return false;
	}
	for (uint32_t left = request->plexes & ~request->failed; left != 0; left &= left - 1) {
		const struct layout *layout = &conf->plex[__builtin_ctz(left)].layout;
		uint32_t disk = layout_map(layout, request->cursor, conf->block).disk;

		if (disk != LAYOUT_HOLE && conf->disk[disk]->discard == IODISK_DISCARD_UNTESTED) {
			return true;
		}
	}
	return false;
}

/* V119: a hole in a stripe is one extent of each column, and one child I/O makes them all. */
static bool legs_go_by_column(const struct io_request *request, const struct volconf_plex *plex, uint64_t length)
{
	if (plex->layout.columns == 1 || plex->sparse || (request->kind != IO_HOLE && request->kind != IO_DISCARD)) {
		return false;
	}
	for (uint64_t done = 0; request->kind == IO_DISCARD && done < length;) {
		struct layout_extent extent = layout_map_by_column(&plex->layout, request->cursor, length, done);

		if (request->vio->conf->disk[extent.disk]->discard == IODISK_DISCARD_UNTESTED) {
			return false;
		}
		done += extent.length;
	}
	return true;
}

void legs_run(struct io_request *request)
{
	static const enum leg_kind kinds[] = {
		[IO_READ] = LEG_READ,
		[IO_WRITE] = LEG_WRITE,
		[IO_ZERO] = LEG_ZERO,
		[IO_HOLE] = LEG_ZERO,
		[IO_DISCARD] = LEG_ZERO,
	};
	struct vio *vio = request->vio;
	const struct volconf *conf = vio->conf;
	uint32_t need = (uint32_t)__builtin_popcount(request->plexes);

	assert(request->plexes != 0);
	while (request->cursor < request->end) {
		uint64_t length = request->end - request->cursor;
		bool test = legs_must_test_discard(request);
		uint32_t present = 0; /* the plexes that have no hole here (V82) */

		if ((test && request->legs > 0) || !legs_may(request, need)) {
			return;
		}
		if (request->kind == IO_DISCARD && request->troubled_us != 0 && !volconf_can_discard(conf)) {
			request->kind = IO_HOLE; /* its first attempt may have reached only some plexes */
		} else if (request->kind == IO_DISCARD && !volconf_can_discard(conf)) {
			request->not_zeroed = true;
			request->cursor = request->end;
			if (request->legs == 0) {
				request->next(request);
			}
			return;
		}
		if (test && length > VX_BLOCK) {
			length = VX_BLOCK;
		}
		for (uint32_t left = request->plexes; left != 0; left &= left - 1) {
			const struct volconf_plex *plex = &conf->plex[__builtin_ctz(left)];
			struct layout_extent extent = layout_map(&plex->layout, request->cursor, length);

			if (!legs_go_by_column(request, plex, length)) {
				length = extent.length;
			}
			present |= extent.disk != LAYOUT_HOLE ? 1u << __builtin_ctz(left) : 0;
		}
		for (uint32_t left = present; left != 0; left &= left - 1) {
			struct io_leg *leg = leg_make(request, kinds[request->kind],
						      (uint32_t)__builtin_ctz(left));

			leg->position = request->cursor;
			leg->length = length;
			leg->data = request->buffer + (request->cursor - request->start);
			leg_issue(leg);
		}
		request->cursor += length;
		if (present == 0 && request->cursor == request->end && request->legs == 0) {
			request->next(request); /* a copy that met only holes has no child I/O to end it */
			return;
		}
	}
}

void legs_edges(struct io_request *request)
{
	uint32_t block = request->vio->conf->block;
	uint64_t end = request->offset + request->length;
	int plex = io_read_plex(request->vio, request->start, request->end, 0);

	if (!legs_may(request, 2)) {
		return;
	}
	for (int edge = 0; edge < 2; edge++) {
		bool wanted = edge == 0 ? request->offset != request->start : end != request->end;
		struct io_leg *leg;

		if (!wanted) {
			continue;
		}
		leg = leg_make(request, LEG_READ, plex < 0 ? 0 : (uint32_t)plex);
		leg->position = edge == 0 ? request->start : request->end - block;
		leg->length = block;
		leg->data = request->buffer + IO_EDGES_AT + (size_t)edge * IO_EDGE;
		leg_issue(leg);
	}
}

static void leg_issue_flush(struct io_leg *leg)
{
	struct vio *vio = leg->request->vio;
	struct watched to = overdue_watch(vio, &leg->op, leg->disk, NULL, NULL);

	leg->request->slow_disk = leg->disk;
	disk_submit(vio->lane->ring, to.op, leg->disk, to.fd, (struct disk_transfer){ .kind = TRANSFER_FLUSH });
}

void legs_flush(struct io_request *request)
{
	const struct volconf *conf = request->vio->conf;

	request->flush_was_cut_off = false;
	if (!legs_may(request, conf->disks)) {
		return;
	}
	request->vio->has_cached = false;
	for (uint32_t i = 0; i < conf->disks; i++) {
		struct io_leg *leg = leg_make(request, LEG_FLUSH, i);

		leg->disk = conf->disk[i];
		leg_issue_flush(leg);
	}
	if (request->legs == 0) {
		request->next(request);
	}
}

/* Who waits goes on, in order, as far as the legs reach. */
static void legs_wake(struct lane *lane)
{
	struct io_request *waiter;

	while ((waiter = TAILQ_FIRST(&lane->leg_waiters)) != NULL) {
		if (waiter->cursor == waiter->end) { /* a flush, also the one behind durable zeroes */
			legs_flush(waiter);
		} else if (waiter->plexes == 0) {
			legs_edges(waiter);
		} else {
			legs_run(waiter);
		}
		if (TAILQ_FIRST(&lane->leg_waiters) == waiter) {
			return;
		}
	}
}

static void leg_end(struct io_leg *leg)
{
	struct io_request *request = leg->request;
	struct lane *lane = request->vio->lane;

	SLIST_INSERT_HEAD(&lane->legs, leg, link);
	lane->legs_free++;
	request->legs--;
	if (request->kind != IO_FLUSH && request->plexes != 0 && request->cursor < request->end) {
		legs_run(request);
	} else if (request->legs == 0) {
		request->next(request);
	}
	legs_wake(lane);
}

/* V23: what one plex cannot read another one serves. */
static void leg_read_failed(struct io_leg *leg, int error)
{
	struct io_request *request = leg->request;
	struct vio *vio = request->vio;
	int other;

	io_trouble(vio, TROUBLE_READ, &vio->conf->plex[leg->plex], leg->position + leg->done,
		   leg->length - leg->done, error);
	latency_note_error(&vio->latency, leg->plex);
	leg->tried |= 1u << leg->plex;
	request->failed |= 1u << leg->plex;
	other = io_read_plex(vio, leg->position, leg->position + leg->length, leg->tried);
	if (other < 0 && !leg->is_narrow && __builtin_popcount(leg->bad) > 1 && leg->length - leg->done > vio->conf->block &&
	    !LIFE_MUTANT(V23_NARROW)) { /* Their bad blocks may be different ones. */
		leg->is_narrow = true;
		leg->tried = 0;
		other = io_read_plex(vio, leg->position, leg->position + leg->length, 0);
	}
	if (other < 0) {
		request->error = error;
		leg_end(leg);
		return;
	}
	leg->plex = (uint32_t)other;
	leg_issue(leg);
}

static void leg_count_error(const struct io_leg *leg, const struct vio *vio)
{
	struct io_counters *subdisk = &vio->conf->subdisk[leg->subdisk].counters;

	atomic_fetch_add_explicit(&leg->disk->counters.errors, 1, memory_order_relaxed);
	if (leg->kind != LEG_FLUSH) {
		atomic_fetch_add_explicit(&subdisk->errors, 1, memory_order_relaxed);
	}
	if (leg->kind == LEG_READ) {
		atomic_fetch_add_explicit(&leg->disk->counters.read_errors, 1, memory_order_relaxed);
		atomic_fetch_add_explicit(&subdisk->read_errors, 1, memory_order_relaxed);
	}
}

static void leg_failed(struct io_leg *leg, int error)
{
	struct io_request *request = leg->request;
	struct vio *vio = request->vio;
	uint32_t failed = leg->kind == LEG_FLUSH ? volconf_plexes_on(vio->conf, leg->plex) :
						   1u << leg->plex;

	/* V9: a SCSI disk that rejects the command gives EREMOTEIO, and a loop device EIO, which may pass. */
	if (leg->kind == LEG_ZERO && (error == -EOPNOTSUPP || error == -EINVAL || error == -ENOSYS || error == -EIO ||
				      (error == -EREMOTEIO && !LIFE_MUTANT(V9_REJECTED)))) {
		if (request->kind != IO_ZERO && error != -EIO) {
			atomic_store_explicit(&leg->disk->no_punch, true, memory_order_relaxed);
			leg->disk->discard = IODISK_DISCARD_NEVER;
		}
		if (request->kind == IO_DISCARD && vio->conf->written == 1) {
			request->not_zeroed = true; /* no other plex has the hole */
			leg_end(leg);
			return;
		}
		leg->kind = LEG_ZERO_WRITE;
		leg_issue(leg);
		return;
	}
	leg_count_error(leg, vio);
	if (leg->kind == LEG_FLUSH) {
		const bool is_cut_off = disk_error_is_of_connection(leg->disk, error);

		distrust_on_flush(vio, failed, leg->disk, error);
		request->flush_was_cut_off |= is_cut_off;
		request->flush_has_failed |= !is_cut_off;
	} else if (leg->kind != LEG_READ) {
		distrust_on_write(vio, failed, leg->disk, error);
	}
	leg->bad |= error == -EIO || error == -ENODATA ? failed : 0;
	error = error == -EBADF ? -EIO : error; /* the disk is absent (V48), overdue, or has no connection */
	if (leg->kind == LEG_READ) {
		leg_read_failed(leg, error);
		return;
	}
	request->failed |= failed;
	request->error = error;
	leg_end(leg);
}

static void leg_on_turn(struct hole *hole, int error)
{
	struct io_leg *leg = (struct io_leg *)((char *)hole - offsetof(struct io_leg, hole));

	if (error != 0) {
		leg_failed(leg, error);
	} else {
		leg_issue(leg);
	}
}

static void leg_count(struct io_leg *leg, const struct vio *vio, uint64_t bytes)
{
	struct io_counters *disk = &leg->disk->counters;
	struct io_counters *subdisk = &vio->conf->subdisk[leg->subdisk].counters;
	uint64_t us = vio->lane->now_us - leg->issued_us;
	bool read = leg->kind == LEG_READ;

	io_way_count(read ? &disk->read : &disk->write, bytes, us);
	io_way_count(read ? &subdisk->read : &subdisk->write, bytes, us);
}

/* Of an application: a copy reads much at a time, and writes for itself what it could not read. */
static void leg_served(const struct io_leg *leg)
{
	struct vio *vio = leg->request->vio;

	latency_note(&vio->latency, leg->plex, vio->lane->now_us - leg->issued_us);
	if (leg->tried != 0) {
		io_trouble(vio, TROUBLE_BLOCK, &vio->conf->plex[__builtin_ctz(leg->tried)],
			   leg->position, leg->length, 0);
	}
}

/* ---- V171: a late read is repeated ---- */

static uint32_t leg_other_plexes(const struct io_leg *leg)
{
	return io_prompt_plexes(leg->request->vio, leg->position, leg->position + leg->length) &
	       ~(leg->tried | 1u << leg->plex);
}

bool legs_can_repeat(struct ring_op *op)
{
	const struct io_leg *leg = (struct io_leg *)op;
	const struct io_request *request = leg->request;

	return request != NULL && request->kind == IO_READ && request->state == IO_ACTIVE &&
	       request->read_from == 0 && !leg->is_repetition &&
	       request->vio->lane->legs_free > VX_LANE_LEGS / 4 && leg_other_plexes(leg) != 0 &&
	       !LIFE_MUTANT(V171_REPEAT);
}

void legs_repeat(struct ring_op *op)
{
	struct io_leg *late = (struct io_leg *)op;
	struct io_request *request = late->request;
	struct vio *vio = request->vio;
	int plex = io_read_plex(vio, late->position, late->position + late->length,
				~leg_other_plexes(late));
	struct io_leg *leg = leg_make(request, LEG_READ, (uint32_t)plex);

	leg->is_repetition = true;
	leg->tried = late->tried;
	leg->position = late->position;
	leg->length = late->length;
	leg->data = late->data;
	late->request = NULL;
	late->vio = vio;
	request->legs--;
	gate_enter(vio);
	leg_issue(leg);
}

/* A bad sector takes seconds to fail, so its error usually comes after the repetition. */
static void leg_end_repeated(struct io_leg *leg, int result)
{
	struct vio *vio = leg->vio;
	struct lane *lane = vio->lane;
	const struct volconf_plex *plex = &vio->conf->plex[leg->plex];

	if (result > 0) {
		leg_count(leg, vio, (uint64_t)result);
		latency_note(&vio->latency, leg->plex, lane->now_us - leg->issued_us);
	} else if (result != -EAGAIN && result != -EINTR && !LIFE_MUTANT(V171_ERROR)) {
		leg_count_error(leg, vio);
		latency_note_error(&vio->latency, leg->plex);
		io_trouble(vio, TROUBLE_READ, plex, leg->position, leg->length, result < 0 ? result : -EIO);
		io_trouble(vio, TROUBLE_BLOCK, plex, leg->position, leg->length, 0);
	}
	leg->retry.count = 0;
	SLIST_INSERT_HEAD(&lane->legs, leg, link);
	lane->legs_free++;
	gate_leave(vio);
	legs_wake(lane);
}

/* V62. Returns true if the transfer is tried again. */
static bool leg_retry(struct io_leg *leg, int *result)
{
	enum disk_verdict verdict;

	if (leg->kind == LEG_ZERO && *result == -EBUSY) {
		*result = -EAGAIN; /* another program has pages of the range in the disk's page cache */
	}
	verdict = disk_error_judge(leg->request->vio->lane->ring, &leg->op, leg->disk, &leg->retry,
				   result);
	if (verdict == DISK_RETRY_NOW && leg->kind == LEG_FLUSH) {
		leg_issue_flush(leg);
	} else if (verdict == DISK_RETRY_NOW) {
		leg_issue(leg);
	}
	return verdict != DISK_RESULT_FINAL;
}

static void leg_on_done(struct ring_op *op, int result)
{
	struct io_leg *leg = (struct io_leg *)op;

	if (leg->request == NULL) {
		leg_end_repeated(leg, result);
		return;
	}
	if (leg->hole.has_turn) {
		if (result == 0 && leg->stage == HOLE_FIRST) {
			hole_measure(leg->disk, leg->issued, (leg->hole.vio->lane->now_us - leg->issued_us) / 1000);
		}
		hole_end_turn(&leg->hole);
	}
	if (result < 0 && leg_retry(leg, &result)) {
		return;
	}
	leg->retry.count = 0;
	if (leg->kind == LEG_ZERO &&
	    hole_advance(&leg->stage, leg->disk, leg->request->vio->conf->has_array_disk && !LIFE_MUTANT(V191_HOLE), result)) {
		leg_issue(leg);
		return;
	}
	if (leg->kind == LEG_ZERO && result == 0 && leg->request->kind == IO_DISCARD) {
		enum iodisk_discard untested = IODISK_DISCARD_UNTESTED;

		atomic_compare_exchange_strong(&leg->disk->discard, &untested, IODISK_DISCARD_WORKS);
	}
	if (leg->kind == LEG_FLUSH || (leg->kind == LEG_ZERO && result == 0)) {
		if (result < 0) {
			leg_failed(leg, result);
			return;
		}
		leg->done = leg->kind == LEG_ZERO ? leg->done + leg->issued : leg->length;
	} else if (result <= 0 || (uint64_t)result > leg->issued) {
		leg_failed(leg, result < 0 ? result : -EIO);
		return;
	} else {
		leg_count(leg, leg->request->vio, (uint64_t)result);
		leg->done += (uint64_t)result;
	}
	if (leg->is_narrow) { /* Each plex may serve the next block, and the end reports a bad one. */
		leg->tried = leg->done < leg->length ? 0 : leg->bad;
	}
	if (leg->kind != LEG_FLUSH && leg->done < leg->length) {
		leg_issue(leg);
		return;
	}
	if (leg->kind == LEG_READ && leg->request->state == IO_ACTIVE) {
		leg_served(leg);
	}
	leg_end(leg);
}
