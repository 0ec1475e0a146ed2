// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The coordinator of a store makes the copies that the writes of all nodes need (V131).
 *
 *   request -> step -> read -> write -> commit (store.c) -> UPDATE
 *
 * failure.c decides what follows from an error.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "volio/instant/context.h"
#include "volio/link/control.h"

#define SWEEP_SLOTS 16384

struct copy_request {
	TAILQ_ENTRY(copy_request) entry;
	Vx__CowRange range;
	uint32_t cursor; /* The regions before it may be written. */
	bool is_remote;
};

/* ---- vxconfigd ---- */

void coordinator_report(struct store *store, Vx__InstantNeed need, struct instant_need about)
{
	uint64_t *reported_ms = &store->reported_ms[need];
	uint64_t pause_ms = need == VX__INSTANT_NEED__INSTANT_GROW ? VX_COW_REST_MS : 1000;
	Vx__IodInstant event = VX__IOD_INSTANT__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (*reported_ms != 0 && clock_ms() - *reported_ms < pause_ms) {
		return;
	}
	*reported_ms = clock_ms();
	event.dgid = store->instant->dgid;
	event.vol_rid = store->cow.rid;
	event.need = need;
	event.first = about.first;
	event.last = about.last;
	event.source_rid = about.source;
	msg.body_case = VX__IPC__BODY_IOD_INSTANT;
	msg.iod_instant = &event;
	control_event(store->instant->iod->control, &msg);
}

/*
 * Once the cache has another length, the earlier reports about its space are obsolete. A new epoch
 * ends an outage or a takeover, in which no cache could grow, so the wait for the growth begins
 * again.
 */
static void cache_update(struct store *store, const struct volume *cache)
{
	if (store->length != cache->conf->length || store->epoch != cache->group->epoch) {
		store->length = cache->conf->length;
		store->epoch = cache->group->epoch;
		store->full_since_ms = 0;
		memset(store->reported_ms, 0, sizeof(store->reported_ms));
	}
}

/* V136: the source of a restore frees nothing, so it is given up last. */
static uint64_t cache_oldest_link(const struct store *store)
{
	const struct cow_links *links = &store->instant->links;
	uint64_t oldest = UINT64_MAX, source = 0;

	for (size_t i = 0; i < links->count; i++) {
		const struct cow_link *link = &links->link[i];
		const struct cow_link *restore = cow_link_of(links, link->conf.source);

		if (store_of(link) != store || !link->conf.is_valid) {
			continue;
		}
		if (restore != NULL && restore->conf.source == link->volume) {
			source = link->conf.id;
		} else {
			oldest = MIN(oldest, link->conf.id);
		}
	}
	return oldest != UINT64_MAX ? oldest : source;
}

static uint32_t cache_reserve(struct store *store)
{
	const struct volume *volume = instant_volume(store->instant, store->cow.rid);
	uint32_t slot = COW_NO_SLOT;

	if (volume == NULL) {
		return slot;
	}
	cache_update(store, volume);
	do {
		slot = cow_table_reserve(store->cow.table, cow_slots(store->length));
	} while (slot == COW_NO_SLOT &&
		 cow_sweep(&store->instant->links, &store->cow, SWEEP_SLOTS));
	if (slot == COW_NO_SLOT) {
		store->full_since_ms = store->full_since_ms ?: clock_ms();
		bool has_waited = clock_ms() - store->full_since_ms >
				  instant_wait_limit_ms(store->instant, WAIT_GROWTH);

		coordinator_report(store,
				   has_waited ? VX__INSTANT_NEED__INSTANT_OVERFLOW
					      : VX__INSTANT_NEED__INSTANT_FULL,
				   (struct instant_need){ .first = store->length / VX_SECTOR,
							  .last = cache_oldest_link(store) });
	}
	return slot;
}

