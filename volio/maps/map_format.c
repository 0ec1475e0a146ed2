// SPDX-License-Identifier: GPL-2.0-or-later
/* The bytes of the change maps. */
#include "volio/maps/map_format.h"

#include <assert.h>
#include <string.h>
#include <sys/param.h>

#include "base/crc32c.h"
#include "base/cursor.h"
#include "base/mutant.h"

#define MAGIC_DIRECTORY "VXMAPDIR"
#define MAGIC_ENTRIES "VXMAPCHG"
#define MAGIC_BYTES 8
#define MAP_MAJOR 1
#define AT_MINOR 10
#define AT_CRC 12
#define AT_ID 16
#define AT_RESERVED 56
#define AT_BODY 64
#define AT_ROWS 1024
#define CLASSES 3 /* written, touched, discarded */

static_assert(AT_BODY + MAP_TABLE_ROWS * 16 <= AT_ROWS && AT_ROWS + MAP_BLOCK_GRAINS <= VX_BLOCK,
	      "the table and the grains fit into a block");
static_assert(MAP_TABLE_ROWS > CLASSES, "a table that is too long has two rows of one class");
static_assert(2 * MAP_TABLE_ROWS + 4 <= UINT8_MAX, "the rows that one save adds have numbers");

static void head_encode(uint8_t *bytes, const char *magic, const struct map_block_id *id,
			uint32_t index)
{
	struct cursor cursor = cursor_write(bytes, AT_BODY);

	cursor_put_bytes(&cursor, magic, MAGIC_BYTES);
	cursor_put(&cursor, MAP_MAJOR, 2);
	cursor_put(&cursor, 0, 2);
	cursor_put(&cursor, 0, 4);
	cursor_put(&cursor, id->group_hash, 8);
	cursor_put(&cursor, id->volume_rid, 8);
	cursor_put(&cursor, id->maps, 8);
	cursor_put(&cursor, id->grain_len, 8);
	cursor_put(&cursor, id->area, 4);
	cursor_put(&cursor, index, 4);
	cursor_put(&cursor, 0, 8);
}

static void checksum_put(uint8_t *bytes)
{
	struct cursor cursor = cursor_write(bytes + AT_CRC, 4);

	cursor_put(&cursor, crc32c_around(bytes, VX_BLOCK, AT_CRC), 4);
}

static bool head_is(const uint8_t *bytes, const char *magic, const struct map_block_id *id,
		    uint32_t index)
{
	struct cursor checksum = cursor_read(bytes + AT_CRC, 4);
	uint8_t head[AT_BODY];

	head_encode(head, magic, id, index);
	return memcmp(bytes, head, AT_MINOR) == 0 &&
	       memcmp(bytes + AT_ID, head + AT_ID, AT_RESERVED - AT_ID) == 0 &&
	       cursor_get(&checksum, 4) == crc32c_around(bytes, VX_BLOCK, AT_CRC);
}

/* ---- directories ---- */

void map_directory_init(uint8_t *bytes, const struct map_block_id *id, bool has_all)
{
	memset(bytes, has_all ? UINT8_MAX : 0, VX_BLOCK);
	head_encode(bytes, MAGIC_DIRECTORY, id, 0);
	checksum_put(bytes);
}

bool map_directory_is_valid(const uint8_t *bytes, const struct map_block_id *id)
{
	return head_is(bytes, MAGIC_DIRECTORY, id, 0);
}

bool map_directory_has(const uint8_t *bytes, uint32_t segment)
{
	assert(AT_BODY + segment / 8 < VX_BLOCK);
	return (bytes[AT_BODY + segment / 8] >> (segment % 8) & 1) != 0;
}

void map_directory_add(uint8_t *bytes, uint32_t segment)
{
	assert(AT_BODY + segment / 8 < VX_BLOCK);
	bytes[AT_BODY + segment / 8] |= (uint8_t)(1u << (segment % 8));
	checksum_put(bytes);
}

/* ---- blocks of entries ---- */

bool map_block_decode(const uint8_t *bytes, const struct map_block_id *id, struct map_block *out)
{
	struct cursor cursor = cursor_read(bytes + AT_BODY, AT_ROWS - AT_BODY);
	uint8_t highest = 0;

	if (!head_is(bytes, MAGIC_ENTRIES, id, id->index)) {
		return false;
	}
	memcpy(out->row, bytes + AT_ROWS, sizeof(out->row));
	for (uint32_t i = 0; i < MAP_BLOCK_GRAINS; i++) {
		highest = MAX(highest, out->row[i]);
	}
	out->rows = MIN(highest, MAP_TABLE_ROWS);
	for (uint32_t i = 0; i < out->rows; i++) {
		out->table[i].generation = cursor_get(&cursor, 8);
		out->table[i].kind = cursor_get(&cursor, 8);
	}
	return highest <= MAP_TABLE_ROWS;
}

/* Returns the row of the same class that has the next higher generation, or block->rows. */
static uint32_t row_find_later(const struct map_block *block, const uint32_t *uses, uint32_t row)
{
	const struct map_entry *entry = &block->table[row];
	uint32_t best = block->rows;

	for (uint32_t i = 0; i < block->rows; i++) {
		const struct map_entry *other = &block->table[i];

		if (i != row && uses[i] > 0 && other->generation >= entry->generation &&
		    MIN(other->kind, MAP_ENTRY_DISCARDED) ==
			    MIN(entry->kind, MAP_ENTRY_DISCARDED) &&
		    (best == block->rows || other->generation < block->table[best].generation)) {
			best = i;
		}
	}
	return best;
}

