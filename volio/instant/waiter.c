// SPDX-License-Identifier: GPL-2.0-or-later
/* The I/O of this node that waits for a copy (V131), or goes through a link (V134). */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "volio/engine/deferral.h"
#include "volio/instant/context.h"

#define WANT_RANGES_MAX 256

struct waiter {
	TAILQ_ENTRY(waiter) entry;
	struct instant *instant;
	struct io_request *request;
	struct volume *volume; /* for a request to a subvolume, the layered volume */
	uint64_t cursor, end;  /* the bytes that are left */
	enum { WANT_NONE, WANT_DUE, WANT_SENT } want;
	bool lacks_table;
	uint32_t ticks;	       /* how long it has waited for a table */
	uint32_t copy_ticks;   /* ... and for anything, while the session ran */
	struct instant_io *io; /* NULL: it waits */
	uint64_t session;      /* the session in which io was sent */
};

static void waiter_run(struct waiter *waiter);

static void waiter_free(struct waiter *waiter)
{
	if (waiter->io != NULL) {
		waiter->io->done = NULL;
	}
	TAILQ_REMOVE(&waiter->instant->waiters, waiter, entry);
	free(waiter);
}

static void waiter_end(struct waiter *waiter, int error)
{
	deferral_end(waiter->request, error);
	waiter_free(waiter);
}

static void waiter_repeat(struct waiter *waiter)
{
	deferral_repeat(waiter->request);
	waiter_free(waiter);
}

/* While a volume is suspended, its configuration may be newer than the links of the session. */
static bool waiter_may_run(const struct waiter *waiter)
{
	return instant_is_running(waiter->instant) && waiter->volume->holds == 0;
}

static struct cow_link *waiter_link(const struct waiter *waiter)
{
	return cow_link_of(&waiter->instant->links, waiter->volume->conf->rid);
}

static uint32_t waiter_region(const struct waiter *waiter)
{
	return (uint32_t)(waiter->cursor / COW_REGION_BYTES);
}

/* Returns how many bytes from the cursor on are contiguous, or 0 if a table is missing. */
static uint64_t waiter_locate(const struct waiter *waiter, uint64_t most,
			      struct cow_place *out_place)
{
	const uint64_t link_end = waiter_link(waiter)->conf.length;
	struct cow_place shown = { waiter->volume->conf->rid, waiter->cursor }, place = { 0 };
	uint64_t end = MIN(waiter->end, waiter->cursor + most);

	end = waiter->cursor < link_end ? MIN(end, link_end) : end;
	if (cow_locate(&waiter->instant->links, shown, UINT64_MAX, out_place) != 0) {
		return 0;
	}
	do {
		shown.offset = MIN(end, (shown.offset / COW_REGION_BYTES + 1) * COW_REGION_BYTES);
	} while (shown.offset < end &&
		 cow_locate(&waiter->instant->links, shown, UINT64_MAX, &place) == 0 &&
		 place.volume == out_place->volume &&
		 place.offset - out_place->offset == shown.offset - waiter->cursor);
	return shown.offset - waiter->cursor;
}

static uint8_t *waiter_data(const struct waiter *waiter)
{
	return waiter->request->data + (waiter->cursor - waiter->request->offset);
}

static void waiter_on_piece(struct instant_io *io, int error)
{
	struct waiter *waiter = io->ctx;

	waiter->io = NULL;
	waiter->cursor += io->transfer.length;
	if (error != 0 || waiter->cursor == waiter->end) {
		waiter_end(waiter, error == -ENODEV ? -EIO : error);
	} else {
		waiter_run(waiter);
	}
}

static struct instant_io *waiter_io(struct waiter *waiter, const struct store *store, size_t size)
{
	waiter->io = instant_io_new(waiter->instant, store, size, waiter);
	waiter->io->must_end = true; /* V54: a write that has failed must not land later. */
	waiter->io->transfer.fail_fast = waiter->request->fail_fast;
	waiter->io->transfer.durable = waiter->request->durable;
	waiter->session = waiter->instant->session.id;
	return waiter->io;
}

