/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The bytes of the change maps. Pure. base/format/map_size.h says where the blocks lie.
 *
 * Each block has 4 KiB and is little-endian:
 *
 *      0  8  magic: "VXMAPDIR" directory, "VXMAPCHG" entries
 *      8  2  major of the format (1); a block with another one counts as damaged
 *     10  2  minor (0)
 *     12  4  crc32c of the whole block with this field 0
 *     16  8  hash of the disk group's id
 *     24  8  record id of the volume
 *     32  8  id of the maps (Vol.maps)
 *     40  8  length of a grain in sectors
 *     48  4  area
 *     52  4  number of the block in its area; 0 in a directory
 *     56  8  reserved, 0
 *     64 ..  directory: one bit for each segment that the area has written, bit 0 of byte 64 first
 *     64 ..  entries: a table of 60 times 16 bytes, the two numbers of struct map_entry
 *   1024 ..  one byte for each grain: 0, or 1 + its row of the table
 */
#ifndef VX_VOLIO_MAPS_MAP_FORMAT_H
#define VX_VOLIO_MAPS_MAP_FORMAT_H

#include <stdint.h>

#include "base/format/map_size.h"

#ifndef VX_SMALL_DATA
#define MAP_TABLE_ROWS 60
#else
#define MAP_TABLE_ROWS 4
#endif

/* What has happened to a grain. */
enum map_change {
	MAP_UNCHANGED,
	MAP_WRITTEN,
	MAP_TOUCHED,	   /* It may have changed, but it holds no data that it did not hold. */
	MAP_DISCARDED,	   /* All of it became zeroes, by a discard of the present generation. */
	MAP_DISCARDED_OLD, /* The same, but the discard may be of an earlier generation. */
	MAP_DIFFERS,  /* V220: its plexes differ, so it counts as changed in every generation. */
	MAP_REPAIRED, /* V220: as MAP_TOUCHED, and it ends MAP_DIFFERS. */
	MAP_CHANGE_COUNT,
};

/* The generation of a change that only a coarse bit records, or that has not ended. */
#define MAP_NOW UINT64_MAX

#define MAP_ENTRY_WRITTEN 0
#define MAP_ENTRY_TOUCHED 1
#define MAP_ENTRY_DISCARDED 2
/* What a reader gets for MAP_ENTRY_TOUCHED in the shared area: no application has changed it. */
#define MAP_ENTRY_KEPT UINT64_MAX

struct map_entry {
	uint64_t generation; /* No later generation had begun when the change was durable. */
	/* A MAP_ENTRY_*. A discard adds a generation that had begun before it. */
	uint64_t kind;
};

struct map_block {
	struct map_entry table[UINT8_MAX];
	uint32_t rows;
	uint8_t row[MAP_BLOCK_GRAINS]; /* 0: no entry; else 1 + its index in the table */
};

struct map_block_id {
	uint64_t group_hash, volume_rid, maps, grain_len;
	uint32_t area, index;
};

/* A directory stays in its encoded form. id->index is ignored. */
void map_directory_init(uint8_t *bytes, const struct map_block_id *id, bool has_all);
bool map_directory_is_valid(const uint8_t *bytes, const struct map_block_id *id);
bool map_directory_has(const uint8_t *bytes, uint32_t segment);
void map_directory_add(uint8_t *bytes, uint32_t segment);

/* Returns false if the block is damaged, or is another one. */
bool map_block_decode(const uint8_t *bytes, const struct map_block_id *id, struct map_block *out);
/* V113: if the table has too many rows, this merges some, so that no grain looks less changed. */
void map_block_encode(uint8_t *bytes, const struct map_block_id *id, struct map_block *block);
/* Records the enum map_change change[i] for grain first + i. Call it once for each encoding. */
void map_block_apply(struct map_block *block, uint32_t first, const uint8_t *change, uint32_t count,
		     uint64_t generation);
/* Makes a block in which every grain is written in that generation. */
void map_block_fill(struct map_block *block, uint64_t generation);

/* What the entries of all areas say about one grain. All zeroes: there is no entry. */
struct map_history {
	uint64_t generation; /* the latest one with a change */
	uint64_t used;	     /* the same without the entries MAP_ENTRY_KEPT */
	uint64_t write;	     /* the latest one with a write */
	uint64_t discard;    /* the highest kind of a discard */
};

void map_history_add(struct map_history *history, const struct map_entry *entry);
/* V114. held_data: the grain counted as written when the maps began. */
bool map_history_is_written(const struct map_history *history, bool held_data);
/* V175: the same, if a grain that held data was also written in that generation, unless it is 0. */
bool map_history_holds_data(struct map_history history, bool held_data, uint64_t written_in);

#endif
