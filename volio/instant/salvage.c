// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V144: a copy whose source cannot be read in one piece. It goes on in runs of blocks:
 *
 *   listed in the source --> wait until the target lists them too
 *   others --> read --> write
 *               +- fails --> search --> a bad block: wait until the source lists it
 *                              +- none --> read as an application would --> write, or fail
 */
#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "volio/instant/context.h"
#include "volio/volume/events.h"

/* Blocks at the cursor of a copy. The source lists either all of them as unreadable, or none. */
struct run {
	struct cow_place from, to;
	struct part_range source, target;
	uint64_t length; /* 0: a table or a volume is missing */
	bool is_lost;
};

static bool range_lists(struct part_range range, uint64_t skip, uint64_t length)
{
	return volconf_has_unreadable(range.part->conf, range.offset + skip,
				      range.offset + skip + length);
}

static struct run run_at_cursor(const struct copy *copy)
{
	const struct instant *instant = copy->store->instant;
	struct run run = { .to = copy_target(copy) };

	if (!copy_locate(copy, &run.from)) {
		return run;
	}
	run.from.offset += copy->salvage.cursor;
	run.to.offset += copy->salvage.cursor;
	run.source = instant_part(instant, run.from, copy->length - copy->salvage.cursor);
	run.target = instant_part(instant, run.to, run.source.length);
	if (run.source.part == NULL || run.target.part == NULL) {
		return run;
	}
	const uint32_t block = MAX(run.source.part->conf->block, run.target.part->conf->block);

	run.is_lost = range_lists(run.source, 0, block);
	while (run.length < run.target.length &&
	       range_lists(run.source, run.length, block) == run.is_lost) {
		run.length = MIN(run.length + block, run.target.length);
	}
	return run;
}

static bool target_lists_run(const struct run *run)
{
	const struct volconf_run listed = volconf_next_run(
		run->target.part->conf, run->target.offset, run->target.offset + run->length);

	return (listed.is_unreadable && listed.length >= run->length) || LIFE_MUTANT(V144_LIST);
}

static uint64_t run_confs(const struct run *run)
{
	return run->source.part->confs + run->target.part->confs;
}

/* ---- waits and failures ---- */

/* V136 decides what becomes of the links that lack this copy. */
static void salvage_give_up(struct copy *copy, const struct run *run, int error)
{
	struct instant *instant = copy->store->instant;

	failure_on_read(instant, &copy->step, run->from.volume, error);
	copy_free(copy);
	instant_run_later(instant);
}

static void salvage_pause(struct copy *copy, enum copy_state state)
{
	copy->io = NULL;
	copy->state = state;
	copy->salvage.until_ms = clock_ms() + VX_COW_LIST_MS;
}

/* The listing never comes if the list is full, or if another node can read the block. */
static void salvage_await_listing(struct copy *copy, const struct run *run)
{
	copy->salvage.waits = copy->salvage.confs == run_confs(run) ? copy->salvage.waits + 1 : 0;
	copy->salvage.confs = run_confs(run);
	salvage_pause(copy, COPY_WAITING);
	if (copy->salvage.waits >= VX_COW_TRIES) {
		salvage_give_up(copy, run, -EIO);
	}
}

static void salvage_fail(struct copy *copy, uint64_t volume, int error)
{
	struct instant *instant = copy->store->instant;

	salvage_pause(copy, COPY_FAILED);
	if (!failure_on_source_down(instant, volume, error)) {
		instant_run(instant);
	}
}

/* ---- transfers ---- */

static void run_on_read(struct instant_io *io, int error);

/* Without a store, the read waits through an outage (V55). */
static void run_read(struct copy *copy, const struct run *run, const struct store *store)
{
	copy->io = instant_io_new(copy->store->instant, store, run->length, copy);
	instant_io_send(copy->io, IO_READ, run->from, run->length, run_on_read);
}

static void run_on_searched(struct instant_io *io, int error)
{
	struct copy *copy = io->ctx;
	const struct run run = run_at_cursor(copy);

	if (run.length == 0 || run.is_lost) {
		salvage_run(copy);
	} else if (error == 0) {
		salvage_await_listing(copy, &run);
	} else {
		run_read(copy, &run, NULL);
	}
}

static void run_on_written(struct instant_io *io, int error)
{
	struct copy *copy = io->ctx;

	copy->salvage.cursor += io->transfer.kind == IO_WRITE ? io->transfer.length : 0;
	if (error != 0 || copy->salvage.cursor == copy->length) {
		copy_finish(copy, io->volume, error);
	} else {
		salvage_run(copy);
	}
}

static struct instant_io *target_io(struct copy *copy, size_t size)
{
	copy->io = instant_io_new(copy->store->instant, copy->store, size, copy);
	copy->io->transfer.linked =
		copy->step.action == COW_FILL ? copy->step.link->conf.linked : 0;
	return copy->io;
}

