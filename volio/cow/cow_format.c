// SPDX-License-Identifier: GPL-2.0-or-later
/* The bytes of a store. */
#include "volio/cow/cow_format.h"

#include <string.h>

#include "base/bits.h"
#include "base/crc32c.h"
#include "base/cursor.h"

#define MAGIC "VXCOWHDR"
#define MAJOR 1
#define CRC_AT 12
#define SECTOR_WORDS (COW_SECTOR_BITS / 64)

static void sector_seal(uint8_t *sector)
{
	struct cursor cursor = cursor_write(sector + CRC_AT, 4);

	cursor_put(&cursor, crc32c_around(sector, VX_SECTOR, CRC_AT), 4);
}

void cow_header_encode(const struct cow_header *header, uint8_t *out_block)
{
	struct cursor cursor = cursor_write(memset(out_block, 0, VX_BLOCK), VX_SECTOR);

	cursor_put_bytes(&cursor, MAGIC, 8);
	cursor_put(&cursor, MAJOR, 2);
	cursor_put(&cursor, 0, 6);
	cursor_put(&cursor, header->id, 8);
	cursor_put(&cursor, header->sequence, 8);
	cursor_put(&cursor, header->chunks, 4);
	cursor_put(&cursor, header->is_written, 4);
	cursor_put(&cursor, header->intents, 4);
	for (uint32_t i = 0; i < header->intents; i++) {
		cursor_put(&cursor, header->intent[i], 4);
	}
	sector_seal(out_block);
}

bool cow_header_decode(const uint8_t *block, uint64_t id, struct cow_header *out_header)
{
	struct cursor cursor = cursor_read(block, VX_SECTOR);
	struct cow_header header = { .id = id };
	bool is_valid = memcmp(cursor_get_bytes(&cursor, 8), MAGIC, 8) == 0 &&
			cursor_get(&cursor, 2) == MAJOR;

	(void)cursor_get(&cursor, 2);
	if (!is_valid || cursor_get(&cursor, 4) != crc32c_around(block, VX_SECTOR, CRC_AT) ||
	    cursor_get(&cursor, 8) != id) {
		return false;
	}
	header.sequence = cursor_get(&cursor, 8);
	header.chunks = (uint32_t)cursor_get(&cursor, 4);
	header.is_written = cursor_get(&cursor, 4) != 0;
	header.intents = (uint32_t)cursor_get(&cursor, 4);
	is_valid = header.intents <= COW_INTENTS_MAX;
	for (uint32_t i = 0; is_valid && i < header.intents; i++) {
		header.intent[i] = (uint32_t)cursor_get(&cursor, 4);
		is_valid = header.intent[i] / COW_CHUNK_BLOCKS < header.chunks;
	}
	if (is_valid) {
		*out_header = header;
	}
	return is_valid;
}

static void entries_encode(const struct cow_table *table, uint32_t sector, struct cursor *cursor)
{
	for (uint32_t slot = sector * COW_SECTOR_SLOTS;
	     slot < (sector + 1) * COW_SECTOR_SLOTS && slot < table->slots; slot++) {
		struct cow_entry entry = table->entry[slot];

		entry = entry.owner != COW_RESERVED ? entry : (struct cow_entry){ 0 };
		cursor_put(cursor, entry.owner, 8);
		cursor_put(cursor, entry.generation, 8);
		cursor_put(cursor, entry.region, 8);
	}
}

static void bits_encode(const struct cow_table *table, size_t sector, struct cursor *cursor)
{
	for (size_t word = sector * SECTOR_WORDS;
	     word < (sector + 1) * SECTOR_WORDS && word < bits_words(table->regions); word++) {
		cursor_put(cursor, table->bits[word], 8);
	}
}

void cow_table_encode(const struct cow_table *table, struct cow_sectors sectors, uint8_t *out_bytes)
{
	for (uint32_t i = 0; i < sectors.count; i++) {
		uint8_t *sector = memset(out_bytes + (size_t)i * VX_SECTOR, 0, VX_SECTOR);
		struct cursor cursor = cursor_write(sector, VX_SECTOR);

		cursor_put(&cursor, sectors.id, 8);
		cursor_put(&cursor, sectors.first + i, 8);
		if (table->regions == 0) {
			entries_encode(table, sectors.first + i, &cursor);
		} else {
			bits_encode(table, sectors.first + i, &cursor);
		}
		sector_seal(sector);
	}
}

static bool entries_decode(struct cow_table *table, uint64_t sector, struct cursor *cursor)
{
	for (uint64_t slot = sector * COW_SECTOR_SLOTS; slot < (sector + 1) * COW_SECTOR_SLOTS;
	     slot++) {
		struct cow_entry entry = { .owner = cursor_get(cursor, 8) };

		entry.generation = cursor_get(cursor, 8);
		entry.region = (uint32_t)cursor_get(cursor, 8);
		if (entry.owner == 0) {
			continue;
		}
		if (entry.owner == COW_RESERVED || slot >= VX_CACHE_SLOTS_MAX) {
			return false;
		}
		cow_table_put(table, (uint32_t)slot, entry);
	}
	return true;
}

/* A word without bits is left alone, so that its page needs no memory. */
static bool bits_decode(struct cow_table *table, size_t sector, struct cursor *cursor)
{
	for (size_t word = sector * SECTOR_WORDS; word < (sector + 1) * SECTOR_WORDS; word++) {
		uint64_t bits = cursor_get(cursor, 8);

		if (bits == 0) {
			continue;
		}
		if (word >= bits_words(table->regions) ||
		    (bits & ~bits_mask(word, 0, table->regions)) != 0) {
			return false;
		}
		table->used += (uint32_t)__builtin_popcountll(bits & ~table->bits[word]);
		table->bits[word] |= bits;
	}
	return true;
}

bool cow_table_decode(struct cow_table *table, struct cow_sectors sectors, const uint8_t *bytes)
{
	bool is_valid = true;

	for (uint32_t i = 0; is_valid && i < sectors.count; i++) {
		const uint8_t *sector = bytes + (size_t)i * VX_SECTOR;
		struct cursor cursor = cursor_read(sector, VX_SECTOR);

		is_valid = cursor_get(&cursor, 8) == sectors.id &&
			   cursor_get(&cursor, 4) == sectors.first + i &&
			   cursor_get(&cursor, 4) == crc32c_around(sector, VX_SECTOR, CRC_AT) &&
			   (table->regions == 0 ? entries_decode(table, sectors.first + i, &cursor)
						: bits_decode(table, sectors.first + i, &cursor));
	}
	return is_valid;
}

uint32_t cow_block_of(bool is_cache, uint32_t index)
{
	return index / (COW_BLOCK_SECTORS * (is_cache ? COW_SECTOR_SLOTS : COW_SECTOR_BITS));
}

uint64_t cow_block_offset(bool is_cache, uint32_t block)
{
	return cow_table_offset(is_cache, block / COW_CHUNK_BLOCKS) +
	       block % COW_CHUNK_BLOCKS * VX_BLOCK;
}
