// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V210: the coordinator saves the regions ahead of an ascending writer. No write needs these copies
 * yet, so they are given up at the first obstacle.
 */
#include <sys/param.h>

#include "base/mutant.h"
#include "volio/instant/context.h"

#define CACHE_SPARE_SHARE 8 /* This fraction of a cache is kept for the writes that wait. */

static bool cache_has_room(const struct store *store)
{
	const struct volume *cache = instant_volume(store->instant, store->cow.rid);
	const uint32_t slots = cache != NULL ? cow_slots(cache->conf->length) : 0;

	return store->cow.table->used + slots / CACHE_SPARE_SHARE + 1 < slots ||
	       LIFE_MUTANT(V210_ROOM);
}

static bool step_can_run_ahead(const struct cow_step *step)
{
	return step->action == COW_SHARE && !step->link->has_failed &&
	       store_is_local(store_of(step->link)) && cache_has_room(store_of(step->link));
}

/* Half of the copies that a store can make at a time are kept for the writes that wait. */
static bool store_is_half_busy(const struct store *store)
{
	return store->copying >= VX_COW_COPIES_MAX / 2 || store->copy_count >= VX_COW_BATCH_MAX / 2;
}

static void stream_run(struct instant *instant, struct cow_stream *stream)
{
	const struct volume *origin = instant_volume(instant, stream->volume);
	const uint32_t regions = origin != NULL ? cow_regions(origin->conf->length) : 0;

	for (; stream->cursor < MIN(stream->end, regions); stream->cursor++) {
		const struct cow_step step =
			cow_step_for_write(&instant->links, stream->volume, stream->cursor);

		if (step.action == COW_NOTHING) {
			continue;
		}
		if (!step_can_run_ahead(&step)) {
			break;
		}
		if (store_is_half_busy(store_of(step.link))) {
			return;
		}
		coordinator_copy_ahead(&step);
	}
	stream->end = stream->cursor;
}

void ahead_on_request(struct instant *instant, const Vx__CowRange *range)
{
	struct cow_stream *stream =
		cow_streams_note(&instant->streams,
				 (struct cow_regions){ range->vol_rid, range->first, range->end });

	stream->end = MAX(stream->end, stream->asked + cow_stream_lead(stream));
}

void ahead_run(struct instant *instant)
{
	if (instant->is_starved || instant->awaits_view || instant->failure != FAILURE_NONE) {
		return;
	}
	for (size_t i = 0; i < COW_STREAMS; i++) {
		if (instant->streams.stream[i].cursor < instant->streams.stream[i].end) {
			stream_run(instant, &instant->streams.stream[i]);
		}
	}
}
