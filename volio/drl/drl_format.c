// SPDX-License-Identifier: GPL-2.0-or-later
/* The bytes of a dirty region log. */
#include "volio/drl/drl_format.h"

#include <assert.h>
#include <stdbool.h>
#include <string.h>
#include <sys/param.h>

#include "base/crc32c.h"
#include "base/cursor.h"
#include "base/errors.h"
#include "base/bits.h"
#include "base/fnv.h"
#include "base/mutant.h"

#define DRL_MAGIC_HEADER "VXDRLHDR"
#define DRL_MAGIC_MAP "VXDRLMAP"
#define DRL_MAGIC_BYTES 8
#define DRL_MAJOR 1
#define DRL_MINOR 0
#define DRL_MINOR_CHANGES 1

#define DRL_AT_CRC 12
#define DRL_AT_SHIFT 60
#define DRL_AT_LIST_BYTES 62
#define DRL_AT_FINE_HASH (VX_BLOCK - 8)
#define DRL_LIST_SKIP 255

_Static_assert(DRL_BLOCK_BITS % 64 == 0, "a block begins at a word of the map");

static const char *drl_magic(enum drl_kind kind)
{
	return kind == DRL_KIND_HEADER ? DRL_MAGIC_HEADER : DRL_MAGIC_MAP;
}

uint64_t drl_group_hash(const char *dgid)
{
	return fnv_add_text(FNV_BASIS, dgid);
}

uint64_t drl_block_offset(const struct drl_block_id *id)
{
	uint64_t map_blocks = drl_map_blocks(id->regions), block = 0;

	switch (id->kind) {
	case DRL_KIND_HEADER:
		break;
	case DRL_KIND_RECOVERY:
		block = 1 + id->index;
		break;
	case DRL_KIND_ACTIVE:
		block = 1 + (1 + (uint64_t)id->slot) * map_blocks + id->index;
		break;
	case DRL_KIND_FINE:
		block = id->index;
		break;
	}
	return block * VX_BLOCK;
}

static uint32_t drl_block_last(const struct drl_block_id *id)
{
	uint32_t end = (id->index + 1) * DRL_BLOCK_BITS;

	return end < id->regions ? end : id->regions;
}

static uint64_t drl_block_get(const uint8_t *block, size_t offset, unsigned int bytes)
{
	struct cursor cursor = cursor_read(block + offset, bytes);

	return cursor_get(&cursor, bytes);
}

static void drl_block_put(uint8_t *block, size_t offset, uint64_t value, unsigned int bytes)
{
	struct cursor cursor = cursor_write(block + offset, bytes);

	cursor_put(&cursor, value, bytes);
}

static void drl_block_seal(uint8_t *block)
{
	drl_block_put(block, DRL_AT_CRC, crc32c_around(block, VX_BLOCK, DRL_AT_CRC), 4);
}

bool drl_block_is_list(const uint8_t *block)
{
	return drl_block_get(block, DRL_AT_SHIFT, 2) != 0;
}

/* For a map of one block. */
static size_t drl_changes_offset(const uint8_t *block, const struct drl_block_id *id)
{
	return DRL_BLOCK_HEAD + (drl_block_is_list(block) ? roundup(drl_block_get(block, DRL_AT_LIST_BYTES, 2), 8)
							  : bits_words(id->regions) * 8);
}

/* Returns the most bytes of a list that leave room for the changes, or 0. */
static size_t drl_list_room(const struct drl_block_id *id)
{
	uint32_t unit = drl_changes_unit(id->regions);

	if (unit == 0 || id->kind != DRL_KIND_ACTIVE) {
		return 0;
	}
	return MIN(DRL_LIST_BYTES_MAX, VX_BLOCK - DRL_BLOCK_HEAD - 8 - bits_words(howmany(id->regions, unit)) * 8);
}

