/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The table of a store in memory (V135). Pure.
 *
 * A cache's table says what each slot holds. A map volume's table has a bit for each region that
 * its link has filled. The memory of both grows with what is copied.
 */
#ifndef VX_VOLIO_COW_COW_TABLE_H
#define VX_VOLIO_COW_COW_TABLE_H

#include <stdint.h>

#include "base/format/cow_size.h"

#define COW_NO_SLOT UINT32_MAX
#define COW_RESERVED UINT64_MAX

/*
 * A shared entry has old data of the origin `owner` for its links up to the id `generation`. A
 * private entry has what was written to one snapshot; both fields are the id of its link.
 */
struct cow_entry {
	uint64_t owner; /* 0: the slot is free; COW_RESERVED: a copy to it is under way */
	uint64_t generation;
	uint32_t region;
	uint32_t next; /* 1 + the next slot in its bucket */
};

struct cow_table {
	uint32_t regions; /* of a map volume; 0: it is a cache */
	uint64_t *bits;
	uint32_t used; /* bits, or slots that are not free */

	struct cow_entry *entry;
	uint32_t slots; /* entries and buckets: 0, or a power of two */
	uint32_t *bucket;
	uint32_t first_free; /* No lower slot is free. */
	uint32_t swept;	     /* No lower slot holds an entry that is not needed. */
};

/* Returns true if a link needs an entry for the ids above `after`, up to its generation. */
typedef bool cow_needed_fn(const void *ctx, const struct cow_entry *entry, uint64_t after);

struct cow_table *cow_table_create(uint32_t regions);
void cow_table_free(struct cow_table *table);

void cow_table_fill(struct cow_table *table, uint32_t first, uint32_t end);
/* Returns the first region from that one on that is not filled, or table->regions. */
uint32_t cow_table_next_unfilled(const struct cow_table *table, uint32_t region);

/* Returns the slot of the owner's region with the lowest generation at or above the given one. */
uint32_t cow_table_find(const struct cow_table *table, uint64_t owner, uint32_t region,
			uint64_t generation);
/* Replaces what the slot holds. An entry without an owner frees it. */
void cow_table_put(struct cow_table *table, uint32_t slot, struct cow_entry entry);
/* Reserves the lowest free slot below the limit, or returns COW_NO_SLOT. */
uint32_t cow_table_reserve(struct cow_table *table, uint32_t limit);
/* Frees what is not needed among the next `count` slots. Returns false if all are swept. */
bool cow_table_sweep(struct cow_table *table, uint32_t count, cow_needed_fn *is_needed,
		     const void *ctx);

#endif
