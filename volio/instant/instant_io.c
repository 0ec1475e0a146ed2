// SPDX-License-Identifier: GPL-2.0-or-later
/* The transfers of copy-on-write. Each has its own buffer, so that its caller can abandon it. */
#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/config/disk_error.h"
#include "volio/instant/context.h"
#include "volio/volume/disk_probe.h"
#include "volio/volume/unreadable.h"

struct instant_io *instant_io_new(struct instant *instant, const struct store *store, size_t size,
				  void *ctx)
{
	struct instant_io *io = malloc(sizeof(*io) + size);

	if (io == NULL) {
		log_bug("out of memory");
	}
	*io = (struct instant_io){ .instant = instant,
				   .store = store != NULL ? store->cow.rid : 0,
				   .ctx = ctx };
	io->transfer.data = io->data;
	/* V136: the probe that follows an error tells an outage from a dead cache. */
	io->transfer.fail_fast = store != NULL;
	LIST_INSERT_HEAD(&instant->ios, io, entry);
	return io;
}

static void note_full_pool(const struct instant_io *io)
{
	for (struct store *store = LIST_FIRST(&io->instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		if (store->cow.rid == io->store) {
			store->pool_full_since_ms = clock_ms() < store->pool_full_until_ms
							    ? store->pool_full_since_ms
							    : clock_ms();
			store->pool_full_until_ms = clock_ms() + ERROR_RECENT_MS;
		}
	}
}

static void io_on_end(struct lane_call *call)
{
	struct instant_io *io = (struct instant_io *)call;
	struct instant *instant = io->instant;
	bool was_overdue = io->is_overdue;

	if (call->result == -ENOSPC) {
		note_full_pool(io);
	}
	io->is_sent = io->is_overdue = false;
	if (io->done != NULL) {
		io->done(io, call->result);
	}
	if (!io->is_sent) {
		LIST_REMOVE(io, entry);
		free(io);
	}
	if (was_overdue) {
		session_restart(instant); /* Its store can be used again. */
	}
	session_advance(instant);
}

void instant_io_send(struct instant_io *io, enum io_kind kind, struct cow_place place,
		     uint64_t length, void (*done)(struct instant_io *io, int error))
{
	const struct volume *volume = instant_volume(io->instant, place.volume);

	io->volume = place.volume;
	io->done = done;
	io->is_sent = true;
	io->ticks = 0;
	io->transfer.kind = kind;
	io->transfer.offset = place.offset;
	io->transfer.length = length;
	io->transfer.call = (struct lane_call){
		.lane = volume != NULL ? volume->vio->lane : io->instant->iod->lane[0],
		.vio = volume != NULL ? volume->vio : NULL,
		.run = transfer_run,
		.done = io_on_end,
	};
	lane_call_send(&io->transfer.call);
}

static void io_on_searched(struct gather *gather)
{
	struct instant_io *io = gather->ctx;

	io->transfer.call.result = gather->error;
	free(gather);
	io_on_end(&io->transfer.call);
}

void instant_io_search(struct instant_io *io, struct part_range range,
		       void (*done)(struct instant_io *io, int error))
{
	struct gather *gather = record_alloc(1, sizeof(*gather));

	io->done = done;
	io->is_sent = true;
	io->transfer.kind = IO_READ;
	gather_begin(gather, io_on_searched, io);
	unreadable_find(range.part, range.offset, range.length, gather);
	gather_end(gather, 0, NULL);
}

/* V172: a cache is given up early only for an origin whose own disks answer. */
static bool store_is_behind(const struct instant_io *io)
{
	const struct cow_links *links = &io->instant->links;
	const struct volume *asked = NULL;
	bool is_behind = false;

	for (size_t i = 0; i < links->count && io->ticks > 1; i++) {
		const struct cow_link *link = links->by_source[i];
		const struct volume *origin = instant_volume(io->instant, link->conf.source);

		if (link->store != NULL && link->store->rid == io->store && origin != NULL &&
		    origin != asked && link->conf.kind != VX__LINK_KIND__LINK_RESTORE) {
			asked = origin;
			is_behind |= volume_is_ahead(origin,
						     (uint64_t)(io->ticks - 1) * INSTANT_TICK_MS);
		}
	}
	return is_behind && !LIFE_MUTANT(V172_CACHE);
}

/* The engine times a mirrored volume out (V54). The subvolumes of a layered one may be mirrored. */
static bool io_has_timed_out(struct instant_io *io)
{
	const struct volume *volume = instant_volume(io->instant, io->volume);

	if (io->store == 0 || io->is_overdue || volume == NULL ||
	    (volume->holds & ~(uint32_t)VIO_HOLD_TXN) != 0) {
		return false;
	}
	/* It waits for a transaction, as for the detach of a log, and not for a disk. */
	if (volume->vio->shown_in_flight == 0 &&
	    (volume->holds != 0 || (!volume->conf->layered && !LIFE_MUTANT(V136_HELD)))) {
		return false;
	}

	const uint64_t limit_ms = instant_wait_limit_ms(
		io->instant, volume->conf->layered ? WAIT_LAYERED_STORE : WAIT_STORE);

	if (limit_ms == IO_WAIT_FOREVER) {
		return false;
	}
	io->instant->last_error_ms = io->ticks > 0 ? clock_ms() : io->instant->last_error_ms;
	/* V62: a write that waits for space, as for the log of its only plex, ends by itself too.
	 */
	io->ticks = volume->conf->plexes > 1 || disk_error_find(volume->conf, -ENOSPC) != NULL
			    ? 1
			    : io->ticks + 1;
	return io->ticks > limit_ms / INSTANT_TICK_MS ||
	       (!volume->conf->layered && store_is_behind(io) &&
		(!volume_is_ahead(volume, (uint64_t)(io->ticks - 1) * INSTANT_TICK_MS) ||
		 LIFE_MUTANT(V136_HELD)));
}

static bool io_reads_origin(const struct instant_io *io)
{
	const struct cow_links *links = &io->instant->links;
	bool reads = false;

	for (size_t i = 0; i < links->count; i++) {
		reads |= io->transfer.kind == IO_READ && link_origin(&links->link[i]) == io->volume;
	}
	return reads && !LIFE_MUTANT(V214_SOURCE);
}

void instant_ios_tick(struct instant *instant)
{
	for (struct instant_io *io = LIST_FIRST(&instant->ios); io != NULL;
	     io = LIST_NEXT(io, entry)) {
		/* V144: the count of tries must not be reset while a read waits for the disks. */
		if (io->store == 0 && io->ticks++ > 0 && !LIFE_MUTANT(V144_TRIES)) {
			instant->last_error_ms = clock_ms();
		}
		if (!io_has_timed_out(io)) {
			continue;
		}
		void (*done)(struct instant_io *io, int error) = io->done;

		io->is_overdue = true;
		io->is_trial = io->transfer.kind == IO_READ &&
			       session_changes_coordinator(&io->instant->session);
		if (done != NULL && !io->must_end) {
			io->done = NULL;
			done(io, -ETIMEDOUT);
		}
		/* V136: each further try would keep the origin waiting just as long, unless that
		 * hangs itself. */
		if (!io->is_trial && !io_reads_origin(io)) {
			instant->session.tries = MAX(instant->session.tries, TRIES_OF_HANG);
		}
	}
}

bool instant_is_writing(const struct instant *instant)
{
	for (const struct instant_io *io = LIST_FIRST(&instant->ios); io != NULL;
	     io = LIST_NEXT(io, entry)) {
		if (io->is_sent && !io->is_overdue && io->transfer.kind != IO_READ) {
			return true;
		}
	}
	return false;
}