static void store_watch(struct store *store)
{
	const struct volume *volume = instant_volume(store->instant, store->cow.rid);
	const struct cow_table *table = store->cow.table;

	if (volume == NULL || table == NULL) {
		return;
	}
	const struct volconf_store *conf = &volume->conf->store;

	cache_update(store, volume);
	if (!conf->is_formatted) {
		coordinator_report(store, VX__INSTANT_NEED__INSTANT_FORMATTED,
				   (struct instant_need){ .first = store->header.id });
	}
	if (conf->grows_at != 0 && table->swept == COW_NO_SLOT &&
	    cow_slot_offset(table->used) * 100 >= store->length * conf->grows_at) {
		coordinator_report(store, VX__INSTANT_NEED__INSTANT_GROW,
				   (struct instant_need){ .first = store->length / VX_SECTOR });
	}
}

/* ---- copies ---- */

static void copy_end_io(struct copy *copy)
{
	copy->io = NULL;
	copy->state = COPY_WRITTEN;
	copy->store->copying--;
	copy->store->instant->filling -= copy->is_background;
}

/* If the write has begun, the caller makes sure that this session uses the slot no more. */
void copy_free(struct copy *copy)
{
	struct store *store = copy->store;

	if (copy->io != NULL) {
		copy->io->done = NULL;
	}
	if (copy->state != COPY_WRITTEN) {
		copy_end_io(copy);
	}
	if (copy->slot != COW_NO_SLOT) {
		cow_table_put(store->cow.table, copy->slot, (struct cow_entry){ 0 });
	}
	TAILQ_REMOVE(&store->copies, copy, entry);
	store->copy_count--;
	free(copy);
}

static struct copy *copy_new(const struct cow_step *step, uint32_t end)
{
	struct copy *copy = record_alloc(1, sizeof(*copy));

	*copy = (struct copy){
		.store = store_of(step->link), .step = *step, .end = end, .slot = COW_NO_SLOT
	};
	TAILQ_INSERT_TAIL(&copy->store->copies, copy, entry);
	copy->store->copy_count++;
	return copy;
}

static struct instant_io *copy_begin_io(struct copy *copy, size_t size, bool is_background)
{
	copy->io = instant_io_new(copy->store->instant, copy->store, size, copy);
	copy->state = COPY_RUNNING;
	copy->is_background = is_background;
	copy->store->copying++;
	copy->store->instant->filling += is_background;
	return copy->io;
}

void copy_finish(struct copy *copy, uint64_t volume, int error)
{
	struct store *store = copy->store;
	struct instant *instant = store->instant;

	if (error != 0) {
		failure_on_write(store, volume, error);
		instant_run(instant);
		return;
	}
	copy_end_io(copy);
	if (instant->is_starved || copy->is_background) {
		coordinator_run(instant);
	}
	store_commit(store);
}

static void copy_on_written(struct instant_io *io, int error)
{
	copy_finish(io->ctx, io->volume, error);
}

static bool data_is_zero(const uint8_t *data, size_t length)
{
	return data[0] == 0 && memcmp(data, data + 1, length - 1) == 0;
}

/* The old data of a shared slot is on the plexes of the origin, whatever the snapshots show. */
bool copy_locate(const struct copy *copy, struct cow_place *out_from)
{
	const struct cow_link *link = copy->step.link;

	*out_from = (struct cow_place){ copy->step.action == COW_SHARE ? link->conf.source
								       : link->volume,
					copy->step.region * COW_REGION_BYTES };
	return copy->step.action == COW_SHARE ||
	       cow_locate(&copy->store->instant->links, *out_from, UINT64_MAX, out_from) == 0;
}

struct cow_place copy_target(const struct copy *copy)
{
	if (copy->step.action == COW_FILL) {
		return (struct cow_place){ copy->step.link->volume,
					   copy->step.region * COW_REGION_BYTES };
	}
	return (struct cow_place){ copy->store->cow.rid, cow_slot_offset(copy->slot) };
}

