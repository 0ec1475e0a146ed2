// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V132: the table of a cache or map volume on disk. Only the coordinator writes it.
 *
 *   commit   new chunks -> the header with the intents, and a flush of the copies -> the intents
 *   open     the header -> its intents are written again as they are read -> the header again
 */
#include <stdlib.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/fault.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/instant/context.h"

#define LOAD_DEPTH 8

/* ---- creation and removal ---- */

struct store *store_find(const struct instant *instant, uint64_t rid, uint64_t id)
{
	struct store *store = LIST_FIRST(&instant->stores);

	while (store != NULL && (store->cow.rid != rid || store->header.id != id)) {
		store = LIST_NEXT(store, entry);
	}
	return store;
}

struct store *store_get(struct instant *instant, uint64_t rid, uint64_t id)
{
	struct store *store = store_find(instant, rid, id);

	if (store == NULL) {
		store = record_alloc(1, sizeof(*store));
		store->instant = instant;
		store->cow.rid = rid;
		store->header.id = id;
		TAILQ_INIT(&store->copies);
		LIST_INSERT_HEAD(&instant->stores, store, entry);
	}
	return store;
}

void store_drop_copies(struct store *store)
{
	while (!TAILQ_EMPTY(&store->copies)) {
		copy_free(TAILQ_FIRST(&store->copies));
	}
}

void store_drop_table(struct store *store)
{
	store_drop_copies(store);
	cow_table_free(store->cow.table);
	store->cow.table = NULL;
	store->cow.unstable_count = 0;
	store->sequence = 0;
	store->unsent_count = store->unsent_commits = 0;
}

void store_free(struct store *store)
{
	for (struct instant_io *io = LIST_FIRST(&store->instant->ios); io != NULL;
	     io = LIST_NEXT(io, entry)) {
		io->done = io->ctx == store ? NULL : io->done;
	}
	store_drop_table(store);
	cow_table_free(store->loading);
	fill_free(&store->fill);
	loop_timer_cancel(&store->rest);
	free(store->cow.unstable);
	free(store->batch);
	free(store->unsent);
	LIST_REMOVE(store, entry);
	free(store);
}

void store_apply(struct store *store, const Vx__CowEntry *entry, uint64_t sequence)
{
	const struct cow_unstable unstable = { sequence, entry->first, entry->end };

	store->pool_full_until_ms = LIFE_MUTANT(V62_ANEW) ? store->pool_full_until_ms : 0;
	if (store->cow.table->regions > 0) {
		cow_table_fill(store->cow.table, entry->first, entry->end);
	} else if (entry->slot < VX_CACHE_SLOTS_MAX) {
		cow_table_put(
			store->cow.table, entry->slot,
			(struct cow_entry){ entry->owner, entry->generation, entry->first, 0 });
	}
	PROTO_ADD(store->cow.unstable, store->cow.unstable_count, unstable);
}

/* ---- the stages of an operation ---- */

static bool store_is_cache(const struct store *store)
{
	return store->filled == NULL;
}

static void stage_begin(struct store *store, void (*next)(struct gather *stage))
{
	store->is_busy = true;
	gather_begin(&store->stage, next, store);
}

static struct instant_io *stage_io(struct store *store, size_t size, uint32_t number)
{
	struct instant_io *io = instant_io_new(store->instant, store, size, store);

	io->number = number;
	io->transfer.durable = !LIFE_MUTANT(V132_DURABLE);
	gather_add(&store->stage);
	return io;
}

static void stage_on_io(struct instant_io *io, int error)
{
	gather_end(&((struct store *)io->ctx)->stage, error, NULL);
}

static void store_send(struct instant_io *io, enum io_kind kind, uint64_t offset, uint64_t length,
		       void (*done)(struct instant_io *io, int error))
{
	instant_io_send(io, kind, (struct cow_place){ io->store, offset }, length, done);
}

static void stage_write_header(struct store *store)
{
	struct instant_io *io = stage_io(store, VX_BLOCK, 0);

	cow_header_encode(&store->header, io->data);
	store_send(io, IO_WRITE, 0, VX_BLOCK, stage_on_io);
}

static void operation_end(struct store *store, int error)
{
	const struct volume *volume = instant_volume(store->instant, store->cow.rid);

	store->is_busy = false;
	if (error != 0 && store->cow.table != NULL && volume != NULL) {
		log_err("dg=%s vol=%s: the table of its snapshots cannot be used: %s",
			volume->conf->group, volume->conf->name, vx_strerror(error));
	}
	if (error != 0) {
		store_drop_table(store);
	}
	instant_run(store->instant);
}