/* The block has its marks already. */
static void drl_block_finish(uint8_t *block, const struct drl_block_id *id, uint64_t sequence,
			     const struct changes *changes)
{
	struct cursor cursor = cursor_write(block, VX_BLOCK);
	bool has_changes = changes != NULL && changes->since != 0;

	cursor_put_bytes(&cursor, drl_magic(id->kind), DRL_MAGIC_BYTES);
	cursor_put(&cursor, DRL_MAJOR, 2);
	cursor_put(&cursor, has_changes ? DRL_MINOR_CHANGES : DRL_MINOR, 2);
	cursor_put(&cursor, 0, 4); /* the checksum comes last */
	cursor_put(&cursor, id->group_hash, 8);
	cursor_put(&cursor, id->volume_rid, 8);
	cursor_put(&cursor, sequence, 8);
	cursor_put(&cursor, id->kind, 2);
	cursor_put(&cursor, id->slot, 2);
	cursor_put(&cursor, id->index, 4);
	cursor_put(&cursor, id->regions, 4);
	cursor_put(&cursor, id->region_len, 8);
	assert(cursor.offset == DRL_AT_SHIFT);
	if (has_changes) {
		cursor.offset = drl_changes_offset(block, id);
		cursor_put(&cursor, changes->since, 8);
		for (size_t i = 0; i < changes_words(changes); i++) {
			cursor_put(&cursor, changes->map[i], 8);
		}
	}
	drl_block_seal(block);
}

void drl_block_encode(uint8_t *block, const struct drl_block_id *id, uint64_t sequence,
		      const uint64_t *map, const struct changes *changes)
{
	struct cursor cursor = cursor_write(block + DRL_BLOCK_HEAD, VX_BLOCK - DRL_BLOCK_HEAD);

	memset(block, 0, VX_BLOCK);
	if (map != NULL) {
		const uint64_t *word = map + (size_t)id->index * (DRL_BLOCK_BITS / 64);
		size_t words = bits_words(drl_block_last(id) - id->index * DRL_BLOCK_BITS);

		for (size_t i = 0; i < words; i++) { /* bits past the last region are never set */
			cursor_put(&cursor, word[i], 8);
		}
	}
	drl_block_finish(block, id, sequence, changes);
}

/* Returns the length of the list, or 0 if it does not fit. */
static size_t drl_list_encode(uint8_t *list, size_t room, const uint64_t *marks, uint32_t count)
{
	size_t length = 0;

	for (uint32_t next = 0, mark; (mark = bits_next(marks, next, count)) < count; next = mark + 1) {
		size_t skips = (mark - next) / DRL_LIST_SKIP;

		if (length + skips >= room) {
			return MUTANT(V179_FULL) ? length : 0;
		}
		memset(list + length, DRL_LIST_SKIP, skips);
		length += skips;
		list[length++] = (uint8_t)((mark - next) % DRL_LIST_SKIP);
	}
	return length;
}

void drl_block_encode_marks(uint8_t *block, const struct drl_block_id *id, uint64_t sequence,
			    const uint64_t *marks, uint32_t shift, const struct changes *changes)
{
	const uint32_t count = id->regions << shift;
	uint8_t *body = block + DRL_BLOCK_HEAD;

	if (shift == 0) {
		drl_block_encode(block, id, sequence, marks, changes);
		return;
	}
	memset(block, 0, VX_BLOCK);

	size_t length = drl_list_encode(body, drl_list_room(id), marks, count);

	if (length > 0) {
		drl_block_put(block, DRL_AT_SHIFT, shift, 2);
		drl_block_put(block, DRL_AT_LIST_BYTES, length, 2);
	} else {
		memset(block, 0, VX_BLOCK);
		for (uint32_t mark = 0; (mark = bits_next(marks, mark, count)) < count; mark++) {
			body[(mark >> shift) / 8] |= (uint8_t)(1u << (mark >> shift) % 8);
		}
	}
	drl_block_finish(block, id, sequence, changes);
}

/* The bits and the changes always leave this word free (drl_changes_unit()). */
void drl_block_set_fine_hash(uint8_t *block, uint64_t hash)
{
	drl_block_put(block, DRL_AT_FINE_HASH, hash, 8);
	drl_block_seal(block);
}

uint64_t drl_block_fine_hash(const uint8_t *block)
{
	return drl_block_get(block, DRL_AT_FINE_HASH, 8);
}

/* Goes through the marks of a block of either form. */
struct drl_marks {
	const uint8_t *body;
	uint32_t shift;
	uint32_t at, end; /* bytes of a list, or else bits */
	uint32_t next;	  /* the mark that `at` has reached */
};

static struct drl_marks drl_marks_of(const uint8_t *block, const struct drl_block_id *id)
{
	uint32_t shift = (uint32_t)drl_block_get(block, DRL_AT_SHIFT, 2), first = id->index * DRL_BLOCK_BITS;
	uint32_t end = shift != 0 ? (uint32_t)drl_block_get(block, DRL_AT_LIST_BYTES, 2) : drl_block_last(id) - first;

	return (struct drl_marks){ .body = block + DRL_BLOCK_HEAD, .shift = shift, .end = end, .next = first };
}