static void copy_on_read(struct instant_io *io, int error)
{
	struct copy *copy = io->ctx;
	struct instant *instant = copy->store->instant;
	const struct cow_link *link = copy->step.link;
	const uint64_t length = io->transfer.length;
	struct cow_place from = { 0 };
	enum io_kind kind = IO_WRITE;

	if (error != 0 && copy->is_ahead && !LIFE_MUTANT(V210_UNREADABLE)) {
		copy_free(copy);
		instant_run(instant);
		return;
	}
	if (error != 0 && error != -ETIMEDOUT && error != -ENODEV && !instant->awaits_view &&
	    !LIFE_MUTANT(V144_SALVAGE)) {
		salvage_run(copy);
		return;
	}
	/* V134: the data counts only if it still lies where it was read. */
	if (error != 0 || !copy_locate(copy, &from) || from.volume != io->volume ||
	    from.offset != io->transfer.offset) {
		if (error != 0) {
			failure_on_read(instant, &copy->step, io->volume, error);
		}
		copy_free(copy);
		instant_run(instant);
		return;
	}
	if (copy->step.action == COW_FILL) {
		io->transfer.linked = link->conf.linked;
		kind = length % IO_EDGE == 0 && data_is_zero(io->data, length) ? IO_HOLE : IO_WRITE;
	}
	instant_io_send(io, kind, copy_target(copy), length, copy_on_written);
}

static void copy_start(struct copy *copy, bool is_background)
{
	const struct cow_link *link = copy->step.link;
	const struct volume *source = instant_volume(copy->store->instant, link->conf.source);
	uint64_t end = copy->step.action == COW_SHARE && source != NULL ? source->conf->length
									: link->conf.length;
	uint64_t length = MIN(COW_REGION_BYTES, end - copy->step.region * COW_REGION_BYTES);
	struct cow_place from = { 0 };

	copy->length = length;
	(void)copy_locate(copy, &from); /* The step has found all tables. */
	instant_io_send(copy_begin_io(copy, length, is_background), IO_READ, from, length,
			copy_on_read);
}

void coordinator_fill_range(const struct cow_step *step, uint32_t end)
{
	struct copy *copy = copy_new(step, end);
	const struct cow_place to = { step->link->volume, step->region * COW_REGION_BYTES };

	if (step->action == COW_FILL) {
		uint64_t length = MIN(end * COW_REGION_BYTES, step->link->conf.length) - to.offset;

		copy_begin_io(copy, 0, true)->transfer.linked = step->link->conf.linked;
		instant_io_send(copy->io, io_kind_of_hole(to.offset, length), to, length,
				copy_on_written);
	}
}

static struct copy *copy_of_step(const struct store *store, const struct cow_step *step)
{
	for (struct copy *copy = TAILQ_FIRST(&store->copies); copy != NULL;
	     copy = TAILQ_NEXT(copy, entry)) {
		bool is_same = step->action == COW_SHARE && copy->step.action == COW_SHARE
				       ? copy->step.link->conf.source == step->link->conf.source
				       : copy->step.link == step->link;

		if (is_same && copy->step.region <= step->region && step->region < copy->end) {
			return copy;
		}
	}
	return NULL;
}

bool store_is_copying(const struct store *store, const struct cow_step *step)
{
	return (step->action == COW_FLAG && store->header.is_written) ||
	       copy_of_step(store, step) != NULL;
}

int coordinator_step(struct instant *instant, const struct cow_step *step, uint64_t volume,
		     bool is_background)
{
	struct store *store = store_of(step->link);
	bool needs_slot = step->action == COW_SHARE || step->action == COW_OWN;

	if (step->action == COW_UNKNOWN || step->link->has_failed) {
		return failure_on_step(instant, step, volume);
	}
	if (step->action == COW_WAIT || store_is_copying(store, step)) {
		struct copy *under_way = copy_of_step(store, step);

		if (under_way != NULL) {
			under_way->is_ahead = false;
		}
		return under_way != NULL && under_way->state == COPY_FAILED ? -EIO : 0;
	}
	if (store->copying >= VX_COW_COPIES_MAX || store->copy_count >= VX_COW_BATCH_MAX) {
		instant->is_starved = true;
		return -EAGAIN;
	}
	uint32_t slot = needs_slot ? cache_reserve(store) : COW_NO_SLOT;

	if (needs_slot && slot == COW_NO_SLOT) {
		return -EAGAIN;
	}
	struct copy *copy = copy_new(step, step->region + 1);

	copy->slot = slot;
	if (needs_slot) {
		copy->table_entry = cow_step_entry(&instant->links, step);
	}
	if (needs_slot || step->action == COW_FILL) {
		copy_start(copy, is_background);
	}
	return 0;
}