/* ---- open ---- */

static void open_end(struct gather *stage)
{
	struct store *store = stage->ctx;

	store->is_open = stage->error == 0;
	operation_end(store, stage->error);
}

static void open_on_intent(struct instant_io *io, int error)
{
	if (error != 0) {
		stage_on_io(io, error);
	} else {
		store_send(io, IO_WRITE, io->transfer.offset, VX_BLOCK, stage_on_io);
	}
}

/*
 * A coordinator that was lost may have left its last change in a disk's cache, or on one mirror. So
 * whatever is read of it is made durable on all mirrors before a node relies on it.
 */
static void open_on_header(struct instant_io *io, int error)
{
	struct store *store = io->ctx;
	const struct volume *volume = instant_volume(store->instant, store->cow.rid);

	if (error == 0 && !cow_header_decode(io->data, store->header.id, &store->header)) {
		error = volume == NULL || volume->conf->store.is_formatted || store->sequence > 1
				? -VX_E_CORRUPT
				: 0;
		store->header = (struct cow_header){ .id = store->header.id, .sequence = 1 };
	}
	if (error == 0 && store->header.sequence != store->sequence) {
		for (uint32_t i = 0; i < store->header.intents; i++) {
			store_send(stage_io(store, VX_BLOCK, 0), IO_READ,
				   cow_block_offset(store_is_cache(store), store->header.intent[i]),
				   VX_BLOCK, open_on_intent);
		}
		stage_write_header(store);
	}
	stage_on_io(io, error);
}

void store_open(struct store *store)
{
	stage_begin(store, open_end);
	store_send(stage_io(store, VX_BLOCK, 0), IO_READ, 0, VX_BLOCK, open_on_header);
	gather_end(&store->stage, 0, NULL);
}

/* ---- load ---- */

static void load_next(struct store *store);

static void load_on_chunk(struct instant_io *io, int error)
{
	struct store *store = io->ctx;
	const struct cow_sectors sectors = { store->header.id, io->number * COW_REGION_SECTORS,
					     COW_REGION_SECTORS };

	if (error == 0 && !cow_table_decode(store->loading, sectors, io->data)) {
		error = -VX_E_CORRUPT;
	}
	if (error == 0) {
		load_next(store);
	}
	stage_on_io(io, error);
}

static void load_next(struct store *store)
{
	if (store->cursor < store->header.chunks && store->stage.error == 0) {
		uint32_t chunk = store->cursor++;

		store_send(stage_io(store, COW_REGION_BYTES, chunk), IO_READ,
			   cow_table_offset(store_is_cache(store), chunk), COW_REGION_BYTES,
			   load_on_chunk);
	}
}

static void load_take(struct store *store)
{
	store->cow.table = store->loading;
	store->loading = NULL;
	store->sequence = store->header.sequence;
}

static void load_end(struct gather *stage)
{
	load_take(stage->ctx);
	operation_end(stage->ctx, stage->error);
}

void store_load(struct store *store, const Vx__CowTable *table)
{
	store_drop_table(store);
	store->header.sequence = table->sequence;
	store->header.chunks = table->chunks;
	store->loading = cow_table_create(
		store_is_cache(store) ? 0 : cow_regions(store->filled->conf.length));
	if (table->chunks == 0 || LIFE_MUTANT(V133_LOAD)) {
		load_take(store);
		return;
	}
	store->cursor = 0;
	stage_begin(store, load_end);
	for (int i = 0; i < LOAD_DEPTH; i++) {
		load_next(store);
	}
	gather_end(&store->stage, 0, NULL);
}

/* ---- commit ---- */

static void commit_end(struct gather *stage)
{
	struct store *store = stage->ctx;

	if (stage->error == 0) {
		FAULT(W3_RECORDED);
		store->sequence = store->header.sequence;
		store->cow.is_written = store->header.is_written;
		session_announce(store);
	} else {
		session_flush(store->instant); /* Its earlier commits stand. */
	}
	store->batch_count = 0;
	operation_end(store, stage->error);
}