static bool drl_marks_next(struct drl_marks *marks, uint32_t *out_mark)
{
	while (marks->at < marks->end) {
		bool is_mark;

		if (marks->shift != 0) {
			is_mark = marks->body[marks->at] != DRL_LIST_SKIP;
			marks->next += marks->body[marks->at++] + is_mark;
		} else {
			unsigned int rest = marks->body[marks->at / 8] >> marks->at % 8;
			uint32_t step = rest != 0 ? (uint32_t)__builtin_ctz(rest) + 1 : 8 - marks->at % 8;

			marks->at += step;
			marks->next += step;
			is_mark = rest != 0 && marks->at <= marks->end;
		}
		if (is_mark) {
			*out_mark = marks->next - 1;
			return true;
		}
	}
	return false;
}

static bool drl_list_is_valid(const uint8_t *block, const struct drl_block_id *id)
{
	struct drl_marks marks = drl_marks_of(block, id);
	uint32_t mark = 0;

	if (marks.shift > DRL_PART_SHIFT || marks.end == 0 || marks.end > drl_list_room(id)) {
		return false;
	}
	while (drl_marks_next(&marks, &mark)) {
	}
	return mark >> marks.shift < id->regions;
}

int drl_block_decode(const uint8_t *block, const struct drl_block_id *id, uint64_t *out_sequence,
		     uint64_t *map)
{
	struct drl_marks marks = drl_marks_of(block, id);
	struct cursor cursor = cursor_read(block, VX_BLOCK);
	uint64_t sequence;
	bool same;

	if (memcmp(cursor_get_bytes(&cursor, DRL_MAGIC_BYTES), drl_magic(id->kind),
		   DRL_MAGIC_BYTES) != 0) {
		return -VX_E_CORRUPT;
	}
	if (cursor_get(&cursor, 2) != DRL_MAJOR) {
		return -VX_E_VERSION;
	}
	cursor.offset = DRL_AT_CRC;
	if (cursor_get(&cursor, 4) != crc32c_around(block, VX_BLOCK, DRL_AT_CRC)) {
		return -VX_E_CORRUPT;
	}
	same = cursor_get(&cursor, 8) == id->group_hash;
	same &= cursor_get(&cursor, 8) == id->volume_rid;
	sequence = cursor_get(&cursor, 8);
	same &= cursor_get(&cursor, 2) == id->kind;
	same &= cursor_get(&cursor, 2) == id->slot;
	same &= cursor_get(&cursor, 4) == id->index;
	same &= cursor_get(&cursor, 4) == id->regions;
	same &= cursor_get(&cursor, 8) == id->region_len;
	same &= cursor_get(&cursor, 4) == 0 || (marks.shift != 0 && drl_list_is_valid(block, id));
	if (!same) {
		return -VX_E_CORRUPT;
	}
	for (uint32_t mark; map != NULL && drl_marks_next(&marks, &mark);) {
		bits_put(map, mark >> marks.shift, true);
	}
	*out_sequence = sequence;
	return 0;
}

void drl_block_parts(const uint8_t *block, const struct drl_block_id *id, uint64_t *parts)
{
	struct drl_marks marks = drl_marks_of(block, id);
	const uint32_t shift = DRL_PART_SHIFT - marks.shift;

	for (uint32_t mark; drl_marks_next(&marks, &mark);) {
		bits_put_range(parts, mark << shift, (mark + 1) << shift, true);
	}
}

void drl_block_changes(const uint8_t *block, const struct drl_block_id *id, struct changes *changes)
{
	struct drl_marks marks = drl_marks_of(block, id);
	struct cursor cursor = cursor_read(block, VX_BLOCK);
	uint64_t since;

	if (changes->since == 0) {
		return; /* there may be no room for them */
	}
	for (uint32_t mark; (id->kind != DRL_KIND_RECOVERY || !changes->lists_unsaved) && drl_marks_next(&marks, &mark);) {
		changes_add(changes, mark >> marks.shift);
	}
	cursor.offset = drl_changes_offset(block, id);
	since = cursor_get(&cursor, 8);
	if (since > changes->since) {
		changes_add_all(changes);
	}
	for (size_t i = 0; since == changes->since && i < changes_words(changes); i++) {
		changes->map[i] |= cursor_get(&cursor, 8);
	}
}

void drl_block_all_dirty(const struct drl_block_id *id, uint64_t *map)
{
	uint32_t last = drl_block_last(id);

	for (uint32_t region = id->index * DRL_BLOCK_BITS; region < last; region++) {
		bits_put(map, region, true);
	}
}