static void run_on_read(struct instant_io *io, int error)
{
	struct copy *copy = io->ctx;
	struct run run = run_at_cursor(copy);

	if (run.from.volume != io->volume || run.from.offset != io->transfer.offset ||
	    run.length != io->transfer.length || run.is_lost) { /* V134 */
		salvage_run(copy);
	} else if (error == 0) {
		memcpy(target_io(copy, run.length)->data, io->data, run.length);
		instant_io_send(copy->io, IO_WRITE, run.to, run.length, run_on_written);
	} else if (error == -ETIMEDOUT) {
		salvage_give_up(copy, &run, error);
	} else if (io->transfer.fail_fast) {
		run.source.length = run.length;
		copy->io = instant_io_new(io->instant, NULL, 0, copy);
		instant_io_search(copy->io, run.source, run_on_searched);
	} else {
		salvage_fail(copy, io->volume, error);
	}
}

void salvage_run(struct copy *copy)
{
	copy->state = COPY_RUNNING;
	copy->salvage.listing = 0;
	while (copy->salvage.cursor < copy->length) {
		const struct run run = run_at_cursor(copy);

		if (run.length == 0) {
			salvage_give_up(copy, &run, -ENODEV);
			return;
		}
		if (!run.is_lost) {
			run_read(copy, &run, copy->store);
			return;
		}
		if (!target_lists_run(&run)) {
			copy->salvage.listing = run.length;
			control_unreadable(run.target.part, run.target.offset, run.length, false);
			salvage_await_listing(copy, &run);
			return;
		}
		copy->salvage.cursor += run.length;
	}
	/* The flush passes the target's gate, and so waits for the listing transaction. */
	instant_io_send(target_io(copy, 0), IO_FLUSH,
			(struct cow_place){ copy_target(copy).volume, 0 }, 0, run_on_written);
}

static bool wait_is_over(const struct copy *copy)
{
	const struct run run = run_at_cursor(copy);

	return run.length == 0 ||
	       (run.source.part->holds == 0 && run.target.part->holds == 0 &&
		(run_confs(&run) != copy->salvage.confs || clock_ms() >= copy->salvage.until_ms));
}

void salvage_resume(struct store *store)
{
	for (struct copy *copy = TAILQ_FIRST(&store->copies), *next = NULL; copy != NULL;
	     copy = next) {
		next = TAILQ_NEXT(copy, entry);
		if (copy->state == COPY_WAITING && wait_is_over(copy)) {
			salvage_run(copy);
		} else if (copy->state == COPY_FAILED &&
			   (!copy->is_background || clock_ms() >= copy->salvage.until_ms)) {
			copy_free(copy); /* The requests that needed it have just failed. */
			instant_run_later(store->instant);
		}
	}
}

/* ---- the vote on a listing ---- */

static uint64_t offset_in_whole(const struct volume *whole, const struct volume *part,
				uint64_t offset)
{
	const struct layout *layout = &whole->conf->plex[0].layout;

	if (whole == part || layout->columns == 1) {
		return offset;
	}
	return (offset / layout->stripe * layout->columns + part->conf->column) * layout->stripe +
	       offset % layout->stripe;
}

static bool copy_awaits_listing(const struct store *store, struct cow_place place)
{
	for (const struct copy *copy = TAILQ_FIRST(&store->copies); copy != NULL;
	     copy = TAILQ_NEXT(copy, entry)) {
		const uint64_t first = copy_target(copy).offset + copy->salvage.cursor;

		if (copy->state == COPY_WAITING && copy_target(copy).volume == place.volume &&
		    first <= place.offset && place.offset < first + copy->salvage.listing) {
			return true;
		}
	}
	return false;
}

static bool place_is_unused(const struct store *store, struct cow_place place)
{
	const struct cow_table *table = store->cow.table;
	const uint32_t region = (uint32_t)(place.offset / COW_REGION_BYTES);
	const uint32_t slot = cow_slots(place.offset);

	if (store->filled != NULL) {
		return store->filled->volume == place.volume && region < table->regions &&
		       !bits_get(table->bits, region);
	}
	return cow_slot_offset(slot) / COW_REGION_BYTES == region &&
	       (slot >= table->slots || table->entry[slot].owner == 0);
}

/* A listing may outlast its session, and must not cover a block that has got good data since. */
bool instant_accepts_loss(const struct volume *part, uint64_t offset)
{
	const struct volume *whole = iod_volume(part->group->iod, part->group->dgid,
						part->conf->upper_rid ?: part->conf->rid);
	const struct store *store =
		whole != NULL && volconf_is_usable(whole->conf) ? store_of_volume(whole) : NULL;

	if (store == NULL || store->cow.table == NULL || !instant_is_running(store->instant)) {
		return false;
	}
	const struct cow_place place = { whole->conf->rid, offset_in_whole(whole, part, offset) };

	return store_is_local(store) ? copy_awaits_listing(store, place)
				     : place_is_unused(store, place);
}