/* ---- reads ---- */

/* V134: if the data still lies where it was read, no node can have overwritten it. */
static void read_on_piece(struct instant_io *io, int error)
{
	struct waiter *waiter = io->ctx;
	struct cow_place place = { 0 };
	bool is_current =
		waiter_may_run(waiter) && waiter->session == waiter->instant->session.id &&
		waiter_locate(waiter, io->transfer.length, &place) == io->transfer.length &&
		place.volume == io->volume && place.offset == io->transfer.offset;

	if (!is_current && !LIFE_MUTANT(V134_VERIFY)) {
		waiter->io = NULL;
		waiter_run(waiter);
		return;
	}
	if (error == 0) {
		memcpy(waiter_data(waiter), io->data, io->transfer.length);
	}
	waiter_on_piece(io, error);
}

static void read_run(struct waiter *waiter)
{
	struct instant *instant = waiter->instant;
	struct cow_place place = { 0 };

	if (!session_admits_read(instant)) {
		return;
	}
	uint64_t length = waiter_locate(waiter, VX_IO_BYTES, &place);

	waiter->lacks_table = length == 0;
	if (length > 0) {
		instant_io_send(waiter_io(waiter, NULL, length), IO_READ, place, length,
				read_on_piece);
	}
}

/* ---- writes ---- */

static void region_grant(const struct volume *volume, uint32_t region)
{
	atomic_fetch_or_explicit(&volume->conf->writable[region / 64], UINT64_C(1) << region % 64,
				 memory_order_release);
}

static Vx__CowRange waiter_range(const struct waiter *waiter)
{
	Vx__CowRange range = VX__COW_RANGE__INIT;

	range.vol_rid = waiter->volume->conf->rid;
	range.first = waiter_region(waiter);
	range.end = cow_regions(waiter->end);
	range.needs_answer = waiter->lacks_table;
	return range;
}

/* Returns true if the region at the cursor may be written. Otherwise the coordinator is asked. */
static bool write_is_prepared(struct waiter *waiter)
{
	struct instant *instant = waiter->instant;
	struct cow_step step = cow_step_for_write(&instant->links, waiter->volume->conf->rid,
						  waiter_region(waiter));

	if (step.action == COW_NOTHING) {
		return true;
	}
	if (step.action == COW_UNKNOWN && !waiter->lacks_table) {
		waiter->lacks_table = true;
		waiter->want = WANT_NONE;
	}
	if (waiter->want == WANT_NONE) {
		const Vx__CowRange range = waiter_range(waiter);
		struct store *head = local_family_of(instant, range.vol_rid);

		waiter->want = head != NULL ? WANT_SENT : WANT_DUE;
		if (head != NULL) {
			(void)cow_writers_note(&head->writers, instant->session.self, clock_ms());
			coordinator_request(instant, &range, false);
		}
	}
	return false;
}

static void write_run(struct waiter *waiter)
{
	_Atomic uint64_t *writable = waiter->volume->conf->writable;

	for (; waiter->cursor < waiter->end;
	     waiter->cursor = (waiter_region(waiter) + 1) * COW_REGION_BYTES) {
		uint32_t region = waiter_region(waiter);

		if ((writable[region / 64] >> region % 64 & 1) == 0 && !write_is_prepared(waiter)) {
			return;
		}
		region_grant(waiter->volume, region);
	}
	waiter_repeat(waiter);
}

