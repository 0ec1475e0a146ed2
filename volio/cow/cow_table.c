// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of a store in memory. */
#include "volio/cow/cow_table.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/proto.h"

#define SLOTS_FIRST 64

struct cow_table *cow_table_create(uint32_t regions)
{
	struct cow_table *table = record_alloc(1, sizeof(*table));

	table->regions = regions;
	table->bits = regions > 0 ? record_alloc(bits_words(regions), sizeof(uint64_t)) : NULL;
	return table;
}

void cow_table_free(struct cow_table *table)
{
	if (table != NULL) {
		free(table->bits);
		free(table->entry);
		free(table->bucket);
		free(table);
	}
}

/* ---- a map volume ---- */

void cow_table_fill(struct cow_table *table, uint32_t first, uint32_t end)
{
	end = MIN(end, table->regions);
	for (size_t word = first / 64; first < end && word < bits_words(end); word++) {
		uint64_t added = bits_mask(word, first, end) & ~table->bits[word];

		table->bits[word] |= added;
		table->used += (uint32_t)__builtin_popcountll(added);
	}
}

uint32_t cow_table_next_unfilled(const struct cow_table *table, uint32_t region)
{
	while (region < table->regions && bits_get(table->bits, region)) {
		region = table->bits[region / 64] == UINT64_MAX ? (region / 64 + 1) * 64
								: region + 1;
	}
	return MIN(region, table->regions);
}

/* ---- a cache ---- */

static bool entry_is_hashed(const struct cow_entry *entry)
{
	return entry->owner != 0 && entry->owner != COW_RESERVED;
}

static uint32_t *bucket_of(const struct cow_table *table, uint64_t owner, uint32_t region)
{
	uint64_t hash = ((owner << 32) + region) * UINT64_C(0x9e3779b97f4a7c15);

	return &table->bucket[hash >> (64 - __builtin_ctz(table->slots))];
}

static void entry_hash(struct cow_table *table, uint32_t slot)
{
	struct cow_entry *entry = &table->entry[slot];

	if (entry_is_hashed(entry)) {
		uint32_t *bucket = bucket_of(table, entry->owner, entry->region);

		entry->next = *bucket;
		*bucket = slot + 1;
	}
}

static void entry_unhash(struct cow_table *table, uint32_t slot)
{
	const struct cow_entry *entry = &table->entry[slot];

	if (entry_is_hashed(entry)) {
		uint32_t *at = bucket_of(table, entry->owner, entry->region);

		while (*at != slot + 1) {
			at = &table->entry[*at - 1].next;
		}
		*at = entry->next;
	}
}

static void table_extend(struct cow_table *table, uint32_t slot)
{
	uint32_t old_slots = table->slots;

	while (table->slots <= slot) {
		table->slots = MAX(2 * table->slots, SLOTS_FIRST);
	}
	struct cow_entry *entry = record_alloc(table->slots, sizeof(*entry));

	if (old_slots > 0) {
		memcpy(entry, table->entry, old_slots * sizeof(*entry));
	}
	free(table->entry);
	free(table->bucket);
	table->entry = entry;
	table->bucket = record_alloc(table->slots, sizeof(*table->bucket));
	for (uint32_t i = 0; i < old_slots; i++) {
		entry_hash(table, i);
	}
}

uint32_t cow_table_find(const struct cow_table *table, uint64_t owner, uint32_t region,
			uint64_t generation)
{
	uint32_t best = COW_NO_SLOT;

	for (uint32_t at = table->slots > 0 ? *bucket_of(table, owner, region) : 0; at != 0;
	     at = table->entry[at - 1].next) {
		const struct cow_entry *entry = &table->entry[at - 1];

		if (entry->owner == owner && entry->region == region &&
		    entry->generation >= generation &&
		    (best == COW_NO_SLOT || entry->generation < table->entry[best].generation)) {
			best = at - 1;
		}
	}
	return best;
}

void cow_table_put(struct cow_table *table, uint32_t slot, struct cow_entry entry)
{
	assert(slot < VX_CACHE_SLOTS_MAX);
	if (slot >= table->slots) {
		table_extend(table, slot);
	}
	entry_unhash(table, slot);
	table->used -= table->entry[slot].owner != 0;
	table->used += entry.owner != 0;
	table->entry[slot] = entry;
	entry_hash(table, slot);
	if (entry.owner == 0) {
		table->first_free = MIN(table->first_free, slot);
	}
}

uint32_t cow_table_reserve(struct cow_table *table, uint32_t limit)
{
	while (table->first_free < table->slots && table->entry[table->first_free].owner != 0) {
		table->first_free++;
	}
	if (table->first_free >= limit) {
		return COW_NO_SLOT;
	}
	cow_table_put(table, table->first_free, (struct cow_entry){ .owner = COW_RESERVED });
	return table->first_free++;
}

/* Returns the next lower generation for which the entry's region has an entry, or 0. */
static uint64_t generation_before(const struct cow_table *table, const struct cow_entry *entry)
{
	uint64_t before = 0;

	for (uint32_t at = *bucket_of(table, entry->owner, entry->region); at != 0;
	     at = table->entry[at - 1].next) {
		const struct cow_entry *other = &table->entry[at - 1];

		if (other->owner == entry->owner && other->region == entry->region &&
		    other->generation < entry->generation) {
			before = MAX(before, other->generation);
		}
	}
	return before;
}

bool cow_table_sweep(struct cow_table *table, uint32_t count, cow_needed_fn *is_needed,
		     const void *ctx)
{
	if (table->swept >= table->slots) {
		table->swept = COW_NO_SLOT; /* Later entries are made for links that need them. */
		return false;
	}
	for (; count > 0 && table->swept < table->slots; count--, table->swept++) {
		const struct cow_entry *entry = &table->entry[table->swept];

		if (entry_is_hashed(entry) &&
		    !is_needed(ctx, entry, generation_before(table, entry))) {
			cow_table_put(table, table->swept, (struct cow_entry){ 0 });
		}
	}
	return true;
}
