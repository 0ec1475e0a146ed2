// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V137: the coordinator fills a full-sized snapshot, or an origin under restore, in the background.
 * It works in windows, and first asks the change maps what it need not copy there.
 */
#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/instant/context.h"
#include "volio/volume/map_query.h"
#include "volio/volume/throttle.h"

#define WINDOW_REGIONS 32768
#define HOLE_REGIONS 512 /* the most in one zeroing, because a write to any of them waits */

/* A query may outlive its store. */
struct fill_query {
	struct instant *instant;
	uint64_t store_rid, store_id;
	bool is_source;
};

void fill_free(struct fill *fill)
{
	free(fill->may_differ);
	free(fill->source_data);
	free(fill->target_data);
	*fill = (struct fill){ 0 };
}

/* ---- what the change maps say about a window ---- */

static void query_on_done(void *ctx, int error, const uint64_t *changed, const uint64_t *written)
{
	const struct fill_query query = *(struct fill_query *)ctx;
	struct store *store = store_find(query.instant, query.store_rid, query.store_id);

	free(ctx);
	query.instant->queries--;
	if (store == NULL || store->fill.queries == 0) {
		return;
	}
	struct fill *fill = &store->fill;
	uint64_t *data = query.is_source ? fill->source_data : fill->target_data;

	for (size_t word = 0; word < bits_words(fill->end - fill->first); word++) {
		if (query.is_source || !LIFE_MUTANT(V137_OWN)) {
			fill->may_differ[word] |= error == 0 ? changed[word] : UINT64_MAX;
		}
		data[word] = error == 0 ? written[word] : UINT64_MAX;
	}
	fill->must_repeat |= error == -EAGAIN;
	fill->queries--;
	instant_run(query.instant);
}

/* If the maps cannot be read, every region counts as different and as holding data. */
static void query_submit(struct store *store, struct volume *volume, bool is_source)
{
	const struct volconf_link *link = &store->filled->conf;
	struct fill *fill = &store->fill;
	const uint32_t count = fill->end - fill->first;
	struct fill_query *ctx = record_alloc(1, sizeof(*ctx));
	const struct map_query query = {
		.offset = fill->first * COW_REGION_BYTES,
		.unit = COW_REGION_BYTES,
		.count = count,
		.since = is_source ? link->base.source_since : link->base.own_since,
		.done = query_on_done,
		.ctx = ctx,
	};
	uint64_t maps = is_source ? link->base.source_maps : link->base.own_maps;

	*ctx = (struct fill_query){ store->instant, store->cow.rid, store->header.id, is_source };
	/* The maps of a linked source do not describe what it shows. */
	int error =
		is_source && volume->conf->has_link ? -ENOENT : map_query_submit(volume, &query);

	if (error != 0 || maps != volume->conf->maps.id) {
		bits_put_range(fill->may_differ, 0, count, true);
	}
	if (error != 0) {
		bits_put_range(is_source ? fill->source_data : fill->target_data, 0, count, true);
		fill->must_repeat |= error == -EAGAIN;
		free(ctx);
		return;
	}
	fill->queries++;
	store->instant->queries++;
}

static bool volume_has_lost_blocks(const struct volume *whole)
{
	bool has_any = whole->conf->unreadable != NULL;

	for (const struct volume *part = LIST_FIRST(&whole->group->volumes);
	     whole->conf->layered && part != NULL; part = LIST_NEXT(part, link)) {
		has_any |=
			part->conf->upper_rid == whole->conf->rid && part->conf->unreadable != NULL;
	}
	return has_any && !LIFE_MUTANT(V144_REWRITE);
}

static void window_query_maps(struct store *store, struct volume *source, struct volume *target,
			      uint32_t first)
{
	struct fill *fill = &store->fill;
	const uint32_t count = MIN(WINDOW_REGIONS, store->cow.table->regions - first);
	const uint32_t common = (uint32_t)(store->filled->conf.base.length / COW_REGION_BYTES);

	fill_free(fill);
	*fill = (struct fill){ .first = first, .end = first + count, .cursor = first };
	fill->may_differ = record_alloc(bits_words(count), sizeof(uint64_t));
	fill->source_data = record_alloc(bits_words(count), sizeof(uint64_t));
	fill->target_data = record_alloc(bits_words(count), sizeof(uint64_t));
	bits_put_range(fill->may_differ, MAX(common, first) - first, count, true);
	fill->is_blank = target->conf->maps.blank != 0;
	fill->has_lost_blocks = volume_has_lost_blocks(target);
	query_submit(store, source, true);
	query_submit(store, target, false);
}

/* ---- the copies ---- */

/* V144: what the target lists as lost is copied again, whatever the maps say. */
static bool region_has_lost_block(const struct store *store, uint32_t region)
{
	struct cow_place place = { store->filled->volume, region * COW_REGION_BYTES };
	const uint64_t end = MIN(place.offset + COW_REGION_BYTES, store->filled->conf.length);

	while (store->fill.has_lost_blocks && place.offset < end) {
		const struct part_range range =
			instant_part(store->instant, place, end - place.offset);

		if (range.part != NULL && volconf_has_unreadable(range.part->conf, range.offset,
								 range.offset + range.length)) {
			return true;
		}
		place.offset += range.length;
	}
	return false;
}

