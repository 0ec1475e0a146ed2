/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The bytes of a store (V132). Pure. base/format/cow_size.h says where they lie.
 *
 * Each sector is valid by itself, so a torn write leaves each one old or new. All numbers are
 * little-endian.
 *
 *   the header                                 a sector of the table
 *      0  8  magic "VXCOWHDR"                     0  8  id of the store
 *      8  2  major of the format (1)              8  4  number of the sector in the table
 *     10  2  minor (0)                           12  4  crc32c of the sector with this field 0
 *     12  4  crc32c of the sector                16 ..  map volume: 3,968 bits, the lowest first
 *     16  8  id of the store                     16 ..  cache: 20 entries of 24 bytes
 *     24  8  sequence number                              0  8  owner; 0: the slot is free
 *     32  4  chunks of the table                          8  8  generation
 *     36  4  1: an application has written               16  4  region
 *     40  4  number of intents                           20  4  reserved, 0
 *     44 ..  the intents, 4 bytes each
 */
#ifndef VX_VOLIO_COW_COW_FORMAT_H
#define VX_VOLIO_COW_COW_FORMAT_H

#include "volio/cow/cow_table.h"

#define COW_INTENTS_MAX 64
#define COW_BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)
#define COW_CHUNK_BLOCKS (COW_REGION_BYTES / VX_BLOCK)

struct cow_header {
	uint64_t id;
	uint64_t sequence; /* It rises before each change of the table. */
	uint32_t chunks;   /* So many are initialized. */
	bool is_written;   /* V137 */
	uint32_t intents;
	uint32_t intent[COW_INTENTS_MAX]; /* the blocks of the table that the last change writes */
};

/* Writes a whole block. */
void cow_header_encode(const struct cow_header *header, uint8_t *out_block);
/* Returns false if the block is no valid header of the store with that id. */
bool cow_header_decode(const uint8_t *block, uint64_t id, struct cow_header *out_header);

struct cow_sectors {
	uint64_t id; /* of the store */
	uint32_t first, count;
};

void cow_table_encode(const struct cow_table *table, struct cow_sectors sectors,
		      uint8_t *out_bytes);
/* Adds what the sectors hold to the table. Returns false if one of them is damaged. */
bool cow_table_decode(struct cow_table *table, struct cow_sectors sectors, const uint8_t *bytes);

/* Returns the block of the table that has this slot of a cache, or this region of a map volume. */
uint32_t cow_block_of(bool is_cache, uint32_t index);
uint64_t cow_block_offset(bool is_cache, uint32_t block);

#endif