/* A space-optimized snapshot is written in its private slots. */
static void cached_write_run(struct waiter *waiter, const struct store *store)
{
	const struct io_request *request = waiter->request;
	struct cow_place place = { store->cow.rid, 0 };

	if (request->kind == IO_FLUSH) {
		instant_io_send(waiter_io(waiter, NULL, 0), IO_FLUSH, place, 0, waiter_on_piece);
		return;
	}
	if (store->cow.table == NULL) {
		waiter->lacks_table = true;
		return;
	}
	if (!write_is_prepared(waiter)) {
		return;
	}
	uint64_t length =
		waiter_locate(waiter, COW_REGION_BYTES - waiter->cursor % COW_REGION_BYTES, &place);
	bool has_data = request->kind == IO_WRITE;
	struct instant_io *io = waiter_io(waiter, store, has_data ? length : 0);

	if (has_data) {
		memcpy(io->data, waiter_data(waiter), length);
	}
	instant_io_send(io, has_data ? IO_WRITE : IO_ZERO, place, length, waiter_on_piece);
}

/* ---- all requests ---- */

static void waiter_run(struct waiter *waiter)
{
	const struct volconf *conf = waiter->volume->conf;
	const struct cow_link *link = waiter_link(waiter);
	bool is_read = waiter->request->kind == IO_READ;

	if (waiter->io != NULL || waiter->volume->holds != 0) {
		return;
	}
	if (conf->linked == 0 || (is_read && !conf->has_link) || !volconf_is_usable(conf) ||
	    waiter->end > conf->length) {
		waiter_repeat(waiter);
	} else if (link != NULL && !link->conf.is_valid && !LIFE_MUTANT(V136_INVALID)) {
		waiter_end(waiter, -EIO);
	} else if (!waiter_may_run(waiter) || conf->has_link != (link != NULL)) {
		return;
	} else if (is_read) {
		read_run(waiter);
	} else if (conf->is_cached && link != NULL) {
		cached_write_run(waiter, store_of(link));
	} else {
		write_run(waiter);
	}
}

/* A node has one WANT under way at a time, so the requests of a busy node travel together. */
static void waiters_ask(struct instant *instant)
{
	Vx__CowRange range[WANT_RANGES_MAX], *list[WANT_RANGES_MAX];
	Vx__Cow msg = VX__COW__INIT;

	if (instant->is_asking || !instant_is_running(instant)) {
		return;
	}
	for (struct waiter *waiter = TAILQ_FIRST(&instant->waiters);
	     waiter != NULL && msg.n_range < WANT_RANGES_MAX; waiter = TAILQ_NEXT(waiter, entry)) {
		/* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): TAILQ_REMOVE() has unlinked it. */
		if (waiter->want == WANT_DUE) {
			waiter->want = WANT_SENT;
			range[msg.n_range] = waiter_range(waiter);
			list[msg.n_range] = &range[msg.n_range];
			msg.n_range++;
		}
	}
	if (msg.n_range > 0) {
		msg.range = list;
		instant->is_asking = true;
		session_send(instant, &msg, VX__COW_KIND__COW_WANT);
	}
}

void waiter_add(struct instant *instant, struct io_request *request)
{
	const struct io_request *whole = deferral_whole(request);
	struct waiter *waiter = record_alloc(1, sizeof(*waiter));

	*waiter = (struct waiter){ .instant = instant,
				   .request = request,
				   .volume = whole->vio->owner };
	if (request->kind != IO_FLUSH) {
		waiter->cursor = whole->offset;
		waiter->end = whole->offset + whole->length;
	}
	if (whole != request) {
		waiter->end = MIN(waiter->end, waiter->volume->conf->length);
	}
	TAILQ_INSERT_TAIL(&instant->waiters, waiter, entry);
	if (volume_is_leaving(waiter->volume) || volume_is_leaving(request->vio->owner)) {
		waiter_end(waiter, -ENODEV);
		return;
	}
	waiter_run(waiter);
	waiters_ask(instant);
}

void waiters_run(struct instant *instant)
{
	for (struct waiter *waiter = TAILQ_FIRST(&instant->waiters), *next = NULL; waiter != NULL;
	     waiter = next) {
		next = TAILQ_NEXT(waiter, entry);
		waiter_run(waiter);
	}
	waiters_ask(instant);
}