static void commit_write_table(struct gather *stage)
{
	struct store *store = stage->ctx;

	if (stage->error != 0) {
		commit_end(stage);
		return;
	}
	FAULT(W2_INTENT);
	stage_begin(store, commit_end);
	for (uint32_t i = 0; i < store->header.intents && !LIFE_MUTANT(V132_TABLE); i++) {
		const uint32_t block = store->header.intent[i];
		const struct cow_sectors sectors = { store->header.id, block * COW_BLOCK_SECTORS,
						     COW_BLOCK_SECTORS };
		struct instant_io *io = stage_io(store, VX_BLOCK, 0);

		cow_table_encode(store->cow.table, sectors, io->data);
		store_send(io, IO_WRITE, cow_block_offset(store_is_cache(store), block), VX_BLOCK,
			   stage_on_io);
	}
	gather_end(&store->stage, 0, NULL);
}

static void commit_write_header(struct gather *stage)
{
	struct store *store = stage->ctx;
	uint64_t target = store_is_cache(store) ? store->cow.rid : store->filled->volume;

	if (stage->error != 0) {
		commit_end(stage);
		return;
	}
	FAULT(W1_COPIED);
	stage_begin(store, commit_write_table);
	stage_write_header(store);
	if (!LIFE_MUTANT(V132_FLUSH)) {
		instant_io_send(stage_io(store, 0, 0), IO_FLUSH, (struct cow_place){ target, 0 }, 0,
				stage_on_io);
	}
	gather_end(&store->stage, 0, NULL);
}

/* A new chunk is written empty, because no entry may reach the disk before its copy is flushed. */
static void commit_add_chunks(struct store *store, uint32_t block)
{
	const struct cow_table empty = { .regions = store->cow.table->regions > 0,
					 .bits = (uint64_t[]){ 0 } };

	for (; store->header.chunks <= block / COW_CHUNK_BLOCKS; store->header.chunks++) {
		const uint32_t chunk = store->header.chunks;
		const struct cow_sectors sectors = { store->header.id, chunk * COW_REGION_SECTORS,
						     COW_REGION_SECTORS };
		struct instant_io *io = stage_io(store, COW_REGION_BYTES, 0);

		cow_table_encode(&empty, sectors, io->data);
		store_send(io, IO_WRITE, cow_table_offset(store_is_cache(store), chunk),
			   COW_REGION_BYTES, stage_on_io);
	}
}

/* Returns false if the header has no room for the blocks of the copy. */
static bool commit_add_intents(struct store *store, const struct copy *copy)
{
	struct cow_header *header = &store->header;
	bool is_cache = store_is_cache(store);
	uint32_t first = cow_block_of(is_cache, is_cache ? copy->slot : copy->step.region);
	uint32_t last = is_cache ? first : cow_block_of(false, copy->end - 1);

	if (header->intents + last - first >= COW_INTENTS_MAX) {
		return false;
	}
	for (uint32_t block = first; block <= last; block++) {
		uint32_t at = 0;

		while (at < header->intents && header->intent[at] != block) {
			at++;
		}
		header->intent[at] = block;
		header->intents = MAX(header->intents, at + 1);
	}
	commit_add_chunks(store, last);
	return true;
}

static void commit_take(struct store *store, struct copy *copy)
{
	Vx__CowEntry entry = VX__COW_ENTRY__INIT;

	if (copy->step.action == COW_FLAG) {
		store->header.is_written = true;
		copy_free(copy);
	} else if (commit_add_intents(store, copy)) {
		entry.first = copy->step.region;
		entry.end = copy->end;
		entry.slot = store_is_cache(store) ? copy->slot : 0;
		entry.owner = copy->table_entry.owner;
		entry.generation = copy->table_entry.generation;
		store_apply(store, &entry, store->header.sequence);
		PROTO_ADD(store->batch, store->batch_count, entry);
		copy->slot = COW_NO_SLOT;
		copy_free(copy);
	}
}

void store_commit(struct store *store)
{
	if (store->is_busy || store->copy_count == store->copying) {
		return;
	}
	store->header.sequence++;
	store->header.intents = 0;
	stage_begin(store, commit_write_header);
	for (struct copy *copy = TAILQ_FIRST(&store->copies), *next = NULL; copy != NULL;
	     copy = next) {
		next = TAILQ_NEXT(copy, entry);
		if (copy->state == COPY_WRITTEN) {
			commit_take(store, copy);
		}
	}
	gather_end(&store->stage, 0, NULL);
}