void coordinator_copy_ahead(const struct cow_step *step)
{
	struct store *store = store_of(step->link);
	const uint32_t slot = store_is_copying(store, step) ? COW_NO_SLOT : cache_reserve(store);

	if (slot != COW_NO_SLOT) {
		struct copy *copy = copy_new(step, step->region + 1);

		copy->slot = slot;
		copy->is_ahead = true;
		copy->table_entry = cow_step_entry(&store->instant->links, step);
		copy_start(copy, false);
	}
}

/* ---- the requests of the nodes ---- */

static void request_end(struct instant *instant, struct copy_request *request, int error)
{
	Vx__CowRange *range = &request->range;
	Vx__Cow msg = VX__COW__INIT;

	if (error != 0 || range->needs_answer) {
		msg.range = &range;
		msg.n_range = 1;
		msg.error = error;
		session_send(instant, &msg, VX__COW_KIND__COW_ANSWER);
	}
	instant->remote_requests -= request->is_remote;
	TAILQ_REMOVE(&instant->requests, request, entry);
	free(request);
}

static void request_run(struct instant *instant, struct copy_request *request)
{
	int error = 0;

	for (uint32_t region = request->cursor; region < request->range.end && error == 0;
	     region++) {
		struct cow_step step =
			cow_step_for_write(&instant->links, request->range.vol_rid, region);

		if (step.action == COW_NOTHING) {
			request->cursor += region == request->cursor;
		} else {
			error = coordinator_step(instant, &step, request->range.vol_rid, false);
			request->range.first = error == -EIO ? region : request->range.first;
			request->range.end = error == -EIO ? region + 1 : request->range.end;
		}
	}
	if (error == -EIO || request->cursor >= request->range.end) {
		request_end(instant, request, error == -EIO ? error : 0);
	}
}

static void stores_commit(struct instant *instant)
{
	for (struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		store_commit(store);
	}
}

void coordinator_request(struct instant *instant, const Vx__CowRange *range, bool is_remote)
{
	struct copy_request *request = record_alloc(1, sizeof(*request));

	vx__cow_range__init(&request->range);
	request->range.vol_rid = range->vol_rid;
	request->range.first = request->cursor = range->first;
	request->range.end = range->end;
	request->range.needs_answer = range->needs_answer;
	request->is_remote = is_remote;
	instant->remote_requests += is_remote;
	instant->requested_ms = clock_ms();
	TAILQ_INSERT_TAIL(&instant->requests, request, entry);
	ahead_on_request(instant, range);
	request_run(instant, request);
	ahead_run(instant);
	stores_commit(instant);
}

void coordinator_run(struct instant *instant)
{
	instant->is_starved = false;
	for (struct copy_request *request = TAILQ_FIRST(&instant->requests), *next = NULL;
	     request != NULL; request = next) {
		next = TAILQ_NEXT(request, entry);
		request_run(instant, request);
	}
	ahead_run(instant);
	for (struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		if (store_is_local(store) && !instant->awaits_view) {
			store_watch(store);
			salvage_resume(store);
			fill_run(store);
		}
	}
	stores_commit(instant);
}

void coordinator_stop(struct instant *instant)
{
	for (struct copy_request *request = TAILQ_FIRST(&instant->requests), *next = NULL;
	     request != NULL; request = next) {
		next = TAILQ_NEXT(request, entry);
		free(request);
	}
	TAILQ_INIT(&instant->requests);
	instant->remote_requests = 0;
	instant->streams = (struct cow_streams){ 0 };
	for (struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		store_drop_copies(store);
		store->full_since_ms = 0;
		memset(store->reported_ms, 0, sizeof(store->reported_ms));
	}
	failure_end(instant);
}