/* Sets *out_is_run if the step needs no read, so that its neighbours can join it. */
static struct cow_step region_step(struct store *store, uint32_t region, bool *out_is_run)
{
	const struct fill *fill = &store->fill;
	const uint32_t at = region - fill->first;
	struct cow_step step = cow_step_for_fill(&store->instant->links, store->filled, region);
	bool is_empty = !bits_get(fill->source_data, at);
	bool is_same = !bits_get(fill->may_differ, at) ||
		       (is_empty && !bits_get(fill->target_data, at) && !fill->is_blank);
	bool is_due = step.action != COW_NOTHING && step.action != COW_WAIT;

	if (is_due && is_same && !bits_get(store->cow.table->bits, region) &&
	    !region_has_lost_block(store, region)) {
		step = (struct cow_step){ COW_MARK, store->filled, region };
	}
	*out_is_run = step.link == store->filled && !step.link->has_failed &&
		      (step.action == COW_MARK || (step.action == COW_FILL && is_empty)) &&
		      !store_is_copying(store, &step);
	return step;
}

/* Returns the next region to work on, which is `first` if the copy has to wait. */
static uint32_t regions_fill(struct store *store, uint32_t first)
{
	bool is_run = false;
	const struct cow_step step = region_step(store, first, &is_run);
	uint32_t end = first + 1;

	if (step.action == COW_NOTHING) {
		return end;
	}
	if (!is_run) {
		if (coordinator_step(store->instant, &step, store->filled->volume, true) != 0) {
			return first;
		}
		store->batch_began_ms =
			store->batch_bytes == 0 ? clock_ms() : store->batch_began_ms;
		store->batch_bytes += COW_REGION_BYTES;
		return end;
	}
	uint32_t limit = step.action == COW_FILL ? MIN(store->fill.end, first + HOLE_REGIONS)
						 : store->fill.end;

	while (end < limit && region_step(store, end, &is_run).action == step.action && is_run) {
		end++;
	}
	coordinator_fill_range(&step, end);
	return end;
}

static void rest_on_end(void *ctx)
{
	instant_run(((struct store *)ctx)->instant);
}

/* The coordinator sees the I/O of other nodes only when their writes ask for copies. */
static bool fill_rests(struct store *store, const struct volume *source,
		       const struct volume *target)
{
	const struct throttle throttle = throttle_of_fill(target);

	if (!store->rest.armed && store->batch_bytes >= throttle.window_bytes) {
		const uint64_t now_ms = clock_ms();
		const bool is_busy = throttle_sees_load(source) || throttle_sees_load(target) ||
				     now_ms - store->instant->requested_ms < VX_IN_USE_MS;
		const uint32_t rest_ms =
			throttle.slow_ms
				?: is_busy ? throttle_rest_ms(now_ms - store->batch_began_ms)
					   : 0;

		store->batch_bytes = 0;
		if (rest_ms > 0) {
			loop_timer_set(store->instant->iod->loop, &store->rest, rest_ms,
				       rest_on_end, store);
		}
	}
	return store->rest.armed;
}

/* A restore first saves old data for other snapshots, so it may pass a window several times. */
static void window_fill(struct store *store, const struct volume *source,
			const struct volume *target)
{
	struct fill *fill = &store->fill;

	if (fill->cursor >= fill->end && store->copy_count == 0) {
		fill->cursor = fill->first;
	}
	while (store->copy_count < VX_COW_BATCH_MAX - VX_COW_COPIES_MAX &&
	       store->instant->filling < VX_COW_FILLS_MAX && !fill_rests(store, source, target)) {
		uint32_t first = cow_table_next_unfilled(store->cow.table, fill->cursor);

		fill->cursor = first < fill->end ? regions_fill(store, first) : fill->end;
		if (fill->cursor == first || fill->cursor == fill->end) {
			return;
		}
	}
}

/* A node without the table refuses to call the volume unwritten, so that is tried only briefly. */
static void fill_report(struct store *store)
{
	if (store->is_busy) {
		return;
	}
	store->full_since_ms = store->full_since_ms ?: clock_ms();
	bool is_written =
		store->cow.is_written || clock_ms() - store->full_since_ms > VX_COW_REST_MS;

	coordinator_report(store, VX__INSTANT_NEED__INSTANT_FILLED,
			   (struct instant_need){ store->filled->conf.id, is_written, 0 });
}

void fill_run(struct store *store)
{
	const struct cow_link *link = store->filled;
	const struct cow_table *table = store->cow.table;
	struct fill *fill = &store->fill;

	if (link == NULL || !link->conf.is_valid || fill->queries > 0) {
		return;
	}
	struct volume *source = instant_volume(store->instant, link->conf.source);
	struct volume *target = instant_volume(store->instant, link->volume);

	if (table != NULL && table->used == table->regions) {
		fill_report(store);
		return;
	}
	if (link->conf.is_paused || source == NULL || !volconf_is_usable(source->conf) ||
	    target == NULL || !volconf_is_usable(target->conf) || target->holds != 0) {
		return;
	}
	if (table == NULL) {
		(void)failure_on_step(store->instant,
				      &(struct cow_step){ COW_UNKNOWN, store->filled, 0 },
				      link->volume);
		return;
	}
	uint32_t first = cow_table_next_unfilled(table, fill->first);

	if (first >= fill->end || fill->must_repeat) {
		window_query_maps(store, source, target,
				  first < table->regions ? first
							 : cow_table_next_unfilled(table, 0));
	}
	if (fill->queries == 0 && !fill->must_repeat) {
		window_fill(store, source, target);
	}
}