/*
 * V55: the coordinators wait for the disks in turn, and a disabled group invalidates no snapshot.
 * So the request has its own limit. A store that hangs times out earlier, after three io_timeout_s.
 */
static bool waiter_has_expired(struct waiter *waiter)
{
	const uint64_t limit_ms = instant_wait_limit_ms(waiter->instant, WAIT_COPY);

	return waiter->io == NULL && limit_ms != IO_WAIT_FOREVER && waiter_may_run(waiter) &&
	       ++waiter->copy_ticks > limit_ms / INSTANT_TICK_MS;
}

/* Each new session tries to read the missing tables again. */
void waiters_tick(struct instant *instant)
{
	const uint64_t limit_ms = instant_wait_limit_ms(instant, WAIT_TABLE);
	bool is_patient = instant->failure == FAILURE_PROBING || instant_in_outage(instant) ||
			  instant_awaits_space(instant) || limit_ms == IO_WAIT_FOREVER;
	bool lacks_table = false;

	for (struct waiter *waiter = TAILQ_FIRST(&instant->waiters), *next = NULL; waiter != NULL;
	     waiter = next) {
		next = TAILQ_NEXT(waiter, entry);
		if (waiter_has_expired(waiter)) {
			waiter_end(waiter, -EIO);
			continue;
		}
		if (!waiter->lacks_table || waiter->io != NULL || !waiter_may_run(waiter) ||
		    (waiter->request->kind != IO_READ && !waiter->volume->conf->is_cached)) {
			continue;
		}
		lacks_table = true;
		if (waiter->ticks == 0 && !is_patient && waiter_link(waiter) != NULL) {
			failure_probe_for_outage(instant, waiter_link(waiter));
		}
		waiter->ticks += !is_patient;
		if (waiter->ticks > limit_ms / INSTANT_TICK_MS) {
			waiter_end(waiter, -EIO);
		}
	}
	if (lacks_table && instant->failure != FAILURE_PROBING && !instant->awaits_view &&
	    clock_ms() - instant->session.began_ms > 2 * INSTANT_TICK_MS) {
		instant->session.passed++;
		session_restart(instant);
	}
}

void waiters_on_pause(struct instant *instant)
{
	instant->is_asking = false;
	for (struct waiter *waiter = TAILQ_FIRST(&instant->waiters); waiter != NULL;
	     waiter = TAILQ_NEXT(waiter, entry)) {
		waiter->want = WANT_NONE;
		waiter->lacks_table = false;
	}
}

void waiters_on_answer(struct instant *instant, const Vx__CowRange *range, int error)
{
	const struct volume *volume = instant_volume(instant, range->vol_rid);
	bool may_grant = error == 0 && volume != NULL && volume->holds == 0 &&
			 volume->conf->writable != NULL &&
			 range->end <= cow_regions(volume->conf->length);

	for (uint32_t region = range->first; may_grant && region < range->end; region++) {
		region_grant(volume, region);
	}
	for (struct waiter *waiter = TAILQ_FIRST(&instant->waiters), *next = NULL; waiter != NULL;
	     waiter = next) {
		next = TAILQ_NEXT(waiter, entry);
		if (waiter->volume != volume || waiter->want != WANT_SENT || waiter->io != NULL ||
		    waiter_region(waiter) >= range->end ||
		    cow_regions(waiter->end) <= range->first) {
			continue;
		}
		waiter->want = WANT_NONE; /* It asks again if it could not take the answer. */
		if (error != 0) {
			waiter_end(waiter, -EIO);
		}
	}
}

void waiters_fail(struct instant *instant, const struct volume *volume)
{
	for (struct waiter *waiter = TAILQ_FIRST(&instant->waiters), *next = NULL; waiter != NULL;
	     waiter = next) {
		next = TAILQ_NEXT(waiter, entry);
		if (waiter->volume == volume || waiter->request->vio == volume->vio) {
			waiter_end(waiter, volume->removal == REMOVAL_CLEAN ? -ENODEV : -EIO);
		}
	}
}