/* The row with the fewest grains joins the next later one. */
static void table_merge_one(struct map_block *block, uint32_t *uses)
{
	uint32_t from = block->rows, to = 0;

	for (uint32_t i = 0; i < block->rows; i++) {
		bool is_better = uses[i] > 0 && (from == block->rows || uses[i] < uses[from]);
		uint32_t later = is_better ? row_find_later(block, uses, i) : block->rows;

		if (later < block->rows) {
			from = i;
			to = later;
		}
	}
	assert(from < block->rows);
	block->table[to].kind = MIN(block->table[to].kind, block->table[from].kind);
	uses[to] += uses[from];
	uses[from] = 0;
	for (uint32_t i = 0; i < MAP_BLOCK_GRAINS; i++) {
		block->row[i] = block->row[i] == from + 1 ? (uint8_t)(to + 1) : block->row[i];
	}
}

void map_block_encode(uint8_t *bytes, const struct map_block_id *id, struct map_block *block)
{
	struct cursor cursor = cursor_write(bytes + AT_BODY, AT_ROWS - AT_BODY);
	uint32_t uses[UINT8_MAX + 1] = { 0 }, used = 0; /* by the values of block->row */
	uint8_t number[UINT8_MAX + 1] = { 0 }, rows = 0;

	for (uint32_t i = 0; i < MAP_BLOCK_GRAINS; i++) {
		used += uses[block->row[i]]++ == 0 && block->row[i] != 0;
	}
	for (; used > MAP_TABLE_ROWS; used--) {
		table_merge_one(block, uses + 1);
	}
	memset(bytes, 0, VX_BLOCK);
	head_encode(bytes, MAGIC_ENTRIES, id, id->index);
	for (uint32_t i = 0; i < block->rows; i++) {
		if (uses[i + 1] > 0) {
			number[i + 1] = ++rows;
			cursor_put(&cursor, block->table[i].generation, 8);
			cursor_put(&cursor, block->table[i].kind, 8);
		}
	}
	for (uint32_t i = 0; i < MAP_BLOCK_GRAINS; i++) {
		bytes[AT_ROWS + i] = number[block->row[i]];
	}
	checksum_put(bytes);
}

static struct map_entry entry_after(const struct map_entry *old, enum map_change change,
				    uint64_t generation)
{
	struct map_entry entry = { MAX(generation, old->generation), old->kind };

	if (change == MAP_WRITTEN) {
		entry.kind = MAP_ENTRY_WRITTEN;
	} else if (change == MAP_DIFFERS) {
		entry.generation = MAP_NOW;
	} else if (change == MAP_REPAIRED) {
		entry.generation = old->generation == MAP_NOW ? generation : entry.generation;
	} else if (change != MAP_TOUCHED) {
		entry.kind = MAP_ENTRY_DISCARDED + (change == MAP_DISCARDED ? generation : 0);
	}
	return entry;
}

static uint8_t row_find_or_add(struct map_block *block, struct map_entry entry)
{
	uint32_t i = 0;

	while (i < block->rows && memcmp(&block->table[i], &entry, sizeof(entry)) != 0) {
		i++;
	}
	if (i == block->rows) {
		assert(block->rows < VX_COUNT_OF(block->table));
		block->table[block->rows++] = entry;
	}
	return (uint8_t)(i + 1);
}

void map_block_apply(struct map_block *block, uint32_t first, const uint8_t *change, uint32_t count,
		     uint64_t generation)
{
	static const struct map_entry none = { 0, MAP_ENTRY_TOUCHED };
	/* The new row for each change and old row; 0: not computed yet. */
	uint8_t after[MAP_CHANGE_COUNT][MAP_TABLE_ROWS + 1] = { 0 };

	for (uint32_t i = 0; i < count; i++) {
		uint8_t old = block->row[first + i];

		if (change[i] == MAP_UNCHANGED) {
			continue;
		}
		if (after[change[i]][old] == 0) {
			const struct map_entry *entry = old != 0 ? &block->table[old - 1] : &none;

			after[change[i]][old] =
				row_find_or_add(block, entry_after(entry, change[i], generation));
		}
		block->row[first + i] = after[change[i]][old];
	}
}

void map_block_fill(struct map_block *block, uint64_t generation)
{
	block->table[0] = (struct map_entry){ generation, MAP_ENTRY_WRITTEN };
	block->rows = 1;
	memset(block->row, 1, sizeof(block->row));
}

/* ---- all areas together ---- */

void map_history_add(struct map_history *history, const struct map_entry *entry)
{
	history->generation = MAX(history->generation, entry->generation);
	if (entry->kind == MAP_ENTRY_KEPT) {
		return;
	}
	history->used = MAX(history->used, entry->generation);
	if (entry->kind == MAP_ENTRY_WRITTEN) {
		history->write = MAX(history->write, entry->generation);
	} else if (entry->kind >= MAP_ENTRY_DISCARDED) {
		history->discard = MAX(history->discard, entry->kind);
	}
}

bool map_history_is_written(const struct map_history *history, bool held_data)
{
	if (history->discard == 0) {
		return history->write != 0 || held_data;
	}
	return history->write != 0 && history->discard - MAP_ENTRY_DISCARDED <= history->write &&
	       !MUTANT(V114_ORDER);
}

bool map_history_holds_data(struct map_history history, bool held_data, uint64_t written_in)
{
	history.write = MAX(history.write, held_data ? written_in : 0);
	return map_history_is_written(&history, held_data);
}
